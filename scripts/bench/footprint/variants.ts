import { release } from '../release.ts'

export const manyClusters: number = 20

/** One way to monitor a pair. */
export interface Setup {
  readonly title: string
  /** Whose checks run. */
  readonly checks: 'none' | 'plugins in C' | 'plugins in C, shared' | 'release' | 'today'
  readonly system: 'nagios' | 'icinga'
  readonly hasServe: boolean
  /** One by default. */
  readonly clusters?: number
}

const released: string = `release ${release.version}`

export const setups = {
  idle: { title: 'no monitoring', checks: 'none', system: 'nagios', hasServe: false },
  handbook: { title: 'plugins in C', checks: 'plugins in C', system: 'nagios', hasServe: false },
  'handbook-shared': {
    title: 'plugins in C, with a shared connection',
    checks: 'plugins in C, shared',
    system: 'nagios',
    hasServe: false,
  },
  today: { title: 'this version', checks: 'today', system: 'nagios', hasServe: true },
  release: { title: `${released} with \`serve\``, checks: 'release', system: 'nagios', hasServe: true },
  'today-plain': {
    title: 'this version without `serve`',
    checks: 'today',
    system: 'nagios',
    hasServe: false,
  },
  'release-plain': {
    title: `${released} without \`serve\``,
    checks: 'release',
    system: 'nagios',
    hasServe: false,
  },
  'today-icinga': { title: 'Icinga 2.14: this version', checks: 'today', system: 'icinga', hasServe: true },
  'release-icinga': {
    title: `Icinga 2.14: ${released} with \`serve\``,
    checks: 'release',
    system: 'icinga',
    hasServe: true,
  },
  'two-clusters': {
    title: 'Icinga 2.14: each of 2 clusters',
    checks: 'today',
    system: 'icinga',
    hasServe: true,
    clusters: 2,
  },
  clusters: {
    title: `Icinga 2.14: each of ${manyClusters} clusters`,
    checks: 'today',
    system: 'icinga',
    hasServe: true,
    clusters: manyClusters,
  },
} as const satisfies Record<string, Setup>

export type Variant = keyof typeof setups
export const allVariants = Object.keys(setups) as readonly Variant[]

export function countClusters(variant: Variant): number {
  const { clusters = 1 }: Setup = setups[variant]
  return clusters
}
