/** Plans and runs the checks of a cluster, and repeats that if a late description of a director changes the plan. */

import { inspect } from '@lvs/host/findings'
import { waitAtMost } from '@lvs/host/probes'
import { hasOnlyCopies } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import type { UntimedSnapshot } from '#agent/run-check.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import type { ClusterOptions } from '#load/options/options.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { emptyLayout } from '#load/plan/layout.ts'
import { addBoundServices, listBoundPorts, narrowToStandbys } from '#load/plan/local-calls.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { describeCluster } from '#load/plan/plan-layout.ts'
import { toUserError } from '#load/user-error.ts'
import { describeFailure } from '#wire/summarize.ts'
import type { AgentContext } from './agents.ts'
import { runPlan } from './run-plan.ts'
import type { Survey } from './survey.ts'

/** Milliseconds that the checks wait for directors about which nothing is known: for the first one, then for the others. */
const beforeChecksMs = { first: 2_000, others: 500 }

/** Milliseconds that a description may come after all other results. */
const afterChecksMs = 4_000

/** The results of the checks for one state of knowledge about the directors. */
interface Round {
  readonly gathered: UntimedSnapshot
  /** Absent if nothing was checked. */
  readonly plan?: ClusterPlan
}

/**
 * Runs the checks, beginning with the saved descriptions and the copies, so that no check waits for a silent director.
 * If a new description changes the plan, another round begins. It reuses the results of equal checks (`context.once`).
 * Only the last round is returned.
 */
export async function runRounds(survey: Survey, context: AgentContext): Promise<Round> {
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

export function toProblemSnapshot(error: unknown, { cluster }: ClusterOptions): UntimedSnapshot {
  const { message, hint } = toUserError(error)
  const problem = describeFailure(message, hint)
  return { problem, layout: emptyLayout(cluster ?? 'lvs'), reports: [], views: [] }
}
