import { renderTable } from '../report.ts'

export const manyClusters: number = 20

const titles = {
  idle: 'no monitoring',
  handbook: 'plugins in C',
  release: 'release 0.10.0',
  today: 'this version',
  serve: 'this version, with `serve`',
  clusters: `each of ${manyClusters} clusters`,
} as const

export type Variant = keyof typeof titles
export const allVariants = Object.keys(titles) as readonly Variant[]

/** All figures are for one hour. */
export interface Footprint {
  /** The master and the standby. */
  readonly directors: readonly DirectorCost[]
  readonly monitorCpuSeconds: number
}

interface DirectorCost {
  readonly logins: number
  readonly lines: number
  readonly cpuSeconds: number
}

type Window = Readonly<Partial<Record<Variant, Footprint>>>

export interface Footprints {
  /** The variants with one cluster. */
  readonly alone: Window
  /** The window of the many clusters, with one cluster and the idle hosts beside them. */
  readonly loaded: Window
}

/** Two windows with the same work differ by up to this factor. */
const noise: number = 1.1

/** The figures, and the targets that these variants can show. */
export function renderFootprint({ alone, loaded }: Footprints): string {
  const rows: string[][] = [
    ...allVariants.flatMap(variant => renderRow(titles[variant], variant, alone)),
    ...renderRow(titles.clusters, 'clusters', loaded),
    ...renderRow('one cluster, at the same time', 'today', loaded),
  ]
  const head: string[] = [
    'setup',
    'logins',
    'lines in the journal',
    'CPU seconds',
    'monitoring host: CPU seconds',
  ]
  const targets: string[][] = listTargets(alone, loaded)
  const judged: string[] = renderTable(['what', 'target', 'whole hosts', 'without the idle cost'], targets)
  return `${[...renderTable(head, rows), ...(targets.length === 0 ? [] : ['', ...judged])].join('\n')}\n`
}

/** The cost for each cluster. With `isNet`, that of the idle hosts is subtracted first. */
function readCost(window: Window, variant: Variant, isNet: boolean): Footprint | undefined {
  const [own, idle] = [window[variant], isNet ? window.idle : undefined]
  if (own === undefined) return undefined
  const clusters: number = variant === 'clusters' ? manyClusters : 1
  return {
    directors: own.directors.map(({ logins, lines, cpuSeconds }, at) => ({
      logins,
      lines: lines - (idle?.directors[at]?.lines ?? 0),
      cpuSeconds: cpuSeconds - (idle?.directors[at]?.cpuSeconds ?? 0),
    })),
    monitorCpuSeconds: (own.monitorCpuSeconds - (idle?.monitorCpuSeconds ?? 0)) / clusters,
  }
}

function renderRow(title: string, variant: Variant, window: Window): string[][] {
  const [whole, net] = [readCost(window, variant, false), readCost(window, variant, true)]
  if (whole === undefined || net === undefined) return []
  const show = (values: readonly number[]): string =>
    values.map(value => (Math.round(value) || 0).toLocaleString('en')).join(' / ')
  const cell = (read: (cost: Footprint) => number[]): string =>
    variant === 'idle' || show(read(whole)) === show(read(net))
      ? show(read(whole))
      : `${show(read(whole))} (${show(read(net))})`
  return [[title, ...[ofDirectors('logins'), ...measures.map(([, read]) => read)].map(cell)]]
}

function ofDirectors(key: keyof DirectorCost): (cost: Footprint) => number[] {
  return ({ directors }) => directors.map(each => each[key])
}

type Measure = readonly [title: string, read: (cost: Footprint) => number[]]

const lines: Measure = ['director: lines in the journal', ofDirectors('lines')]
const directorCpu: Measure = ['director: CPU time', ofDirectors('cpuSeconds')]
const monitorCpu: Measure = ['monitoring host: CPU time', ({ monitorCpuSeconds }) => [monitorCpuSeconds]]
const measures: readonly Measure[] = [lines, directorCpu, monitorCpu]

/** Of the two directors, the one with the higher ratio counts. */
function listTargets(alone: Window, loaded: Window): string[][] {
  const judge = (value: number, limit: number): string =>
    `${value.toFixed(limit < 1 ? 3 : 2)} ${value <= limit ? 'met' : '**missed**'}`
  const countLogins = (title: string, cost: Footprint | undefined): string[][] => {
    if (cost === undefined) return []
    const verdict: string = judge(Math.max(...ofDirectors('logins')(cost)) / 60, 1)
    return [[title, '1', verdict, verdict]]
  }
  const compare = (variant: Variant, [title, read]: Measure, limit: number): string[][] => {
    const [window, base] = variant === 'clusters' ? [loaded, 'today' as const] : [alone, 'release' as const]
    const verdicts: string[] = [false, true].flatMap(isNet => {
      const [own, other] = [readCost(window, variant, isNet), readCost(window, base, isNet)]
      if (own === undefined || other === undefined) return []
      return judge(Math.max(...read(own).map((value, at) => value / (read(other)[at] ?? Number.NaN))), limit)
    })
    if (verdicts.length === 0) return []
    if (variant === 'clusters')
      return [[`${manyClusters} clusters, ${title}`, '1, and 0.1 for noise', ...verdicts]]
    return [[variant === 'serve' ? `${title}, with \`serve\`` : title, String(limit), ...verdicts]]
  }
  return [
    ...countLogins('director: logins a minute', alone.today),
    ...compare('today', lines, 0.1),
    ...compare('today', directorCpu, 0.1),
    ...compare('today', monitorCpu, 0.25),
    ...compare('serve', monitorCpu, 0.1),
    ...countLogins(`${manyClusters} clusters, director: logins a minute`, loaded.clusters),
    ...measures.flatMap(measure => compare('clusters', measure, noise)),
  ]
}
