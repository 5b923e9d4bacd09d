import type { DirectorSource } from '#site/file/directors.ts'
import type { Site } from '#site/file/site.ts'
import type { Call, Checks } from '#site/options/call.ts'
import { monitoringSystems, writeGenerated } from '#site/options/monitored.ts'
import { makePlan } from '#site/plan/make-plan.ts'
import type { Plan } from '#site/plan/plan.ts'
import { describeCluster } from '#site/plan/plan-layout.ts'
import { reducePlan } from './classic/plan.ts'
import type { Format } from './files.ts'
import { validatePlan } from './validate-plan.ts'
import { watchConfiguration } from './watch-configuration.ts'

/**
 * The hosts and services that the files of a format contain.
 * @param files the options with which check_lvs_cluster finds the same cluster; undefined for only the six checks
 * @param earlierHosts the names in the files of an earlier run
 * @throws Refusal
 */
export function planObjects(
  format: Format,
  { site, sources }: { readonly site: Site; readonly sources: readonly DirectorSource[] },
  files: Call['options'] | undefined,
  checks: Checks,
  earlierHosts?: ReadonlySet<string>,
): Plan {
  const plan: Plan = makePlan(sources, site, files, earlierHosts)
  validatePlan(plan, site, checks)
  if (files === undefined) return reducePlan(plan)
  const system = monitoringSystems.find(each => each === format)
  return system === undefined
    ? plan
    : watchConfiguration(plan, writeGenerated(system, describeCluster(plan, sources, site)))
}
