/** Runs all checks of a cluster's plan in parallel, and repeats those that a failover has made outdated. */

import { handleEvents, pause, Semaphore, waitUntilIdle } from '@lvs/host/probes'
import { uniq } from 'es-toolkit/array'
import { runInTurns } from '#agent/concurrency.ts'
import { secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import { hasTimedService } from '#load/file/site-options.ts'
import { AddressIndex } from '#load/plan/address-index.ts'
import type { ClusterHost, ClusterPlan } from '#load/plan/cluster-plan.ts'
import { nameOf } from '#load/plan/plan-layout.ts'
import type { Layout, VirtualService } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import type { AgentContext, AgentResults } from './agents.ts'
import { askDirectly, askThroughAgents } from './direct-requests.ts'
import {
  awaitFloating,
  matchInterrupted,
  matchUnconfirmed,
  mayBeStarting,
  type RepeatChecks,
} from './failover.ts'
import { type RunningChecks, watchNeighbours } from './neighbours.ts'
import { listTasks, type Task } from './plan-tasks.ts'
import { timeSlowServers } from './slow-servers.ts'

/** Milliseconds in which a healthy service responds, not counting those in which this process is busy. */
const healthyResponseMs = 1_000
/** The longest wait of pings and agents for the test requests, in milliseconds. `exact`: a response time has a threshold. */
const headStarts = { usual: 200, exact: 2_000 }
/** Seconds that are needed to check a VIP again that has not responded. */
const recheckSeconds = 5
/** Milliseconds that a notify script gets to start a service. */
const startMs = 1_500

/**
 * Runs the test requests, pings the hosts and queries their agents. Returns all results as a snapshot without its times.
 * 1. The tasks of this process (`here`), mostly test requests, begin with a head start.
 * 2. The hosts follow (`few`). Above --max-hosts, the real servers or the VIPs are left out (`many`).
 * 3. The checks that a failover during the run has made outdated run again, as attempt 2.
 * 4. Of `many`, up to --max-hosts suspects are checked: hosts that a problem of the other results points to.
 * Meanwhile it times slow servers, sends test requests to each director, and reads the neighbour entries of failed VIPs.
 * Each `.catch(() => undefined)` only prevents an unhandled rejection: the promise is awaited later if it is needed.
 */
export async function runPlan(
  plan: ClusterPlan,
  layout: Layout,
  context: AgentContext,
): Promise<UntimedSnapshot> {
  // A check sends no ARP request for a VIP whose neighbour entry is stale: that would repair it on this host only.
  const stale = Promise.withResolvers<ReadonlySet<string>>()
  const isKnownStale = async (address: string) =>
    layout.vips.includes(address) && (await stale.promise).has(address)
  const probes = { ...context.probes, isKnownStale }
  const { here, checks, runTask } = await listTasks(plan, layout, { ...context, probes })
  const max = context.options['max-hosts']
  const isFew = {
    director: true,
    'real server': layout.realServers.length <= max,
    VIP: layout.vips.length <= max,
  }
  const { few = [], many = [] } = Object.groupBy(plan.hosts, ({ kind }) => (isFew[kind] ? 'few' : 'many'))
  const index = new AddressIndex(layout)
  const manyByName = new Map(many.map(host => [nameOf(host), host]))
  const selectOfMany = (names: readonly string[]) => names.flatMap(name => manyByName.get(name) ?? [])
  const checked = new Map<ClusterHost, Promise<AgentResults>>()
  // A silent VIP needs seconds, so it must not queue behind its real servers.
  const starts = { director: new Semaphore(1), 'real server': new Semaphore(1), VIP: new Semaphore(1) }
  // The answers of services are read between two hosts. Otherwise they would seem late on a busy monitoring host.
  const checkInTurn = (host: ClusterHost) => starts[host.kind].run(handleEvents).then(() => runTask(host))
  const checkOnce = (host: ClusterHost) =>
    checked.getOrInsertComputed(host, () => hadHeadStart.then(() => checkInTurn(host)))
  // A silent host uses up the time limit of its services. So likely suspects start early, but only those of step 4 count.
  const checkEarly = (names: readonly string[]) => {
    for (const host of selectOfMany(names)) if (checked.size < max) checkOnce(host).catch(() => undefined)
  }
  const checkSuspectsOf = async (running: Promise<AgentResults>) => {
    const heard = await running
    checkEarly(findSuspects([heard], index))
    return heard
  }
  // Early checks keep the order of the plan, as step 4 does. So the limit cuts both lists at the same host.
  let earlyChecks: Promise<unknown> = Promise.resolve()
  const followInOrder = ({ run, about }: Task) => {
    const running = run()
    earlyChecks = Promise.all([
      waitUntilIdle(healthyResponseMs, running, context.deadline),
      earlyChecks,
    ]).then(
      ([hasEnded]) => {
        // A request that is still waiting makes the VIP and the real servers of its service likely suspects.
        if (!hasEnded && about !== undefined) checkEarly(listHosts(index.serviceOf(about), index))
        checkSuspectsOf(running).catch(() => undefined)
      },
      () => undefined,
    )
    return running
  }

  const ofHere = runInTurns(here, followInOrder)
  const timing = ofHere.then(heard => timeSlowServers(here, heard, layout, index, context))
  timing.catch(() => undefined)
  // Starting programs blocks this process, and connections would seem slow. Healthy services have answered before.
  const isExact = hasTimedService(context.site)
  const hadHeadStart: Promise<boolean> = waitUntilIdle(
    isExact ? headStarts.exact : headStarts.usual,
    ofHere,
    context.deadline,
  )
  // The agents of the directors take longest, so they only wait for the head start if a response time must be exact.
  const checkFirst = (host: ClusterHost) =>
    host.kind === 'director' && !isExact ? runTask(host) : hadHeadStart.then(() => checkInTurn(host))
  const serving = plan.hosts.filter(({ local }) => local !== undefined)
  const askedDirectly = hadHeadStart.then(() => askDirectly(serving, checks, context))
  askedDirectly.catch(() => undefined)
  // The second attempts, in the same order as `results` below.
  const again = [...few.map(host => () => runTask(host, 2)), ...here.map(task => () => task.run(2))]
  const repeat: RepeatChecks = async (heard, isOld) => {
    const later = [...heard]
    const old = [...heard.entries()].filter(([, each]) => isOld(each))
    await runInTurns(old, async ([at, each]) => {
      later[at] = (await again[at]?.()) ?? each
    })
    return later
  }
  // Step 2. Two directors that report the same VIP without a conflict are asked again (`matchUnconfirmed`).
  const firstResults = new Map(few.map(host => [host, Promise.withResolvers<AgentResults>()]))
  const ofFew = runInTurns(few, async host => {
    const heard = await checkSuspectsOf(checkFirst(host))
    firstResults.get(host)?.resolve(heard)
    return heard
  }).then(all => repeat(all, matchUnconfirmed(all)))
  const listFirst = (kind: ClusterHost['kind']) =>
    [...firstResults].flatMap(([host, { promise }]) => (host.kind === kind ? { host, heard: promise } : []))
  const ofVips = Promise.all([ofHere, ...listFirst('VIP').map(({ heard }) => heard)])
  const running: RunningChecks = {
    areVipsWell: ofVips.then(all => !all.flat().some(({ reports }) => reports.some(isVipFailure))),
    directors: listFirst('director').map(({ host, heard }) => ({ heard, askAgain: () => runTask(host, 2) })),
  }
  const watching = watchNeighbours(layout, running, stale.resolve, context).finally(() =>
    stale.resolve(new Set()),
  )
  watching.catch(() => undefined)
  const results = (await Promise.all([ofFew, ofHere])).flat()
  // Step 3. It first waits for a notify script that may be starting a service, and at last for scripts that move addresses.
  const isInterrupted =
    secondsLeft(context.deadline) >= recheckSeconds ? matchInterrupted(results) : () => false
  if (mayBeStarting(results) && results.some(isInterrupted)) await pause(startMs, context.deadline)
  const settled = await awaitFloating(await repeat(results, isInterrupted), repeat, layout, context.deadline)
  const suspects = selectOfMany(findSuspects(settled, index)).slice(0, max)
  const heard = [...settled, ...(await runInTurns(suspects, checkOnce))]
  const views = heard.flatMap(({ view }) => view ?? [])
  const [direct, neighbours, timings] = await Promise.all([askedDirectly, watching, timing])
  return {
    layout,
    reports: heard.flatMap(({ reports }) => reports),
    collectionErrors: heard.flatMap(({ collectionError }) => collectionError ?? []),
    views,
    ...(neighbours && { neighbours }),
    ...(timings && { timings }),
    ...(serving.length > 0 && {
      direct: [...direct, ...(await askThroughAgents(serving, views, direct, checks, context))],
    }),
    skipped: countServers(many) - countServers(suspects) || undefined,
  }
}

function isVipFailure({ check, state }: Report): boolean {
  return state === 'CRITICAL' && (check === 'check_vip_ping' || check === 'check_vip_service')
}

function countServers(hosts: readonly ClusterHost[]): number {
  return hosts.filter(({ kind }) => kind === 'real server').length
}

/** Returns the hosts that problems point to: first the servers that they name, then the hosts of the services of the others. */
function findSuspects(heard: readonly AgentResults[], index: AddressIndex): string[] {
  const reports = heard.flatMap(each => each.reports)
  const subjects = reports.flatMap(report =>
    report.problems.map(problem => index.findSubjects(report, problem.about ?? {})),
  )
  const behind = subjects.flatMap(({ servers, services = [] }) =>
    servers !== undefined ? [] : [...services].flatMap(service => listHosts(service, index)),
  )
  return uniq([...subjects.flatMap(({ servers = [] }) => [...servers]), ...behind])
}

function listHosts(service: VirtualService | undefined, index: AddressIndex): string[] {
  return service === undefined ? [] : [service.vip ?? [], index.serversOf(service)].flat()
}
