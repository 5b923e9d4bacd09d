/**
 * Finds the clients that are served although a test request or a director fails.
 * They only count if they use the same service, and if their source would show the same failure.
 */

import { freshSeconds, testRequestsPerRun } from '@lvs/balancers/traffic'
import { networkOf } from '@lvs/host/addresses'
import { hasTrait } from '#rules/rule-index.ts'
import { isCurrent } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { WebsiteRequest } from '#wire/websites.ts'
import { listPoolsReachedBy } from '../evaluate/trees.ts'
import type { EvidenceEntry } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import type { ClientTarget } from '../fault.ts'
import { identifyPage, identifyProblem } from '../occurrences/incidents.ts'
import type { Service } from '../parts.ts'
import { isOfWebsite, type Problem } from '../problem.ts'

/** The evidence that others are served although a test request fails. */
export interface Witness {
  readonly entry: EvidenceEntry
  /** In what the test request differs from their requests. */
  readonly difference: 'page' | 'host name' | 'network'
  /** A website of the same service that answers. */
  readonly website?: string
  /** True if the monitoring host is in the network of the real servers, behind NAT. */
  readonly isNeighbour?: boolean
}

/**
 * Returns who is served although the test request of this problem fails. `services` are those of the problem.
 * A request that cannot connect may differ from clients by its network, and one that gets an error by its host name or its page.
 */
export function findWitness(
  problem: Problem,
  services: readonly Service[],
  facts: Facts,
): Witness | undefined {
  // A summarizing finding has the rule of the failure in `reason`. If a connection has opened, or the problem names failing real
  // servers, the network of the monitoring host is not the explanation.
  const { reason = problem.rule, isConnected } = problem.values
  if (hasTrait(reason, 'no connection'))
    return isConnected || problem.servers ? undefined : findServedNetworks(problem, services, facts)
  const [service] = services
  // True if the missing Host name may be the reason. It is not if a director answers the same request at its own address.
  // A problem of a website comes from a request that had a name.
  const lacksName: boolean =
    service?.lacksHostName === true && !isOfWebsite(problem) && service.direct.every(each => each.problem)
  // A program has got the request, and has returned an error or no usable response.
  const isRejected: boolean = hasTrait(reason, 'error answer') || hasTrait(reason, 'no answer')
  return (
    (service && lacksName && isRejected ? findServedWebsite(problem, service, facts) : undefined) ??
    findServedClients(problem, services, lacksName, facts)
  )
}

/** Returns a website that works, if the proxy has no server for a request without a name, and no website of the service fails. */
function findServedWebsite(problem: Problem, service: Service, facts: Facts): Witness | undefined {
  const { evidence } = facts
  const reached: string[] = listPoolsReachedBy(service.websites, { isTls: false, path: '/' })
  const hasServer: boolean = service.pools.some(
    ({ name, servers }) => reached.includes(name) && servers.length > 0,
  )
  // A proxy rejects an unknown name with 4xx, 503 or no status at all. Another 5xx is a failure of what it serves itself.
  const { status = 503 } = problem.values
  if (status >= 500 && status !== 503) return undefined
  if (hasServer || evidence.ofService(service.key).filter(isOfClients).some(showsFailures)) return undefined
  // A saved response from before the failure proves nothing.
  const lastSuccess: number = findLastSuccess(problem, facts) ?? 0
  const visitsAtVip =
    facts.snapshot.websites?.visits.filter(({ service: key, standby }) => key === service.key && !standby) ??
    []
  const fails = ({ answer }: WebsiteRequest): boolean =>
    Boolean(answer?.failure) || Number(answer?.status) >= 500
  const served = visitsAtVip.find(
    ({ answer }) => Number(answer?.status) < 400 && Number(answer?.time) > lastSuccess,
  )
  const entry: EvidenceEntry | undefined =
    served &&
    evidence
      .ofWebsite(served.name)
      .find(({ source, result }) => source === 'our request' && result === 'works')
  return entry && !visitsAtVip.some(fails)
    ? { entry, difference: 'host name', website: served?.name }
    : undefined
}

/**
 * Returns the real clients that are served although a request gets an error that it has always got.
 * The checks request the start page, but an API may never have had one, and an application may only accept its own name.
 */
function findServedClients(
  problem: Problem,
  services: readonly Service[],
  lacksName: boolean,
  facts: Facts,
): Witness | undefined {
  const { rule, servers, clients, values } = problem
  const { reason = rule, status = 0 } = values
  // With 502 to 504, the application may not have answered. But 503 is also the usual response to an unknown name.
  const isOfApplication: boolean =
    hasTrait(reason, 'error answer') && status >= 400 && (status < 502 || (status === 503 && lacksName))
  // A problem that names real servers is a real failure, unless all requests fail and the missing name may be why.
  if (!isOfApplication || (servers !== undefined && !(lacksName && clients === 'all fail'))) return undefined
  // One list of evidence for each service or website.
  const evidenceLists: (readonly EvidenceEntry[])[] = listEvidenceOfPage(problem, services, facts)
  const clientEntries: EvidenceEntry[][] = evidenceLists.map(record =>
    record.filter(entry => isOfClients(entry) && entry.covers.layer === 'answer'),
  )
  // Served clients prove nothing if a pool is empty, because a cache may serve them.
  const hasEmptyPool: boolean = evidenceLists
    .flat()
    .some(({ source, result }) => source === 'health check' && result === 'fails')
  if (clientEntries.length === 0 || hasEmptyPool || clientEntries.flat().some(showsFailures)) return undefined
  // An earlier run may have found that clients do not use this page. Otherwise a request that has once worked is a real failure.
  const knownUnused: Occurrence | undefined = findOccurrence('unused page', identifyPage(problem), facts)
  if (knownUnused === undefined && findLastSuccess(problem, facts) !== undefined) return undefined
  const served = clientEntries.map(findServed)
  // Without visitors, the earlier result stays, or the same failure would become an outage each night.
  const entry: EvidenceEntry | undefined = served.includes(undefined)
    ? knownUnused && {
        source: 'real clients',
        result: 'works',
        time: knownUnused.first,
        covers: { path: 'VIP', layer: 'answer' },
      }
    : served[0]
  return entry && { entry, difference: lacksName ? 'host name' : 'page' }
}

/** The minimum request rate, per second, that proves clients. A lower one may come from a tracked script, or from one neighbour. */
const minRate: number = 2

/**
 * Returns the clients that connect to one of these services, although the monitoring host cannot.
 * Their traffic must have begun after the failure: in the first seconds of an outage, it still looks healthy.
 * That is not needed if the request has never worked, and NAT explains why.
 */
export function findServedNetworks(
  problem: Problem,
  services: readonly Service[],
  facts: Facts,
): Witness | undefined {
  const { evidence, snapshot } = facts
  // The key of a problem depends on whether it affects clients. An earlier run may have lowered a failed ping to `some fail`.
  const keys: string[] = [problem, { ...problem, clients: 'some fail' } as const].map(identifyProblem)
  const failingSince: number = Math.min(
    ...keys.map(key => findOccurrence('problem', key, facts)?.first ?? snapshot.ended),
  )
  for (const { key, servers } of services) {
    const ofOtherNetworks: readonly EvidenceEntry[] = evidence.ofOtherNetworks(key)
    const entry: EvidenceEntry | undefined = findServed(ofOtherNetworks)
    if (!entry || !evidence.ofService(key).filter(isOfClients).every(isCalm)) continue
    const { time, counts, covers, detail: network = '' } = entry
    // IPVS counts a connection that a real server has refused, and a datagram without a response.
    if (covers.layer === 'connection' && (problem.values.reason === 'refused' || !key.startsWith('TCP')))
      continue
    // With NAT, a real server answers a host in its own network directly, past the director, so that connection fails.
    const isNeighbour: boolean = servers.some(
      ({ method, address }) =>
        method === 'NAT' && networkOf(address, Number(network.split('/')[1])) === network,
    )
    // True if an earlier run has seen the failure, and the traffic has begun after that, or at most `freshSeconds` before.
    const isLater: boolean =
      time - 1000 * (Number(counts?.seconds) - freshSeconds) > failingSince && failingSince < snapshot.began
    // `counts` has the requests of the last `seconds`, about a minute.
    const isBusy: boolean = Number(counts?.requests) >= minRate * Number(counts?.seconds)
    if ((isLater && isBusy) || (isNeighbour && findLastSuccess(problem, facts) === undefined))
      return { entry, difference: 'network', isNeighbour }
  }
  return undefined
}

/**
 * True if the director of a problem has VIPs that another director has too, and the clients only use that one.
 * A standby that has lost its network becomes MASTER, but nobody reaches it.
 */
export function isBypassed(
  { place, host, clients }: Problem,
  targets: readonly ClientTarget[],
  { evidence, findVip }: Facts,
): boolean {
  if (place !== 'director' || clients !== 'all fail') return false
  const held: Service[] = targets.flatMap(target =>
    typeof target !== 'string' && findVip(target.vip).holders.includes(host) ? target : [],
  )
  // True if this director sees no more than test requests, the other one sees no failures, and clients or the test request work.
  const usesOther = ({ key, vip, answers }: Service): boolean => {
    const { here = [], other = [] } = Object.groupBy(
      evidence.ofService(key).filter(isOfClients),
      ({ covers }) => (covers.director === host ? 'here' : 'other'),
    )
    return (
      findVip(vip).holders.length > 1 &&
      // A director without a source of traffic may have clients.
      here.length > 0 &&
      here.every(
        ({ counts, reason }) => reason === 'no visitors' || Number(counts?.requests) <= testRequestsPerRun,
      ) &&
      other.every(isCalm) &&
      (findServed(other) !== undefined || answers.or(false))
    )
  }
  return held.length > 0 && held.every(usesOther)
}

function isOfClients({ source }: EvidenceEntry): boolean {
  return source === 'real clients'
}

function showsFailures({ result, reason }: EvidenceEntry): boolean {
  return result === 'fails' || reason === 'some fail'
}

/** True if the clients of an entry are served, or if it has none. */
function isCalm({ result, reason }: EvidenceEntry): boolean {
  return result === 'works' || reason === 'no visitors'
}

/** Returns an entry with served clients, unless another one leaves a doubt. */
function findServed(entries: readonly EvidenceEntry[]): EvidenceEntry | undefined {
  return entries.every(isCalm) ? entries.find(({ result }) => result === 'works') : undefined
}

function findOccurrence(
  kind: Occurrence['kind'],
  subject: string,
  { snapshot }: Facts,
): Occurrence | undefined {
  return snapshot.occurrences?.list.find(
    each => each.kind === kind && each.subject === subject && isCurrent(each, snapshot.ended),
  )
}

/**
 * Returns when the test request of a service has last worked, or undefined if no run has seen that.
 * Its responses are not saved, but an earlier run without this problem shows it.
 * That is the run `before` the problem began, or the last run if the problem is new.
 */
function findLastSuccess(problem: Problem, facts: Facts): number | undefined {
  if (isOfWebsite(problem)) return undefined
  const own: Occurrence | undefined = findOccurrence('problem', identifyProblem(problem), facts)
  return own ? own.before : facts.snapshot.occurrences?.run?.ended
}

/**
 * Returns the evidence of each service or website of a problem.
 * Empty for a page that matters, because the site file lists it or because it has worked.
 * Also empty if the traffic of a service may belong to another website.
 */
function listEvidenceOfPage(
  { about }: Problem,
  services: readonly Service[],
  { evidence, snapshot }: Facts,
): (readonly EvidenceEntry[])[] {
  if (about.websites === undefined) {
    // With several pools, the served clients may use another one than the failing request.
    const isStartPage = ({ request, lacksHostName, pools }: Service): boolean =>
      (lacksHostName ?? request?.path === '/') && pools.length <= 1
    return services.every(isStartPage) ? services.map(({ key }) => evidence.ofService(key)) : []
  }
  const names = new Set(about.websites)
  const matters = ({ name, kind, answer }: WebsiteRequest): boolean =>
    names.has(name) && (kind === 'listed' || (answer?.hasWorked === true && Number(answer.status) >= 500))
  return snapshot.websites?.visits.some(matters) ? [] : about.websites.map(evidence.ofWebsite)
}
