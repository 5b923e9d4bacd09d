import { renderTable } from '../report.ts'
import { allVariants, countClusters, setups, type Variant } from './variants.ts'

/** The memory is the mean of the window. All other figures are for one hour. */
export interface Footprint {
  /** The master and the standby. */
  readonly directors: readonly DirectorCost[]
  readonly monitorCpuSeconds: number
  readonly monitorMegabytes: number
}

interface DirectorCost {
  readonly logins: number
  readonly lines: number
  readonly cpuSeconds: number
  readonly megabytes: number
}

type Window = Readonly<Partial<Record<Variant, Footprint>>>

export interface Footprints {
  /** The variants with one or two clusters. */
  readonly alone: Window
  /** The window of the many clusters, with two clusters and the idle hosts beside them. */
  readonly loaded: Window
}

/** Two windows with the same work differ by up to this factor. */
const noise: number = 1.1

/** The figures, and the targets that these variants can show. */
export function renderFootprint({ alone, loaded }: Footprints): string {
  const rows: string[][] = [
    ...allVariants.flatMap(variant => renderRow(setups[variant].title, variant, alone)),
    ...renderRow(setups.clusters.title, 'clusters', loaded),
    ...renderRow('each of 2 clusters, at the same time', 'two-clusters', loaded),
  ]
  const head: string[] = [
    'setup',
    'logins',
    'lines in the journal',
    'CPU seconds',
    'monitoring host: CPU seconds',
    'MB',
    'monitoring host: MB',
  ]
  const targets: string[][] = listTargets(alone, loaded)
  const judged: string[] = renderTable(['what', 'target', 'whole hosts', 'without the idle cost'], targets)
  return `${[...renderTable(head, rows), ...(targets.length === 0 ? [] : ['', ...judged])].join('\n')}\n`
}

/** The cost for each cluster. With `isNet`, that of the idle hosts is subtracted first. */
function readCost(window: Window, variant: Variant, isNet: boolean): Footprint | undefined {
  const [own, idle] = [window[variant], isNet ? window.idle : undefined]
  if (own === undefined) return undefined
  const clusters: number = countClusters(variant)
  return {
    directors: own.directors.map(({ logins, lines, cpuSeconds, megabytes }, at) => ({
      logins,
      lines: lines - (idle?.directors[at]?.lines ?? 0),
      cpuSeconds: cpuSeconds - (idle?.directors[at]?.cpuSeconds ?? 0),
      megabytes: megabytes - (idle?.directors[at]?.megabytes ?? 0),
    })),
    monitorCpuSeconds: (own.monitorCpuSeconds - (idle?.monitorCpuSeconds ?? 0)) / clusters,
    monitorMegabytes: (own.monitorMegabytes - (idle?.monitorMegabytes ?? 0)) / clusters,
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
  const memory: Measure[1][] = [ofDirectors('megabytes'), ({ monitorMegabytes }) => [monitorMegabytes]]
  return [[title, ...[ofDirectors('logins'), ...measures.map(([, read]) => read), ...memory].map(cell)]]
}

function ofDirectors(key: keyof DirectorCost): (cost: Footprint) => number[] {
  return ({ directors }) => directors.map(director => director[key])
}

type Measure = readonly [title: string, read: (cost: Footprint) => number[]]

const lines: Measure = ['director: lines in the journal', ofDirectors('lines')]
const directorCpu: Measure = ['director: CPU time', ofDirectors('cpuSeconds')]
const monitorCpu: Measure = ['monitoring host: CPU time', ({ monitorCpuSeconds }) => [monitorCpuSeconds]]
const measures: readonly Measure[] = [lines, directorCpu, monitorCpu]

/** The cost of the first is divided by that of the second. */
type Rivals = readonly [Variant, Variant]

/** The maximum ratio of a measure. */
type Target = readonly [Measure, limit: number]

const againstPlugins: readonly Target[] = [
  [directorCpu, 1.8],
  [monitorCpu, 1],
]

const releaseTargets: readonly Target[] = [
  [directorCpu, 1],
  [monitorCpu, 1.25],
]

const againstRelease: readonly Rivals[] = [
  ['today', 'release'],
  ['today-icinga', 'release-icinga'],
]

/** Of the two directors, the one with the higher ratio counts. */
function listTargets(alone: Window, loaded: Window): string[][] {
  const judge = (value: number, limit: number): string =>
    `${value.toFixed(2)} ${value <= limit ? 'met' : '**missed**'}`
  const countLogins = (window: Window, variant: Variant): string[][] => {
    const cost: Footprint | undefined = window[variant]
    if (cost === undefined) return []
    const verdict: string = judge(Math.max(...ofDirectors('logins')(cost)) / 60, 1)
    return [[`${setups[variant].title}, director: logins a minute`, '1', verdict, verdict]]
  }
  const compare = (
    window: Window,
    [variant, base]: Rivals,
    [title, read]: Measure,
    limit: number,
  ): string[][] => {
    const verdicts: string[] = [false, true].flatMap(isNet => {
      const [own, other] = [readCost(window, variant, isNet), readCost(window, base, isNet)]
      if (own === undefined || other === undefined) return []
      return judge(Math.max(...read(own).map((value, at) => value / (read(other)[at] ?? Number.NaN))), limit)
    })
    return verdicts.length === 0 ? [] : [[`${setups[variant].title}, ${title}`, `${limit}`, ...verdicts]]
  }
  return [
    ...againstPlugins.flatMap(([[title, read], limit]) =>
      compare(alone, ['today', 'handbook'], [`${title} against the plugins in C`, read], limit),
    ),
    ...againstRelease.flatMap(rivals => [
      ...countLogins(alone, rivals[0]),
      ...releaseTargets.flatMap(([measure, limit]) => compare(alone, rivals, measure, limit)),
    ]),
    ...countLogins(loaded, 'clusters'),
    ...measures.flatMap(measure => compare(loaded, ['clusters', 'two-clusters'], measure, noise)),
  ]
}
