/** Turns the state, the problems and the perfdata of a check into the text format of Prometheus. */

import type { Unit } from '../result/metric.ts'
import { exitCodes, type State } from '../result/state.ts'
import { clean } from '../text/text.ts'

/** The labels of a sample. */
export type Labels = Readonly<Record<string, string>>

/** One value for Prometheus. */
export interface Sample<Name extends string = string> {
  readonly name: Name
  readonly labels: Labels
  readonly value: number
}

/** Explains the values of a metric that has a state. */
export const stateNumbers = '0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN'

/** The metrics of a check, without the prefix of their names, and with their help. */
const families = {
  state: `State of a check: ${stateNumbers}.`,
  problems: 'Number of problems that a check reports with this rule.',
  value: 'Performance data of a check without a unit.',
  seconds: 'Performance data of a check: a time.',
  ratio: 'Performance data of a check: a share from 0 to 1.',
  bytes: 'Performance data of a check: a size.',
  total: 'Performance data of a check: a counter.',
} as const

/** The metric family and the divisor for each unit. Prometheus expects base units. */
const units: Readonly<Record<Unit, readonly [keyof typeof families, divisor: number]>> = {
  '': ['value', 1],
  s: ['seconds', 1],
  ms: ['seconds', 1e3],
  us: ['seconds', 1e6],
  '%': ['ratio', 100],
  B: ['bytes', 1],
  c: ['total', 1],
}

/** The parts of a check's result that become metrics. */
export interface Measured {
  readonly state: State
  readonly problems: readonly { readonly rule?: string }[]
  readonly metrics: readonly {
    readonly label: string
    readonly value?: number | undefined
    readonly unit: Unit
  }[]
}

type CheckMetric<Prefix extends string> = `${Prefix}_${keyof typeof families}`

/** The metrics of a check by their full names, with their help. */
export function describeFamilies<Prefix extends string>(prefix: Prefix): Record<CheckMetric<Prefix>, string> {
  const named = Object.entries(families).map(([name, help]) => [`${prefix}_${name}`, help])
  return Object.fromEntries(named)
}

/** Returns the samples for the result of one check. `labels` distinguish this call of a check from all others. */
export function listSamples<Prefix extends string>(
  prefix: Prefix,
  { state, problems, metrics }: Measured,
  labels: Labels,
): Sample<CheckMetric<Prefix>>[] {
  const byRule = Map.groupBy(problems, ({ rule = '' }) => rule)
  return [
    { name: `${prefix}_state`, labels, value: exitCodes[state] },
    ...[...byRule].map(
      ([rule, { length }]): Sample<CheckMetric<Prefix>> => ({
        name: `${prefix}_problems`,
        labels: { ...labels, rule },
        value: length,
      }),
    ),
    ...metrics.flatMap(({ label, value = Number.NaN, unit }): Sample<CheckMetric<Prefix>>[] => {
      const [name, divisor] = units[unit]
      const scaled = Number((value / divisor).toPrecision(15))
      return Number.isFinite(value)
        ? [{ name: `${prefix}_${name}`, labels: { ...labels, label }, value: scaled }]
        : []
    }),
  ]
}

/** Renders the text format. The textfile collector of node_exporter refuses a repeated series, so only the first one counts. */
export function renderPrometheus<Name extends string>(
  samples: readonly Sample<Name>[],
  help: Readonly<Record<Name, string>>,
): string {
  const blocks = [...Map.groupBy(samples, ({ name }) => name)].map(([name, own]) => {
    const series = Map.groupBy(own, ({ labels }) => Object.entries(labels).map(renderLabel).join(','))
    const lines = [...series].map(([labels, [first]]) => `${name}{${labels}} ${first?.value}\n`)
    const type = name.endsWith('_total') ? 'counter' : 'gauge'
    return `# HELP ${name} ${help[name]}\n# TYPE ${name} ${type}\n${lines.join('')}`
  })
  return blocks.join('')
}

function renderLabel([name, value]: readonly [string, string]): string {
  return `${name}="${clean(value).replace(/["\\]/g, '\\$&')}"`
}
