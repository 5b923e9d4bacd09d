/**
 * Compares the firewall rules that a boot loads with the active ones, to find marks and redirects that a reboot would lose.
 * An effect of the kind `rules` is one load: `name` is nft, iptables or ip6tables, `value` has the rules, `task` is the unit or
 * job that loads them, and `place` its file and line. An `obstacle`, such as a disabled unit, keeps the boot from loading them.
 */

import { familyOf, vipsOf } from '@lvs/host/addresses'
import { type Boot, type BootEffect, joinSavedIptables, parseSavedNft } from '@lvs/host/boot'
import { fix } from '@lvs/host/findings'
import {
  type FirewallRule,
  follow,
  followMark,
  type Packet,
  type Ruleset,
  readFirewall,
} from '@lvs/host/firewall'
import { failure } from '@lvs/host/probes'
import { hasNetAdmin } from '@lvs/host/system'
import { uniq } from 'es-toolkit/array'
import type { Roles } from '../roles.ts'
import {
  type BootNeedResult,
  type BootSearchResult,
  concludeFromObstacle,
  concludeUnparsedPlace,
  notFound,
  selectBootEffects,
} from '../search.ts'

/** The firewall rules that a boot loads, and the active ones. */
export interface BootFirewall {
  /** The files and commands that the boot loads. */
  readonly loads: readonly BootEffect[]
  /** The rules after a boot. undefined if the agent does not know all of them. */
  readonly saved: Ruleset | undefined
  /** The active rules. undefined if the agent may not read them. */
  readonly live: Ruleset | undefined
  readonly hasFirewalld: boolean
  readonly boot: Boot
}

/** The kinds of files that could restore a rule. If one of them is unreadable, a missing rule does not count as lost. */
export const topics = ['firewall', 'scripts', 'units'] as const
/** Client addresses that no rule names. These networks are reserved for documentation. */
const sampleClientAddresses = { 4: '203.0.113.251', 6: '2001:db8:ffff::fb' } as const
/** Units that load rules which the agent does not read. */
const otherLoaders = /^(?:ferm|shorewall6?|csf|firehol|SuSEfirewall2)\.service$/

/**
 * Reads the rules after a boot, and the active ones if this user may. With a `gap`, these are incomplete, and count as unknown.
 */
export async function readFilters({ usesFirewall }: Roles, boot: Boot): Promise<BootFirewall> {
  const { probes, deadline } = boot.files
  const live = usesFirewall || (await hasNetAdmin(probes)) ? await readFirewall(probes, deadline) : undefined
  const loads: BootEffect[] = selectBootEffects(boot, 'rules').filter(
    ({ obstacle }) => obstacle === undefined,
  )
  const started: string[] = [...boot.services.started.keys()]
  return {
    loads,
    saved: started.some(name => otherLoaders.test(name)) ? undefined : parseLoads(loads),
    live: live?.ok && live.value.gap === undefined ? live.value.ruleset : undefined,
    hasFirewalld: started.includes('firewalld.service'),
    boot,
  }
}

/** Parses the rules that these files and commands load. undefined if the result of the boot is not certain. */
function parseLoads(loads: readonly BootEffect[]): Ruleset | undefined {
  if (loads.some(isUncertain)) return undefined
  const textsOf = (program: string): string[] =>
    loads.flatMap(({ name, value = '' }) => (name === program ? value : []))
  // `flush ruleset` also removes the rules of iptables, and units start in any order.
  const flush = loads.find(({ name, value }) => name === 'nft' && value?.includes('flush ruleset'))
  if (flush && loads.some(({ name, task }) => name !== 'nft' && task.endsWith('.service'))) return undefined
  const parts = [
    parseSavedNft(textsOf('nft').join('\n')),
    joinSavedIptables(textsOf('iptables'), 4),
    joinSavedIptables(textsOf('ip6tables'), 6),
  ]
  return parts.every(part => part !== undefined) ? parts.flat() : undefined
}

/**
 * Finds the file or command of the boot whose rules make `hasWantedRule` true. The result is `restored`, `lost` or `not found`.
 * It is lost if an obstacle keeps the boot from loading them, or if only the active rules have it (`run time`).
 * @param name the VIP, mark or packet, for the obstacle
 */
export function findSavedRule(
  name: string,
  hasWantedRule: (ruleset: Ruleset) => boolean,
  { loads, saved, live, hasFirewalld, boot }: BootFirewall,
): BootSearchResult {
  const hasRuleAlone = (effects: readonly BootEffect[]): boolean => hasWantedRule(parseLoads(effects) ?? [])
  if (saved === undefined) {
    const place = loads.find(isUncertain)?.place ?? loads[0]?.place
    return place === undefined ? notFound(topics) : concludeUnparsedPlace(place, topics)
  }
  if (hasWantedRule(saved)) {
    const deciding = loads.slice(0, 20).find(load => hasRuleAlone([load])) ?? loads[0]
    return { effect: 'restored', place: deciding?.place }
  }
  const blocked = Map.groupBy(
    selectBootEffects(boot, 'rules').filter(({ obstacle }) => obstacle !== undefined),
    ({ task }) => task,
  )
  const [first] = blocked.values().find(hasRuleAlone) ?? []
  if (first !== undefined) return concludeFromObstacle(first.place, first.obstacle, topics)
  // firewalld, or a saved rule that the agent does not understand, might still do the same after a boot.
  const isCertain: boolean =
    live !== undefined && hasWantedRule(live) && !hasFirewalld && understandsMarksAndNat(saved)
  return isCertain ? concludeFromObstacle(undefined, { reason: 'run time', name }, topics) : notFound(topics)
}

const isUnknown = ({ conditions, actions }: FirewallRule): boolean =>
  conditions.some(({ on }) => on === 'unknown') || actions.some(action => action.do === 'unknown')

/** True if no rule sets a mark or redirects a packet in a way that the agent does not understand. */
function understandsMarksAndNat(ruleset: Ruleset): boolean {
  return !ruleset.some(({ rules }) =>
    rules.some(rule => isUnknown(rule) && /mark|nat|redirect|masquerade/i.test(rule.text)),
  )
}

/** Builds the first packet of a client to a local address, as it arrives on the VRRP interfaces, or else on any but lo. */
export function makePacket(
  address: string,
  protocol: string,
  port: number | undefined,
  roles: Roles,
): Packet {
  const family = familyOf(address)
  const named: string[] =
    roles.director?.model.instances.flatMap(instance => instance.interface?.value ?? []) ?? []
  const others: string[] = roles.interfaces.flatMap(({ name }) => (name === 'lo' ? [] : name))
  return {
    family,
    address,
    source: sampleClientAddresses[family],
    protocol: protocol.toLowerCase(),
    ...(port && { port }),
    in: named.length > 0 ? named : others,
    place: 'local',
    states: ['new'],
    flags: ['syn'],
    mark: 0,
  }
}

/** Finds the saved rule that redirects a VIP to this host. The firewall may deliver a VIP that no interface has. */
export function findRedirect(vip: string, roles: Roles, filters: BootFirewall): BootSearchResult {
  const service = roles.targets.find(target => target.vip === vip)?.service
  const packet: Packet = makePacket(vip, service?.protocol ?? 'tcp', service?.port, roles)
  return findSavedRule(vip, ruleset => follow(ruleset, ['prerouting'], packet)?.how === 'redirected', filters)
}

/**
 * Checks that a boot restores each firewall mark: each packet that gets the mark at present must get it again.
 * If no such packet is known, any marked one will do. Without its mark, no packet reaches a virtual server.
 */
export function findMarks(roles: Roles, filters: BootFirewall): BootNeedResult[] {
  const { instances = [], virtualServers = [] } = roles.director?.model ?? {}
  const vips: string[] = vipsOf(instances)
  const marks = virtualServers.flatMap(({ targets }) =>
    targets.flatMap(target => (target.kind === 'fwmark' ? target.fwmark : [])),
  )
  return uniq(marks).map(mark => {
    // The sample packets go to the ports that the marking rules name, and to port 1 for a rule without any.
    const listMarked = (ruleset: Ruleset): Packet[] =>
      ruleset
        .flatMap(({ rules }) =>
          rules.filter(({ actions }) =>
            actions.some(action => action.do === 'mark' && action.value === mark),
          ),
        )
        .flatMap(({ conditions }) =>
          conditions.flatMap(condition => (condition.on === 'port' ? condition.ranges.flat() : [])).concat(1),
        )
        .slice(0, 20)
        .flatMap(port =>
          vips.slice(0, 50).flatMap(vip => ['tcp', 'udp'].map(each => makePacket(vip, each, port, roles))),
        )
        .filter(packet => isMarked(ruleset, packet))
    // This ignores whether the packet is dropped, which is reported separately.
    const isMarked = (ruleset: Ruleset, packet: Packet): boolean =>
      followMark(ruleset, ['prerouting'], packet)?.mark === mark
    const markedAtPresent: Packet[] = listMarked(filters.live ?? [])
    const hasWantedRule = (ruleset: Ruleset): boolean =>
      markedAtPresent.length > 0
        ? markedAtPresent.every(packet => isMarked(ruleset, packet))
        : listMarked(ruleset).length > 0
    const found: BootSearchResult = findSavedRule(`${mark}`, hasWantedRule, filters)
    if (found.effect !== 'restored' || filters.live !== undefined)
      return { kind: 'mark', name: `${mark}`, ...found }
    // The active rules are unknown, so the saved rule may be for other packets. An entry in `unread` becomes a gap in the result.
    const problem = failure('denied', 'the agent may not compare the saved marks with the active ones', [
      fix('Use --firewall'),
    ])
    filters.boot.files.unread.set('marks', { topic: 'marks', problem })
    return { kind: 'mark', name: `${mark}`, effect: 'not found', place: found.place, topics: ['marks'] }
  })
}

/** True if the boot may skip this load, or if its rules are unknown. */
function isUncertain({ isSure, value }: BootEffect): boolean {
  return !isSure || value === undefined
}
