/**
 * Collects the evidence of a snapshot: what test requests, real clients, health checks and the kernel show about each
 * service, website and server.
 */

import { describeDefect, listChosen, type Pool, type Server, splitAddress } from '@lvs/balancers/pools'
import { chooseTraffic, type Traffic } from '@lvs/balancers/traffic'
import { groupRequests } from '#load/plan/address-index.ts'
import { findLinks } from '#rules/rule-index.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { findCertificateLoss, intervals, ratePage } from '#wire/website-answers.ts'
import type { WebsiteAnswer, WebsiteRequest } from '#wire/websites.ts'
import { findProgramOfTree } from '../hosts.ts'
import type { ClusterParts, DirectorTree, Service, Vip } from '../parts.ts'
import { findTrafficThresholds, listActiveTrees } from '../traffic.ts'
import { type ClientRates, followClientRates } from './client-rates.ts'
import {
  listOwnTraffic,
  listServiceTraffic,
  listWebsiteTraffic,
  makeUnknown,
  readTraffic,
  type TrafficContext,
} from './clients.ts'
import {
  type Coverage,
  type EntriesByName,
  type Evidence,
  type EvidenceEntry,
  type HostSource,
  type KeyedEntry,
  type NoEvidenceReason,
  toResult,
} from './evidence.ts'
import { indexFailovers } from './failovers.ts'
import { indexFailures, listHostSources } from './host-sources.ts'
import { countVisits } from './silence.ts'

/**
 * Returns the evidence entries of a snapshot, with functions that look them up by service, website, VIP and server.
 * An entry says that one source has shown something to work or to fail, or why it shows nothing. It contains no verdict.
 * A tree has the websites and pools of one balancer on one director. The active trees only have the parts that get clients.
 */
export function collectEvidence(snapshot: Snapshot, parts: ClusterParts): Evidence {
  const reports = groupRequests(snapshot, parts.index)
  const time: number = snapshot.ended
  const findVipOwner = (vip: string | undefined): string | undefined => findOnlyVipOwner(parts.findVip(vip))
  const sources: HostSource[] = listHostSources(snapshot, parts)
  const listFailures = indexFailures(sources, parts)
  const active: readonly DirectorTree[] = listActiveTrees(parts)
  const readTrees = (
    trees: readonly DirectorTree[],
    list: (tree: DirectorTree, context: TrafficContext) => KeyedEntry[],
  ): KeyedEntry[] => trees.flatMap(tree => list(tree, makeContext(tree, snapshot, parts)))
  const clients: ClientRates = followClientRates(snapshot, parts)
  // The services whose clients have stopped coming. After a pause of the checks, no run has seen them stop.
  const silent = new Set(
    clients.silences.flatMap(({ service, isAfterPause }) => (isAfterPause ? [] : service)),
  )
  const readService = (service: Service): KeyedEntry[] => {
    const { key, vip } = service
    const place = { director: findVipOwner(vip), time }
    // If the site file turns off the traffic thresholds of a service, a failed source is only a missing result.
    const isOff: boolean = findTrafficThresholds(snapshot.trafficSettings, [key]) === undefined
    return [
      ...listRequests(service, reports.get(key) ?? [], parts, time),
      ...listFailures(service).map(failure => ({
        ...makeUnknown(isOff ? 'no result' : 'source failed', place),
        failure,
      })),
      ...(silent.has(service) ? [makeUnknown('clients stopped', place)] : []),
    ].map(entry => ({ key, entry }))
  }
  const services: EntriesByName = groupByKey([
    ...parts.services.flatMap(readService),
    ...readTrees(active, listServiceTraffic),
    ...readTrees(active, listPoolEntries),
  ])
  const websites: EntriesByName = groupByKey([
    ...listVisitEntries(snapshot, findVipOwner),
    ...readTrees(active, listWebsiteTraffic),
  ])
  // A test request only has a `network` (that of the monitoring host) if it could not connect.
  const findNetwork = (key: string): string | undefined =>
    reports.get(key)?.[0]?.observed?.requests?.[0]?.network
  const ofOtherNetworks: EntriesByName = groupByKey(
    readTrees(active, (tree, context) => listOwnTraffic(tree, context, findNetwork)),
  )
  const byKey = new Map(parts.services.map(service => [service.key, service]))
  return {
    ...clients,
    sources,
    websites,
    ofService: key => services.get(key) ?? [],
    ofWebsite: name => websites.get(name) ?? [],
    ofVip: address => [readPing(parts.findVip(address), time)],
    ofOtherNetworks: key => ofOtherNetworks.get(key) ?? [],
    ofFailover: indexFailovers(snapshot, parts),
    listServers: () =>
      groupByKey(readTrees(parts.trees, (tree, context) => listServerEntries(tree, context, byKey))),
  }
}

function groupByKey(all: readonly KeyedEntry[]): EntriesByName {
  const records = new Map<string, EvidenceEntry[]>()
  for (const { key, entry } of all) records.getOrInsert(key, []).push(entry)
  return records
}

function makeContext(tree: DirectorTree, snapshot: Snapshot, parts: ClusterParts): TrafficContext {
  const program = findProgramOfTree(tree, parts)
  return {
    director: tree.director,
    time: snapshot.ended,
    loadAge: program?.load?.seconds,
    visits: countVisits(snapshot),
  }
}

function findOnlyVipOwner({ holders }: Vip): string | undefined {
  return holders.length === 1 ? holders[0] : undefined
}

function readPing(vip: Vip, time: number): EvidenceEntry {
  const covers: Coverage = { path: 'VIP', director: findOnlyVipOwner(vip), layer: 'ping' }
  return { source: 'our request', time, covers, ...toResult(vip.answersPing.or(undefined), 'no result') }
}

/** Why a test request has no result, by whether it was sent. `unconfirmed` is a datagram that needs no response. */
const reasons: Readonly<Record<Service['test'], NoEvidenceReason>> = {
  asked: 'no result',
  unconfirmed: 'needs no answer',
  none: 'not asked',
}

/** Returns the entries for the test requests of a service. `service.direct` are those to the own address of each director. */
function listRequests(
  service: Service,
  reports: readonly Report[],
  parts: ClusterParts,
  time: number,
): EvidenceEntry[] {
  const director: string | undefined = findOnlyVipOwner(parts.findVip(service.vip))
  const answers: boolean | undefined = service.answers.or(undefined)
  // A failed connection `shows` the component `service`. Any other failure is a wrong response, so connections work.
  const connects: boolean = reports.every(({ check, problems }) =>
    problems.every(problem => findLinks(check, problem).shows !== 'service'),
  )
  const makeEntry = (covers: Coverage, works: boolean | undefined): EvidenceEntry => ({
    source: 'our request',
    time,
    covers,
    ...toResult(works, reasons[service.test]),
  })
  const layer: Coverage['layer'] = service.onlyConnects ? 'connection' : 'answer'
  return [
    makeEntry({ path: 'VIP', director, layer }, answers),
    ...(answers === false && connects
      ? [makeEntry({ path: 'VIP', director, layer: 'connection' }, true)]
      : []),
    ...service.direct.map(({ host, problem }) =>
      makeEntry({ path: 'direct', director: host, layer }, !problem),
    ),
  ]
}

/**
 * Returns the entries of each server, by its name: from its health check, the IPVS table, a direct test request, and its clients.
 */
function listServerEntries(
  tree: DirectorTree,
  context: TrafficContext,
  services: ReadonlyMap<string, Service>,
): KeyedEntry[] {
  const { director, time } = context
  const readServer = (server: Server, pool: Pool): EvidenceEntry[] => {
    const [key = ''] = pool.services
    const covers: Coverage = { path: 'direct', director, layer: 'connection', pool: pool.name || key }
    const detail: string | undefined = server.defect ? describeDefect(server.defect) : server.whyUnused
    const entries: EvidenceEntry[] = [
      { source: 'health check', time, covers, detail, ...toResult(passesCheck(server, tree), 'no result') },
    ]
    if (!tree.balancer.proxy)
      entries.push({ source: 'kernel', time, covers, ...toResult(isForwarded(server), 'not asked') })
    const service: Service | undefined = services.get(key)
    const { host: address = '', port = 0 } = splitAddress(server.address)
    const answers: boolean | undefined = service?.findDirect({ address, port })?.answers
    if (answers !== undefined) {
      const coverage: Coverage = {
        path: 'direct',
        layer: service?.onlyConnects ? 'connection' : 'answer',
        pool: covers.pool,
      }
      entries.push({ source: 'our request', time, covers: coverage, result: answers ? 'works' : 'fails' })
    }
    const traffic: Traffic | undefined = chooseTraffic(server.traffic)
    const ofClients: EvidenceEntry | undefined = traffic && readTraffic(traffic, context)
    return ofClients
      ? [...entries, { ...ofClients, covers: { ...ofClients.covers, pool: covers.pool } }]
      : entries
  }
  return tree.pools.flatMap(pool =>
    pool.servers.flatMap(server => readServer(server, pool).map(entry => ({ key: server.name, entry }))),
  )
}

/** True if IPVS sends clients to this server; undefined for one that is meant to have no clients. */
function isForwarded({ inUse, whyUnused }: Server): boolean | undefined {
  return whyUnused === 'missing' || whyUnused === 'weight 0' ? false : inUse === 'yes' || undefined
}

/**
 * True if a server passes its health check. keepalived only shows its results in the IPVS table.
 * If a proxy has no health checks, the agent has tried a connection.
 */
function passesCheck(server: Server, { balancer }: DirectorTree): boolean | undefined {
  if (balancer.proxy) return server.alive === 'unknown' ? undefined : server.alive === 'yes'
  // The table says nothing about a server that keepalived does not check: one without a check, a stray or a sorry server.
  return server.isUnchecked || server.isStray || server.isBackup ? undefined : isForwarded(server)
}

/** Returns the entries of each pool for its services: whether any server passes its health check, and IPVS has one to choose. */
function listPoolEntries(tree: DirectorTree, { director, time }: TrafficContext): KeyedEntry[] {
  return tree.pools.flatMap(pool => {
    const covers: Coverage = { path: 'direct', director, layer: 'connection', pool: pool.name || undefined }
    const results = pool.servers.map(server => passesCheck(server, tree))
    const isKnown: boolean = results.length > 0 && !results.includes(undefined)
    const passes: boolean | undefined = results.includes(true) || (isKnown ? false : undefined)
    const entries: EvidenceEntry[] = [
      { source: 'health check', time, covers, ...toResult(passes, 'no result') },
    ]
    if (!tree.balancer.proxy)
      entries.push({
        source: 'kernel',
        time,
        covers,
        result: listChosen(pool).length > 0 ? 'works' : 'fails',
      })
    return pool.services.flatMap(key => entries.map(entry => ({ key, entry })))
  })
}

/**
 * Turns the test requests to websites (visits) into entries. Most responses come from earlier snapshots.
 * A visit without a `path` only fetches the certificate. One with `standby` goes to the own address of that director.
 */
function listVisitEntries(
  { websites, ended }: Snapshot,
  findVipOwner: (vip: string) => string | undefined,
): KeyedEntry[] {
  const { visits = [], skipped = [], unreached = [] } = websites ?? {}
  const connectErrors = new Map(unreached.map(each => [`${each.service} ${each.standby}`, each.reason]))
  const common = { source: 'our request', result: 'unknown', time: ended } as const
  const readVisit = (visit: WebsiteRequest, layer: 'answer' | 'certificate'): EvidenceEntry => {
    const { service, vip, standby, answer, isPaused } = visit
    const covers: Coverage = {
      path: standby ? 'direct' : 'VIP',
      director: standby ?? findVipOwner(vip),
      layer,
      page: visit.path,
    }
    const connectError: string | undefined = connectErrors.get(`${service} ${standby}`)
    if (isPaused) return { ...common, covers, reason: 'not asked', detail: 'its pool or its service is down' }
    const entry: EvidenceEntry = {
      ...common,
      covers,
      ...(answer ? rateAnswer(visit, answer, layer, ended) : { reason: 'no result' }),
    }
    // If this run could not connect, a saved success proves nothing, but a saved failure stays.
    return connectError === undefined || entry.result === 'fails'
      ? entry
      : { ...common, covers, reason: 'source failed', detail: connectError }
  }
  return [
    ...visits.flatMap(visit =>
      [
        ...(visit.path === undefined ? [] : [readVisit(visit, 'answer')]),
        ...(visit.path === undefined || visit.answer?.certificate ? [readVisit(visit, 'certificate')] : []),
      ].map(entry => ({ key: visit.name, entry })),
    ),
    ...skipped.map(
      ({ name, reason }): KeyedEntry => ({
        key: name,
        entry: {
          ...common,
          covers: { path: 'VIP', layer: 'answer' },
          reason: reason === 'limit' ? 'no result' : 'not asked',
          detail: reason,
        },
      }),
    ),
  ]
}

/**
 * Rates the response of a website. A good one expires after two intervals, and at a reload or a failover, which change the
 * `generation`. A bad one lasts until a better one comes. `answer.page` has the time of the status if that is older.
 */
function rateAnswer(
  visit: WebsiteRequest,
  answer: WebsiteAnswer,
  layer: 'answer' | 'certificate',
  now: number,
): Pick<EvidenceEntry, 'result' | 'reason' | 'detail' | 'time'> {
  const { certificate, failure, status } = answer
  const isPage: boolean = layer === 'answer'
  const { time, generation } = (isPage && answer.page) || answer
  // The expiry only counts for the entry of a certificate, and not if that is meant for other names (`isForeign`).
  const end: number = isPage || !certificate || certificate.isForeign ? Infinity : certificate.end
  const detail: string | undefined = isPage ? (failure ?? `status ${status}`) : undefined
  // `unproven`: a failing page has never worked. A certificate is bad if it has lost its name or trust, or has expired.
  const rating =
    isPage || !certificate ? ratePage(visit) : findCertificateLoss(visit) || end < time ? 'bad' : 'good'
  if (rating === 'bad') return { result: 'fails', time, detail }
  if (rating === 'unproven') return { result: 'unknown', reason: 'never worked', time, detail }
  if (isPage && answer.hasWorked && Number(status) >= 400)
    return { result: 'unknown', reason: 'refused', time, detail }
  const isOld: boolean = now - time > 2 * intervals[isPage ? 'page' : 'certificate']
  return isOld || generation !== visit.generation || end < now
    ? { result: 'unknown', reason: 'expired', time, detail }
    : { result: 'works', time, detail }
}
