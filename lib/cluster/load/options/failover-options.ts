import type { Given, IneffectiveOptions } from '@lvs/plugin'
import { idleOnMetrics } from '@lvs/plugin/runner'
import { directorsOptions, validateSshOptions } from './directors-options.ts'
import { clusterOptions, namesCluster, skippingIdle, transportIdle } from './options.ts'

/** The options of check_lvs_failover. Most are those of check_lvs_cluster. */
export const failoverOptions = {
  ...directorsOptions,
  preference: { ...clusterOptions.preference, since: undefined, main: true },
  'leader-script': clusterOptions['leader-script'],
  planned: {
    ...clusterOptions.planned,
    help: 'This director or real server is in maintenance: the effects of its absence are shown, but do not alarm. Repeatable.',
    since: undefined,
  },
  downtimes: { ...clusterOptions.downtimes, since: undefined },
  shared: clusterOptions.shared,
  'max-hosts': clusterOptions['max-hosts'],
  timeout: clusterOptions.timeout,
} as const

export type FailoverOptions = Given<typeof failoverOptions>

/** The options that have no effect in some calls. The output then has a note. */
export const failoverIdle: readonly IneffectiveOptions<FailoverOptions>[] = [
  transportIdle,
  skippingIdle,
  idleOnMetrics('cluster'),
]

/** What is wrong with these options together, in one sentence. */
export function validateFailover(options: FailoverOptions): string | undefined {
  if (!namesCluster(options)) return 'no cluster is given: use --site FILE, or name the directors'
  return validateSshOptions(options)
}
