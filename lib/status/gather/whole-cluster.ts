import { splitWords } from '../../core/shell-word.ts'
import { type Call, type Checks, checkOf, wordsOf } from '../../objects/call/call.ts'
import { readDirectors, readSiteFile } from '../../objects/command/read-cluster.ts'
import type { DirectorSource } from '../../objects/plan/directors.ts'
import { makePlan } from '../../objects/plan/make-plan.ts'
import type { Plan, PlanHost } from '../../objects/plan/plan.ts'
import type { Site } from '../../objects/plan/site.ts'
import { Refusal } from '../../objects/refusal.ts'
import { waitAtMost } from '../../probe/pause.ts'
import type { Layout, Report } from '../facts.ts'
import type { ClusterOptions } from '../options.ts'
import { askAgent, type Heard } from './agents.ts'
import { emptyLayout } from './layout.ts'
import { describeCluster, nameOf } from './plan-layout.ts'
import { type Context, type Gathered, runCheck } from './run-check.ts'
import { findSuspects } from './suspects.ts'
import { runInTurns } from './turns.ts'

type Task = () => Promise<Heard>

/** Rules of a host that does not answer at all. */
const silence = ['host-down', 'host-silent', 'no-reply', 'unreachable']

/** Milliseconds. */
const headStart = 2_000

/** Runs everything that `lvs-checks objects` would monitor. */
export async function gatherWhole(options: ClusterOptions, context: Context): Promise<Gathered> {
  try {
    const site = await readSiteFile(options, context.probes)
    const sources = asCopies(await readDirectors(site, options, context.probes, context.deadline), site)
    const plan = makePlan(sources, site)
    const layout = describeCluster(plan, sources, site)
    if (layout.vips.length + layout.services.length === 0)
      throw new Refusal(
        `${sources[0]?.path} contains no VIP and no virtual server`,
        'Check the file: check_keepalived_config --copy FILE',
      )
    return await runPlan(plan, layout, site, options, context)
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof RangeError)) throw error
    const problem = { text: error.message, hint: error instanceof Refusal ? error.hint : undefined }
    return { problem, layout: emptyLayout(options.cluster ?? 'lvs'), reports: [], views: [] }
  }
}

/** Files on the command line are compared with each other. A site file says itself which copies are up to date. */
function asCopies(sources: readonly DirectorSource[], { directors }: Site): readonly DirectorSource[] {
  const files = new Set(sources.map(({ path, given }) => `${path} ${given['config-id']}`))
  if (directors !== undefined || files.size < sources.length) return sources
  return sources.map(each => ({ ...each, given: { ...each.given, copy: each.path } }))
}

async function runPlan(
  plan: Plan,
  layout: Layout,
  site: Site,
  options: ClusterOptions,
  context: Context,
): Promise<Gathered> {
  const checks: Checks = new Map(
    await Promise.all(
      Object.entries(context.checks).map(async ([name, load]) => [name, await load()] as const),
    ),
  )
  const commandOf = (call: Call) => [call.check, ...wordsOf(call, checkOf(call, checks))]
  const here =
    (call: Call, about: Pick<Report, 'host' | 'peer' | 'port'>): Task =>
    async () => {
      const { report } = await runCheck(commandOf(call), context)
      return { reports: [{ ...about, ...report }] }
    }
  const servicesOf = Map.groupBy(plan.services, ({ host }) => host)
  /** Ping, and the agent. Each costs a process. */
  const lookAt =
    (host: PlanHost): Task =>
    async () => {
      // Without ping, the host check of a VIP repeats one of its services.
      if (host.call.check === 'check_vip_service') return { reports: [] }
      const name = nameOf(host)
      const calls = (servicesOf.get(host.name) ?? []).flatMap(({ call, command }) =>
        call && command ? [commandOf(call)] : [],
      )
      const pinged = here(host.kind === 'director' ? askIfUp(host.call, options) : host.call, {
        host: name,
      })()
      if (calls.length === 0) return pinged
      const isSilent = pinged.then(({ reports }) =>
        reports.some(({ problems }) => problems.some(({ rule }) => silence.includes(rule))),
      )
      const { reports, view } = await askAgent(
        { ...host, name, calls, isSilent },
        { ...context, site, options },
      )
      return { reports: [...reports, ...(await pinged).reports], view }
    }
  const services = plan.hosts.flatMap(host =>
    (servicesOf.get(host.name) ?? []).flatMap(({ call, command, peer }) => {
      if (call === undefined || command !== undefined || call.check === 'check_vip_ping') return []
      const port = call.check === 'check_vip_service' ? Number(call.options.port) : undefined
      return here(call, { host: nameOf(host), peer, port })
    }),
  )
  const more = options.call.map(
    (line): Task =>
      async () => {
        const { report } = await runCheck(splitWords(line), context)
        return { reports: [{ ...locate(report, layout), ...report }] }
      },
  )

  const most = options['max-hosts']
  const isFew = {
    director: true,
    'real server': layout.realServers.length <= most,
    VIP: layout.vips.length <= most,
  }
  const run = (tasks: readonly Task[]) => runInTurns(tasks, task => task())
  const connecting = run([...services, ...more])
  // Starting programs blocks this process, and connections would seem slow. Healthy services have answered before.
  await waitAtMost(headStart, connecting)
  const looked = await run(plan.hosts.filter(({ kind }) => isFew[kind]).map(lookAt))
  const first = [...looked, ...(await connecting)]
  const suspects = findSuspects(
    first.flatMap(({ reports }) => reports),
    layout,
  )
  const waiting = new Map(
    plan.hosts.flatMap(host => (isFew[host.kind] ? [] : [[nameOf(host), host] as const])),
  )
  const chosen = suspects.flatMap(name => waiting.get(name) ?? []).slice(0, most)
  const heard = [...first, ...(await run(chosen.map(lookAt)))]
  const countServers = (hosts: Iterable<PlanHost>) =>
    [...hosts].filter(({ kind }) => kind === 'real server').length
  return {
    layout,
    reports: heard.flatMap(({ reports }) => reports),
    views: heard.flatMap(({ view }) => view ?? []),
    skipped: countServers(waiting.values()) - countServers(chosen) || undefined,
  }
}

/** The port only shows whether a director is up. If it is closed, the call of the agent reports that. */
function askIfUp({ options: all, ...call }: Call, { ssh }: ClusterOptions): Call {
  const { port, nrpe, ...withoutNrpe } = all
  const state = [all.state ?? [], 'port-closed=ok'].flat().map(String)
  return { ...call, options: { ...(ssh ? withoutNrpe : all), state } }
}

/** The host that a check of --call is about. */
function locate(
  { check, target }: Pick<Report, 'check' | 'target'>,
  layout: Layout,
): Pick<Report, 'host' | 'port'> {
  const [address = '', ...rest] = target.split(' ')
  const host = [...layout.directors, ...layout.realServers].find(({ addresses }) =>
    addresses.includes(address),
  )
  if (host !== undefined) return { host: host.name }
  if (check === 'check_vip_conflict' || !layout.vips.includes(address)) return { host: 'the monitoring host' }
  const port = rest.find(word => /^\d+$/.test(word))
  return { host: address, port: port === undefined ? undefined : Number(port) }
}
