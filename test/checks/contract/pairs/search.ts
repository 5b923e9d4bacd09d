import { hash } from 'node:crypto'
import type { Call } from '../../../../lib/checks/runtime/check.ts'
import { writeOption } from '../../../../lib/objects/plan/call.ts'
import { findIneffectiveOptions } from '../../../../lib/plugin/options/ineffective-options.ts'
import type { Option } from '../../../../lib/plugin/options/option.ts'
import { ineffectiveOptionsOf, readCall } from '../../../../lib/plugin/run/call.ts'
import type { Variant } from '../../../support/contract.ts'
import { firstRuleOf, observe, type World } from './observe.ts'

/** Options by their long names. */
export type Options = Readonly<Record<string, true | string | readonly string[]>>

type Sample = readonly [name: string, value: Options[string]]

/** What the search needs for one mode of a check. */
export interface Scene {
  /** Valid calls, the simplest one first. The later ones are for options that need another option. */
  readonly bases: readonly Options[]
  /** An option has an effect if it changes the behaviour in one of them. */
  readonly worlds: readonly World[]
  /** Values for the options whose example changes nothing in these worlds. */
  readonly samples?: Options
  /** Further values that lead to other code. */
  readonly more?: readonly Sample[]
  /** The check refuses the first option beside the others, but only when it has read a file. */
  readonly conflict?: readonly [string, ...string[]]
  /** Pairs that the search skips. Unless a comment gives another reason, the listed options already do what this one asks for. */
  readonly skipped?: Readonly<Record<string, readonly string[]>>
}

/** They end the call, or stand for other options. The runtime applies the deadline and the version of keepalived. No world has a database, a proxy, an unread firewall rule, a health check, a copy in its site file or a monitoring system. All have tests of their own. */
const outside = [
  'help',
  'version',
  'extra-opts',
  'timeout',
  'keepalived-version',
  'leader-script',
  'unused-pool',
  'role-checks',
  'assume-rule',
  'health-port',
  'service-of',
  'skip-copy',
]

/**
 * Adds each option to each other one. It must change what the check asks or prints, or the check must refuse the call, or
 * declare that the option has no effect. Returns the cases in which that does not hold, and the false declarations.
 */
export async function findIgnored(variant: Variant, scene: Scene): Promise<string[]> {
  const samples = listSamples(variant, scene)
  const runner = makeRunner(variant, scene)
  const problems: string[] = []
  for (const [name, value] of samples) {
    // A plugin that we replace needs it for what our check always does.
    if (variant.table[name]?.help.startsWith('For compatibility')) continue
    const verdicts = new Map<string, string[]>()
    for (const [other, given] of [['', true] as const, ...samples.filter(([each]) => each !== name)]) {
      for (const [at, base] of scene.bases.entries()) {
        const without: Options = other === '' ? base : { ...base, [other]: given }
        if (without[name] === value || scene.skipped?.[name]?.some(each => each in without)) break
        const verdict = await runner.compare(base, without, [name, value])
        if (verdict === 'has an effect') break
        if (verdict === 'is refused' || verdict === 'is declared') continue
        verdicts.getOrInsert(`${verdict} in base ${at}`, []).push(other === '' ? 'alone' : `--${other}`)
        break
      }
    }
    for (const [verdict, others] of verdicts) problems.push(`--${name} ${verdict}: ${others.join(' ')}`)
  }
  return problems
}

/** The options that no base accepts, even with one more option. The search has learnt nothing about them. */
export function findUntried(variant: Variant, scene: Scene): string[] {
  const samples = listSamples(variant, scene)
  const { read } = makeRunner(variant, scene)
  const isAccepted = ([name, value]: (typeof samples)[number]) =>
    scene.bases.some(base =>
      samples.some(([other, given]) => read({ ...base, [other]: given, [name]: value })),
    )
  return samples.filter(each => !isAccepted(each)).map(([name]) => name)
}

function listSamples(variant: Variant, { samples, more = [] }: Scene): Sample[] {
  const all: Options = { state: `${firstRuleOf(variant)}=unknown`, output: 'json', verbose: '3', ...samples }
  const flags = variant.check.modes.map(({ flag }) => flag)
  const usual = Object.entries(variant.table)
    .filter(([name]) => !outside.includes(name) && !flags.includes(name))
    .map(
      ([name, option]): Sample => [
        name,
        all[name] ?? (option.type === 'single' || option.type === 'many' ? option.kind.example : true),
      ],
    )
  return [...usual, ['output', 'prometheus'], ...more]
}

/** Runs each call only once in each world. */
function makeRunner(
  { check, choice, table, mode }: Variant,
  { worlds, conflict: [first, ...rivals] = [''] }: Scene,
) {
  const calls = new Map<string, Call | undefined>()
  const seen = new Map<Call, Map<World, string>>()
  const telling = new Map<string, World>()
  const read = (options: Options): Call | undefined => {
    if (first in options && rivals.some(each => each in options)) return undefined
    const words = Object.entries(options)
      .toSorted(([one], [other]) => (one < other ? -1 : 1))
      .flatMap(([name, value]) => writeOption(name, table[name] as Option, value))
    return calls.getOrInsertComputed(words.join(' '), () => {
      const call = readCall(check, [...choice, ...words])
      return 'exitCode' in call ? undefined : call
    })
  }
  const run = async (call: Call, world: World): Promise<string> => {
    const known = seen.getOrInsert(call, new Map())
    if (!known.has(world)) known.set(world, hash('md5', await observe(call, world)))
    return known.get(world) ?? ''
  }
  const differ = async (name: string, one: Call, other: Call): Promise<boolean> => {
    for (const world of new Set([telling.get(name) ?? [], worlds].flat())) {
      if ((await run(one, world)) === (await run(other, world))) continue
      telling.set(name, world)
      return true
    }
    return false
  }
  const isIdle = (call: Call | undefined, name: string): boolean =>
    call !== undefined &&
    findIneffectiveOptions(ineffectiveOptionsOf(mode), table, call.values).some(({ names }) =>
      names.includes(name),
    )
  const compare = async (base: Options, without: Options, [name, value]: Sample) => {
    const [before, after] = [read(without), read({ ...without, [name]: value })]
    if (after === undefined) return 'is refused'
    if (!isIdle(after, name))
      return before === undefined || (await differ(name, before, after)) ? 'has an effect' : 'is ignored'
    // A proof costs a run in each world, so one for the base must do.
    const isProven = without !== base && isIdle(read({ ...base, [name]: value }), name)
    if (isProven || before === undefined || name in without) return 'is declared'
    return (await differ(name, before, after)) ? 'has an effect, although it is declared' : 'is declared'
  }
  return { read, compare }
}
