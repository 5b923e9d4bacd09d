import { limits } from '../../core/limits.ts'
import { ChainIndex, findChain } from './chain-index.ts'
import { type Match, matchAll, type Traced, trace } from './match.ts'
import { meetsNat, type Packet } from './packet.ts'
import type { Action, Chain, Condition, Hook, Rule, Ruleset } from './ruleset.ts'

/** Where a packet certainly ends. */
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

/**
 * Follows a packet through the hooks. Returns a stop only if the packet ends there whatever the unknown conditions are. So
 * undefined means: it passes, or it may.
 */
export function follow(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): Stop | undefined {
  // Most hooks have no rules.
  let walk: Walk | undefined
  for (const hook of hooks) {
    for (const chain of listBases(ruleset, hook, packet.family)) {
      walk ??= new Walk(ruleset, packet)
      const stop = walk.enter(chain)
      if (stop !== undefined) return stop
    }
  }
  return undefined
}

/** Whether the packet meets so many rules that follow() gives up. */
export function exceedsLimit(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet): boolean {
  const walk = new Walk(ruleset, packet)
  hooks.flatMap(hook => listBases(ruleset, hook, packet.family)).some(chain => walk.enter(chain))
  return walk.hasGivenUp
}

/** A rule with its chain. */
export interface FilterPosition {
  readonly chain: Chain
  readonly rule: Rule
}

/** The rule that gives a packet its last firewall mark, and this mark; undefined if both are not certain. */
export function followMark(
  ruleset: Ruleset,
  hooks: readonly Hook[],
  packet: Packet,
): (FilterPosition & { readonly mark: number }) | undefined {
  const walk = new Walk(ruleset, packet)
  for (const chain of hooks.flatMap(hook => listBases(ruleset, hook, packet.family))) {
    if (walk.enter(chain) !== undefined) return undefined
  }
  const { mark, marker } = walk
  return mark === undefined || marker === undefined ? undefined : { ...marker, mark }
}

type Bases = Partial<Record<Hook, readonly Chain[]>>
const bases = new WeakMap<Ruleset, { readonly 4: Bases; readonly 6: Bases }>()

/** The chains with which the kernel starts, in their order, without those that do nothing. */
function listBases(ruleset: Ruleset, hook: Hook, family: 4 | 6): readonly Chain[] {
  let known = bases.get(ruleset)
  if (known === undefined) {
    known = { 4: {}, 6: {} }
    bases.set(ruleset, known)
  }
  known[family][hook] ??= findBases(ruleset, hook, family)
  return known[family][hook]
}

function findBases(ruleset: Ruleset, hook: Hook, family: 4 | 6): Chain[] {
  return ruleset
    .filter(
      ({ base, families, rules }) =>
        base?.hook === hook && (base.drops || rules.length > 0) && families.includes(family),
    )
    .toSorted((one, other) => (one.base?.priority ?? 0) - (other.base?.priority ?? 0))
}

/** What a chain does with a packet. */
interface Course {
  /** It may accept the packet. */
  readonly isOpen: boolean
  /** The packet may come back to the chain that led here. */
  readonly returns: boolean
  /** Where it certainly ends if it is neither accepted nor comes back. */
  readonly stop?: Stop
}

const open: Course = { isOpen: true, returns: false }

/** Conditions that say nothing about the service or the state of the connection. */
const general: readonly Condition['on'][] = ['family', 'protocol', 'in', 'out', 'source']

const indexes = new WeakMap<Chain, ChainIndex>()

function indexOf(chain: Chain): ChainIndex {
  const index = indexes.get(chain) ?? new ChainIndex(chain)
  indexes.set(chain, index)
  return index
}

class Walk {
  readonly #ruleset: Ruleset
  #packet: Traced
  #met = 0
  /** The rule that has changed the mark last. */
  marker?: FilterPosition

  constructor(ruleset: Ruleset, packet: Packet) {
    this.#ruleset = ruleset
    this.#packet = trace(packet)
  }

  get hasGivenUp(): boolean {
    return this.#met > limits.metRules
  }

  get mark(): number | undefined {
    return this.#packet.mark
  }

  /** Follows the packet through a base chain and the chains that this one leads to. */
  enter(chain: Chain): Stop | undefined {
    if (chain.base?.isNat === true && !meetsNat(this.#packet)) return undefined
    const { isOpen, returns, stop } = this.#run(chain)
    if (isOpen || (returns && chain.base?.drops !== true)) return undefined
    return returns ? { how: 'dropped', chain, isMissing: true } : stop
  }

  #run(chain: Chain): Course {
    let mayReturn = false
    for (const { rule, allows } of indexOf(chain).select(this.#packet.to, this.#packet.port)) {
      if (++this.#met > limits.metRules) return open
      const match = matchAll(rule.conditions, this.#packet)
      if (match === 'no') continue
      for (const action of rule.actions) {
        const course = this.#act(action, chain)
        if (course === undefined) {
          this.#change(action, match, { chain, rule })
          continue
        }
        if (course.isOpen) return open
        // After a jump, the packet comes back to the next rule.
        if (action.do === 'jump' && course.returns) continue
        mayReturn ||= course.returns
        if (match === 'maybe') break
        const isMissing =
          allows && rule.conditions.every(({ on }) => general.includes(on)) && !this.#isSingledOut(rule)
        const stop = { chain, rule, isMissing, how: 'dropped', ...course.stop } as const
        return { isOpen: false, returns: mayReturn, stop }
      }
    }
    return { isOpen: false, returns: true }
  }

  /** The rule names the sender: it is a ban, not the end of a list of allowed packets. */
  #isSingledOut({ conditions }: Rule): boolean {
    return (
      this.#packet.from !== undefined && conditions.some(({ on, not }) => on === 'source' && not !== true)
    )
  }

  /** Returns undefined if the packet only changes, and goes on to the next rule. */
  #act(action: Action, chain: Chain): (Omit<Course, 'stop'> & { readonly stop?: Partial<Stop> }) | undefined {
    const ended = { isOpen: false, returns: false }
    switch (action.do) {
      case 'accept':
      case 'queue':
      case 'unknown':
        return open
      case 'drop':
        return ended
      case 'redirect':
        return { ...ended, stop: { how: 'redirected', to: action.to } }
      case 'source':
        return { ...ended, stop: { how: 'masked' } }
      case 'return':
        return { isOpen: false, returns: true }
      case 'jump':
      case 'goto': {
        const next = findChain(this.#ruleset, chain.table, action.chain)
        if (next === undefined) return open
        const { stop, ...course } = this.#run(next)
        // A chain that drops everything is a tool: the rule that leads to it decides.
        const isTool = stop?.rule?.conditions.length === 0 && !stop.isMissing
        return { ...course, stop: isTool ? { how: stop.how, to: stop.to } : stop }
      }
      default:
        return undefined
    }
  }

  #change(action: Action, match: Match, place: FilterPosition): void {
    const packet = this.#packet
    if (action.do === 'notrack') {
      const others = match === 'yes' ? [] : (packet.states ?? [])
      this.#packet = { ...packet, states: ['untracked', ...others] }
    } else {
      const mark = match === 'yes' && action.do === 'mark' ? applyMark(action, packet.mark) : undefined
      this.#packet = { ...packet, mark }
      this.marker = place
    }
  }
}

function applyMark(
  { value, mask }: Extract<Action, { do: 'mark' }>,
  mark: number | undefined,
): number | undefined {
  if (mask === 0xffff_ffff) return value
  return mark === undefined ? undefined : ((mark & ~mask) ^ value) >>> 0
}
