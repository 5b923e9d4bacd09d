import { type Check, defineCheck, defineMode, parts } from '@lvs/checks/runtime'
import { failoverIdle, failoverOptions, validateFailover } from '#load/options/failover-options.ts'
import { clusterExamples } from '#load/options/options.ts'
import { makeCluster } from '#model/cluster.ts'
import { judgeFailover } from '#report/failover-check.ts'
import { listFailoverLabels } from '#report/labels.ts'
import { failoverRules } from '#rules/failover.ts'

/** check_lvs_failover: would clients still be served if one thing failed now? */
export const check: Check = defineCheck({
  name: 'check_lvs_failover',
  service: 'LVS FAILOVER',
  summary: 'Predicts whether clients would be served after each single failure',
  rules: failoverRules,
  modes: [
    defineMode({
      options: failoverOptions,
      positional: 'config',
      examples: [
        clusterExamples.withSite,
        { argv: ['--site', 'shop.yaml', '--planned', 'lvs2'], about: 'While lvs2 is in maintenance.' },
        clusterExamples.withoutSite,
      ],
      validate: validateFailover,
      idle: failoverIdle,
      gather: async (...given) => (await import('#run/gather.ts')).gatherFailover(parts, ...given),
      selectFacts: ({ snapshot }) => snapshot,
      listLabels: listFailoverLabels,
      judge: ({ snapshot, cluster }) => judgeFailover(cluster ?? makeCluster(snapshot)),
    }),
  ],
})
