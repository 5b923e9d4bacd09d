import type { Deadline } from '../probe/deadline.ts'
import type { Probes } from '../probe/probes.ts'
import { shareSources  } from '../probe/share.ts'
import { commonOptions } from '../runtime/cli/common.ts'
import { defaultsOf } from '../runtime/cli/parse.ts'
import type { Loaders } from './agent/run-check.ts'
import { gatherCluster } from './gather.ts'
import type { FailoverOptions } from './site/failover-options.ts'
import { type ClusterOptions, clusterOptions } from './site/options.ts'
import type { Look } from './wire/look.ts'

/** check_lvs_failover asks the hosts as check_lvs_cluster does. */
export async function gatherFailover(
  checks: Loaders,
  given: FailoverOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Look> {
  // --state and --strict are about the rules of this check.
  const options: ClusterOptions = {
    ...defaultsOf({ ...commonOptions, ...clusterOptions }),
    ...given,
    state: [],
    strict: false,
  }
  return gatherCluster(checks, options, probes, deadline)
}
