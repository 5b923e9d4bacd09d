/** Checks whether the firewall rules that a boot loads treat the packets of the cluster as the active rules do. */

import type { PacketToTrace } from '@lvs/checks/facts'
import type { Boot } from '@lvs/host/boot'
import {
  answersThroughNat,
  findTranslation,
  findUndecidedRule,
  follow,
  inboundHooks,
  isDropped,
  outboundHooks,
  type Packet,
  type Ruleset,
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
} from '../search.ts'
import { type BootFirewall, findSavedRule, makePacket, topics } from './filter.ts'

const maxPackets = 200
/** The chains that container engines create again by themselves. */
const containerChainPattern = /^(?:DOCKER|KUBE|CNI|NETAVARK)/

/**
 * Returns a result for each kind of packet that the cluster needs and that the firewall affects.
 * `saved` are the rules after a boot, and `live` the active ones. Each is undefined if the agent does not know them.
 * The obstacle `run time` means that only the active rules let the packet pass. A doubt goes into `boot.files.unread`.
 */
export async function findOpenings(roles: Roles, filters: BootFirewall): Promise<BootNeedResult[]> {
  const { boot, hasFirewalld, saved, loads } = filters
  const usesConntrack: boolean = (await boot.files.read('/proc/sys/net/ipv4/vs/conntrack'))?.trim() === '1'
  const all = [...new Map(listRequiredPackets(roles, usesConntrack))].slice(0, maxPackets)
  // firewalld has its own permanent configuration, which is compared instead of the rules.
  if (hasFirewalld)
    return compareFirewalld(
      all.flatMap(([, own]) => own),
      boot,
    )
  const place: string = loads[0]?.place ?? 'the saved rules'
  const noteDoubt = (name: string): never[] => {
    const problem = failure('malformed', `the agent cannot tell whether ${place} lets ${name} in`)
    boot.files.unread.getOrInsert('rules', { topic: 'openings', problem })
    return []
  }
  if (saved === undefined) return noteDoubt('clients')
  return all.flatMap(([name, packets]): BootNeedResult[] => {
    const found = packets.flatMap(traced => [
      compareNat(name, traced, filters),
      compareFilter(name, traced, saved, filters),
    ])
    // The first result that is not restored wins. Otherwise an `unknown` becomes a doubt, and else the first restored one counts.
    const facts: BootSearchResult[] = found.filter(each => typeof each === 'object')
    const unrestored = facts.find(({ effect }) => effect !== 'restored')
    if (unrestored === undefined && found.includes('unknown')) return noteDoubt(name)
    return (unrestored ? [unrestored] : facts.slice(0, 1)).map(result => ({
      kind: 'filter',
      name,
      ...result,
    }))
  })
}

/**
 * Checks that a boot restores the NAT of this packet. A translation that only the saved rules have gives `not found`.
 * Returns undefined if no rule changes its address or port, or if the active rules are unknown.
 */
function compareNat(
  name: string,
  { hooks, packet }: PacketToTrace,
  filters: BootFirewall,
): BootSearchResult | undefined {
  const describe = (ruleset: Ruleset): string | undefined => {
    const stop = findTranslation(ruleset, hooks, packet)
    if (stop === undefined || containerChainPattern.test(stop.chain.name)) return undefined
    return `${stop.how} ${stop.to} ${follow(ruleset, hooks, packet)?.how}`
  }
  const { live, saved = [], loads } = filters
  const liveNat = live && describe(live)
  if (liveNat !== undefined) return findSavedRule(name, ruleset => describe(ruleset) === liveNat, filters)
  if (live === undefined || describe(saved) === undefined) return undefined
  return concludeUnparsedPlace(loads[0]?.place ?? name, topics)
}

/**
 * Checks that the rules after a boot let this packet pass. `not needed`: they drop nothing, or the active ones drop it too.
 * If they certainly drop it, it is lost (`run time`). If a rule that the agent does not understand decides, the result is
 * `not found` while the active rules let the packet pass, and otherwise `unknown`.
 */
function compareFilter(
  name: string,
  { hooks, packet }: PacketToTrace,
  saved: Ruleset,
  { live, loads }: BootFirewall,
): BootSearchResult | 'unknown' | 'not needed' {
  const place: string = loads[0]?.place ?? 'the saved rules'
  const passes = (ruleset: Ruleset): boolean =>
    !isDropped(ruleset, hooks, packet) && findUndecidedRule(ruleset, hooks, packet) === undefined
  const mayDrop: boolean = saved.some(
    ({ base, rules }) =>
      base?.drops || rules.some(({ actions }) => actions.some(action => /drop|unknown/.test(action.do))),
  )
  if (!mayDrop) return 'not needed'
  if (passes(saved)) return { effect: 'restored', place }
  // The source of a request is only a sample, so `general` omits it. A response (with `sourcePort`) has its true source.
  const { source: _, ...ofAnybody } = packet
  const general: Packet = packet.sourcePort === undefined ? ofAnybody : packet
  if (live !== undefined && isDropped(live, hooks, general)) return 'not needed'
  const passesAtPresent: boolean = live !== undefined && passes(live)
  // If the sample passes at present, its loss is enough. Otherwise the saved rules must drop the packet from any source.
  if (isDropped(saved, hooks, passesAtPresent ? packet : general))
    return concludeFromObstacle(place, { reason: 'run time', name }, topics)
  return passesAtPresent ? concludeUnparsedPlace(place, topics) : 'unknown'
}

/**
 * Yields the packets that the cluster needs, by name, each with the netfilter hooks that it passes: the VRRP adverts, the first
 * packet of a client to each service, and with NAT the request to each real server and its responses.
 * @param usesConntrack net.ipv4.vs.conntrack
 */
function* listRequiredPackets(
  roles: Roles,
  usesConntrack: boolean,
): Generator<readonly [string, readonly PacketToTrace[]]> {
  const { instances = [], virtualServers = [] } = roles.director?.model ?? {}
  for (const { vips, unicastPeers } of instances) {
    const packet = makePacket(vips[0]?.family === 6 ? 'ff02::12' : '224.0.0.18', 'vrrp', undefined, roles)
    const { address: _, place: __, ...ofUnicast } = packet
    const advert: Packet = unicastPeers.length > 0 ? ofUnicast : { ...packet, place: 'multicast' }
    yield ['VRRP', [{ hooks: inboundHooks, packet: advert }]]
  }
  const services = [
    ...roles.local,
    ...roles.targets.flatMap(({ method, vip, rip, service }) =>
      service ? { ...service, vip: method === 'NAT' ? rip : vip } : [],
    ),
    ...virtualServers.flatMap(({ protocol, targets }) =>
      targets.flatMap(target =>
        target.kind === 'address' && target.port > 0
          ? { protocol, vip: target.first, port: target.port }
          : [],
      ),
    ),
  ]
  for (const { vip, protocol, port } of services)
    if (vip !== undefined)
      yield [
        `${protocol} ${port} to ${vip}`,
        [{ hooks: inboundHooks, packet: makePacket(vip, protocol, port, roles) }],
      ]
  for (const { protocol, realServers } of virtualServers)
    for (const { method, address, port } of realServers) {
      if (method !== 'NAT' || !port) continue
      const { in: _, place: __, source, ...request } = makePacket(address, protocol, port, roles)
      const answer = { ...request, address: source, source: address, port: undefined, sourcePort: port }
      const answers = answersThroughNat(protocol === 'TCP', usesConntrack).map(
        (about): PacketToTrace => ({
          hooks: ['prerouting', 'forward'],
          packet: { ...answer, ...about, skipsNat: true },
        }),
      )
      const name = `${protocol} ${port} between clients and ${address}`
      yield [name, [{ hooks: outboundHooks, packet: { ...request, source } }, ...answers]]
    }
}

/** Compares the runtime configuration of firewalld with its permanent one. firewalld shows both, but only to root. */
async function compareFirewalld(
  packets: readonly PacketToTrace[],
  { files }: Boot,
): Promise<BootNeedResult[]> {
  const mayAsk: boolean = await hasNetAdmin(files.probes)
  const list = async (...words: string[]): Promise<string[] | undefined> =>
    (mayAsk ? await files.ask('firewall-cmd', ...words, '--list-all-zones') : undefined)
      ?.split(/\n(?=\S)/)
      .flatMap(zone =>
        [...zone.matchAll(/^ {2}(?:services|ports|protocols): (.+)|^\t(rule .*accept)/gm)].flatMap(
          ([, items, rule = '']) =>
            (items?.split(' ') ?? [rule]).map(item => `${/\S+/.exec(zone)?.[0]} ${item}`),
        ),
      )
  const [runtime, permanent] = [await list(), await list('--permanent')]
  if (runtime === undefined || permanent === undefined) {
    const problem = failure('denied', 'only root may ask firewalld whether its rules are permanent')
    files.unread.set('rules', { topic: 'openings', problem })
    return []
  }
  const ports = new Set(packets.map(({ packet: { port, protocol } }) => `${port}/${protocol}`))
  // Each entry is `ZONE ITEM`. A numeric port only counts if the cluster needs it. Any service, protocol or rich rule counts.
  const names = runtime
    .filter(each => !permanent.includes(each))
    .map(each => each.split(' ')[1] ?? '')
    .filter(item => ports.has(item) || !/^\d+\//.test(item))
  return uniq(names).map(name => ({
    kind: 'filter',
    name: name === 'rule' ? 'a rich rule' : name,
    ...concludeFromObstacle(undefined, { reason: 'run time', name, detail: 'firewalld' }, []),
  }))
}
