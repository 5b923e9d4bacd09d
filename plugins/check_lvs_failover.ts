import { makeCluster } from '../lib/cluster/model/cluster.ts'
import { failoverRules } from '../lib/cluster/rules/failover.ts'
import {
  failoverIdle,
  failoverOptions,
  validateFailover,
} from '../lib/cluster/site/options/failover-options.ts'
import { judgeFailover } from '../lib/cluster/tell/failover-check.ts'
import { listFailoverLabels } from '../lib/cluster/tell/labels.ts'
import { type Check, defineMode } from '../lib/runtime/check.ts'
import { mainOf } from '../lib/runtime/main.ts'
import { parts } from './parts.ts'

/** check_lvs_failover: would clients still be served if one thing failed now? */
export const check: Check = {
  name: 'check_lvs_failover',
  service: 'LVS FAILOVER',
  summary: 'Predicts whether clients would be served after each single failure',
  reads: ['site file', 'connections', 'ping'],
  rules: failoverRules,
  modes: [
    defineMode({
      options: failoverOptions,
      positional: 'config',
      examples: [
        { argv: ['--site', 'shop.yaml'], about: 'On the monitoring host: the whole cluster.' },
        { argv: ['--site', 'shop.yaml', '--planned', 'lvs2'], about: 'While lvs2 is in maintenance.' },
        { argv: ['lvs1', 'lvs2', '--ssh'], about: 'Without a site file, and without NRPE.' },
      ],
      validate: validateFailover,
      idle: failoverIdle,
      gather: async (...given) => (await import('../lib/cluster/gather.ts')).gatherFailover(parts, ...given),
      listLabels: listFailoverLabels,
      judge: look => judgeFailover(makeCluster(look)),
    }),
  ],
}

if (import.meta.main) void mainOf(check)
