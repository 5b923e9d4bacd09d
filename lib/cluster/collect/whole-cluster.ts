/**
 * Takes the snapshot of a whole cluster: reads the site file, collects the descriptions of the directors, runs the planned
 * checks, and adds what earlier runs have saved.
 */

import { showsUse } from '@lvs/balancers/proxy'
import { minFailures, sumPresent } from '@lvs/balancers/traffic'
import { undefinedIfEmpty } from '@lvs/host/data'
import { inspect } from '@lvs/host/findings'
import { collectGarbage, type Probes, waitAtMost } from '@lvs/host/probes'
import { hasOnlyCopies, nameDirectors } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { remaining } from '@lvs/plugin'
import { isStarved } from '@lvs/plugin/runner'
import { quoteWord } from '@lvs/plugin/text'
import { type Context, secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import { listStates } from '#load/file/site-options.ts'
import { nameCluster } from '#load/options/command-line.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { emptyLayout } from '#load/plan/layout.ts'
import { addBoundServices, listBoundPorts, narrowToStandbys } from '#load/plan/local-calls.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { describeCluster } from '#load/plan/plan-layout.ts'
import { refuseUnknownTrackers } from '#load/plan/trackers.ts'
import { toUserError } from '#load/user-error.ts'
import { names } from '#wire/fields.ts'
import { hasTakenOver } from '#wire/handover.ts'
import { unpackHandover } from '#wire/handover-content.ts'
import { listPools, listPrograms } from '#wire/list-programs.ts'
import { identifyOccurrence } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { SentProgram } from '#wire/program.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { describeFailure } from '#wire/summarize.ts'
import { ratePage } from '#wire/website-answers.ts'
import type { AgentContext, AskedCluster } from './agents.ts'
import { openOfCluster } from './cluster-keys.ts'
import { checkConfiguration } from './configuration.ts'
import { type LoadedOccurrences, loadOccurrences } from './occurrences.ts'
import { listOrigins, toSource } from './origins.ts'
import { findOwnOutage } from './own-router.ts'
import { findPlannedHosts } from './planned-hosts.ts'
import { findReplicas } from './replicas.ts'
import { runPlan } from './run-plan.ts'
import { shareRoutes } from './share-routes.ts'
import { Survey, type SurveyTiming } from './survey.ts'
import { placeTrafficSettings } from './traffic-settings.ts'

/** Milliseconds that the checks wait for directors about which nothing is known: for the first one, then for the others. */
const beforeChecksMs = { first: 2_000, others: 500 }
/** Milliseconds that a description may come after all other results. */
const afterChecksMs = 4_000

/** Seconds that the predictions for the largest clusters need. The alarms of a run matter more. */
const predictionSeconds = 3

/**
 * From so many reports, a garbage collection is worth it: the closed sockets of so many checks fill 20 MB, which the model
 * can reuse.
 */
const manyReports = 300

/** The results of the checks for one state of knowledge about the directors. */
interface Round {
  readonly gathered: UntimedSnapshot
  /** Absent if nothing was checked. */
  readonly plan?: ClusterPlan
}

/** The results of a run, with all that is needed for further queries. */
interface Surveyed {
  readonly snapshot: Snapshot
  /** Absent if nothing was checked. */
  readonly found?: AskedCluster
  /** How many reports at the end of the list compare the configurations. */
  readonly compared?: number
}

/**
 * Takes the snapshot. Invalid input, and a monitoring host that is cut off, give a snapshot with only a `problem`.
 * 1. It starts the survey, which collects the descriptions of the directors, and runs the checks meanwhile.
 * 2. It loads the occurrences of earlier runs (when each problem was first and last seen), and tests the websites.
 * 3. It ends the survey without a further wait, and compares the configurations. --configuration runs no check before that.
 * 4. It copies the settings of the site file into the snapshot, because the later steps read nothing else.
 */
export async function surveyWhole(given: ClusterOptions, context: Context): Promise<Surveyed> {
  const { deadline } = context
  const began: number = deadline.today()
  const finish = (gathered: UntimedSnapshot): Snapshot => ({
    ...dropNeedlessErrors(gathered),
    began,
    ended: deadline.today(),
  })
  try {
    const { site, options, named } = await readCluster(given, context.probes, deadline)
    const timing: SurveyTiming = given.configuration ? 'at once' : 'with the checks'
    const survey = await new Survey({ ...context, site, options }, timing).start(named)
    const probes = shareRoutes(context.probes, deadline)
    const done = new Map<string, Promise<unknown>>()
    const once: AgentContext['once'] = (key, work) =>
      done.getOrInsertComputed(JSON.stringify(key), work) as ReturnType<typeof work>
    const agentContext = { ...context, probes, site, options, survey, once }
    // With --configuration no check follows, so a busy director may use most of the time.
    if (options.configuration) await survey.finish(0.8 * remaining(deadline))
    const { plan, gathered: ofChecks } = await runRounds(survey, agentContext)
    if (plan === undefined) return { snapshot: finish(ofChecks) }
    if (ofChecks.reports.length >= manyReports) collectGarbage()
    const problem = options.configuration ? undefined : await findOwnOutage(ofChecks, context)
    if (problem !== undefined)
      return {
        snapshot: finish({ problem, layout: emptyLayout(ofChecks.layout.name), reports: [], views: [] }),
      }
    const earlier = takeOver(
      await loadOccurrences(ofChecks.layout, given, context.probes, began),
      given,
      began,
    )
    const gathered: UntimedSnapshot = await addWebsites({ ...ofChecks, ...earlier }, plan, agentContext)
    const { sources, silentPeers } = await survey.finish(0)
    const directors = nameDirectors(sources)
    const found: AskedCluster = { directors, plan, asking: agentContext }
    const { reports: comparisons, collectionErrors } = await checkConfiguration(found, silentPeers)
    refuseUnknownTrackers(directors, given)
    const leaderScripts = [...site['leader-scripts'], ...options['leader-script']]
    const failoverStates = [...listStates(site, 'check_lvs_failover')]
    const traffic = placeTrafficSettings(site, gathered)
    const notes: string[] = [...plan.notes, ...traffic.notes]
    const snapshot = finish({
      ...gathered,
      reports: [...gathered.reports, ...comparisons],
      collectionErrors: [...(gathered.collectionErrors ?? []), ...collectionErrors],
      origins: listOrigins(directors),
      states: undefinedIfEmpty(options.state),
      isOnlyConfiguration: options.configuration || undefined,
      sources: directors.map(director => toSource(director, deadline.today())),
      preferences: [...site.preferences, ...options.preference],
      failoverTested: site['failover-tested'],
      unusedPools: site['unused-pools'],
      trafficSettings: traffic.settings,
      usedPools: await loadUsedPools(gathered, options, context.probes),
      replicas: findReplicas(gathered, earlier.occurrences, deadline.today()),
      ...(leaderScripts.length > 0 && { leaderScripts }),
      accepted: failoverStates.flatMap(([rule, state]) => (state === 'OK' ? rule : [])),
      naming: nameCluster(options),
      grace: site.notify.grace,
      isStarved: isStarved(deadline) || undefined,
      isLate: secondsLeft(deadline) < predictionSeconds || undefined,
      ...(notes.length > 0 && { notes }),
      ...findPlannedHosts(options, gathered),
    })
    return { snapshot, found, compared: comparisons.length }
  } catch (error) {
    return { snapshot: finish(toProblemSnapshot(error, given)) }
  }
}

/** Adds the test requests to the websites. They come last, because only the responses of the agents name the websites. */
async function addWebsites(
  gathered: UntimedSnapshot,
  plan: ClusterPlan,
  context: AgentContext,
): Promise<UntimedSnapshot> {
  const programs: SentProgram[] = listPrograms(gathered.views)
  const hasAny: boolean =
    context.site.websites !== undefined ||
    programs.some(({ websites }) => websites?.some(website => website.access))
  if (!hasAny || context.options.configuration) return gathered
  using _ = context.progress?.waitFor('the websites')
  const websites = await (await import('./websites/request-websites.ts')).askWebsites(gathered, plan, context)
  return websites === undefined ? gathered : { ...gathered, websites }
}

/**
 * Runs the checks, beginning with the saved descriptions and the copies, so that no check waits for a silent director.
 * If a new description changes the plan, another round begins. It reuses the results of equal checks (`context.once`).
 * Only the last round is returned.
 */
async function runRounds(survey: Survey, context: AgentContext): Promise<Round> {
  const isUnknown = ({ copy, description }: DirectorSource) => !copy && !description
  await survey.wait(beforeChecksMs.first, () => survey.listSources().every(isUnknown))
  await survey.wait(beforeChecksMs.others, () => survey.listSources().some(isUnknown))
  let plannedSources = survey.listSources()
  let round = runRound(plannedSources, context)
  while (survey.listWaiting().length > 0) {
    const answered = survey.next()
    // After the checks, the missing descriptions get a last wait, unless the agents of all these directors were silent.
    const lastWait = round.then(({ gathered }) => {
      if (survey.listWaiting().every(each => hasSilentAgent(each, gathered))) return undefined
      survey.askRest()
      return waitAtMost(afterChecksMs, answered)
    })
    // undefined: no further description has come.
    if ((await Promise.race([answered, lastWait])) === undefined) survey.close()
    const sources = survey.listSources()
    const hasOtherPorts =
      usesSockets(context) && `${listBoundPorts(sources)}` !== `${listBoundPorts(plannedSources)}`
    if (!hasOtherPorts && giveSamePlan(sources, plannedSources)) continue
    plannedSources = sources
    round = runRound(sources, context)
  }
  return round
}

function hasSilentAgent(address: string, { layout, collectionErrors = [] }: UntimedSnapshot): boolean {
  const name = layout.directors.find(({ addresses }) => addresses[0] === address)?.name
  return collectionErrors.some(
    collectionError => collectionError.kind === 'silent agent' && collectionError.host === name,
  )
}

/** True if two lists of sources give the same plan. An unchanged model is the same object, so `===` is enough. */
function giveSamePlan(one: readonly DirectorSource[], other: readonly DirectorSource[]): boolean {
  const list = (sources: readonly DirectorSource[]) =>
    sources.flatMap(({ model, given, description: { file, configId, addresses } = {} }) => [
      model,
      given.name,
      file,
      configId,
      addresses?.join(),
    ])
  const [first, second] = [list(one), list(other)]
  return first.length === second.length && first.every((each, at) => each === second[at])
}

async function runRound(sources: readonly DirectorSource[], context: AgentContext): Promise<Round> {
  const { site, options } = context
  try {
    const plan = planChecks(sources, site)
    const layout = describeCluster(plan, sources, site)
    if (hasOnlyCopies(sources) && layout.vips.length + layout.services.length === 0)
      throw new UserError(`${sources[0]?.copy?.path} contains no VIP and no virtual server`, [
        inspect('Check the file', `check_keepalived_config --copy ${quoteWord(sources[0]?.copy?.path)}`),
      ])
    if (options.configuration) return { plan, gathered: { layout, reports: [], views: [] } }
    return { plan, gathered: await runPlan(choosePlan(plan, sources, context), layout, context) }
  } catch (error) {
    return { gathered: toProblemSnapshot(error, options) }
  }
}

function choosePlan(
  plan: ClusterPlan,
  sources: readonly DirectorSource[],
  context: AgentContext,
): ClusterPlan {
  if (context.options.standby) return narrowToStandbys(plan)
  return usesSockets(context) ? addBoundServices(plan, sources, context.site) : plan
}

/**
 * True if the services are discovered from the sockets of the directors. That happens without a site file, and only by ssh:
 * NRPE only runs the commands of its file.
 */
function usesSockets({ options, site }: AgentContext): boolean {
  return options.site === undefined && site.transport === 'ssh'
}

/** Plans a run. It omits the comparison of two copies (`peer`) if one of the two directors has described itself. */
function planChecks(sources: readonly DirectorSource[], site: Site): ClusterPlan {
  // `true`: the plan is run at once, so the real servers of a large cluster may be planned on demand.
  const whole = makeClusterPlan(asCopies(sources, site), site, undefined, undefined, true)
  // The hosts of a plan begin with the directors, in the order of the sources.
  const described = whole.hosts.flatMap(({ name }, at) =>
    sources[at]?.description === undefined ? [] : name,
  )
  const services = whole.services.filter(
    ({ host, peer }) => peer === undefined || ![host, peer].some(each => described.includes(each)),
  )
  return { ...whole, services }
}

/**
 * Marks the files on the command line as up-to-date copies (`given.copy`), so that they are compared with each other.
 * It changes nothing if two directors have the same file or none, or if a site file lists the directors and says that itself.
 */
function asCopies(sources: readonly DirectorSource[], { directors }: Site): readonly DirectorSource[] {
  const files = new Set(sources.map(({ copy }) => `${copy?.path} ${copy?.id}`))
  if (directors !== undefined || files.size < sources.length) return sources
  return sources.map(source => ({ ...source, given: { ...source.given, copy: source.copy?.path } }))
}

/**
 * Removes the logged error of each program, unless test requests or client requests to it fail.
 * An agent cannot decide that, because it does not know the results of the test requests.
 */
function dropNeedlessErrors(gathered: UntimedSnapshot): UntimedSnapshot {
  const { reports, views, direct = [], websites } = gathered
  const failing = new Set([
    ...(websites?.visits ?? []).flatMap(visit => (ratePage(visit) === 'bad' ? visit.service : [])),
    ...reports.flatMap(({ check, problems }) =>
      check === 'check_vip_service' ? problems.flatMap(({ about }) => about?.services ?? []) : [],
    ),
    ...direct.flatMap(({ key, problem }) => (problem === undefined ? [] : key)),
  ])
  const dropError = ({ error, ...program }: SentProgram): SentProgram =>
    program.services.some(key => failing.has(key)) || hasFailures(program) ? { ...program, error } : program
  return {
    ...gathered,
    views: views.map(view => (view.programs ? { ...view, programs: view.programs.map(dropError) } : view)),
  }
}

/** True if enough client requests to the program, or to one of its pools or servers, have failed in about the last minute. */
function hasFailures({ traffic = [], pools }: SentProgram): boolean {
  const ofPools = pools.flatMap(pool => [pool, ...pool.servers]).flatMap(each => each.traffic ?? [])
  return [...traffic, ...ofPools].some(each => sumPresent(each).failed >= minFailures)
}

function toProblemSnapshot(error: unknown, { cluster }: ClusterOptions): UntimedSnapshot {
  const { message, hint } = toUserError(error)
  const problem = describeFailure(message, hint)
  return { problem, layout: emptyLayout(cluster ?? 'lvs'), reports: [], views: [] }
}

/**
 * Merges the occurrences that another monitoring node has handed over with a service. Those of this node may be old or missing.
 * `about` names the service, and `handover` is a line of its last output. `hasTakenOver`: this node has written that line itself.
 * `terms` saves when this node has taken each service over, by which it recognizes its own lines.
 */
export function takeOver(
  earlier: LoadedOccurrences,
  options: ClusterOptions,
  now: number,
): LoadedOccurrences {
  const { occurrences: own = { list: [] }, observer } = earlier
  const { about, handover } = options
  if (about === undefined || hasTakenOver(own, options)) return earlier
  // `observer` identifies the user who has queried a source. The user of the other node may have another id.
  const handed: Occurrence[] = unpackHandover(handover?.packed).occurrences.map(occurrence =>
    occurrence.observer === undefined ? occurrence : { ...occurrence, observer },
  )
  const replaced = new Set(handed.map(identifyOccurrence))
  // A `silence` is an alarm about vanished clients. If the other node has ended one, it hands no entry over.
  const isEnded = ({ silence }: Occurrence): boolean => !!silence && about === 'clients' && !!handover?.packed
  const kept: Occurrence[] = own.list.filter(
    each => !replaced.has(identifyOccurrence(each)) && !isEnded(each),
  )
  const list: Occurrence[] = [...handed, ...kept]
  return { ...earlier, occurrences: { ...own, list, terms: { ...own.terms, [about]: now } } }
}

/**
 * Returns the pools that earlier runs have seen in use, and adds those of this one for the next.
 * A reload clears the counters of a proxy, and nginx has none. So the monitoring host saves which pools it has seen in use.
 */
export async function loadUsedPools(
  { layout, views }: Pick<Snapshot, 'layout' | 'views'>,
  options: ClusterOptions,
  probes: Probes,
): Promise<string[] | undefined> {
  const pools = listPools(views)
  if (pools.length === 0) return undefined
  const directors = layout.directors.map(({ addresses }) => addresses[0])
  const file = openOfCluster(clusterFiles.usedPools, [options, directors], probes, names)
  const saved = new Set(await file.load())
  const earlier = saved.union(new Set(unpackHandover(options.handover?.packed).usedPools))
  // A pool that has left the files starts again as a new one. Only the full list of pools of each director proves that.
  const isComplete: boolean = layout.directors.every(director =>
    views.some(
      ({ host, programs }) => host === director.name && programs?.every(program => !program.hasUnknownPools),
    ),
  )
  const kept = isComplete ? earlier.intersection(new Set(pools.map(pool => pool.name))) : earlier
  const next = kept.union(new Set(pools.filter(showsUse).map(pool => pool.name)))
  if (next.symmetricDifference(saved).size > 0) await file.save([...next])
  return kept.size === 0 ? undefined : [...kept]
}
