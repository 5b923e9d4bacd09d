/**
 * Handles the parts of keepalived.conf and the site file for which the six checks (`objects --classic`) have no service.
 * The names of websites are added to the certificate checks. All other such parts get a note.
 */

import { isDeepStrictEqual } from 'node:util'
import { maxHealthChecks } from '@lvs/checks/options'
import { isLoopbackAddress } from '@lvs/host/addresses'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { emptySite, type Site } from '#site/site.ts'
import type { SiteWebsite } from '#site/site-entries.ts'
import { valuesOf } from './call.ts'
import { listOwnVips } from './directors.ts'
import type { Plan, PlanService } from './plan.ts'
import { maxCertified } from './virtual-services.ts'

/** The keys of the site file that only the cluster tool reads. */
const ofClusterTool = [
  'traffic',
  'trafficEntries',
  'failover-tested',
  'unused-pools',
  'notify',
  'share',
  'icinga2',
] as const

/** Lets the services with TLS verify the names of the websites that the site file gives them. */
export function addWebsites(services: readonly PlanService[], site: Site): PlanService[] {
  const secured = services.filter(
    ({ tested, call }) => tested !== undefined && call?.options.certificate !== undefined,
  )
  return services.map(service => {
    const { call, tested } = service
    const own = listWebsites(site).filter(([, { service: key }]) =>
      key === undefined ? secured.length === 1 : key === tested?.key,
    )
    if (call === undefined || own.length === 0 || !secured.includes(service)) return service
    const names = uniq([...valuesOf(call.options['certificate-name']), ...own.map(([name]) => name)])
    return { ...service, call: { ...call, options: { ...call.options, 'certificate-name': names } } }
  })
}

function listWebsites({ websites = {} }: Site): [string, SiteWebsite][] {
  return Object.entries(websites).filter(
    ([name, { check, url }]) => !name.includes('*') && check !== 'none' && !url?.startsWith('http:'),
  )
}

/** Returns a note for each part that gets no service. `health` are the services that repeat the health checks of real servers. */
export function listUnmonitored(
  { directors, balanced, hosts, services }: Plan,
  health: readonly PlanService[],
  site: Site,
): string[] {
  const keys = ofClusterTool.filter(key => !isDeepStrictEqual(site[key], emptySite[key]))
  const notes: [readonly string[], string][] = [
    [
      uniq(keys.map(key => key.replace('Entries', ''))),
      'only the cluster tool uses these keys of the site file',
    ],
    [
      Object.keys(site.websites ?? {}),
      'only the cluster tool requests the pages of websites. The six checks verify their certificates, if their service with TLS is known',
    ],
    [
      uniq(directors.flatMap(listOwnVips)).filter(vip => vip.startsWith('fe80:')),
      'only the directors check link-local VIPs',
    ],
    [
      balanced.flatMap(({ key, block }) => (isLoopbackAddress(block.sorryServer?.address ?? '') ? key : [])),
      'nothing checks the sorry server on the loopback of these virtual servers',
    ],
    [
      services.flatMap(({ tested, call }) =>
        call?.options['certificate-server'] &&
        tested &&
        tested.block.realServers.length >= maxCertified.servers
          ? tested.key
          : [],
      ),
      `only the first ${maxCertified.servers} certificates of these virtual servers are checked`,
    ],
    [
      health.flatMap(({ host, call }) =>
        valuesOf(call?.options['health-check']).length < maxHealthChecks ? [] : host,
      ),
      `the monitoring host repeats ${maxHealthChecks} health checks of these real servers, and the directors report the others`,
    ],
    [
      balanced.flatMap(({ key, block }) =>
        block.realServers.some(({ address, checkers }) =>
          checkers.some(checker => checker.address !== address),
        )
          ? key
          : [],
      ),
      'only the directors run the scripts of these virtual servers, and their health checks of other hosts',
    ],
    [
      hosts.flatMap(({ name, parents }) =>
        parents.length > 0 && site['unreachable-hosts'].length === 0 ? name : [],
      ),
      'if the monitoring host cannot reach these real servers behind NAT, list them under unreachable-hosts in a site file',
    ],
    [
      directors.length > 1
        ? []
        : uniq(
            directors.flatMap(({ model }) =>
              model.instances.flatMap(each => each.unicastPeers.map(({ value }) => value)),
            ),
          ),
      'name the other directors too. keepalived.conf has these unicast peers',
    ],
  ]
  return notes.flatMap(([names, text]) => (names.length === 0 ? [] : `${text}: ${joinWords(names, 5)}`))
}
