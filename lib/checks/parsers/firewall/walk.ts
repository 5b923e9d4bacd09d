import { limits } from '#core/limits.ts'
import { ChainIndex, findChain, type IndexedRule } from './chain-index.ts'
import { type Assume, matchAll, type Traced, trace } from './match.ts'
import { meetsNat, type Packet } from './packet.ts'
import type { Action, Chain, Condition, Hook, Rule, Ruleset } from './ruleset.ts'

/** Where a packet ends. */
export interface Stop {
  /** `dropped`; `redirected` to another address or port; `masked`: its source is replaced. */
  readonly how: 'dropped' | 'redirected' | 'masked'
  readonly chain: Chain
  /** undefined: the policy of the chain. */
  readonly rule?: Rule
  /** The chain allows only what its rules name, and none of them names this packet. */
  readonly isMissing: boolean
  /** Where a redirected packet goes. */
  readonly to?: string
  /** It is only certain for these clients. */
  readonly clients?: readonly string[]
}

export interface FilterPosition {
  readonly chain: Chain
  readonly rule: Rule
}

/** One way that a packet may take. It forks at each rule that may match or not. */
export interface Way {
  readonly packet: Traced
  /** The rule that has changed the mark last. */
  readonly marker?: FilterPosition
  /** The last rule on this way that the check does not understand. */
  readonly doubt?: FilterPosition
}

/** How a walk treats the conditions that the packet does not decide. */
export interface Assumptions {
  readonly assume: Assume
  readonly isUnknown: (condition: Condition, packet: Traced) => boolean
}

/** The ways that leave a chain, and those that are still in it. */
interface Course {
  readonly accepted: Way[]
  readonly returned: Way[]
}

/** Connection tracking sees a packet at this priority. */
const trackingPriority = -200
/** With more, the walk gives up. nftables allows 16 jumps, and ways differ only in their marks and states. */
export const walkLimits = { rules: limits.metRules, depth: 64, ways: 32 }

/** Conditions that say nothing about the service or the state of the connection. */
const general: readonly Condition['on'][] = ['family', 'protocol', 'in', 'out', 'source']

/** Follows all ways of one packet through the hooks. */
export class Walk {
  readonly #ruleset: Ruleset
  readonly #assumptions: Assumptions | undefined
  #met = 0
  #isBeforeTracking = false
  /** The ways that end, in the order of their rules. */
  readonly ends: { readonly way: Way; stop: Stop }[] = []
  /** The chain in which the walk has given up. */
  lost?: { readonly chain: Chain; readonly exceeded: keyof typeof walkLimits }
  /** The ways that pass all hooks. */
  readonly passed: readonly Way[]

  constructor(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet, assumptions?: Assumptions) {
    this.#ruleset = ruleset
    this.#assumptions = assumptions
    let ways: readonly Way[] = [{ packet: trace(packet, hooks) }]
    for (const hook of hooks)
      for (const chain of listBases(ruleset, hook, packet.family)) ways = this.#enter(chain, ways)
    this.passed = ways
  }

  get hasGivenUp(): boolean {
    return this.lost !== undefined
  }

  #enter(chain: Chain, ways: readonly Way[]): readonly Way[] {
    const { hook, priority = 0, isNat, drops } = chain.base ?? {}
    this.#isBeforeTracking = priority < trackingPriority && (hook === 'prerouting' || hook === 'output')
    const meeting = isNat ? ways.filter(({ packet }) => meetsNat(packet)) : ways
    if (meeting.length === 0) return ways
    const accepted = isNat ? ways.filter(way => !meeting.includes(way)) : []
    const returned = this.#run(chain, meeting, accepted, 0)
    if (!drops) return merge(accepted.concat(returned))
    for (const way of returned) this.ends.push({ way, stop: { how: 'dropped', chain, isMissing: true } })
    return merge(accepted)
  }

  /** Returns the ways that come back to the chain that led here. */
  #run(chain: Chain, entering: readonly Way[], accepted: Way[], depth: number): readonly Way[] {
    const course: Course = { accepted, returned: [] }
    let ways = entering
    const { to, port } = ways[0]?.packet ?? {}
    const index = indexes.getOrInsertComputed(chain, () => new ChainIndex(chain))
    for (const entry of index.select(to, port)) {
      this.#met += ways.length
      if (this.#met > walkLimits.rules) this.lost ??= { chain, exceeded: 'rules' }
      if (depth > walkLimits.depth) this.lost ??= { chain, exceeded: 'depth' }
      if (ways.length > walkLimits.ways) this.lost ??= { chain, exceeded: 'ways' }
      if (this.hasGivenUp || ways.length === 0) break
      const [only] = ways
      if (ways.length === 1 && only !== undefined)
        ways = this.#meet(entry, chain, only, course, depth) ?? ways
      else ways = merge(ways.flatMap(way => this.#meet(entry, chain, way, course, depth) ?? way))
    }
    return merge(course.returned.concat(ways))
  }

  /** Returns the ways to the next rule; undefined if the rule has no effect. */
  #meet(
    entry: IndexedRule,
    chain: Chain,
    way: Way,
    course: Course,
    depth: number,
  ): readonly Way[] | undefined {
    const { rule } = entry
    if (rule.actions.length === 0) return undefined
    const isUntracked = way.packet.states?.[0] === 'untracked'
    const seen = this.#isBeforeTracking && !isUntracked ? { ...way.packet, states: ['invalid'] } : way.packet
    const match = matchAll(rule.conditions, seen, this.#assumptions?.assume)
    if (match === 'no') return undefined
    const isUnknown =
      match === 'maybe' && rule.conditions.some(each => this.#assumptions?.isUnknown(each, seen))
    const forked = isUnknown ? { ...way, doubt: { chain, rule } } : way
    const countGone = () => this.ends.length + course.accepted.length + course.returned.length
    const gone = countGone()
    let ways: readonly Way[] = [forked]
    for (const action of rule.actions)
      ways = ways.flatMap(each => this.#act(action, entry, chain, each, course, depth))
    if (gone === countGone() && ways.every(({ packet }) => packet === way.packet)) return undefined
    return match === 'yes' ? ways : merge([forked, ...ways])
  }

  #act(
    action: Action,
    entry: IndexedRule,
    chain: Chain,
    way: Way,
    course: Course,
    depth: number,
  ): readonly Way[] {
    const { rule } = entry
    const { packet } = way
    const end = (how: Stop['how'], ending: Way, to?: string) =>
      this.ends.push({ way: ending, stop: makeStop(entry, chain, packet, how, to) })
    const next = 'chain' in action ? findChain(this.#ruleset, chain.table, action.chain) : undefined
    if (next !== undefined) {
      const known = this.ends.length
      const back = this.#run(next, [way], course.accepted, depth + 1)
      // A chain that drops everything is a tool: the rule that leads to it decides.
      for (const each of this.ends.slice(known))
        if (each.stop.rule?.conditions.length === 0 && !each.stop.isMissing)
          each.stop = makeStop(entry, chain, packet, each.stop.how, each.stop.to)
      if (action.do === 'jump') return back
      course.returned.push(...back)
      return []
    }
    switch (action.do) {
      case 'notrack':
        return [this.#isBeforeTracking ? { ...way, packet: { ...packet, states: ['untracked'] } } : way]
      case 'mark':
        return [
          { ...way, packet: { ...packet, mark: applyMark(action, packet.mark) }, marker: { chain, rule } },
        ]
      case 'restore mark':
        return [{ ...way, packet: { ...packet, mark: undefined }, marker: { chain, rule } }]
      case 'accept':
        course.accepted.push(way)
        break
      case 'return':
        course.returned.push(way)
        break
      case 'drop':
        end('dropped', way)
        break
      case 'redirect':
        end('redirected', way, action.to)
        break
      case 'source':
        if (packet.mayBeMasked) course.accepted.push(way)
        else end('masked', way)
        break
      default: {
        // A program, or a target that the check does not know, may do anything.
        const doubtful = { packet: { ...packet, mark: undefined }, doubt: { chain, rule } }
        end('dropped', doubtful)
        course.accepted.push(doubtful)
      }
    }
    return []
  }
}

function makeStop(
  { rule, allows }: IndexedRule,
  chain: Chain,
  packet: Traced,
  how: Stop['how'],
  to?: string,
): Stop {
  // A rule that names the sender is a ban, not the end of a list of allowed packets.
  const isBan = packet.from !== undefined && rule.conditions.some(({ on, not }) => on === 'source' && !not)
  const isMissing = allows && !isBan && rule.conditions.every(({ on }) => general.includes(on))
  return { how, chain, rule, isMissing, ...(to !== undefined && { to }) }
}

/** Ways with equal packets become one. One without a doubt comes first. */
function merge(ways: readonly Way[]): readonly Way[] {
  if (ways.length < 2) return ways
  const merged = new Map<string, Way>()
  for (const way of ways) {
    const key = `${way.packet.mark} ${way.packet.states?.[0]}`
    if (!merged.has(key) || way.doubt === undefined) merged.set(key, way)
  }
  return [...merged.values()]
}

function applyMark(
  { value, mask }: Extract<Action, { do: 'mark' }>,
  mark: number | undefined,
): number | undefined {
  if (mask === 0xffff_ffff) return value
  return mark === undefined ? undefined : ((mark & ~mask) ^ value) >>> 0
}

const indexes = new WeakMap<Chain, ChainIndex>()

type Bases = Partial<Record<Hook, readonly Chain[]>>
const bases = new WeakMap<Ruleset, { readonly 4: Bases; readonly 6: Bases }>()

/** The chains with which the kernel starts, in their order, without those that do nothing. */
function listBases(ruleset: Ruleset, hook: Hook, family: 4 | 6): readonly Chain[] {
  const known = bases.getOrInsertComputed(ruleset, () => ({ 4: {}, 6: {} }))[family]
  known[hook] ??= ruleset
    .filter(
      ({ base, families, rules }) =>
        base?.hook === hook && (base.drops || rules.length > 0) && families.includes(family),
    )
    .toSorted((one, other) => (one.base?.priority ?? 0) - (other.base?.priority ?? 0))
  return known[hook]
}

/** Most hooks have no rules. */
export function meetsRules(ruleset: Ruleset, hooks: readonly Hook[], { family }: Packet): boolean {
  return hooks.some(hook => listBases(ruleset, hook, family).length > 0)
}
