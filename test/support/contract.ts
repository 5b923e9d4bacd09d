import type { AnyMode, Check } from '../../lib/checks/runtime/check.ts'
import { registry } from '../../lib/cluster/registry.ts'
import type { Given } from '../../lib/plugin/options/common.ts'
import type { Option, OptionTable } from '../../lib/plugin/options/option.ts'
import { parseOptions } from '../../lib/plugin/options/parse.ts'
import { tableOf } from '../../lib/plugin/run/call.ts'

/** All checks. */
export const checks: readonly Check[] = await Promise.all(Object.values(registry).map(load => load()))

/** A mode of a check, with all its options. */
export interface Variant {
  readonly check: Check
  readonly mode: AnyMode
  readonly table: OptionTable
  /** The option that selects the mode. Empty for the default mode. */
  readonly choice: readonly string[]
  /** `check_vip_service --tcp` */
  readonly title: string
}

export const variants: readonly Variant[] = checks.flatMap(check =>
  check.modes.map(mode => {
    const choice = mode === check.modes[0] || mode.flag === undefined ? [] : [`--${mode.flag}`]
    return {
      check,
      mode,
      table: tableOf(check, mode),
      choice,
      title: [check.name, ...choice].join(' '),
    }
  }),
)

/** An example of a variant: a complete and valid call. */
export interface Call {
  readonly variant: Variant
  readonly argv: readonly string[]
  readonly title: string
}

export const examples: readonly Call[] = variants.flatMap(variant =>
  variant.mode.examples.map(({ argv }) => ({
    variant,
    argv,
    title: [variant.check.name, ...argv].join(' '),
  })),
)

/** The first example of each variant that has one. */
export const firstExamples: readonly Call[] = variants.flatMap(variant =>
  examples.filter(call => call.variant === variant).slice(0, 1),
)

/** The option values of a call, or the reason why it is rejected. */
export function readCall({ variant, argv }: Call): { values: Given<OptionTable> } | { problem: string } {
  const parsed = parseOptions(variant.table, argv, variant.mode.positional)
  if (!parsed.ok) return parsed
  const values = parsed.values as Given<OptionTable>
  const problem = variant.mode.validate?.(values)
  return problem === undefined ? { values } : { problem }
}

/** The call with these words in place of its own words for the same option. */
export function withOption(call: Call, name: string, ...words: readonly string[]): Call {
  const argv = [...without(call, name), ...words]
  return { ...call, argv, title: [call.variant.check.name, ...argv].join(' ') }
}

function without({ variant, argv }: Call, name: string): string[] {
  const option = variant.table[name]
  const kept: string[] = []
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] ?? ''
    const isLong = word === `--${name}` || word.startsWith(`--${name}=`)
    const isShort =
      option?.short !== undefined && word.startsWith(`-${option.short}`) && !word.startsWith('--')
    if (!isLong && !isShort) kept.push(word)
    else if ((word === `--${name}` || word.length === 2) && takesWord(option)) at++
  }
  return kept
}

function takesWord(option: Option | undefined): boolean {
  return option?.type === 'single' || option?.type === 'many'
}
