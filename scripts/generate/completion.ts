import type { Check } from '../../lib/checks/runtime/check.ts'
import { diffOptions } from '../../lib/cluster/commands/diff/options.ts'
import { doorOptions } from '../../lib/cluster/commands/door/options.ts'
import { guideNames } from '../../lib/cluster/commands/explain/troubleshooting-guides.ts'
import { initOptions } from '../../lib/cluster/commands/init/options.ts'
import { formatSummaries, objectsOptions } from '../../lib/cluster/commands/objects/options.ts'
import { permissionsOptions } from '../../lib/cluster/commands/permissions/options.ts'
import { serveOptions } from '../../lib/cluster/commands/serve/options.ts'
import { setupOptions } from '../../lib/cluster/commands/setup/options.ts'
import { sshSetupOptions } from '../../lib/cluster/commands/ssh/options.ts'
import { tryScriptOptions } from '../../lib/cluster/commands/try-script/options.ts'
import { whatIfOptions } from '../../lib/cluster/commands/what-if/options.ts'
import { statusOptions } from '../../lib/cluster/load/options/status-options.ts'
import { commonOptionsBeside } from '../../lib/plugin/options/common.ts'
import type { Option, OptionTable } from '../../lib/plugin/options/option.ts'

/** How the value of an option is completed. */
export type CompletionValues =
  | { readonly kind: 'none' | 'file' | 'rule' }
  | { readonly kind: 'words'; readonly words: readonly string[] }

/** A command whose options are completed: a check in one of its modes, or a command of `lvs-checks`. */
export interface Completed {
  /** `check_vip_service`, `check_vip_service --tcp` or `objects`. */
  readonly key: string
  readonly table: OptionTable
  /** Rules of the check, for `--state`. */
  readonly rules: readonly string[]
  /** Words without a dash are file names. */
  readonly takesFiles: boolean
}

export function completedOf(checks: readonly Check[]): Completed[] {
  const ofChecks = checks.flatMap(check =>
    check.modes.map((mode, at): Completed => {
      const flags = check.modes.flatMap(({ flag }) => (flag === undefined ? [] : [flag]))
      const chosen = flags.map(flag => [
        flag,
        { type: 'flag', help: 'Use the options of this mode.' } as const,
      ])
      const positional = mode.positional === undefined ? undefined : mode.options[mode.positional]
      return {
        key: at === 0 ? check.name : `${check.name} --${mode.flag}`,
        table: { ...Object.fromEntries(chosen), ...mode.options, ...commonOptionsBeside([mode]) },
        rules: Object.keys(check.rules),
        takesFiles: positional !== undefined && valuesOf(positional).kind === 'file',
      }
    }),
  )
  return [
    ...ofChecks,
    { key: 'status', table: statusOptions, rules: [], takesFiles: true },
    { key: 'what-if', table: whatIfOptions, rules: [], takesFiles: true },
    { key: 'setup', table: setupOptions, rules: [], takesFiles: false },
    { key: 'init', table: initOptions, rules: [], takesFiles: false },
    { key: 'diff', table: diffOptions, rules: [], takesFiles: true },
    { key: 'objects', table: objectsOptions, rules: [], takesFiles: true },
    { key: 'permissions', table: permissionsOptions, rules: [], takesFiles: false },
    { key: 'door', table: doorOptions, rules: [], takesFiles: false },
    { key: 'try-script', table: tryScriptOptions, rules: [], takesFiles: false },
    { key: 'ssh-setup', table: sshSetupOptions, rules: [], takesFiles: false },
    { key: 'serve', table: serveOptions, rules: [], takesFiles: false },
  ]
}

/** The words after `lvs-checks` and its subcommands. */
export function programWords(checks: readonly Check[]) {
  const names = checks.map(({ name }) => name)
  const rules = checks.flatMap(check => Object.keys(check.rules))
  return {
    names,
    subcommands: [
      'status',
      'what-if',
      'diff',
      'setup',
      'init',
      'explain',
      'objects',
      'permissions',
      'door',
      'try-script',
      'ssh-setup',
      'serve',
      'install',
      'docs',
      'help',
      ...names,
    ],
    formats: Object.keys(formatSummaries),
    /** After `explain`: a check, a starting point such as `director`, or a rule. */
    explained: [...names, ...guideNames, ...new Set(rules)],
  }
}

/** Only an option with a list of words refuses this one. */
const anyWord = 'no-such-word'

export function valuesOf(option: Option): CompletionValues {
  if (option.type === 'flag' || option.type === 'count') return { kind: 'none' }
  const { kind } = option
  if (kind.placeholder === 'RULE=STATE') return { kind: 'rule' }
  if (/^(?:FILE|DIR|PROGRAM)/.test(kind.placeholder)) return { kind: 'file' }
  const words = kind.placeholder.split('|')
  const isList =
    words.every(word => /^[\w.]+$/.test(word) && kind.parse(word) !== undefined) &&
    kind.parse(anyWord) === undefined
  return isList ? { kind: 'words', words } : { kind: 'none' }
}

/** `-w` and `--warning`. */
export function spellings(name: string, { short }: Option): string[] {
  return [...(short === undefined ? [] : [`-${short}`]), `--${name}`]
}

/** True if the next word is its value. */
export function takesWord({ type }: Option): boolean {
  return type === 'single' || type === 'many'
}
