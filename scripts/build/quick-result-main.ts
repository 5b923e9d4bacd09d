/** This script prints a result that another run has made, so it needs no diagnosis. */
import { defineClusterCheck } from '../../lib/cluster/checks/define-cluster.ts'
import { giveUp } from './gap.ts'
import { runQuick } from './quick.ts'

runQuick(
  defineClusterCheck({
    makeCluster: giveUp,
    judgeCluster: giveUp,
    gatherRelay: async (...given) =>
      (await import('../../lib/cluster/relay/gather.ts')).gatherRelay(...given),
  }),
)
