import type { ResourceError } from '@lvs/balancers/proxy'
import type { ProblemSubjects } from '@lvs/host/findings'
import type { CounterRise } from '@lvs/host/network'
import type { PortUse, ResourceUse, TightDisk } from './measure.ts'
import type { ListenQueue } from './parse.ts'

/** From this share of a limit, a resource counts as nearly exhausted. */
export const nearShare: number = 0.9

/** The resources that the programs behind the ports of one host have exhausted, or nearly. */
export interface Shortages {
  readonly about: ProblemSubjects
  /** True on a director without the VIP, which has no clients. */
  readonly isStandby: boolean
  readonly programs: readonly ProgramShortages[]
  readonly ports?: PortUse | undefined
  /** The connections that the full queue of a port has dropped. */
  readonly overflow?: (CounterRise & Pick<ListenQueue, 'port' | 'backlog'>) | undefined
}

export interface ProgramShortages {
  readonly name: string
  readonly unit?: string | undefined
  readonly reload?: string | undefined
  readonly about: ProblemSubjects
  /** The resources about which the program has just logged errors. */
  readonly logged: readonly ResourceError['lacks'][]
  readonly disks: readonly UsedDisk[]
  /** The connections of the program. `used` is 0 if it is far from the limit. */
  readonly connections?: ResourceUse | undefined
  /**
   * The limit of open files.
   * Only present if the program has logged that it lacks them, and the check of this host has not reported that.
   */
  readonly files?: { readonly limit: number; readonly pids: readonly number[] } | undefined
  readonly tasks?: ResourceUse | undefined
  readonly kills?: (CounterRise & { readonly limit: number | undefined }) | undefined
}

export interface UsedDisk extends Omit<TightDisk, 'folders'> {
  /**
   * What the disk is used for. `data` and `replica` are of a database.
   * `unknown`: the program may write there, or a program behind it.
   */
  readonly purpose: 'temporary' | 'logs' | 'caches' | 'data' | 'replica' | 'unknown'
}
