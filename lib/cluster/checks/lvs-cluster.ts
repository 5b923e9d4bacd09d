import type { Check } from '@lvs/checks/runtime'
import { makeCluster } from '#model/cluster.ts'
import { judgeCluster } from '#report/cluster-check.ts'
import { defineClusterCheck } from './define-cluster.ts'

/** check_lvs_cluster: what is wrong with this cluster? */
export const check: Check = defineClusterCheck({
  makeCluster,
  judgeCluster,
  gatherRelay: async (...given) => (await import('#relay/gather.ts')).gatherRelay(...given),
})
