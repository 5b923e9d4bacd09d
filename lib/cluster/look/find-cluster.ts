import { failure } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Context } from '../agent/run-check.ts'
import type { DirectorSource } from '../site/directors.ts'
import type { DirectorsOptions } from '../site/directors-options.ts'
import { readCluster } from '../site/read-cluster.ts'
import type { Site } from '../site/site.ts'
import { Survey, type Surveying, type Urgency } from './survey.ts'

export interface FoundCluster {
  readonly site: Site
  readonly sources: readonly DirectorSource[]
  /** Unicast peers of the only named director that do not answer. They are not among the sources. */
  readonly silentPeers: readonly DirectorSource[]
}

type Options = DirectorsOptions & Partial<Surveying['options']>

interface Manner {
  /** Uses only copies and last known descriptions. */
  readonly isOffline?: boolean
  /** Also uses descriptions that the monitoring system has stored. It must not be able to choose the rights of its agents. */
  readonly trustsMonitoring?: boolean
}

/** Milliseconds. A director that needs longer counts as silent. */
const patience = 10_000

/**
 * Reads the site file, and begins to ask its directors.
 * @throws Refusal
 */
export async function startSurvey<Given extends Options>(
  given: Given,
  context: Pick<Context, 'probes' | 'deadline' | 'progress'>,
  urgency: Urgency,
): Promise<{ readonly site: Site; readonly options: Given; readonly survey: Survey }> {
  const { site, options, named } = await readCluster(given, context.probes, context.deadline)
  const surveying = { ...context, site, options: { 'use-ipv4': false, 'use-ipv6': false, ...options } }
  return { site, options, survey: await Survey.start(named, surveying, urgency) }
}

/**
 * The same, but waits for their answers.
 * @throws Refusal
 */
export async function findCluster(
  options: Options,
  context: Pick<Context, 'probes' | 'deadline' | 'progress'>,
  { isOffline, trustsMonitoring }: Manner = {},
): Promise<FoundCluster> {
  const recall: Probes['recall'] = async name => {
    const stored = await context.probes.recall(name)
    return stored.ok && stored.value.isForeign && !trustsMonitoring
      ? failure('denied', 'another user has written it')
      : stored
  }
  const { site, survey } = await startSurvey(
    options,
    { ...context, probes: { ...context.probes, recall } },
    isOffline ? 'never' : 'at once',
  )
  return finishSurvey(site, survey)
}

/** @param ms the longest wait for the directors that have not answered yet */
export async function finishSurvey(site: Site, survey: Survey, ms = patience): Promise<FoundCluster> {
  await survey.wait(ms)
  survey.close()
  return { site, sources: survey.listSources(), silentPeers: survey.listSilentPeers() }
}
