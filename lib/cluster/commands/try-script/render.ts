/** Formats the output of `lvs-checks try-script`. */

import type { HostDiagnostic } from '@lvs/checks/rules'
import { countColumns } from '@lvs/host/data'
import type { Failure } from '@lvs/host/probes'
import { hideWords } from '@lvs/host/secrets'
import { exitCodes } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { clean, count, formatAction, formatPhrase, joinWords, mayHoldSecret, shorten } from '@lvs/plugin/text'
import type { ScriptLaunch } from './launch.ts'
import type { ScriptRun } from './run.ts'
import type { CheckingScript } from './scripts.ts'

const maxLines = 40

function print(exitCode: Result['exitCode'], lines: readonly string[]): Result {
  return { exitCode, stdout: `${lines.map(line => shorten(clean(line), 400)).join('\n')}\n` }
}

export function renderRefusal({ text, hint = [] }: Pick<Failure, 'text' | 'hint'>): Result {
  return print(exitCodes.UNKNOWN, [
    `LVS SCRIPT UNKNOWN - ${text}`,
    ...hint.map(action => `hint: ${formatAction(action)}`),
  ])
}

export function renderList(scripts: readonly CheckingScript[], path: string): Result {
  if (scripts.length === 0) return print(exitCodes.OK, [`${path} has no vrrp_script and no MISC_CHECK.`])
  const width: number = scripts.reduce((max, { name }) => Math.max(max, countColumns(name)), 0)
  const rows: string[] = scripts.map(({ name, words, users }) => {
    const instances: string = joinWords(users?.map(({ instance }) => instance) ?? []) || 'no instance'
    return `${name}${' '.repeat(width - countColumns(name))}  ${words[0]} (${users === undefined ? 'MISC_CHECK' : `tracked by ${instances}`})`
  })
  return print(exitCodes.OK, [...rows, '', 'Run one of them as keepalived does: lvs-checks try-script NAME'])
}

/** Renders the result of a run. It shows only the number of arguments, because they may contain passwords. */
export function renderRun(
  script: CheckingScript,
  launch: ScriptLaunch,
  run: ScriptRun,
  pitfalls: readonly HostDiagnostic[],
  differences: readonly string[],
): Result {
  const { name, mark, words, timeout } = script
  const { user, folder, umask, argv, usesShell, limits } = launch
  const isGood: boolean = hasSucceeded(script, launch, run)
  const end: string =
    run.exitCode === undefined ? `was ended by ${run.signal}` : `exited with ${run.exitCode}`
  const late: string = run.isLate ? `reached its time limit of ${timeout} s, and ` : ''
  const state = isGood ? 'OK' : 'CRITICAL'
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...lines.map(line => `  ${line}`)]
  return print(exitCodes[state], [
    `LVS SCRIPT ${state} - ${name} ${late}${end} after ${run.seconds.toFixed(2)} s: keepalived counts a ${isGood ? 'success' : 'failure'}`,
    ...describeEffects(script, isGood, run),
    '',
    `script:  ${mark.file}:${mark.line}`,
    `program: ${usesShell ? `${words[0]}, through /bin/sh` : `${argv[0]}, without a shell`}, with ${count(words.length - 1, 'argument')}`,
    `user:    ${user.name} (uid ${user.uid}, gid ${user.gid})`,
    `start:   in ${folder}, with umask ${umask.toString(8).padStart(4, '0')}, no input, and a time limit of ${timeout} s`,
    ...section('Output, which keepalived discards:', listOutput(run, words)),
    ...section(
      'Known pitfalls:',
      pitfalls.flatMap(({ text, hint = [] }) => [
        formatPhrase(text),
        ...hint.map(action => `hint: ${formatAction(action)}`),
      ]),
    ),
    ...section('Different from your shell:', differences),
    ...section('Not imitated, so the result under keepalived may differ:', limits),
  ])
}

/** Describes what the result does: to the real server of a MISC_CHECK, or to the instances that track a vrrp_script (`users`). */
function describeEffects(
  { users, isDynamic }: CheckingScript,
  isGood: boolean,
  { exitCode = 0 }: ScriptRun,
): string[] {
  if (users === undefined) {
    if (!isGood) return ['If its retries fail too, this real server gets no new connections.']
    return isDynamic && exitCode >= 2
      ? [`With misc_dynamic, the weight of this real server becomes ${exitCode - 2}.`]
      : []
  }
  if (users.length === 0) return ['No instance tracks this script, so its result has no effect.']
  // A failure affects the usual trackers, and a success those with `reverse`. Either sign of a weight then costs that priority.
  const effects = Map.groupBy(
    users.filter(({ isReversed = false }) => isGood === isReversed),
    ({ weight }) => Math.abs(weight),
  )
  return [...effects].map(([weight, same]) => {
    const instances: string = joinWords(same.map(({ instance }) => instance))
    const { fall = 1 } = same[0] ?? {}
    const when: string = isGood
      ? 'With reverse, this'
      : fall > 1
        ? `After ${fall} failures in a row, this`
        : 'This'
    return `${when} ${weight === 0 ? `puts ${instances} into the FAULT state` : `lowers the priority of ${instances} by ${weight}`}.`
  })
}

/** Lists the lines of the output. A script may repeat its arguments, so it hides those that look like a secret. */
function listOutput({ output }: ScriptRun, [, ...argv]: readonly string[]): string[] {
  const words: string[] = argv.flatMap(word => word.split(/\s+/))
  // Also secret: `-pPASSWORD` unless it is a port, `user:password`, and the word after -p, -a, or one like --token.
  const secrets: string[] = words.filter(
    (word, at) =>
      mayHoldSecret(word) ||
      /^-p\D|^\w+:[^/\d]/.test(word) ||
      /^-[pa]$|pass|token|key/i.test(words[at - 1] ?? ''),
  )
  const text: string = hideWords(secrets.map(word => word.replace(/^-p/, '')))(output.bytes.toString())
  const lines: string[] = output.total === 0 ? [] : text.replace(/\n$/, '').split('\n')
  const isCut: boolean = output.isCut || lines.length > maxLines
  return [...lines.slice(0, maxLines), ...(isCut ? [`… (${output.total} bytes in all)`] : [])]
}

/**
 * True if keepalived would count the run as a success. If it has used a shell, that includes 126 (not executable) and
 * 127 (not found). With misc_dynamic, an exit code from 2 only sets the weight.
 */
export function hasSucceeded(
  { isDynamic }: CheckingScript,
  { usesShell }: ScriptLaunch,
  { exitCode }: ScriptRun,
): boolean {
  if (exitCode === undefined) return false
  return (
    exitCode === 0 || (usesShell && [126, 127].includes(exitCode)) || (isDynamic === true && exitCode >= 2)
  )
}
