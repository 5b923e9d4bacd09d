import type { Probes } from '@lvs/host/probes'
import { nameDirectors } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { findCluster } from '#collect/find-cluster.ts'
import { listOrigins } from '#collect/origins.ts'
import { nameTransport } from '#collect/transport.ts'
import { findOutdated } from '#load/file/compare-copy.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import { refuseSkipped } from '#load/file/read-site.ts'
import { describeOrigins } from '#report/sentences/gaps.ts'
import type { Format } from './files.ts'
import type { ObjectsOptions } from './options.ts'

interface Sources {
  readonly site: Site
  readonly sources: readonly DirectorSource[]
  /** Sentences about the directors whose response was not used, and about outdated copies. */
  readonly notes: readonly string[]
}

/**
 * Gets the configuration of each director: from a local `copy` of its keepalived.conf, or from the `description` that it sends.
 * Files on the command line are used as they are: they may be the next configuration.
 * A director that does not respond has a `silence` with the reason, and may have the description of an earlier run.
 * @throws UserError if a part of the cluster may be unknown
 */
export async function findSources(
  format: Format,
  options: ObjectsOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Sources> {
  const read = await readCluster(options, probes, deadline)
  refuseSkipped(read.site)
  const hasCopies = read.named.every(({ copy }) => copy !== undefined)
  if (hasCopies && (options.offline || options.classic || read.site.directors === undefined))
    return { site: read.site, sources: read.named, notes: [] }
  const { site, sources, silentPeers } = await findCluster(
    options,
    { probes, deadline },
    // The descriptions that the monitoring system has saved only count for its own objects, never for the rights of agents.
    { isOffline: options.offline, trustsMonitoring: format === 'nagios' || format === 'icinga2' },
  )
  const directors = nameDirectors([...sources, ...silentPeers])
  // With --check, some director must respond: a saved description cannot show that the files are up to date.
  const isBlind = options.check && !hasCopies && sources.every(({ silence }) => silence !== undefined)
  const unknown = directors.find(({ copy, description }) => !copy && (isBlind || !description))
  if (unknown !== undefined)
    throw new UserError(
      `${nameTransport(site)} gets no description from ${unknown.name}: ${unknown.silence?.text}`,
      unknown.silence?.hint,
    )
  const outdated = await Promise.all(
    directors.map(async director => {
      const setting = director.isCurrent ? await findOutdated(director, probes, deadline) : undefined
      return setting === undefined
        ? []
        : `the copy ${director.copy?.path} was ignored: it differs from ${director.name} in ${setting}`
    }),
  )
  return { site, sources, notes: [...describeOrigins(listOrigins(directors)), ...outdated.flat()] }
}
