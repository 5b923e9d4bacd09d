/** Collects the network settings of this host: firewall, links, addresses, sysctls, routes and listeners. */

import { explainUnread } from '@lvs/checks/facts'
import { networkOf } from '@lvs/host/addresses'
import { type Fields, objectsIn, parseObjects, type Setting, textIn, textsIn } from '@lvs/host/data'
import { queryInterfaces, queryIp, readSockets } from '@lvs/host/network'
import {
  type Failure,
  failure,
  formats,
  readKernelFileStart,
  readProgramOutput,
  valueIfOk,
} from '@lvs/host/probes'
import { formatCount } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { clusterLimits } from '#wire/limits.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'
import type { Context } from '../run-check.ts'
import { listFilterSettings } from './parse/filter.ts'
import {
  listAddressSettings,
  listLinkSettings,
  listListenerSettings,
  parseNeighbourSettings,
  parseRouteSettings,
  parseRuleSettings,
  transientInterface,
} from './parse/network.ts'
import type { ProbeRecorder } from './probe-recorder.ts'
import { makeSection } from './section.ts'

/** Returns one section for each source. An unreadable source gets a section with its failure. */
export async function gatherNetwork(
  { firewall }: ProbeRecorder,
  context: Context,
): Promise<SettingsSection[]> {
  const { probes, deadline } = context
  const ask = async (
    name: string,
    command: string,
    parse: (text: string) => Setting[],
  ): Promise<SettingsSection> => {
    const read = await queryIp(command.split(' '), parse, probes, deadline)
    return makeSection(name, 'route', read.ok ? read.value : read)
  }
  const all = await queryInterfaces(parseObjects, probes, deadline)
  if (!all.ok) return [makeSection('network', 'link', all)]
  const links: Fields[] = all.value.filter(({ ifname }) => !transientInterface.test(textIn(ifname) ?? ''))
  const networks: string[] = listNetworks(links)
  const usesIpv6: boolean = networks.some(network => network.includes(':'))
  const [sockets, queues, ...routes] = await Promise.all([
    readSockets(probes, deadline),
    readProgramOutput(['tc', 'qdisc', 'show'], formats.queues, probes, deadline),
    (await hasManyRoutes(context))
      ? makeSection(
          'routes',
          'route',
          failure('malformed', `the limit is ${formatCount(clusterLimits.comparedRoutes)} routes`),
        )
      : ask('routes', 'route show table all', text => parseRouteSettings(text, networks)),
    ask('routing rules', '-4 rule show', text => parseRuleSettings(text, 'routing rule')),
    ask('permanent neighbours', 'neigh show nud permanent', parseNeighbourSettings),
    ...(usesIpv6
      ? [ask('routing rules of IPv6', '-6 rule show', text => parseRuleSettings(text, 'IPv6 routing rule'))]
      : []),
  ])
  const filter: Setting[] | Failure =
    // The agent only uses the rules that a check has read. With a `gap`, they are incomplete.
    firewall?.ok && firewall.value.gap === undefined
      ? listFilterSettings(firewall.value.ruleset, networks)
      : explainUnread(firewall ?? 'not asked')
  return [
    makeSection('packet filter', 'filter', filter),
    makeSection('links', 'link', listLinkSettings(links, valueIfOk(queues))),
    makeSection('addresses', 'address', listAddressSettings(links)),
    ...(await gatherSysctls(links, usesIpv6, context)),
    ...routes,
    makeSection('listeners', 'listener', sockets.ok ? listListenerSettings(sockets.value.sockets) : sockets),
  ]
}

/** The lines of /proc/net/route have the same length. */
const bytesOfRoute: number = 128

/** True if there are too many routes to compare. For the table of an Internet router, ip would need seconds in each run. */
async function hasManyRoutes({ probes }: Context): Promise<boolean> {
  const bytes: number = (clusterLimits.comparedRoutes + 2) * bytesOfRoute
  const start = await readKernelFileStart('/proc/net/route', bytes, formats.routes4, probes)
  return start.ok && start.value.length > bytes - bytesOfRoute
}

/** Limits the local networks, because each ban in the firewall is compared with all of them. */
const maxNetworks: number = 50

function listNetworks(links: readonly Fields[]): string[] {
  const all = links
    .flatMap(({ addr_info }) => objectsIn(addr_info))
    .flatMap(
      ({ local, prefixlen, scope }) => (scope === 'global' && networkOf(`${local}`, Number(prefixlen))) || [],
    )
  return uniq(all).slice(0, maxNetworks)
}

/** The sysctls that the kernel derives from the size of its memory. They differ between hosts that nobody has tuned. */
const ofMemory: RegExp = /_mem$|\.tcp_max_(?:syn_backlog|tw_buckets|orphans)$|\.(?:tcp_e|udp_)hash_entries$/

export async function gatherSysctls(
  links: readonly Fields[],
  usesIpv6: boolean,
  { probes }: Context,
): Promise<SettingsSection[]> {
  const names: string[] = links.flatMap(({ ifname, flags }) =>
    textsIn(flags).includes('UP') ? `${ifname}` : [],
  )
  const values = (await probes.readSysctls?.(names.slice(0, clusterLimits.linksWithSysctls), usesIpv6)) ?? []
  const settings: Setting[] = [...values].map(([name, value]) => ({
    name,
    value,
    isOwn: ofMemory.test(name),
    isOptional: true,
  }))
  const excess: Failure = failure('malformed', `the limit is ${clusterLimits.linksWithSysctls} interfaces`)
  return [
    makeSection(
      'sysctls',
      'sysctl',
      settings.length > 0 ? settings : failure('missing', 'cannot read /proc/sys/net'),
    ),
    ...(names.length > clusterLimits.linksWithSysctls
      ? [makeSection('sysctls of further interfaces', 'sysctl', excess)]
      : []),
  ]
}
