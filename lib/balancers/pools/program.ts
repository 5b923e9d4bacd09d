/** What an agent reports about the programs that serve VIPs on a director. */

import type { LoggedError } from '@lvs/host/log'
import { joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ConnectionUsage } from '#proxy/proxy.ts'
import type { SourceReport } from './source.ts'
import type { Tree } from './tree.ts'

/** A program on a director that serves a VIP itself, such as HAProxy. */
export interface OwnProgram {
  /** The name of its balancer, or else its unit. */
  readonly name: string
  readonly unit?: string | undefined
  /** The name of its process, if that differs from the usual one of its balancer. */
  readonly process?: string | undefined
  readonly services: readonly string[]
  /** Its admin socket, which root can use. */
  readonly socket?: string | undefined
  /** The command that tests its files, and then reloads its unit. */
  readonly reload?: string | undefined
  /** True if its statistics could not be read, so its queues and limits are unknown. */
  readonly lacksStatistics?: true | undefined
  /** True if it may lead these services to pools that are unknown. */
  readonly hasUnknownPools?: true | undefined
  /** The pools that only serve the renewal of certificates. They are not checked. */
  readonly skippedPools?: readonly string[] | undefined
  /** The pools that seem to belong to other companies. */
  readonly foreignPools?: readonly string[] | undefined
  /** The regular expressions that choose websites. No check knows their names. */
  readonly namePatterns?: readonly string[] | undefined
  /** True if its files have changed since it has loaded them, so it may not serve all their websites yet. */
  readonly isEdited?: true | undefined
  readonly sources?: readonly SourceReport[] | undefined
  /** Its last start or reload: a number that changes with each, and the time since then. */
  readonly load?: { readonly id: number; readonly seconds: number } | undefined
  /** The most frequent kind of error in its log of the last minutes. */
  readonly error?: LoggedError | undefined
  /** Its certificate files, only if it has not loaded one of them. */
  readonly certificateFiles?: readonly CertificateFile[] | undefined
}

/** A certificate file of a proxy. `isChanged`: it was changed after the proxy had loaded it. */
export interface CertificateFile {
  readonly path: string
  /** True if the file has changed, and the proxy has not been reloaded since. */
  readonly isChanged: boolean
}

/** The maximum number of certificate files that an agent reports for one proxy. */
export const maxCertificateFiles: number = 50

/** All that a check has read about such a program: its pools, its limits and its last reload. */
export interface ProgramFacts extends OwnProgram, Tree {
  /** The connection limits that the program has reached, in two samples in a row. */
  readonly full?: readonly { readonly services: readonly string[]; readonly limit: number }[]
  /** The connection limits that it has nearly reached. */
  readonly nearlyFull?: readonly (ConnectionUsage & { readonly services: readonly string[] })[] | undefined
  readonly change?: FailedChange | undefined
  readonly rivals?: readonly DuplicateProxy[] | undefined
}

/** A second proxy that listens for these services too. */
export interface DuplicateProxy {
  /** The first process of each, the older one first. */
  readonly pids: readonly number[]
  readonly services: readonly string[]
}

/** A change of the files of a proxy that it has not loaded, and does not accept. */
export interface FailedChange {
  /** The command that tests them. */
  readonly test: string
  /** The error that the test reports. */
  readonly error: string | undefined
  /** Set if a reload has failed. Its reason may only be in the log. */
  readonly reload: { readonly seconds: number; readonly error: string | undefined } | undefined
}

/** Returns sentences about the pools that are not checked, if there are any. */
export function describeSkipped(programs: readonly OwnProgram[]): string[] {
  const describe = (key: 'skippedPools' | 'foreignPools', one: string, several: string): string | [] => {
    const names: string[] = uniq(programs.flatMap(program => program[key] ?? []))
    const subject: string = `the ${plural(names.length, 'pool', 'pools')} ${joinWords(names, 5)}`
    return names.length === 0 ? [] : `skipped: ${subject}, which ${plural(names.length, one, several)}`
  }
  return [
    describe(
      'skippedPools',
      'only serves the renewal of certificates',
      'only serve the renewal of certificates',
    ),
    describe('foreignPools', 'seems to belong to another company', 'seem to belong to other companies'),
  ].flat()
}

/** Returns a program whose pools and websites are marked as unknown, so that it does not look like one without pools. */
export function withoutTree({ name, services }: Pick<OwnProgram, 'name' | 'services'>) {
  return { name, services: [...services], websites: [], pools: [], hasUnknownPools: true as const }
}
