/** Collects the evidence of a snapshot. */

import { findLinks } from '#rules/rule-index.ts'
import { groupRequests } from '#site/plan/address-index.ts'
import type { Report } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { findProgramOfTree } from '../hosts.ts'
import type { OwnTree, Parts, Service, Vip } from '../parts.ts'
import { findLimits, listActiveTrees, listSeen } from '../traffic.ts'
import {
  listServiceTraffic,
  listWebsiteTraffic,
  makeUnknown,
  measureSilence,
  type TrafficContext,
} from './clients.ts'
import {
  type Coverage,
  type Entry,
  type Evidence,
  type HostSource,
  type KeyedEntry,
  type Reason,
  type Records,
  toResult,
} from './evidence.ts'
import { indexFailovers } from './failovers.ts'
import { listPoolEntries, listServerEntries } from './servers.ts'
import { indexFailures, listHostSources } from './sources.ts'
import { listVisitEntries } from './visits.ts'

export function collectEvidence(snapshot: Snapshot, parts: Parts): Evidence {
  const reports = groupRequests(snapshot, parts.index)
  const time: number = snapshot.ended
  const findHolder = (vip: string | undefined): string | undefined => findOnlyHolder(parts.findVip(vip))
  const sources: HostSource[] = listHostSources(snapshot, parts)
  const listFailures = indexFailures(sources, parts)
  const active: readonly OwnTree[] = listActiveTrees(parts)
  const readTrees = (
    trees: readonly OwnTree[],
    list: (tree: OwnTree, context: TrafficContext) => KeyedEntry[],
  ): KeyedEntry[] => trees.flatMap(tree => list(tree, makeContext(tree, snapshot, parts)))
  // After a failover, only the former director has seen the clients.
  const hasStopped: boolean = measureSilence(parts.trees.flatMap(listSeen).map(each => each.traffic)) > 0
  const readService = (service: Service): KeyedEntry[] => {
    const { key, vip } = service
    const place = { director: findHolder(vip), time }
    const isOff: boolean = findLimits(snapshot.trafficSettings, [key]) === undefined
    return [
      ...listRequests(service, reports.get(key) ?? [], parts, time),
      ...listFailures(service).map(failure => ({
        ...makeUnknown(isOff ? 'no result' : 'source failed', place),
        failure,
      })),
      ...(hasStopped ? [makeUnknown('clients stopped', place)] : []),
    ].map(entry => ({ key, entry }))
  }
  const services: Records = toRecords([
    ...parts.services.flatMap(readService),
    ...readTrees(active, listServiceTraffic),
    ...readTrees(active, listPoolEntries),
  ])
  const websites: Records = toRecords([
    ...listVisitEntries(snapshot, findHolder),
    ...readTrees(active, listWebsiteTraffic),
  ])
  const byKey = new Map(parts.services.map(each => [each.key, each]))
  return {
    sources,
    websites,
    ofService: key => services.get(key) ?? [],
    ofWebsite: name => websites.get(name) ?? [],
    ofVip: address => [readPing(parts.findVip(address), time)],
    ofFailover: indexFailovers(snapshot, parts),
    listServers: () =>
      toRecords(readTrees(parts.trees, (tree, context) => listServerEntries(tree, context, byKey))),
  }
}

function toRecords(all: readonly KeyedEntry[]): Records {
  const records = new Map<string, Entry[]>()
  for (const { key, entry } of all) records.getOrInsert(key, []).push(entry)
  return records
}

function makeContext(tree: OwnTree, { websites, ended }: Snapshot, parts: Parts): TrafficContext {
  const program = findProgramOfTree(tree, parts)
  const visits = websites?.visits.filter(({ path, answer }) => path && answer && ended - answer.time < 90_000)
  return {
    director: tree.director,
    time: ended,
    loadAge: program?.load?.seconds,
    visits: visits?.length ?? 0,
  }
}

function findOnlyHolder({ holders }: Vip): string | undefined {
  return holders.length === 1 ? holders[0] : undefined
}

function readPing(vip: Vip, time: number): Entry {
  const covers: Coverage = { path: 'VIP', director: findOnlyHolder(vip), layer: 'ping' }
  return { source: 'our request', time, covers, ...toResult(vip.answersPing.or(undefined), 'no result') }
}

const reasons: Readonly<Record<Service['test'], Reason>> = {
  asked: 'no result',
  unconfirmed: 'needs no answer',
  none: 'not asked',
}

/** A wrong answer still shows that connections work. */
function listRequests(service: Service, reports: readonly Report[], parts: Parts, time: number): Entry[] {
  const director: string | undefined = findOnlyHolder(parts.findVip(service.vip))
  const answers: boolean | undefined = service.answers.or(undefined)
  const connects: boolean = reports.every(({ check, problems }) =>
    problems.every(each => findLinks(check, each).shows !== 'service'),
  )
  const makeEntry = (covers: Coverage, works: boolean | undefined): Entry => ({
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
