/** Runs all checks of a cluster's plan in parallel, and repeats those that a failover has made outdated. */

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
import { failedToConnect, type ServiceAttempt, type ServiceFacts } from '@lvs/checks/facts'
import { describeTarget } from '@lvs/checks/runtime'
import { formatEndpoint } from '@lvs/host/addresses'
import { handleEvents, type Probes, pause, Semaphore, waitAtMost, waitUntilIdle } from '@lvs/host/probes'
import type { DirectResult, Target } from '@lvs/host/requests'
import { type CheckCall, type Checks, checkOf, commandOf } from '@lvs/objects/plan'
import { limitWaiting, readCall, type Timer } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import { runInTurns } from '#agent/concurrency.ts'
import { type CheckRun, runCheck, secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import { hasTimedService } from '#load/file/site-options.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import { AddressIndex } from '#load/plan/address-index.ts'
import type { ClusterHost, ClusterPlan } from '#load/plan/cluster-plan.ts'
import { nameOf } from '#load/plan/plan-layout.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { HostView } from '#wire/answer.ts'
import type { Layout, VirtualService } from '#wire/layout.ts'
import { readAnswer } from '#wire/read-answer.ts'
import type { Report } from '#wire/report.ts'
import type { DirectAnswer } from '#wire/snapshot.ts'
import type { AgentContext, AgentResults } from './agents.ts'
import { nameInCache } from './cluster-keys.ts'
import {
  awaitFloating,
  matchInterrupted,
  matchUnconfirmed,
  mayBeStarting,
  type RepeatChecks,
} from './failover.ts'
import { type RunningChecks, watchNeighbours } from './neighbours.ts'
import { listTasks, type Task } from './plan-tasks.ts'
import { callAgent } from './transport.ts'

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

/** Milliseconds for a connection. The kernel repeats a lost SYN after one second. */
const connectMs = 1_300
/** How often a failing request is sent. A proxy with one broken backend fails now and then, so only a repeated error counts. */
const tries = 3

/** A request to one director, with its command line. */
type DirectCall = Pick<DirectAnswer, 'host' | 'key'> & { readonly words: readonly string[] }

/** Sends the test request of each VIP to the own addresses of the directors. A request without a connection has no result. */
async function askDirectly(
  hosts: readonly ClusterHost[],
  checks: Checks,
  context: AgentContext,
): Promise<DirectAnswer[]> {
  const all = hosts.flatMap(({ name: host, local }) =>
    (local?.requests ?? []).map(
      ({ key, call }): DirectCall => ({ host, key, words: commandOf(call, checks) }),
    ),
  )
  const answers = await runInTurns(all, call => context.once([call], () => askUntilSure(call, context)))
  return answers.flatMap(answer => answer ?? [])
}

/** Repeats a request while it fails quickly, and returns the last response. undefined if a try gets no connection. */
async function askUntilSure(question: DirectCall, context: AgentContext): Promise<DirectAnswer | undefined> {
  let answer: DirectAnswer | undefined
  for (let tried = 0; tried < tries; tried++) {
    const began = context.deadline.elapsed()
    const checked = await runUnlessFiltered(question, context)
    const attempts = (checked?.facts as ServiceFacts<ServiceAttempt> | undefined)?.vip ?? []
    if (checked === undefined || attempts.every(failedToConnect)) return undefined
    answer = toAnswer(question, checked.report, 'monitoring host', context)
    if (answer?.problem === undefined || context.deadline.elapsed() - began > connectMs) break
  }
  return answer
}

/** Runs a check, but returns undefined early if no connection opens: a firewall may open the port only for the VIP. */
function runUnlessFiltered(
  { host, key, words }: DirectCall,
  context: AgentContext,
): Promise<CheckRun | undefined> {
  // UDP has no connection that could show an open port.
  if (key.startsWith('UDP ')) return waitAtMost(connectMs, runCheck(words, context, host))
  const { promise: filtered, resolve } = Promise.withResolvers<undefined>()
  let timer: Timer | undefined
  const watch = <Request extends { readonly target: Target }>(request: Request): Request => {
    timer ??= limitWaiting(connectMs, () => resolve(undefined))
    return { ...request, target: { ...request.target, onOpen: timer.stop } }
  }
  const probes: Probes = {
    ...context.probes,
    tcp: (request, deadline) => context.probes.tcp(watch(request), deadline),
    http: (request, deadline) => context.probes.http(watch(request), deadline),
  }
  return Promise.race([runCheck(words, { ...context, probes }, host), filtered])
}

/** Lets each agent test the services that listen on all addresses (`open`), but have given no response to askDirectly(). */
async function askThroughAgents(
  hosts: readonly ClusterHost[],
  views: readonly HostView[],
  answered: readonly DirectAnswer[],
  checks: Checks,
  context: AgentContext,
): Promise<DirectAnswer[]> {
  const answers = await runInTurns(hosts, async ({ name, address, local }) => {
    const { services = [] } = views.find(({ host }) => host === name) ?? {}
    const isMissing = (key: string): boolean =>
      services.some(service => service.key === key && service.socket === 'open') &&
      !answered.some(each => each.host === name && each.key === key)
    const missing = (local?.requests ?? []).flatMap(({ key, agentCall: call }) =>
      call !== undefined && isMissing(key) ? { key, call } : [],
    )
    if (missing.length === 0) return []
    const calls = missing.map(({ call }) => commandOf(call, checks))
    const words = (seconds: number) => agentWords(calls, seconds)
    const run = await context.once([name, address, calls], () =>
      callAgent({ name, address }, { command: agentCommands.requests, words }, readAnswer, context),
    )
    return missing.flatMap(({ key, call }) => {
      // NRPE runs the requests of its file, which may be others.
      const target = targetOf(call, checks)
      const report = run.ok ? run.value.reports.find(one => one.target === target) : undefined
      // An agent does not show whether it had a connection, so the rules of its problems must show that.
      const hasConnected = report?.problems.every(({ rule }) => !hasTrait(rule, 'no connection'))
      return (report && hasConnected && toAnswer({ host: name, key }, report, 'agent', context)) || []
    })
  })
  return answers.flat()
}

function targetOf(call: CheckCall, checks: Checks): string | undefined {
  const read = readCall(checkOf(call, checks), commandOf(call, checks).slice(1))
  return 'exitCode' in read ? undefined : describeTarget(read)
}

/** Converts the report of a test request to one director. `clients: 'nothing yet'` marks a problem that is only a risk. */
function toAnswer(
  { host, key }: Pick<DirectAnswer, 'host' | 'key'>,
  { state, problems: all, certificateEnd, observed }: Omit<Report, 'host'>,
  from: DirectAnswer['from'],
  { deadline }: AgentContext,
): DirectAnswer | undefined {
  if (state === 'UNKNOWN') return undefined
  const [database] = observed?.databases ?? []
  const seen = { ...(certificateEnd && { certificateEnd }), ...(database && { database }) }
  const heard = { host, key, from, time: deadline.today(), ...seen }
  // A problem that a database reports about itself is the same on each path, so it says nothing about this director.
  const problems = all.filter(({ rule }) => !hasTrait(rule, 'of database'))
  // A certificate that is about to expire must not hide a wrong answer.
  const problem = problems.find(({ clients }) => clients !== 'nothing yet') ?? problems[0]
  if (problem === undefined) return heard
  const { rule, values, text, clients } = problem
  const symptom = `${values?.symptom ?? text}`
  return { ...heard, problem: { rule, symptom, doesHurt: clients !== 'nothing yet' } }
}
