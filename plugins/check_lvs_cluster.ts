import { makeCluster } from '../lib/cluster/model/cluster.ts'
import { judgeCluster } from '../lib/cluster/tell/cluster-check.ts'
import type { Check } from '../lib/runtime/check.ts'
import { mainOf } from '../lib/runtime/main.ts'
import { defineClusterCheck } from './define-cluster.ts'

/** check_lvs_cluster: what is wrong with this cluster? */
export const check: Check = defineClusterCheck({
  makeCluster,
  judgeCluster,
  gatherRelay: async (...given) => (await import('../lib/cluster/relay/gather.ts')).gatherRelay(...given),
})

if (import.meta.main) void mainOf(check)
