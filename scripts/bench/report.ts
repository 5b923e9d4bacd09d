import type { BenchPlan } from './commands.ts'
import type { BenchCommand, Cost } from './launch.ts'
import type { ServeMeasurement } from './nagios.ts'
import { release } from './release.ts'
import type { Scale } from './scale.ts'
import { median, type Ratio, ratioOf } from './statistics.ts'

export type Costs = ReadonlyMap<BenchCommand, readonly Cost[]>

/** A Markdown table; all columns but the first are figures. */
export function renderTable(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
  return [line(head), line(head.map((_, at) => (at === 0 ? '---' : '---:'))), ...rows.map(line)]
}

/** `1.24 (1.20–1.29)` */
export function showRatio({ median, from, to }: Pick<Ratio, 'median' | 'from' | 'to'>): string {
  const digits = (value: number) => (value < 10 ? value.toFixed(2) : value.toFixed(0))
  return `${digits(median)} (${digits(from)}–${digits(to)})`
}

function ratio(costs: Costs, of: BenchCommand, to: BenchCommand, what: keyof Cost): Ratio {
  const figures = (command: BenchCommand) => (costs.get(command) ?? []).map(cost => cost[what])
  return ratioOf(figures(of), figures(to))
}

function middle(costs: Costs, command: BenchCommand, what: keyof Cost): string {
  return median((costs.get(command) ?? []).map(cost => cost[what])).toFixed(1)
}

/** Compares the start-up of our checks with an idle Node. */
export function renderStart(plan: BenchPlan, costs: Costs): string[] {
  const ours = [...plan.starts, ...plan.checks.map(check => check.ours)]
  const rows = ours.map(command => [
    command.title,
    showRatio(ratio(costs, command, plan.floor, 'wallMs')),
    showRatio(ratio(costs, command, plan.floor, 'cpuMs')),
  ])
  const source = plan.checks.map(check => [
    `${check.source.title}, from source`,
    showRatio(ratio(costs, check.source, plan.floor, 'wallMs')),
    showRatio(ratio(costs, check.source, plan.floor, 'cpuMs')),
  ])
  return renderTable(['call', 'wall / floor', 'CPU / floor'], [...rows, ...source])
}

/** Compares our checks with other plugins. */
export function renderBeside(plan: BenchPlan, costs: Costs): string[] {
  const rows = plan.checks.flatMap(({ ours, peers }) =>
    peers.map(peer => [
      `${ours.title}, compared with ${peer.title}`,
      showRatio(ratio(costs, ours, peer, 'wallMs')),
      showRatio(ratio(costs, ours, peer, 'cpuMs')),
      showRatio(ratio(costs, ours, peer, 'peakMb')),
    ]),
  )
  return renderTable(['check', 'wall', 'CPU', 'memory'], rows)
}

/** The figures behind the ratios. */
export function renderFigures(plan: BenchPlan, costs: Costs): string[] {
  const least = middle(costs, plan.launcher, 'peakMb')
  const rows = (title: string, command: BenchCommand) => {
    const peak = middle(costs, command, 'peakMb')
    const memory = Number(peak) - Number(least) < 0.1 ? `≤ ${peak}` : peak
    return [title, middle(costs, command, 'wallMs'), middle(costs, command, 'cpuMs'), memory]
  }
  return renderTable(
    ['command', 'wall ms', 'CPU ms', 'peak MB'],
    [
      rows(plan.launcher.title, plan.launcher),
      rows(plan.floor.title, plan.floor),
      ...plan.starts.map(start => rows(start.title, start)),
      ...plan.checks.flatMap(({ ours, source, peers }) => [
        rows(`${ours.title}, ours`, ours),
        rows(`${ours.title}, ours from source`, source),
        ...peers.map(peer => rows(`${ours.title}, ${peer.title}`, peer)),
      ]),
    ],
  )
}

/** The targets for the CPU time of a single start, as multiples of an idle Node. */
export const cpuTargets: Readonly<Record<string, number>> = { TCP: 1.35, 'TCP with -e': 1.35, HTTP: 1.65 }
/** The same for the wall time. */
const wallTargets: Readonly<Record<string, number>> = {
  'keepalived.conf, 40 real servers': 1.6,
  'drift, 40 real servers': 1.6,
}
/** The target for the peak memory of each check, in MB. */
const memoryTarget = 55
/** The target for the CPU time of TCP and HTTP in `lvs-checks serve`, as a share of that of the plugin in C. */
const serveTarget = 0.12

function findTarget(title: string, what: 'cpuMs' | 'wallMs'): number | undefined {
  if (what === 'cpuMs') return cpuTargets[title]
  return title.endsWith(', --help') ? 1.05 : wallTargets[title]
}

/** If the target is inside the interval, the next run may have the opposite result. */
function judge({ interval: [low, high] }: Ratio, limit: number): string {
  return high <= limit ? 'yes' : low > limit ? 'no' : 'too close to tell'
}

export function renderTargets(
  plan: BenchPlan,
  costs: Costs,
  served: readonly ServeMeasurement[] = [],
): string[] {
  const commands = [...plan.starts, ...plan.checks.map(check => check.ours)]
  const judgeStarts = (what: 'cpuMs' | 'wallMs', label: string): string[][] =>
    commands.flatMap(command => {
      const limit = findTarget(command.title, what)
      if (limit === undefined) return []
      const measured = ratio(costs, command, plan.floor, what)
      const { median, interval } = measured
      const shown = showRatio({ median, from: interval[0], to: interval[1] })
      return [[`${command.title}, ${label} / idle Node`, `≤ ${limit}`, shown, judge(measured, limit)]]
    })
  return renderTable(
    ['call', 'target', 'measured', 'reached?'],
    [
      ...judgeStarts('cpuMs', 'CPU'),
      ...judgeServed(served),
      ...judgeStarts('wallMs', 'wall'),
      ...plan.checks.map(({ ours }) => judgeMemory(costs, ours)),
    ],
  )
}

/** The runs of one call, with today's binary and with that of the last release. */
export interface ReleaseComparison {
  readonly title: string
  readonly today: readonly Cost[]
  readonly released: readonly Cost[]
}

/** The target for the CPU time of the checks of a classic installation, as a share of that in the last release. */
const releaseTarget = 0.75

export function renderBesideRelease(comparisons: readonly ReleaseComparison[]): string[] {
  const cpuTimes = (costs: readonly Cost[]) => costs.map(cost => cost.cpuMs)
  const rows = comparisons.map(({ title, today, released }) => {
    const measured = ratioOf(cpuTimes(today), cpuTimes(released))
    const [from, to] = measured.interval
    return [
      title,
      ...[today, released].map(costs => median(cpuTimes(costs)).toFixed(1)),
      `≤ ${releaseTarget}`,
      showRatio({ median: measured.median, from, to }),
      judge(measured, releaseTarget),
    ]
  })
  const { version } = release
  return renderTable(
    ['check', 'CPU ms', `CPU ms of ${version}`, 'target', `CPU / ${version}`, 'reached?'],
    rows,
  )
}

function judgeServed(rows: readonly ServeMeasurement[]): string[][] {
  return rows.flatMap(row => {
    const share: number | undefined = compareWithPeer(row, rows)
    if (row.way !== 'serve' || !(row.title in cpuTargets) || share === undefined) return []
    const title = `${row.title} in serve, ${row.perSecond.toFixed(0)} checks a second, CPU / plugin in C`
    return [[title, `≤ ${serveTarget}`, share.toFixed(3), share <= serveTarget ? 'yes' : 'no']]
  })
}

/** Compares with the plugin in C at the same interval, or else at another one. */
function compareWithPeer(
  { title, interval, cpuMs }: ServeMeasurement,
  rows: readonly ServeMeasurement[],
): number | undefined {
  const peers: ServeMeasurement[] = rows.filter(row => row.title === title && row.way.startsWith('check_'))
  const peer: ServeMeasurement | undefined = peers.find(peer => peer.interval === interval) ?? peers.at(-1)
  return peer === undefined ? undefined : cpuMs / peer.cpuMs
}

function judgeMemory(costs: Costs, command: BenchCommand): string[] {
  const peaks = (costs.get(command) ?? []).map(cost => cost.peakMb)
  const measured = ratioOf(
    peaks,
    peaks.map(() => 1),
  )
  const [middle, low, high] = [measured.median, ...measured.interval].map(each => each.toFixed(1))
  const shown = `${middle} (${low}–${high})`
  return [`${command.title}, peak MB`, `≤ ${memoryTarget}`, shown, judge(measured, memoryTarget)]
}

/** The CPU time of a check under Nagios, compared with the plugin in C that does the same. */
export function renderServed(rows: readonly ServeMeasurement[]): string[] {
  const cells = rows.map(row => {
    const { title, way, perSecond, cpuMs, nagiosMs } = row
    const share: string = compareWithPeer(row, rows)?.toFixed(2) ?? ''
    return [`${title}, ${way}`, perSecond.toFixed(0), cpuMs.toFixed(2), share, nagiosMs.toFixed(2)]
  })
  return renderTable(['check', 'checks a second', 'CPU ms', 'CPU / plugin in C', 'Nagios itself, ms'], cells)
}

/** The cost for growing clusters. If it is linear, the cost per line stays the same. */
export function renderScale(scales: readonly Scale[]): string[] {
  const digits = (value: number) => (value < 10 ? value.toFixed(2) : value.toFixed(0))
  const [smallest] = scales
  const aLine = ({ configMs, configLines, tableMs, tableLines }: Scale) => ({
    config: configMs / configLines,
    table: tableMs / tableLines,
  })
  const base = smallest === undefined ? { config: Number.NaN, table: Number.NaN } : aLine(smallest)
  const rows = scales.map(scale => [
    String(scale.realServers),
    digits(scale.configMs),
    digits(aLine(scale).config / base.config),
    digits(scale.tableMs),
    digits(aLine(scale).table / base.table),
    digits(scale.tableMb),
    digits(scale.driftMs),
  ])
  const head = [
    'real servers',
    'configuration ms',
    'per line',
    'table ms',
    'per line',
    'table MB',
    'drift ms',
  ]
  return renderTable(head, rows)
}
