/** Repeats the test requests to real servers that seem slow, because one slow response proves nothing. */

import {
  continueTraffic,
  keyOfServer,
  listByServer,
  loadTraffic,
  roundSeconds,
  type ServerTraffic,
  slowMs,
  type TimeBucket,
} from '@lvs/balancers/traffic'
import { formatEndpoint } from '@lvs/host/addresses'
import type { DirectResult } from '@lvs/host/requests'
import { secondsLeft } from '#agent/run-check.ts'
import type { AddressIndex } from '#load/plan/address-index.ts'
import type { Layout } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import type { AgentContext, AgentResults } from './agents.ts'
import { nameInCache } from './cluster-keys.ts'
import type { Task } from './plan-tasks.ts'

/** A real server seems slow if it needs so many times as long as the quickest one of its service. */
const slowFactor: number = 10

/** Limits the services that are measured again, because one slow host may be behind many of them. */
const maxServices: number = 5

/** Seconds that the rest of the run needs. */
const reservedSeconds: number = 3

/**
 * Sends two more test requests to the real servers of each service in which one seems slow, since one response proves nothing.
 * Returns these times, joined with the saved ones of earlier runs. `heard` has the results of the tasks, in their order.
 */
export async function timeSlowServers(
  tasks: readonly Task[],
  heard: readonly AgentResults[],
  { vips }: Layout,
  index: AddressIndex,
  { options, probes, deadline }: AgentContext,
): Promise<ServerTraffic[] | undefined> {
  const asked = tasks.flatMap(({ about, sample }, at) => {
    const [report] = heard[at]?.reports ?? []
    const key: string | undefined = about && index.serviceOf(about)?.key
    const first: DirectResult[] = listAnswers(report)
    return key === undefined || sample === undefined || first.length < 2 ? [] : { key, sample, first }
  })
  if (asked.length === 0) return undefined
  const began: number = deadline.elapsed()
  const repeated = asked
    .filter(({ first }) => isSuspicious(first, secondsLeft(deadline) - reservedSeconds))
    .slice(0, maxServices)
    .map(async ({ key, sample, first }) => {
      const later: DirectResult[] = (await Promise.all([sample(), sample()])).flatMap(listAnswers)
      const seconds: number = roundSeconds((deadline.elapsed() - began) / 1000)
      const byServer = Map.groupBy([...first, ...later], result =>
        formatEndpoint(result.address, result.port),
      )
      return [...byServer].map(([server, own]) => [keyOfServer(key, server), [sumUp(own, seconds)]] as const)
    })
  const buckets = new Map((await Promise.all(repeated)).flat())
  const saved = await loadTraffic(nameInCache(options, 'own', vips.toSorted()[0]), probes, deadline)
  if (saved.subjects.size + buckets.size === 0) return undefined
  const news = { source: 'own requests', time: deadline.today(), buckets } as const
  return listByServer(await continueTraffic(saved, news))
}

/** Returns the real servers that have responded. `isUnconfirmed`: a datagram needed no response, so there is no time. */
function listAnswers(report: Pick<Report, 'observed'> | undefined): DirectResult[] {
  const [request] = report?.observed?.requests ?? []
  return request?.isUnconfirmed ? [] : (request?.servers.filter(({ answers }) => answers) ?? [])
}

/** True if one server is slow, both absolutely (`slowMs`) and beside the quickest, and another request would end in time. */
function isSuspicious(answers: readonly DirectResult[], maxSeconds: number): boolean {
  const times: number[] = answers.map(({ seconds = 0 }) => seconds)
  const min: number = Math.max(slowMs / 1000, slowFactor * Math.min(...times))
  return times.some(time => time >= min) && Math.max(...times) < maxSeconds
}

/** Summarizes the responses of one server. The quickest counts, so a server is only slow if all its responses are. */
function sumUp(answers: readonly DirectResult[], seconds: number): TimeBucket {
  const ms: number = Math.round(1000 * Math.min(...answers.map(answer => answer.seconds ?? 0)))
  return { age: 0, seconds, requests: answers.length, failed: 0, ms }
}
