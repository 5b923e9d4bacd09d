/** Collects the evidence of a snapshot. */

import {
  chooseTraffic,
  fewestFailures,
  ownRequests,
  sumPresent,
  type Traffic,
  usualLimit,
} from '../../../balancers/traffic/traffic.ts'
import { findLinks } from '../../rules/rule-index.ts'
import type { Report } from '../../wire/answer.ts'
import type { Snapshot } from '../../wire/look.ts'
import type { Parts, Service, Vip } from '../parts.ts'
import { listActiveTrees, listSeen } from '../traffic.ts'
import type { Coverage, Entry, Evidence, Reason } from './evidence.ts'
import { listHostSources } from './sources.ts'

export function collectEvidence(snapshot: Snapshot, parts: Parts): Evidence {
  const reports = Map.groupBy(
    snapshot.reports.filter(({ check }) => check === 'check_vip_service'),
    report => parts.index.serviceOf(report)?.key,
  )
  const services = new Map<string, Entry[]>()
  const websites = new Map<string, Entry[]>()
  const time: number = snapshot.ended
  for (const service of parts.services)
    services.set(service.key, listRequests(service, reports.get(service.key) ?? [], parts, time))
  for (const tree of listActiveTrees(parts)) {
    for (const { services: keys, traffic } of listSeen(tree))
      for (const key of new Set(keys)) services.get(key)?.push(readTraffic(traffic, tree.director, time))
    for (const { names, traffic } of tree.websites) {
      const best: Traffic | undefined = chooseTraffic(traffic)
      if (best === undefined) continue
      for (const name of names) websites.getOrInsert(name, []).push(readTraffic(best, tree.director, time))
    }
  }
  return {
    sources: listHostSources(snapshot, parts),
    ofService: key => services.get(key) ?? [],
    ofWebsite: name => websites.get(name) ?? [],
    ofVip: address => [readPing(parts.findVip(address), time)],
  }
}

function toResult(works: boolean | undefined, reason: Reason): Pick<Entry, 'result' | 'reason'> {
  return works === undefined ? { result: 'unknown', reason } : { result: works ? 'works' : 'fails' }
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

function readTraffic(traffic: Traffic, director: string, time: number): Entry {
  const { requests, failed, seconds, age } = sumPresent(traffic)
  const fails: boolean = failed >= fewestFailures && failed / requests >= usualLimit
  return {
    source: 'real clients',
    time: time - age * 1000,
    covers: { path: 'VIP', director, layer: traffic.source === 'connections' ? 'connection' : 'answer' },
    counts: { requests, failed, seconds },
    ...toResult(requests > ownRequests ? !fails : undefined, 'no visitors'),
  }
}
