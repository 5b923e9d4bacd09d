import { type Site, UserError } from '@lvs/objects/site'
import { parseOptions } from '@lvs/plugin/runner'
import { clusterOptions } from '#load/options/options.ts'

/** The times that the timer, the alerts and the dashboard must agree on, in seconds. */
export interface MetricsTiming {
  /** From the end of a run to the next one. */
  readonly pause: number
  readonly timeout: number
  /** How long a state must last before it alarms. */
  readonly patience: Readonly<Record<Question, number>>
  /** Older metrics are stale. */
  readonly oldest: number
}

export type Question = 'clients' | 'redundancy'

/** The minimum age at which metrics count as stale. It allows for a slow scrape, and for clocks that differ a little. */
const minStaleSeconds = 300

/**
 * Derives the timing of the metrics from the `interval`, `retry` and `attempts` in the site file, which are meant as in Nagios.
 * @throws UserError
 */
export function findMetricsTiming({ check, notify, options }: Site): MetricsTiming {
  const given = options.check_lvs_cluster?.timeout
  const parsed = parseOptions({ timeout: clusterOptions.timeout }, given ? [`--timeout=${given}`] : [])
  if (!parsed.ok) throw new UserError(`options: check_lvs_cluster: ${parsed.problem}`)
  const { timeout } = parsed.values
  const [clients, redundancy] = [
    { ...check, ...notify.clients?.check },
    { ...check, ...notify.redundancy?.check },
  ]
  // A timer cannot run more often after a failure, so it always uses the shortest interval.
  const pause = Math.min(clients.interval, clients.retry, redundancy.interval, redundancy.retry)
  // The result of one run stays in the file until the next run has ended.
  const wait = ({ attempts, retry }: Site['check']): number =>
    Math.ceil((attempts - 1) * (Math.max(pause, retry) + timeout))
  return {
    pause,
    timeout,
    patience: { clients: wait(clients), redundancy: wait(redundancy) },
    oldest: Math.max(minStaleSeconds, Math.ceil(3 * (pause + timeout))),
  }
}
