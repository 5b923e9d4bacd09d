import { type Action, fix, inspect } from '@lvs/host/findings'
import {
  type Condition,
  follow,
  matchAll,
  type Packet,
  type Ruleset,
  toTracedPacket,
} from '@lvs/host/firewall'
import type { Failure } from '@lvs/host/probes'
import type { CommonValues } from '@lvs/plugin/runner'
import { formatAction } from '@lvs/plugin/text'
import { makeReporter } from '#core/finding.ts'
import type { Finding } from '#findings.ts'
import { findBlockedPackets, type PacketToTrace } from './packet-to-follow.ts'
import { firewallRules } from './rules.ts'
import { hintToPass, hintToRaise, nameChain, nameRule } from './sentences.ts'

const report = makeReporter(firewallRules)

const allowlistSteps: readonly Action[] = [
  inspect('Check whether the list has the clients', 'ipset list'),
  fix(
    'If it has them, use --state firewall-allowlist=ok (site file: state: [firewall-allowlist=ok] in the options of this check)',
  ),
]

/**
 * A behaviour of ordinary clients that a firewall limit may block. `isMetBy` recognizes a condition with such a limit,
 * `concerns` selects the packets to test, and `change` makes a packet show the behaviour.
 */
interface ClientBehaviour {
  readonly limit: 'rate' | 'connections' | 'bytes' | 'chance' | 'length' | 'list'
  readonly isMetBy: (condition: Condition) => boolean
  readonly concerns: (packet: Packet) => boolean
  readonly change: Partial<Packet>
  /** Says what the firewall does, for the text of the finding. */
  readonly describe: (services: string, names: { readonly chain: string; readonly rule: string }) => string
}

/** A rate limit of at most this many new connections per second is too low. Any service has more clients than that. */
const fewPerSecond = 1
/**
 * The connections that a limit must allow, for one client (`own`) and for all together.
 * A browser opens six connections at once.
 */
const connections = { own: 6, all: 30 }

/** The bandwidth that a limit must allow: 1 Mbit/s, in bytes per second. */
const bytes = 125_000

const isFirstPacket = ({ flags = ['syn'], port }: Packet) => flags.join() === 'syn' && port !== undefined
/** True for the usual web ports. For SSH or mail, a few connections for each client are enough. */
const mayBeWeb = ({ port = 0 }: Packet) => port === 80 || port === 443 || (port >= 8000 && port < 9000)

const clientBehaviours: readonly ClientBehaviour[] = [
  {
    limit: 'rate',
    isMetBy: condition => condition.on === 'limit' && condition.perSecond <= fewPerSecond,
    concerns: isFirstPacket,
    change: { rate: fewPerSecond },
    describe: (services, { chain }) =>
      `lets in hardly any new connection to ${services}, because a rule of ${chain} has a low limit`,
  },
  {
    limit: 'connections',
    isMetBy: condition =>
      condition.on === 'connections' && condition.above < connections[condition.isShared ? 'all' : 'own'],
    concerns: packet => isFirstPacket(packet) && mayBeWeb(packet),
    change: { connections },
    describe: (services, { rule }) =>
      `limits connections to ${services} to fewer than browsers need (${rule})`,
  },
  {
    limit: 'bytes',
    isMetBy: condition => condition.on === 'bytes' && condition.perSecond < bytes,
    concerns: ({ protocol }) => protocol === 'tcp',
    change: { bytes },
    describe: (services, { rule }) => `limits the traffic of ${services} to less than 1 Mbit/s (${rule})`,
  },
  {
    limit: 'chance',
    isMetBy: ({ on }) => on === 'chance',
    concerns: () => true,
    change: { isUnlucky: true },
    describe: (services, { rule }) => `drops some of the packets for ${services} by chance (${rule})`,
  },
  {
    limit: 'length',
    isMetBy: ({ on }) => on === 'length',
    concerns: ({ flags }) => flags?.join() === 'ack',
    change: { length: 1500 },
    describe: (services, { rule }) => `drops large packets for ${services} (${rule})`,
  },
  {
    limit: 'list',
    isMetBy: ({ on }) => on === 'listed',
    concerns: isFirstPacket,
    change: { isUnlisted: true },
    describe: (services, { rule }) =>
      `opens ${services} only to a list of clients that the check cannot read (${rule})`,
  },
]

/**
 * Reports firewall rules that let some packets of ordinary clients pass, but not all: a packet of `journeys` passes as it is,
 * but is dropped with a client behaviour. `factsOf` returns what these packets belong to, and the impact on their clients.
 */
export function judgeLimits<J extends PacketToTrace>(
  ruleset: Ruleset,
  journeys: readonly J[],
  nameServices: (journeys: readonly J[]) => string,
  factsOf: (journeys: readonly J[]) => Pick<Finding, 'about' | 'clients'>,
): Finding[] {
  return clientBehaviours.flatMap(({ limit: kind, isMetBy, concerns, change, describe }) => {
    const limits = ruleset.flatMap(chain =>
      chain.rules.filter(({ conditions }) => conditions.some(isMetBy)).map(rule => ({ chain, rule })),
    )
    if (limits.length === 0) return []
    const changed = journeys
      .filter(({ hooks, packet }) => concerns(packet) && follow(ruleset, hooks, packet) === undefined)
      .map((journey, at) => ({ at, journey, hooks: journey.hooks, packet: { ...journey.packet, ...change } }))
    return findBlockedPackets(ruleset, changed, ({ at }) => `${at}`).flatMap(
      ({ stop, journeys: stopped }) => {
        const { packet } = stopped[0].journey
        // A limit may also accept packets: then a later rule drops the rest.
        const limit =
          limits.find(({ rule }) => rule === stop.rule) ??
          limits.find(
            ({ rule }) =>
              rule.actions.every(action => action.do !== 'drop') &&
              matchAll(rule.conditions, toTracedPacket(packet)) !== 'no',
          )
        if (limit === undefined || stop.how !== 'dropped') return []
        const cause = { ...stop, ...limit, isMissing: false }
        const limited = stopped.map(({ journey }) => journey)
        const services = nameServices(limited)
        const text = `the firewall ${describe(services, { chain: nameChain(cause), rule: nameRule(cause) })}`
        const { about, clients = kind === 'bytes' ? 'slow' : undefined } = factsOf(limited)
        if (kind === 'list')
          return report('firewall-allowlist', text, { about, clients, actions: allowlistSteps })
        return report('firewall-limit', text, {
          about,
          clients,
          values: { limit: kind, filterRule: nameRule(cause) },
          actions: change.isUnlucky ? hintToPass(cause, [packet]) : hintToRaise(limit),
        })
      },
    )
  })
}

/**
 * Reports that the firewall could not be read. The generated check commands set this rule to OK with --state.
 * The finding is then OK from the start, so that it does not take the first line of the result, and its text has the fix.
 */
export function reportUnreadable(
  { text, hint = [] }: Failure,
  { state }: Pick<CommonValues, 'state'>,
): Finding {
  if (state.findLast(({ rule }) => rule === 'firewall-unreadable')?.state !== 'OK')
    return report('firewall-unreadable', `the firewall rules are unknown: ${text}`, { actions: hint })
  const actions = hint.slice(0, 1)
  const sentences = [`the firewall was not checked: ${text}`, ...actions.map(formatAction)]
  const finding = report('firewall-unreadable', sentences.join('. '), { actions })
  return { ...finding, state: 'OK', clients: 'nothing yet' }
}
