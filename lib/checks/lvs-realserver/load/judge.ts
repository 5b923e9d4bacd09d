import { inspect } from '@lvs/host/findings'
import { type Metric, worstFirst } from '@lvs/plugin'
import { count, formatNumber } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { LocalServerFacts } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { report } from './rules.ts'

/** The periods of the load averages, in minutes. */
const periods = [1, 5, 15]

export function loadMetrics(
  { load }: LocalServerFacts,
  { warning, critical }: Pick<RealServerOptions, 'warning' | 'critical'>,
): readonly Metric[] {
  return periods.map((minutes, at) => ({
    label: `load${minutes}`,
    value: load.ok
      ? Math.round(((load.value.averages[at] ?? 0) / load.value.cores) * 1000) / 1000
      : undefined,
    unit: '',
    warning: warning?.[at],
    critical: critical?.[at],
    min: 0,
  }))
}

export function judgeLoad({ load }: LocalServerFacts, metrics: readonly Metric[]): Finding[] {
  if (!load.ok) {
    const hasThresholds = metrics.some(({ warning, critical }) => (warning ?? critical) !== undefined)
    return hasThresholds
      ? [report('load-unreadable', `the load is unknown: ${load.text}`, { actions: load.hint })]
      : []
  }
  const actions = [inspect('Find the busy processes', 'ps -eo pcpu,stat,comm --sort=-pcpu')]
  const found = metrics.map((metric, at): Finding => {
    const minutes = periods[at]
    const text = `the load per core is ${formatNumber(metric.value ?? 0)} over ${minutes} min (${count(load.value.cores, 'core')})`
    const values = { loadPerCore: metric.value, minutes, cores: load.value.cores }
    // The finding drops its metric, because the summary of the check already has all three as perfdata.
    return { ...report('load', text, { metric, values, actions }), metrics: [] }
  })
  return worstFirst(found)
    .filter(finding => finding.state !== 'OK')
    .slice(0, 1)
}
