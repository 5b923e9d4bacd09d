/**
 * Sentences about the services that the directors serve themselves.
 * Such a service has no IPVS `scheduler`. `sockets` of a host has one entry for each, with `isHeld` if that host has the VIP.
 * `answersOn(host)` says whether clients would get a response there, and `.or(x)` gives x if that is unknown.
 */

import { isUntested, type ServiceReadiness } from '@lvs/checks/facts'
import { shortenKey } from '@lvs/host/addresses'
import { groupAlike, namesOf } from '@lvs/host/data'
import { joinWords, plural, shorten, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import { makeLines, type OutputLine } from './budget.ts'

/** A standby about which a run cannot tell whether it could serve. */
interface UntestedStandby {
  readonly host: string
  readonly key: string
  readonly socket: ServiceReadiness['socket']
}

/**
 * True if a recorded failover proves that the proxy of the standby `to` serves clients after the loss of the VIP owner. A service
 * has no `branches` if no agent has shown its balancer. `flaw` says why a recorded failover proves nothing, such as its age.
 */
function hasTakenOver(to: string, service: Service | undefined, cluster: Cluster): boolean {
  if (!service?.branches.length) return false
  const [from = ''] = cluster.findVip(service.vip).holders
  const vips = new Set(
    cluster.vips.flatMap(({ address, holders }) => (holders.includes(from) ? address : [])),
  )
  const found = cluster.evidence.ofFailover(service, { from, to, event: 'death', vips })
  return found !== undefined && found.flaw === undefined
}

/**
 * Lists each pair of a standby and a service for which nothing shows whether it could serve. Either its socket says nothing
 * (`isUntested`), as if a notify script starts the service, or no test request to that standby has a result.
 */
function listUntested(cluster: Cluster): UntestedStandby[] {
  const { directors, realServers, problems, index, isVouched } = cluster
  const isUnready = (host: string, key: string) =>
    problems.some(
      problem =>
        problem.host === host && problem.values.role === 'standby' && problem.about.services?.includes(key),
    )
  const failing = new Set(
    problems.flatMap(({ place, services = [] }) => (place === 'service' ? [...services] : [])),
  )
  return [...directors, ...(directors.length === 0 ? realServers : [])].flatMap(({ name: host, sockets }) =>
    sockets.flatMap(({ key, isHeld, socket }) => {
      const [service] = index.findServices(key)
      // Skip the VIP owner, a standby with a known fault, and a service that the site file lists under failover-tested.
      if (isHeld || isUnready(host, key) || isVouched(service)) return []
      if (isUntested({ socket })) return hasTakenOver(host, service, cluster) ? [] : { host, key, socket }
      // Skip a service that gets no test request at all, and one that fails at the VIP, whose own sentence compares the
      // directors.
      if (service === undefined || failing.has(service)) return []
      return service.answersOn(host).or(undefined) === undefined ? { host, key, socket } : []
    }),
  )
}

/** Lists the directors that have responded correctly for each local service whose VIP they do not have. */
export function listTestedStandbys({ directors, services, findVip }: Cluster): string[] {
  const local = services.filter(({ scheduler }) => scheduler === undefined)
  return directors.flatMap(({ name }) => {
    const waiting = local.filter(({ vip }) => !findVip(vip).holders.includes(name))
    return waiting.length > 0 && waiting.every(service => service.answersOn(name).or(false)) ? name : []
  })
}

/** Why a standby counts as untested, for each state of its socket. */
const reasons: Readonly<Record<ServiceReadiness['socket'], string>> = {
  'not started': 'nothing listens there yet, but a notify script may start the service',
  'name server': 'a name server listens on other addresses there, and may add the VIP when it arrives',
  'VIP only': 'a program listens there on the VIP itself, so no request reaches this socket',
  open: 'a program listens there, but no request shows what clients would get',
  forwarded: 'its firewall forwards the port, but no request shows what clients would get',
  hidden: 'it answers without a socket',
  closed: 'it has no socket for this port, but the director with the VIP answers without one',
  unknown: 'its keepalived.conf is unreadable, or keepalived has its own network namespace',
}

/** Describes which local services were not tested, and why. `whyNoServices` is set if an agent has not checked them at all. */
export function describeUntested(cluster: Cluster): OutputLine[] {
  const untested = groupAlike(listUntested(cluster), ({ host, socket }) => `${host} ${socket}`)
  const unasked = Map.groupBy(cluster.directors, ({ whyNoServices }) => whyNoServices)
  return [
    // Only -v shows these reasons: nobody can act on them, and mentionUntestedStandbys() names the hosts.
    ...untested.map((same): OutputLine => {
      const keys = joinWords(uniq(same.map(({ key }) => shortenKey(key))), 3)
      return {
        kind: 'detail',
        text: `${same[0].host} was not tested for ${keys}: ${reasons[same[0].socket]}`,
      }
    }),
    ...[...unasked].flatMap(([reason, same]) => {
      if (reason === undefined) return []
      const hosts = namesOf(same)
      const agents = `the ${plural(hosts.length, 'agent', 'agents')} of ${joinWords(hosts, 3)}`
      return makeLines('gap', [
        `${agents} did not check the local services (${shorten(reason, 120)}). Update the package there. With NRPE, also copy the new file from lvs-checks objects nrpe`,
      ])
    }),
  ]
}

/**
 * Lists the standbys that may be unable to serve, although no check shows that. It omits those in maintenance.
 * If an agent has not checked the services, correct responses to all test requests are enough.
 */
export function listUntestedStandbys(cluster: Cluster): string[] {
  const unasked = cluster.directors.flatMap(({ name, whyNoServices, isActive }) =>
    whyNoServices === undefined || isActive ? [] : name,
  )
  const excused = [...cluster.planned, ...(unasked.length === 0 ? [] : listTestedStandbys(cluster))]
  const hosts = new Set([...listUntested(cluster).map(({ host }) => host), ...unasked])
  return [...hosts].filter(host => !excused.includes(host))
}

/** Returns the suffix of an OK sentence that names untested standbys: `, but the standby d2 was not tested`. */
export function mentionUntestedStandbys(cluster: Cluster): string {
  const hosts = listUntestedStandbys(cluster)
  if (hosts.length === 0) return ''
  if (cluster.isOneHost) return ', but its own service was not tested'
  return `, but the ${plural(hosts.length, 'standby', 'standbys')} ${withVerb(hosts, 'was', 'were', 3)} not tested`
}
