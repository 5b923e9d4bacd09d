/** One slow answer of a real server proves nothing. So the monitoring host asks again, and remembers the result. */
import {
  continueTraffic,
  keyOfServer,
  loadTraffic,
  roundSeconds,
  slowMs,
  type TimeBucket,
} from '@lvs/checks/balancers'
import { formatEndpoint } from '@lvs/checks/core'
import type { DirectResult } from '@lvs/checks/facts'
import { secondsLeft } from '#agent/run-check.ts'
import { listByServer, type ServerTraffic } from '#balancers/traffic/select.ts'
import type { AddressIndex } from '#site/plan/address-index.ts'
import type { Report } from '#wire/answer.ts'
import type { Layout } from '#wire/layout.ts'
import type { AgentContext, Heard } from './agents.ts'
import { nameInCache } from './last-known.ts'
import type { Task } from './plan-tasks.ts'

/** A suspect needs so many times as long as the quickest sibling. */
const factor: number = 10
/** One slow host may be behind many services. */
const maxServices: number = 5
/** Seconds for all that follows. */
const reserve: number = 3

/** @param heard the results of the tasks, in their order */
export async function timeSlowServers(
  tasks: readonly Task[],
  heard: readonly Heard[],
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
    .filter(({ first }) => isSuspicious(first, secondsLeft(deadline) - reserve))
    .slice(0, maxServices)
    .map(async ({ key, sample, first }) => {
      const later: DirectResult[] = (await Promise.all([sample(), sample()])).flatMap(listAnswers)
      const seconds: number = roundSeconds((deadline.elapsed() - began) / 1000)
      const byServer = Map.groupBy([...first, ...later], each => formatEndpoint(each.address, each.port))
      return [...byServer].map(([server, own]) => [keyOfServer(key, server), [sumUp(own, seconds)]] as const)
    })
  const buckets = new Map((await Promise.all(repeated)).flat())
  const memory = await loadTraffic(nameInCache(options, 'own', vips.toSorted()[0]), probes, deadline)
  if (memory.subjects.size + buckets.size === 0) return undefined
  const news = { source: 'own requests', time: deadline.today(), stretches: buckets } as const
  return listByServer(await continueTraffic(memory, news))
}

function listAnswers(report: Pick<Report, 'observed'> | undefined): DirectResult[] {
  const [request] = report?.observed?.requests ?? []
  return request?.isUnconfirmed ? [] : (request?.servers.filter(({ answers }) => answers) ?? [])
}

/** @param left seconds for the next answer */
function isSuspicious(answers: readonly DirectResult[], left: number): boolean {
  const times: number[] = answers.map(({ seconds = 0 }) => seconds)
  const least: number = Math.max(slowMs / 1000, factor * Math.min(...times))
  return times.some(each => each >= least) && Math.max(...times) < left
}

/** The quickest answer counts, so a server is only slow if all of them are. */
function sumUp(answers: readonly DirectResult[], seconds: number): TimeBucket {
  const ms: number = Math.round(1000 * Math.min(...answers.map(each => each.seconds ?? 0)))
  return { age: 0, seconds, requests: answers.length, failed: 0, ms }
}
