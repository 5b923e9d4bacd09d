import { unique } from '@lvs/checks/core'
import { handleEvents, pause, Turns, waitUntilIdle } from '@lvs/checks/probe'
import { type Gathered, secondsLeft } from '#agent/run-check.ts'
import { runInTurns } from '#probe/concurrency.ts'
import { hasTimedService } from '#site/file/site-options.ts'
import { AddressIndex } from '#site/plan/address-index.ts'
import type { Plan, PlanHost } from '#site/plan/plan.ts'
import { nameOf } from '#site/plan/plan-layout.ts'
import type { Report } from '#wire/answer.ts'
import type { Layout, VirtualService } from '#wire/layout.ts'
import type { AgentContext, Heard } from './agents.ts'
import { askDirectly, askThroughAgents } from './direct-requests.ts'
import { awaitFloating, matchInterrupted, matchUnconfirmed, mayBeStarting, type Repeat } from './failover.ts'
import { type RunningChecks, watchNeighbours } from './neighbours.ts'
import { listTasks, type Task } from './plan-tasks.ts'
import { timeSlowServers } from './slow-servers.ts'

/** Milliseconds in which a healthy service answers, without those in which this process is busy. */
const patience = 1_000
/** All pings and agents wait for so many milliseconds if one service is silent. A limit for its time needs an exact measurement. */
const headStarts = { usual: 200, exact: 2_000 }
/** Seconds that a second look at a silent VIP needs. */
const secondLook = 5
/** Milliseconds that a notify script gets to start a service. */
const startMs = 1_500

export async function runPlan(plan: Plan, layout: Layout, asking: AgentContext): Promise<Gathered> {
  const stale = Promise.withResolvers<ReadonlySet<string>>()
  const isKnownStale = async (address: string) =>
    layout.vips.includes(address) && (await stale.promise).has(address)
  const probes = { ...asking.probes, isKnownStale }
  const { here, checks, lookAt } = await listTasks(plan, layout, { ...asking, probes })
  const max = asking.options['max-hosts']
  const isFew = {
    director: true,
    'real server': layout.realServers.length <= max,
    VIP: layout.vips.length <= max,
  }
  const { few = [], many = [] } = Object.groupBy(plan.hosts, ({ kind }) => (isFew[kind] ? 'few' : 'many'))
  const index = new AddressIndex(layout)
  const waiting = new Map(many.map(host => [nameOf(host), host]))
  const select = (names: readonly string[]) => names.flatMap(name => waiting.get(name) ?? [])
  const looks = new Map<PlanHost, Promise<Heard>>()
  // A silent VIP needs seconds, so it must not queue behind its real servers.
  const starts = { director: new Turns(1), 'real server': new Turns(1), VIP: new Turns(1) }
  // The answers of services are read between two hosts. Otherwise they would seem late on a busy monitoring host.
  const lookInTurn = (host: PlanHost) => starts[host.kind].run(handleEvents).then(() => lookAt(host))
  const lookOnce = (host: PlanHost) =>
    looks.getOrInsertComputed(host, () => hadHeadStart.then(() => lookInTurn(host)))
  // A silent host uses up the time limit of its services. So likely suspects are checked meanwhile, but only real ones count.
  const lookEarly = (names: readonly string[]) => {
    for (const host of select(names)) if (looks.size < max) lookOnce(host).catch(() => undefined)
  }
  const follow = async (running: Promise<Heard>) => {
    const heard = await running
    lookEarly(findSuspects([heard], index))
    return heard
  }
  // Early looks keep the order of the plan, as the real suspects do. So the limit cuts both lists at the same host.
  let guessed: Promise<unknown> = Promise.resolve()
  const followInOrder = ({ run, about }: Task) => {
    const running = run()
    guessed = Promise.all([waitUntilIdle(patience, running, asking.deadline), guessed]).then(
      ([hasEnded]) => {
        if (!hasEnded && about !== undefined) lookEarly(listHosts(index.serviceOf(about), index))
        follow(running).catch(() => undefined)
      },
      () => undefined,
    )
    return running
  }

  const connecting = runInTurns(here, followInOrder)
  const timing = connecting.then(heard => timeSlowServers(here, heard, layout, index, asking))
  timing.catch(() => undefined)
  // Starting programs blocks this process, and connections would seem slow. Healthy services have answered before.
  const isExact = hasTimedService(asking.site)
  const hadHeadStart: Promise<boolean> = waitUntilIdle(
    isExact ? headStarts.exact : headStarts.usual,
    connecting,
    asking.deadline,
  )
  // The agents of the directors take longest.
  const lookFirst = (host: PlanHost) =>
    host.kind === 'director' && !isExact ? lookAt(host) : hadHeadStart.then(() => lookInTurn(host))
  const directors = plan.hosts.filter(({ local }) => local !== undefined)
  const askedDirectly = hadHeadStart.then(() => askDirectly(directors, checks, asking))
  askedDirectly.catch(() => undefined)
  // In the order of the results.
  const again = [...few.map(host => () => lookAt(host, 2)), ...here.map(task => () => task.run(2))]
  const repeat: Repeat = async (heard, isOld) => {
    const later = [...heard]
    const old = [...heard.entries()].filter(([, each]) => isOld(each))
    await runInTurns(old, async ([at, each]) => {
      later[at] = (await again[at]?.()) ?? each
    })
    return later
  }
  const firsts = new Map(few.map(host => [host, Promise.withResolvers<Heard>()]))
  const ofFew = runInTurns(few, async host => {
    const heard = await follow(lookFirst(host))
    firsts.get(host)?.resolve(heard)
    return heard
  }).then(all => repeat(all, matchUnconfirmed(all)))
  const listFirst = (kind: PlanHost['kind']) =>
    [...firsts].flatMap(([host, { promise }]) => (host.kind === kind ? { host, heard: promise } : []))
  const ofVips = Promise.all([connecting, ...listFirst('VIP').map(({ heard }) => heard)])
  const running: RunningChecks = {
    areVipsWell: ofVips.then(all => !all.flat().some(({ reports }) => reports.some(isLost))),
    directors: listFirst('director').map(({ host, heard }) => ({ heard, askAgain: () => lookAt(host, 2) })),
  }
  const watching = watchNeighbours(layout, running, stale.resolve, asking).finally(() =>
    stale.resolve(new Set()),
  )
  watching.catch(() => undefined)
  const results = (await Promise.all([ofFew, connecting])).flat()
  const isInterrupted = secondsLeft(asking.deadline) >= secondLook ? matchInterrupted(results) : () => false
  if (mayBeStarting(results) && results.some(isInterrupted)) await pause(startMs, asking.deadline)
  const first = await awaitFloating(await repeat(results, isInterrupted), repeat, layout, asking.deadline)
  const chosen = select(findSuspects(first, index)).slice(0, max)
  const heard = [...first, ...(await runInTurns(chosen, lookOnce))]
  const views = heard.flatMap(({ view }) => view ?? [])
  const [direct, neighbours, timings] = await Promise.all([askedDirectly, watching, timing])
  return {
    layout,
    reports: heard.flatMap(({ reports }) => reports),
    lapses: heard.flatMap(({ lapse }) => lapse ?? []),
    views,
    ...(neighbours && { neighbours }),
    ...(timings && { timings }),
    ...(directors.length > 0 && {
      direct: [...direct, ...(await askThroughAgents(directors, views, direct, checks, asking))],
    }),
    skipped: countServers(many) - countServers(chosen) || undefined,
  }
}

function isLost({ check, state }: Report): boolean {
  return state === 'CRITICAL' && (check === 'check_vip_ping' || check === 'check_vip_service')
}

function countServers(hosts: readonly PlanHost[]): number {
  return hosts.filter(({ kind }) => kind === 'real server').length
}

/** The real servers and VIPs that some problem points to. Real servers that it names come first. */
function findSuspects(heard: readonly Heard[], index: AddressIndex): string[] {
  const reports = heard.flatMap(each => each.reports)
  const subjects = reports.flatMap(report =>
    report.problems.map(problem =>
      index.findSubjects(report, problem.about ?? index.readMentions(problem.mentions)),
    ),
  )
  const behind = subjects.flatMap(({ servers, services = [] }) =>
    servers !== undefined ? [] : [...services].flatMap(service => listHosts(service, index)),
  )
  return unique([...subjects.flatMap(({ servers = [] }) => [...servers]), ...behind])
}

function listHosts(service: VirtualService | undefined, index: AddressIndex): string[] {
  return service === undefined ? [] : [service.vip ?? [], index.serversOf(service)].flat()
}
