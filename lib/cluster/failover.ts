import type { Deadline } from '../probe/deadline.ts'
import type { Probes } from '../probe/probes.ts'
import { shareSources } from '../probe/share.ts'
import { commonOptions } from '../runtime/cli/common.ts'
import { defaultsOf } from '../runtime/cli/parse.ts'
import type { Loaders } from './agent/run-check.ts'
import { surveyWhole } from './look/whole-cluster.ts'
import { playFailures } from './predict/outlook/play.ts'
import { readSurveyed } from './predict/surveyed.ts'
import type { FailoverOptions } from './site/failover-options.ts'
import { type ClusterOptions, clusterOptions } from './site/options.ts'
import type { FailoverFacts } from './tell/failover-facts.ts'

/** Asks the hosts as check_lvs_cluster does, and plays every single failure. */
export async function gatherFailover(
  checks: Loaders,
  given: FailoverOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<FailoverFacts> {
  // --state and --strict are about the rules of this check.
  const options: ClusterOptions = {
    ...defaultsOf({ ...commonOptions, ...clusterOptions }),
    ...given,
    state: [],
    strict: false,
  }
  const { gathered, found } = await surveyWhole(options, {
    checks,
    probes: shareSources(probes, deadline),
    deadline,
  })
  const { layout, problem, planned } = gathered
  if (problem !== undefined || found === undefined) return { cluster: layout.name, problem }
  return { cluster: layout.name, planned, outlook: playFailures(readSurveyed(gathered, found)) }
}
