/**
 * Simulates how netfilter passes one packet through its hooks and chains.
 * It follows both outcomes of each rule that may match or not.
 */

import { limits } from '#data/limits.ts'
import { ChainIndex, findChain, type IndexedRule } from './chain-index.ts'
import { type Assume, matchAll, type TracedPacket, toTracedPacket } from './match.ts'
import { meetsNat, type Packet } from './packet.ts'
import type { Chain, Condition, FirewallAction, FirewallRule, Hook, Ruleset } from './ruleset.ts'

/** The rule or policy at which a packet is dropped or translated. */
export interface PacketStop {
  /** `dropped`; `redirected` to another address or port; `masked`: its source is replaced. */
  readonly how: 'dropped' | 'redirected' | 'masked'
  readonly chain: Chain
  /** The rule; undefined for the policy of the chain. */
  readonly rule?: FirewallRule
  /** The chain allows only what its rules name, and none of them names this packet. */
  readonly isMissing: boolean
  /** Where a redirected packet goes. */
  readonly to?: string
  /** If set, the stop is only certain for these clients. */
  readonly clients?: readonly string[]
}

/** A rule of the firewall, and the chain that contains it. */
export interface FilterPosition {
  readonly chain: Chain
  readonly rule: FirewallRule
}

/** One path that a packet may take. It forks at each rule that may match or not. */
export interface PacketPath {
  readonly packet: TracedPacket
  /** The rule that has changed the mark last. */
  readonly marker?: FilterPosition
  /** The last rule on this path that the check does not understand. */
  readonly doubt?: FilterPosition
}

/** How a walk treats the conditions that the packet does not decide. */
export interface Assumptions {
  readonly assume: Assume
  readonly isUnknown: (condition: Condition, packet: TracedPacket) => boolean
}

/** The paths that have left a chain early: by an accept, or by a return. */
interface ChainExits {
  readonly accepted: PacketPath[]
  readonly returned: PacketPath[]
}

/** Connection tracking sees a packet at this priority. */
const trackingPriority = -200
/** A walk gives up beyond so many evaluated rules, nested jumps (nftables allows 16), and simultaneous paths (`ways`). */
export const walkLimits = { rules: limits.metRules, depth: 64, ways: 32 }

/** Conditions that name no service and no connection state. A drop with only these, after an accept, ends an allowlist. */
const general: readonly Condition['on'][] = ['family', 'protocol', 'in', 'out', 'source']

/** Follows all paths of one packet through the hooks. */
export class PacketWalk {
  readonly #ruleset: Ruleset
  readonly #assumptions: Assumptions | undefined
  #evaluatedRules = 0
  #isBeforeTracking = false
  /** The paths that end at a stop, in the order of their rules. */
  readonly ends: { readonly way: PacketPath; stop: PacketStop }[] = []
  /** The chain in which the walk has given up. */
  lost?: { readonly chain: Chain; readonly exceeded: keyof typeof walkLimits }
  /** The paths that pass all hooks. */
  readonly passed: readonly PacketPath[]

  constructor(ruleset: Ruleset, hooks: readonly Hook[], packet: Packet, assumptions?: Assumptions) {
    this.#ruleset = ruleset
    this.#assumptions = assumptions
    let paths: readonly PacketPath[] = [{ packet: toTracedPacket(packet, hooks) }]
    for (const hook of hooks)
      for (const chain of listBases(ruleset, hook, packet.family)) paths = this.#enter(chain, paths)
    this.passed = paths
  }

  get hasGivenUp(): boolean {
    return this.lost !== undefined
  }

  #enter(chain: Chain, paths: readonly PacketPath[]): readonly PacketPath[] {
    const { hook, priority = 0, isNat, drops } = chain.base ?? {}
    this.#isBeforeTracking = priority < trackingPriority && (hook === 'prerouting' || hook === 'output')
    const meeting = isNat ? paths.filter(({ packet }) => meetsNat(packet)) : paths
    if (meeting.length === 0) return paths
    const accepted = isNat ? paths.filter(path => !meeting.includes(path)) : []
    const returned = this.#run(chain, meeting, accepted, 0)
    if (!drops) return merge(accepted.concat(returned))
    for (const path of returned)
      this.ends.push({ way: path, stop: { how: 'dropped', chain, isMissing: true } })
    return merge(accepted)
  }

  /** Runs the rules of a chain. Returns the paths that come back to the chain that led here. */
  #run(
    chain: Chain,
    entering: readonly PacketPath[],
    accepted: PacketPath[],
    depth: number,
  ): readonly PacketPath[] {
    const exits: ChainExits = { accepted, returned: [] }
    let paths = entering
    const { to, port } = paths[0]?.packet ?? {}
    const index = indexes.getOrInsertComputed(chain, () => new ChainIndex(chain))
    for (const entry of index.select(to, port)) {
      this.#evaluatedRules += paths.length
      if (this.#evaluatedRules > walkLimits.rules) this.lost ??= { chain, exceeded: 'rules' }
      if (depth > walkLimits.depth) this.lost ??= { chain, exceeded: 'depth' }
      if (paths.length > walkLimits.ways) this.lost ??= { chain, exceeded: 'ways' }
      if (this.hasGivenUp || paths.length === 0) break
      const [only] = paths
      if (paths.length === 1 && only !== undefined)
        paths = this.#meet(entry, chain, only, exits, depth) ?? paths
      else paths = merge(paths.flatMap(path => this.#meet(entry, chain, path, exits, depth) ?? path))
    }
    return merge(exits.returned.concat(paths))
  }

  /** Applies one rule. Returns the paths to the next rule; undefined if the rule has no effect. */
  #meet(
    entry: IndexedRule,
    chain: Chain,
    path: PacketPath,
    exits: ChainExits,
    depth: number,
  ): readonly PacketPath[] | undefined {
    const { rule } = entry
    if (rule.actions.length === 0) return undefined
    const isUntracked = path.packet.states?.[0] === 'untracked'
    // Before connection tracking has seen a packet, a test of its state finds `invalid`.
    const seen =
      this.#isBeforeTracking && !isUntracked ? { ...path.packet, states: ['invalid'] } : path.packet
    const match = matchAll(rule.conditions, seen, this.#assumptions?.assume)
    if (match === 'no') return undefined
    const isUnknown =
      match === 'maybe' && rule.conditions.some(condition => this.#assumptions?.isUnknown(condition, seen))
    const forked = isUnknown ? { ...path, doubt: { chain, rule } } : path
    const countGone = () => this.ends.length + exits.accepted.length + exits.returned.length
    const gone = countGone()
    let paths: readonly PacketPath[] = [forked]
    for (const action of rule.actions)
      paths = paths.flatMap(path => this.#act(action, entry, chain, path, exits, depth))
    // No path has left the chain, and the packet is unchanged.
    if (gone === countGone() && paths.every(({ packet }) => packet === path.packet)) return undefined
    return match === 'yes' ? paths : merge([forked, ...paths])
  }

  #act(
    action: FirewallAction,
    entry: IndexedRule,
    chain: Chain,
    path: PacketPath,
    exits: ChainExits,
    depth: number,
  ): readonly PacketPath[] {
    const { rule } = entry
    const { packet } = path
    const end = (how: PacketStop['how'], ending: PacketPath, to?: string) =>
      this.ends.push({ way: ending, stop: makeStop(entry, chain, packet, how, to) })
    const next = 'chain' in action ? findChain(this.#ruleset, chain.table, action.chain) : undefined
    if (next !== undefined) {
      const known = this.ends.length
      const back = this.#run(next, [path], exits.accepted, depth + 1)
      // If a chain drops everything, the rule that leads to it is the one to report.
      for (const end of this.ends.slice(known))
        if (end.stop.rule?.conditions.length === 0 && !end.stop.isMissing)
          end.stop = makeStop(entry, chain, packet, end.stop.how, end.stop.to)
      if (action.do === 'jump') return back
      exits.returned.push(...back)
      return []
    }
    switch (action.do) {
      case 'notrack':
        return [this.#isBeforeTracking ? { ...path, packet: { ...packet, states: ['untracked'] } } : path]
      case 'mark':
        return [
          { ...path, packet: { ...packet, mark: applyMark(action, packet.mark) }, marker: { chain, rule } },
        ]
      case 'restore mark':
        return [{ ...path, packet: { ...packet, mark: undefined }, marker: { chain, rule } }]
      case 'accept':
        exits.accepted.push(path)
        break
      case 'return':
        exits.returned.push(path)
        break
      case 'drop':
        end('dropped', path)
        break
      case 'redirect':
        end('redirected', path, action.to)
        break
      case 'source':
        if (packet.mayBeMasked) exits.accepted.push(path)
        else end('masked', path)
        break
      default: {
        // A program, or a target that the check does not know, may do anything.
        const doubtful = { packet: { ...packet, mark: undefined }, doubt: { chain, rule } }
        end('dropped', doubtful)
        exits.accepted.push(doubtful)
      }
    }
    return []
  }
}

function makeStop(
  { rule, allows }: IndexedRule,
  chain: Chain,
  packet: TracedPacket,
  how: PacketStop['how'],
  to?: string,
): PacketStop {
  // A rule that names the sender is a ban, not the end of a list of allowed packets.
  const isBan = packet.from !== undefined && rule.conditions.some(({ on, not }) => on === 'source' && !not)
  const isMissing = allows && !isBan && rule.conditions.every(({ on }) => general.includes(on))
  return { how, chain, rule, isMissing, ...(to !== undefined && { to }) }
}

/** Merges paths with equal packets. One without an undecided rule is preferred. */
function merge(paths: readonly PacketPath[]): readonly PacketPath[] {
  if (paths.length < 2) return paths
  const merged = new Map<string, PacketPath>()
  for (const path of paths) {
    const key = `${path.packet.mark} ${path.packet.states?.[0]}`
    if (!merged.has(key) || path.doubt === undefined) merged.set(key, path)
  }
  return [...merged.values()]
}

function applyMark(
  { value, mask }: Extract<FirewallAction, { do: 'mark' }>,
  mark: number | undefined,
): number | undefined {
  if (mask === 0xffff_ffff) return value
  return mark === undefined ? undefined : ((mark & ~mask) ^ value) >>> 0
}

const indexes = new WeakMap<Chain, ChainIndex>()

type Bases = Partial<Record<Hook, readonly Chain[]>>
const bases = new WeakMap<Ruleset, { readonly 4: Bases; readonly 6: Bases }>()

/** Returns the base chains of a hook in their order, without those that do nothing. */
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

/** True if any of the hooks has a chain that could affect the packet. Most hooks have no rules. */
export function meetsRules(ruleset: Ruleset, hooks: readonly Hook[], { family }: Packet): boolean {
  return hooks.some(hook => listBases(ruleset, hook, family).length > 0)
}
