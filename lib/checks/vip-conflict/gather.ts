import { familyOf } from '@lvs/host/addresses'
import { fix, inspect, orElse } from '@lvs/host/findings'
import { listVipsWithoutVrrp } from '@lvs/host/keepalived-conf'
import { findArping, readInterfaces, readNeighbours } from '@lvs/host/network'
import { type Failure, failure, forFirstReading, noteGap, type Probes, valueIfOk } from '@lvs/host/probes'
import { chosenFamily, type Deadline } from '@lvs/plugin'
import { quote, quoteWord } from '@lvs/plugin/text'
import { listenForVips } from './adverts/gather.ts'
import { findKnownHosts, identifyHosts } from './answers/gather.ts'
import { allVipsOf, type ConflictFacts, type InstanceFacts, type VipFacts } from './facts.ts'
import type { RequestContext } from './gather-context.ts'
import { type ConflictOptions, listVips, selectFamily } from './options.ts'
import { countVipsWithin, mapVipsInParallel, timeoutFor } from './plan.ts'
import { readConfigFiles } from './requests/gather/config-files.ts'
import { acceptKnownMissingProgram } from './requests/gather/missing-program.ts'
import { searchLinks } from './requests/gather/other-subnet.ts'
import { findPlace, findRouted, sortOwnVips } from './requests/gather/place.ts'
import { probeVipOwners } from './requests/gather/probe-vip.ts'

/**
 * Finds out which hosts hold each VIP: it chooses the VIPs and their interfaces, sends ARP or NDP requests, and names the hosts
 * that reply. `isOwn` means that the configuration is that of this host, not a copy.
 */
export async function gatherConflict(
  options: ConflictOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<ConflictFacts> {
  const nothing = { vips: [], hosts: [], ownMacs: [], otherAddresses: [], instances: [], otherClusters: [] }
  const files = await readConfigFiles(options, probes, deadline)
  if (!files.ok) return { ...nothing, problem: files }
  const { model, peer, peerProblem, otherClusters, instances, isOwn, namespace } = files.value
  // A director without VRRP takes its VIPs from its virtual servers, and only probes those that it announces by ARP.
  const listed = isOwn && model !== undefined ? listVipsWithoutVrrp(model) : undefined
  const own = files.value.isOfTable ? (listed ?? []) : listed
  const sorted = own && (await sortOwnVips(selectFamily(own, options), probes, deadline))
  if (sorted?.ok === false) return { ...nothing, problem: sorted }
  const wanted = listVips(options, sorted?.value.announced ?? instances.flatMap(allVipsOf))
  const vips = fitIntoTime(wanted, instances, options, probes)
  const withoutVrrp = sorted?.value.others.filter(vip => !wanted.includes(vip))
  if (vips.length === 0 && withoutVrrp !== undefined) return { ...nothing, withoutVrrp }
  // Instances without any VIP are no error: a notify script may move the addresses.
  if (
    vips.length === 0 &&
    model?.instances.length &&
    model.instances.every(instance => instance.vips.length === 0)
  )
    return { ...nothing, withoutVips: model.instances.map(({ name }) => name) }
  const isCopyWithoutVrrp =
    vips.length === 0 && model !== undefined && listVipsWithoutVrrp(model) !== undefined
  const problem = isCopyWithoutVrrp ? explainCopy(options) : explainNoVips(options)
  if (vips.length === 0) return { ...nothing, instances, otherClusters, problem }

  const hasIpv4 = vips.some(vip => familyOf(vip) === 4)
  const [interfaces, arping] = await Promise.all([
    readInterfaces(forFirstReading(probes), deadline),
    hasIpv4 ? findArping(options.arping, probes, deadline) : undefined,
  ])
  const beforeRequests = { options, probes, deadline, instances, interfaces }
  const all = await mapVipsInParallel(vips, async vip => ({
    vip,
    place: await findPlace(vip, beforeRequests),
  }))
  const unreachable = all.flatMap(({ vip, place }) => (!place.ok && place.kind === 'unreachable' ? vip : []))
  // VIPs outside the networks of this director get one request: either a host on the link replies, or they count as routed.
  const outside =
    isOwn && options.interface === undefined && interfaces.ok
      ? findRouted(unreachable, instances, interfaces.value)
      : []
  const { routed, onLink } = await searchLinks(outside, vips.length, {
    ...beforeRequests,
    arping,
    neighbours: [],
  })
  const placed = all
    .filter(({ vip }) => !routed.some(routedVip => routedVip.vip === vip))
    .map(each => onLink.find(({ vip }) => vip === each.vip) ?? each)
  const links = new Map(onLink.map(({ vip, place }) => [vip, place.value.interface]))
  // Read the table right before the first request: a response corrects a wrong entry, and a VIP may move at any time.
  const table = await readNeighbours(probes, deadline)
  const context: RequestContext = {
    ...beforeRequests,
    arping,
    links,
    neighbours: table.ok ? table.value : [],
  }

  const places = placed.map(({ place }) => place)
  const [asked, adverts, known] = await Promise.all([
    mapVipsInParallel(placed, async ({ vip, place }) =>
      acceptKnownMissingProgram(await probeVipOwners(vip, place, context, vips.length), context),
    ),
    listenForVips(places, context),
    findKnownHosts(
      model,
      peer,
      places.flatMap(place => valueIfOk(place) ?? []),
      context,
    ),
  ])
  if (namespace !== undefined && options.interface === undefined && asked.every(isSilent))
    return { ...nothing, instances, otherClusters, problem: explainNamespace(namespace, options) }
  const hosts = await identifyHosts(known, asked, context)
  return {
    ...hosts,
    ...(isOwn && { isDirector: true, isStopped: files.value.isStopped }),
    vips: asked,
    ...(routed.length > 0 && { routed }),
    withoutVrrp,
    instances,
    otherClusters,
    peerProblem,
    adverts,
  }
}

function isSilent({ rounds = [], byKernel, problem }: VipFacts): boolean {
  if (byKernel !== undefined) return !byKernel.answered
  return problem === undefined && rounds.every(({ replies }) => replies === 0)
}

/**
 * Builds the failure for silent VIPs if keepalived uses another network namespace.
 * The silence proves nothing, because the namespace of the check may have no link to the network of the VIPs.
 */
function explainNamespace(namespace: string, { config = '' }: ConflictOptions): Failure {
  const text = `no VIP answers here, but keepalived uses the network namespace ${quote(namespace)}`
  const command = `ip netns exec ${quoteWord(namespace)} check_vip_conflict --config ${quoteWord(config)}`
  return failure('unreachable', text, [
    fix('Run the check there', command),
    orElse(fix('Use -I with an interface in the network of the VIPs')),
  ])
}

/**
 * Builds the failure for a copied configuration without VRRP.
 * Only a director knows whether ARP or a router brings it the packets for a VIP.
 */
function explainCopy({ config = '' }: ConflictOptions): Failure {
  return failure('missing', `${quote(config)} uses no VRRP, so several directors may have its VIPs`, [
    fix('If only one host may answer for a VIP, use -H VIP'),
    orElse(fix('Run the check on a director')),
  ])
}

function explainNoVips(options: ConflictOptions): Failure {
  const { config = '' } = options
  const family = chosenFamily(options)
  const text = `${quote(config)} contains no ${family === undefined ? '' : `IPv${family} `}VIP`
  return failure('missing', text, [
    inspect('Check the file', `check_keepalived_config --copy ${quoteWord(config)}`),
  ])
}

/**
 * Selects as many VIPs as -t allows, and notes a gap for the others.
 * Those of -H come first. Then the instances take turns, because a split brain affects all VIPs of an instance.
 */
function fitIntoTime(
  vips: readonly string[],
  instances: readonly InstanceFacts[],
  { hostname, count: requests, timeout }: ConflictOptions,
  probes: Probes,
): readonly string[] {
  const max = Math.max(hostname.length, countVipsWithin(timeout, requests))
  if (vips.length <= max) return vips
  const turns = new Map(instances.flatMap(instance => allVipsOf(instance).map((vip, at) => [vip, at])))
  const rank = (vip: string): number => (hostname.includes(vip) ? -1 : (turns.get(vip) ?? 0))
  const chosen = new Set(vips.toSorted((one, other) => rank(one) - rank(other)).slice(0, max))
  const hint = [fix(`Use -t ${timeoutFor(vips.length, requests)}`)]
  const problem = failure('timeout', `${timeout} s is only enough for ${max} VIPs`, hint)
  noteGap(`${vips.length - max} of ${vips.length} VIPs`, problem, probes)
  return vips.filter(vip => chosen.has(vip))
}
