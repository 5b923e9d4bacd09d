/** The programs that serve VIPs on a director. */

import { joinWords, plural } from '@lvs/plugin/text'
import type { LoggedError } from '#probe/host/unit-log.ts'
import { describeDefect } from './defect.ts'
import type { Usage } from './proxy/proxy.ts'
import type { SourceReport } from './source.ts'
import { type Pool, type Server, type serverStates, summarizeServer, type Tree } from './tree.ts'

export interface OwnProgram {
  /** That of its balancer, or else its unit. */
  readonly name: string
  readonly unit?: string | undefined
  /** The name of its process, if that differs from the usual one of its balancer. */
  readonly process?: string | undefined
  readonly services: readonly string[]
  /** The socket at which root can give it orders. */
  readonly socket?: string | undefined
  /** The command that tests its files, and then reloads its unit. */
  readonly reload?: string | undefined
  /** It has not shown its statistics, so its queues and limits are unknown. */
  readonly lacksStatistics?: true | undefined
  /** It may lead these services to pools that are unknown. */
  readonly hasUnknownPools?: true | undefined
  /** The pools that only serve the renewal of certificates. No check looks at them. */
  readonly skippedPools?: readonly string[] | undefined
  /** Those that seem to belong to other companies. */
  readonly foreignPools?: readonly string[] | undefined
  /** The regular expressions that choose websites. No check knows their names. */
  readonly namePatterns?: readonly string[] | undefined
  /** Its files have changed since it has loaded them, so it may not serve all their websites yet. */
  readonly isEdited?: true | undefined
  readonly sources?: readonly SourceReport[] | undefined
  /** Its last start or reload: a number that changes with each, and the time since then. */
  readonly load?: { readonly id: number; readonly seconds: number } | undefined
  /** The most frequent kind of the last minutes. */
  readonly error?: LoggedError | undefined
  /** Only if it has not loaded one of them. */
  readonly certificateFiles?: readonly CertificateFile[] | undefined
}

export interface CertificateFile {
  readonly path: string
  /** The proxy has not been reloaded since. */
  readonly isChanged: boolean
}

export const maxCertificateFiles: number = 50

/** With the keys that were published before 0.12.0. */
export interface PublishedPool extends Pool {
  readonly choosesRole?: true | undefined
  readonly servers: readonly (Server & {
    readonly state: (typeof serverStates)[number]
    readonly reason?: string | undefined
  })[]
}

export interface ProgramFacts extends OwnProgram, Tree {
  readonly pools: readonly PublishedPool[]
  /** The limits of connections that it has reached, at two looks in a row. */
  readonly full?: readonly { readonly services: readonly string[]; readonly limit: number }[]
  /** Those that it has nearly reached. */
  readonly nearlyFull?: readonly (Usage & { readonly services: readonly string[] })[] | undefined
  readonly change?: FailedChange | undefined
  readonly rivals?: readonly Rival[] | undefined
  /** A notify script may start it. */
  readonly isScripted?: boolean
}

/** A second proxy listens for these services too. */
export interface Rival {
  /** The first process of each, the older one first. */
  readonly pids: readonly number[]
  readonly services: readonly string[]
}

/** The files of a proxy differ from those that it has loaded, and it does not accept them. */
export interface FailedChange {
  /** The command that tests them. */
  readonly test: string
  /** What that reports. */
  readonly error: string | undefined
  /** A reload has failed. Its reason may only be in the log. */
  readonly reload: { readonly seconds: number; readonly error: string | undefined } | undefined
}

export function publishPool(pool: Pool): PublishedPool {
  const servers = pool.servers.map(each => ({
    ...each,
    state: summarizeServer(each),
    reason: each.defect && describeDefect(each.defect),
  }))
  return { ...pool, servers, choosesRole: pool.needs === 'any' ? undefined : true }
}

/** Sentences about the pools that no check looks at, if there are any. */
export function describeSkipped(programs: readonly OwnProgram[]): string[] {
  const describe = (key: 'skippedPools' | 'foreignPools', one: string, several: string): string | [] => {
    const names: string[] = [...new Set(programs.flatMap(each => each[key] ?? []))]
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

/** A lost tree must not look like a program without pools. */
export function withoutTree({ name, services }: Pick<OwnProgram, 'name' | 'services'>) {
  return { name, services: [...services], websites: [], pools: [], hasUnknownPools: true as const }
}
