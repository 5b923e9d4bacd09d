import { familyOf } from '../../../../core/address.ts'
import { isDropped } from '../../../../parsers/firewall/doubt.ts'
import { follow, followMark } from '../../../../parsers/firewall/follow.ts'
import type { Packet } from '../../../../parsers/firewall/packet.ts'
import type { Hook, Rule, Ruleset } from '../../../../parsers/firewall/ruleset.ts'
import { joinSavedIptables, parseSavedNft } from '../../../../parsers/host/boot/saved-rules.ts'
import type { Boot } from '../../../../probe/host/boot/boot.ts'
import type { Effect } from '../../../../probe/host/boot/effect.ts'
import { mayAdminister, readFirewall } from '../../../../probe/host/firewall.ts'
import { failure } from '../../../../probe/outcome.ts'
import type { Need } from '../../../wire/boot.ts'
import type { Roles } from '../roles.ts'
import { conclude, type Found, select } from '../search.ts'

/** The packet filter after a boot, and now. */
export interface Filters {
  /** The files and commands that the boot loads. */
  readonly loads: readonly Effect[]
  /** undefined if the agent does not know all of them. */
  readonly saved: Ruleset | undefined
  /** undefined without the permission. */
  readonly live: Ruleset | undefined
  readonly hasFirewalld: boolean
  readonly boot: Boot
}

const topics = ['firewall', 'scripts', 'units'] as const
const hooks: readonly Hook[] = ['prerouting', 'input']
/** Clients that no rule names. These networks are reserved for examples. */
const strangers = { 4: '203.0.113.251', 6: '2001:db8:ffff::fb' } as const
/** They load rules that the agent does not read. */
const otherLoaders = /^(?:ferm|shorewall6?|csf|firehol|SuSEfirewall2)\.service$/
const mostPackets = 200

export async function readFilters({ usesFirewall }: Roles, boot: Boot): Promise<Filters> {
  const { probes, deadline } = boot.files
  const live =
    usesFirewall || (await mayAdminister(probes)) ? await readFirewall(probes, deadline) : undefined
  const loads: Effect[] = select(boot, 'rules').filter(({ obstacle }) => obstacle === undefined)
  const started: string[] = [...boot.services.started.keys()]
  return {
    loads,
    saved: started.some(name => otherLoaders.test(name)) ? undefined : load(loads),
    live: live?.ok && live.value.gap === undefined ? live.value.ruleset : undefined,
    hasFirewalld: started.includes('firewalld.service'),
    boot,
  }
}

function load(loads: readonly Effect[]): Ruleset | undefined {
  if (loads.some(({ isSure, value }) => !isSure || value === undefined)) return undefined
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
  return parts.every(each => each !== undefined) ? parts.flat() : undefined
}

/** Looks for the saved rule that gives something. Without one, a rule that works now exists only at run time. */
function findRule(
  name: string,
  gives: (ruleset: Ruleset) => boolean,
  { loads, saved, live, hasFirewalld, boot }: Filters,
): Found {
  const givesAlone = (effects: readonly Effect[]): boolean => gives(load(effects) ?? [])
  if (saved !== undefined && gives(saved))
    return {
      effect: 'restored',
      place: (loads.slice(0, 20).find(each => givesAlone([each])) ?? loads[0])?.place,
    }
  if (saved === undefined) {
    const place = loads.find(({ isSure, value }) => !isSure || value === undefined)?.place ?? loads[0]?.place
    return place === undefined
      ? { effect: 'not found', topics }
      : conclude(place, { reason: 'unknown form', name: place }, topics)
  }
  const blocked = Map.groupBy(
    select(boot, 'rules').filter(({ obstacle }) => obstacle !== undefined),
    ({ task }) => task,
  )
  const [first] = blocked.values().find(givesAlone) ?? []
  if (first !== undefined) return conclude(first.place, first.obstacle, topics)
  const isCertain: boolean = live !== undefined && gives(live) && !hasFirewalld && isPlain(saved)
  return isCertain
    ? conclude(undefined, { reason: 'run time', name }, topics)
    : { effect: 'not found', topics }
}

const isUnknown = ({ conditions, actions }: Rule): boolean =>
  conditions.some(({ on }) => on === 'unknown') || actions.some(each => each.do === 'unknown')

/** No rule may set a mark or redirect a packet in a way that the agent does not know. */
function isPlain(ruleset: Ruleset): boolean {
  return !ruleset.some(({ rules }) =>
    rules.some(rule => isUnknown(rule) && /mark|nat|redirect/i.test(rule.text)),
  )
}

function makePacket(address: string, protocol: string, port: number | undefined, roles: Roles): Packet {
  const family = familyOf(address)
  const named: string[] = roles.director?.model.instances.flatMap(each => each.interface?.value ?? []) ?? []
  const others: string[] = roles.interfaces.flatMap(({ name }) => (name === 'lo' ? [] : name))
  const way = {
    in: named.length > 0 ? named : others,
    place: 'local',
    states: ['new'],
    flags: ['syn'],
    mark: 0,
  }
  return {
    family,
    address,
    source: strangers[family],
    protocol: protocol.toLowerCase(),
    ...(port && { port }),
    ...way,
  }
}

/** The packet filter may deliver a VIP that no interface has. */
export function findRedirect(vip: string, roles: Roles, filters: Filters): Found {
  const service = roles.targets.find(each => each.vip === vip)?.service
  const packet: Packet = makePacket(vip, service?.protocol ?? 'tcp', service?.port, roles)
  return findRule(vip, ruleset => follow(ruleset, ['prerouting'], packet)?.how === 'redirected', filters)
}

/** Without its mark, no packet reaches a virtual server. Each packet that gets it now must get it again. */
export function findMarks(roles: Roles, filters: Filters): (Need & Found)[] {
  const { instances = [], virtualServers = [] } = roles.director?.model ?? {}
  const vips: string[] = instances.flatMap(each => each.vips.map(({ address }) => address))
  const marks = virtualServers.flatMap(({ targets }) =>
    targets.flatMap(each => (each.kind === 'fwmark' ? each.fwmark : [])),
  )
  return [...new Set(marks)].map(mark => {
    const listMarked = (ruleset: Ruleset): Packet[] =>
      ruleset
        .flatMap(({ rules }) =>
          rules.filter(({ actions }) => actions.some(each => each.do === 'mark' && each.value === mark)),
        )
        .flatMap(({ conditions }) =>
          conditions.flatMap(each => (each.on === 'port' ? each.ranges.flat() : [])).concat(1),
        )
        .slice(0, 20)
        .flatMap(port =>
          vips.slice(0, 50).flatMap(vip => ['tcp', 'udp'].map(each => makePacket(vip, each, port, roles))),
        )
        .filter(packet => isMarked(ruleset, packet))
    // A drop is a fact of its own.
    const isMarked = (ruleset: Ruleset, packet: Packet): boolean =>
      followMark(ruleset, ['prerouting'], packet)?.mark === mark
    const now: Packet[] = listMarked(filters.live ?? [])
    const gives = (ruleset: Ruleset): boolean =>
      now.length > 0 ? now.every(packet => isMarked(ruleset, packet)) : listMarked(ruleset).length > 0
    return { kind: 'mark', name: `${mark}`, ...findRule(`${mark}`, gives, filters) }
  })
}

/** Whether the rules that a boot loads let clients and adverts in. Without such rules, nothing is in the way. */
export async function findOpenings(roles: Roles, filters: Filters): Promise<(Need & Found)[]> {
  const { saved, live, loads, boot } = filters
  const packets = listPackets(roles)
  if (filters.hasFirewalld) return compareFirewalld(packets, boot)
  const place: string = loads[0]?.place ?? 'the saved rules'
  const noteDoubt = (name: string): never[] => {
    const problem = failure('malformed', `the agent cannot tell whether ${place} lets ${name} in`)
    boot.files.unread.getOrInsert('rules', { topic: 'openings', problem })
    return []
  }
  if (saved === undefined) return noteDoubt('clients')
  if (
    !saved.some(
      ({ base, rules }) =>
        base?.drops || rules.some(({ actions }) => actions.some(each => /drop|unknown/.test(each.do))),
    )
  )
    return []
  const [worst, worstNow] = [assumeWorst(saved), live && assumeWorst(live)]
  return packets.flatMap(([name, packet]): (Need & Found)[] => {
    const need: Need = { kind: 'filter', name }
    const { source: _, ...ofAnybody } = packet
    if (!isDropped(worst, hooks, packet)) return [{ ...need, effect: 'restored', place }]
    const isOpen: boolean = worstNow !== undefined && !isDropped(worstNow, hooks, packet)
    if (live !== undefined && isDropped(live, hooks, ofAnybody)) return []
    if (isDropped(saved, hooks, isOpen ? packet : ofAnybody))
      return [{ ...need, ...conclude(place, { reason: 'run time', name }, topics) }]
    return isOpen
      ? [{ ...need, ...conclude(place, { reason: 'unknown form', name: place }, topics) }]
      : noteDoubt(name)
  })
}

/** A rule that the agent does not know never accepts, and drops whatever it may. */
function assumeWorst(ruleset: Ruleset): Ruleset {
  const harden = (rule: Rule): Rule[] => {
    if (!isUnknown(rule)) return [rule]
    const conditions = rule.conditions.filter(({ on }) => on !== 'unknown')
    return rule.actions.some(each => /drop|unknown|jump|goto/.test(each.do))
      ? [{ ...rule, conditions, actions: [{ do: 'drop' }] }]
      : []
  }
  return ruleset.map(chain => ({ ...chain, rules: chain.rules.flatMap(harden) }))
}

function listPackets(roles: Roles): (readonly [string, Packet])[] {
  const { instances = [], virtualServers = [] } = roles.director?.model ?? {}
  const services = [
    ...roles.local,
    ...roles.targets.flatMap(({ method, vip, rip, service }) =>
      service ? { ...service, vip: method === 'NAT' ? rip : vip } : [],
    ),
    ...virtualServers.flatMap(({ protocol, targets }) =>
      targets.flatMap(each =>
        each.kind === 'address' && each.port > 0 ? { protocol, vip: each.first, port: each.port } : [],
      ),
    ),
  ]
  const packets = new Map<string, Packet>()
  for (const { vip, protocol, port } of services)
    if (vip !== undefined)
      packets.set(`${protocol} ${port} to ${vip}`, makePacket(vip, protocol, port, roles))
  for (const { vips, unicastPeers } of instances) {
    const packet: Packet = makePacket(
      vips[0]?.family === 6 ? 'ff02::12' : '224.0.0.18',
      'vrrp',
      undefined,
      roles,
    )
    const { address: _, place: __, ...ofUnicast } = packet
    packets.set('VRRP', unicastPeers.length > 0 ? ofUnicast : { ...packet, place: 'multicast' })
  }
  return [...packets].slice(0, mostPackets)
}

/** firewalld shows both of its configurations, but only to root. */
async function compareFirewalld(
  packets: readonly (readonly [string, Packet])[],
  { files }: Boot,
): Promise<(Need & Found)[]> {
  const mayAsk: boolean = await mayAdminister(files.probes)
  const list = async (...words: string[]): Promise<string[] | undefined> =>
    (mayAsk ? await files.ask('firewall-cmd', ...words, '--list-all-zones') : undefined)
      ?.split(/\n(?=\S)/)
      .flatMap(zone =>
        [...zone.matchAll(/^ {2}(?:services|ports|protocols): (.+)|^\t(rule .*accept)/gm)].flatMap(
          ([, items, rule = '']) =>
            (items?.split(' ') ?? [rule]).map(item => `${/\S+/.exec(zone)?.[0]} ${item}`),
        ),
      )
  const [now, lasting] = [await list(), await list('--permanent')]
  if (now === undefined || lasting === undefined) {
    const problem = failure('denied', 'only root may ask firewalld whether its rules are permanent')
    files.unread.set('rules', { topic: 'openings', problem })
    return []
  }
  const ports = new Set(packets.map(([, { port, protocol }]) => `${port}/${protocol}`))
  const names = now
    .filter(each => !lasting.includes(each))
    .map(each => each.split(' ')[1] ?? '')
    .filter(item => ports.has(item) || !/^\d+\//.test(item))
  return [...new Set(names)].map(name => ({
    kind: 'filter',
    name: name === 'rule' ? 'a rich rule' : name,
    ...conclude(undefined, { reason: 'run time', name, detail: 'firewalld' }, []),
  }))
}
