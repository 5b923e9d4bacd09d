import type { Unit } from './metric.ts'
import { exitCodes, type State } from './state.ts'
import { clean } from './text.ts'

export type Labels = Readonly<Record<string, string>>

/** One value for Prometheus. */
export interface Sample<Name extends string = keyof typeof checkFamilies> {
  readonly name: Name
  readonly labels: Labels
  readonly value: number
}

export const stateNumbers = '0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN'

/** The metrics of a check, with their help. */
export const checkFamilies = {
  lvs_check_state: `State of a check: ${stateNumbers}.`,
  lvs_check_problems: 'Number of problems that a check reports with this rule.',
  lvs_check_value: 'Performance data of a check without a unit.',
  lvs_check_seconds: 'Performance data of a check: a time.',
  lvs_check_ratio: 'Performance data of a check: a share from 0 to 1.',
  lvs_check_bytes: 'Performance data of a check: a size.',
  lvs_check_total: 'Performance data of a check: a counter.',
} as const

/** Prometheus expects base units. */
const units: Readonly<Record<Unit, readonly [Sample['name'], divisor: number]>> = {
  '': ['lvs_check_value', 1],
  s: ['lvs_check_seconds', 1],
  ms: ['lvs_check_seconds', 1e3],
  us: ['lvs_check_seconds', 1e6],
  '%': ['lvs_check_ratio', 100],
  B: ['lvs_check_bytes', 1],
  c: ['lvs_check_total', 1],
}

/** The result of one check. */
export interface Measured {
  readonly state: State
  readonly problems: readonly { readonly rule?: string }[]
  readonly metrics: readonly {
    readonly label: string
    readonly value?: number | undefined
    readonly unit: Unit
  }[]
}

/** @param labels tell this call of a check from all others */
export function listSamples({ state, problems, metrics }: Measured, labels: Labels): Sample[] {
  const byRule = Map.groupBy(problems, ({ rule = '' }) => rule)
  return [
    { name: 'lvs_check_state', labels, value: exitCodes[state] },
    ...[...byRule].map(
      ([rule, { length }]): Sample => ({
        name: 'lvs_check_problems',
        labels: { ...labels, rule },
        value: length,
      }),
    ),
    ...metrics.flatMap(({ label, value = Number.NaN, unit }): Sample[] => {
      const [name, divisor] = units[unit]
      const scaled = Number((value / divisor).toPrecision(15))
      return Number.isFinite(value) ? [{ name, labels: { ...labels, label }, value: scaled }] : []
    }),
  ]
}

/** Renders the text format. The textfile collector of node_exporter refuses a repeated series, so only the first one counts. */
export function renderPrometheus<Name extends string>(
  samples: readonly Sample<Name>[],
  families: Readonly<Record<Name, string>>,
): string {
  const blocks = [...Map.groupBy(samples, ({ name }) => name)].map(([name, own]) => {
    const series = Map.groupBy(own, ({ labels }) => Object.entries(labels).map(renderLabel).join(','))
    const lines = [...series].map(([labels, [first]]) => `${name}{${labels}} ${first?.value}\n`)
    const type = name.endsWith('_total') ? 'counter' : 'gauge'
    return `# HELP ${name} ${families[name]}\n# TYPE ${name} ${type}\n${lines.join('')}`
  })
  return blocks.join('')
}

function renderLabel([name, value]: readonly [string, string]): string {
  return `${name}="${clean(value).replace(/["\\]/g, '\\$&')}"`
}
