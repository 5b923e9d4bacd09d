import { look } from '../../core/action.ts'
import { waitAtMost } from '../../probe/pause.ts'
import { AddressIndex } from '../address-index.ts'
import type { Layout, Report } from '../facts.ts'
import type { ClusterOptions } from '../options.ts'
import type { DirectorSource } from '../plan/directors.ts'
import { makePlan } from '../plan/make-plan.ts'
import type { Plan, PlanHost } from '../plan/plan.ts'
import { readDirectors, readSiteFile } from '../plan/read-cluster.ts'
import { Refusal } from '../plan/refusal.ts'
import type { Site } from '../plan/site.ts'
import type { Asking, Heard } from './agents.ts'
import { runInTurns, waitUntilIdle } from './concurrency.ts'
import { emptyLayout } from './layout.ts'
import { describeCluster, nameOf } from './plan-layout.ts'
import { listTasks, type Task } from './plan-tasks.ts'
import type { Context, Gathered } from './run-check.ts'
import { shareRoutes } from './shared-probes.ts'
import { describeFailure } from './summarize.ts'
import { findSuspects, listHosts } from './suspects.ts'

/** Milliseconds in which a healthy service answers. */
const patience = 2_000

/** Runs everything that `lvs-checks objects` would monitor. */
export async function gatherWhole(options: ClusterOptions, context: Context): Promise<Gathered> {
  try {
    const site = await readSiteFile(options, context.probes)
    const sources = asCopies(await readDirectors(site, options, context.probes, context.deadline), site)
    const plan = makePlan(sources, site)
    const layout = describeCluster(plan, sources, site)
    if (layout.vips.length + layout.services.length === 0)
      throw new Refusal(`${sources[0]?.path} contains no VIP and no virtual server`, [
        look('Check the file', 'check_keepalived_config --copy FILE'),
      ])
    const probes = shareRoutes(context.probes, context.deadline)
    return await runPlan(plan, layout, { ...context, probes, site, options })
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof RangeError)) throw error
    const problem = describeFailure(error.message, error instanceof Refusal ? error.hint : undefined)
    return { problem, layout: emptyLayout(options.cluster ?? 'lvs'), reports: [], views: [] }
  }
}

/** Files on the command line are compared with each other. A site file says itself which copies are up to date. */
function asCopies(sources: readonly DirectorSource[], { directors }: Site): readonly DirectorSource[] {
  const files = new Set(sources.map(({ path, copyId }) => `${path} ${copyId}`))
  if (directors !== undefined || files.size < sources.length) return sources
  return sources.map(each => ({ ...each, given: { ...each.given, copy: each.path } }))
}

async function runPlan(plan: Plan, layout: Layout, asking: Asking): Promise<Gathered> {
  const { here, lookAt } = await listTasks(plan, layout, asking)
  const most = asking.options['max-hosts']
  const isFew = {
    director: true,
    'real server': layout.realServers.length <= most,
    VIP: layout.vips.length <= most,
  }
  const { few = [], many = [] } = Object.groupBy(plan.hosts, ({ kind }) => (isFew[kind] ? 'few' : 'many'))
  const index = new AddressIndex(layout)
  const waiting = new Map(many.map(host => [nameOf(host), host]))
  const select = (names: readonly string[]) => names.flatMap(name => waiting.get(name) ?? [])
  const mayStartPrograms = Promise.withResolvers<void>()
  const looks = new Map<PlanHost, Promise<Heard>>()
  const lookOnce = (host: PlanHost) =>
    looks.getOrInsertComputed(host, () => mayStartPrograms.promise.then(() => lookAt(host)))
  // A silent host uses up the time limit of its services. So likely suspects are checked meanwhile, but only real ones count.
  const lookEarly = (names: readonly string[]) => {
    for (const host of select(names)) if (looks.size < most) lookOnce(host).catch(() => undefined)
  }
  const follow = async (running: Promise<Heard>, about?: Task['about']) => {
    if (about !== undefined && (await waitAtMost(patience, running)) === undefined)
      lookEarly(listHosts(index.serviceOf(about), index))
    const heard = await running
    lookEarly(findSuspects(heard.reports, layout, index))
    return heard
  }

  const connecting = runInTurns(here, ({ run, about }) => follow(run(), about))
  // Starting programs blocks this process, and connections would seem slow. Healthy services have answered before.
  await waitUntilIdle(patience, connecting, asking.deadline)
  mayStartPrograms.resolve()
  const first = (await Promise.all([runInTurns(few, host => follow(lookAt(host))), connecting])).flat()
  const chosen = select(findSuspects(reportsOf(first), layout, index)).slice(0, most)
  const heard = [...first, ...(await runInTurns(chosen, lookOnce))]
  return {
    layout,
    reports: reportsOf(heard),
    views: heard.flatMap(({ view }) => view ?? []),
    skipped: countServers(many) - countServers(chosen) || undefined,
  }
}

function reportsOf(heard: readonly Heard[]): Report[] {
  return heard.flatMap(({ reports }) => reports)
}

function countServers(hosts: readonly PlanHost[]): number {
  return hosts.filter(({ kind }) => kind === 'real server').length
}
