import { alerts, formatNumber, formatRange, type Range } from './range.ts'
import type { State } from './state.ts'

/** The unit of a metric. Only units of the guidelines are allowed: Icinga ignores others, and reads `m` as minutes. */
export type Unit = '' | 's' | 'ms' | 'us' | '%' | 'B' | 'c'

/** A measured value with its thresholds. If it could not be measured (undefined or NaN), perfdata has `U`. */
export interface Metric {
  readonly label: string
  readonly value: number | undefined
  readonly unit: Unit
  readonly warning?: Range
  readonly critical?: Range
  readonly min?: number
  readonly max?: number
}

/** A number of things, without thresholds. */
export function countMetric(label: string, value: number | undefined): Metric {
  return { label, value, unit: '', min: 0 }
}

/** The state of a metric according to its own thresholds; UNKNOWN without a value. */
export function judgeMetric(metric: Metric): State {
  if (!isMeasured(metric.value)) return 'UNKNOWN'
  if (metric.critical !== undefined && alerts(metric.critical, metric.value)) return 'CRITICAL'
  if (metric.warning !== undefined && alerts(metric.warning, metric.value)) return 'WARNING'
  return 'OK'
}

/** One metric for each label, in their order: the first measurement with this label, or else one without a value. */
export function fillLabels(labels: readonly string[], measured: readonly Metric[]): Metric[] {
  const byLabel = new Map(measured.toReversed().map(each => [each.label, each]))
  return [...new Set(labels)].map(label => byLabel.get(label) ?? { label, value: undefined, unit: '' })
}

/**
 * The items of the perfdata. Labels with `::` come last, because Icinga 2 puts the text before `::` in front of each later
 * label that has no `::` itself.
 */
export function formatPerfdata(metrics: readonly Metric[]): string[] {
  const rank = ({ label }: Metric): number => Number(label.includes('::'))
  return metrics.toSorted((one, other) => rank(one) - rank(other)).map(formatMetric)
}

/** One perfdata item, `'label'=value[UOM];warn;crit;min;max`, without empty fields at its end. */
export function formatMetric(metric: Metric): string {
  const value = isMeasured(metric.value) ? formatNumber(metric.value) + metric.unit : 'U'
  const fields = [
    value,
    metric.warning === undefined ? '' : formatRange(metric.warning),
    metric.critical === undefined ? '' : formatRange(metric.critical),
    metric.min === undefined ? '' : formatNumber(metric.min),
    metric.max === undefined ? '' : formatNumber(metric.max),
  ]
  while (fields.at(-1) === '') fields.pop()
  return `${formatLabel(metric.label)}=${fields.join(';')}`
}

function isMeasured(value: number | undefined): value is number {
  return Number.isFinite(value)
}

/**
 * Writes a label so that every monitoring system reads the same one. The guidelines forbid `=` and `'`, and Icinga
 * keeps `''` as it is, so both become `_`. So does everything that could end the item or the line.
 */
function formatLabel(label: string): string {
  // As in clean(): the pattern with Unicode's tables costs a millisecond, and few labels need it.
  if (/^[\w.:-]+$/.test(label)) return label
  const safe = label.toWellFormed().replace(/[\p{C}='|;"<>]/gu, '_') || '_'
  return /\s/.test(safe) ? `'${safe.replace(/\s/g, ' ')}'` : safe
}
