import type { Check } from '../../lib/checks/runtime/check.ts'
import { defineClusterCheck } from '../../lib/cluster/checks/define-cluster.ts'
import { giveUp } from './gap.ts'

/** check_lvs_cluster for the agent. Its usual call makes no diagnosis, and its key does not allow --relay. */
export const check: Check = defineClusterCheck({
  makeCluster: (...given) => loadModel().makeCluster(...given),
  judgeCluster: (...given) => loadJudge().judgeCluster(...given),
  gatherRelay: giveUp,
})

// A judge cannot wait for import().
function loadModel(): typeof import('../../lib/cluster/model/cluster.ts') {
  return require('../../lib/cluster/model/cluster.ts')
}

function loadJudge(): typeof import('../../lib/cluster/report/cluster-check.ts') {
  return require('../../lib/cluster/report/cluster-check.ts')
}
