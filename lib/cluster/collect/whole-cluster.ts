/**
 * Takes the snapshot of a whole cluster: reads the site file, collects the descriptions of the directors, runs the planned
 * checks, and adds what earlier runs have saved.
 */

import { undefinedIfEmpty } from '@lvs/host/data'
import { collectGarbage } from '@lvs/host/probes'
import { nameDirectors } from '@lvs/objects/plan'
import { remaining } from '@lvs/plugin'
import { isStarved } from '@lvs/plugin/runner'
import { type Context, secondsLeft, type UntimedSnapshot } from '#agent/run-check.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import { listStates, nameOption } from '#load/file/site-options.ts'
import { nameCluster } from '#load/options/command-line.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { emptyLayout } from '#load/plan/layout.ts'
import { refuseUnknownTrackers } from '#load/plan/trackers.ts'
import { listPrograms } from '#wire/list-programs.ts'
import type { SentProgram } from '#wire/program.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { AgentContext, AskedCluster } from './agents.ts'
import { checkConfiguration } from './configuration.ts'
import { dropNeedlessErrors } from './logged-errors.ts'
import { loadOccurrences, takeOver } from './occurrences.ts'
import { listOrigins, toSource } from './origins.ts'
import { findOwnOutage } from './own-router.ts'
import { findPlannedHosts } from './planned-hosts.ts'
import { findReplicas } from './replicas.ts'
import { runRounds, toProblemSnapshot } from './rounds.ts'
import { shareRoutes } from './share-routes.ts'
import { Survey, type SurveyTiming } from './survey.ts'
import { placeTrafficSettings } from './traffic-settings.ts'
import { loadUsedPools } from './used-pools.ts'

/** Seconds that the predictions for the largest clusters need. The alarms of a run matter more. */
const predictionSeconds = 3

/**
 * From so many reports, a garbage collection is worth it: the closed sockets of so many checks fill 20 MB, which the model
 * can reuse.
 */
const manyReports = 300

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
    const callSetting: string = nameOption('call', options, site)
    const agentContext = { ...context, probes, site, options, survey, once, callSetting }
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
    refuseUnknownTrackers(directors, given, site)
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
      ...findPlannedHosts(options, gathered, nameOption('planned', options, site)),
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
