/** Finds the host, the backend or the tracker that an option of `lvs-checks what-if` names. */

import { findNamed, namesOf } from '@lvs/host/data'
import { listTracked } from '@lvs/host/simulation'
import { UserError } from '@lvs/objects/site'
import { advise, quote } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { ClusterRealServer, Director } from '#model/parts.ts'
import type { FailureEvent } from '#predict/failures.ts'
import { findSimulated } from '#predict/moves.ts'
import { hasKeepalived } from '#predict/other-servers.ts'
import { findSubject, listSubjects, type ServerOrHost } from '#predict/services/subjects.ts'

/** Returns the name of the director that `word` names. Throws a UserError if it has no keepalived. */
export function findKeepalived(option: string, word: string, cluster: Cluster): string {
  // `true`: the host must be a director.
  const { name } = findHost(option, word, cluster, true)
  if (hasKeepalived(cluster.findDirector(name))) return name
  throw new UserError(`cannot tell: ${option} is about keepalived, but ${name} has none`)
}

/**
 * Parses a value of --fail into a failure of a director, or a real server.
 * An IPv6 address and a tracker may both contain colons.
 */
export function readFailure(word: string, cluster: Cluster): FailureEvent | ClusterRealServer {
  const names = listNames(cluster)
  // Split at the end or at the last colon that leaves a known host name.
  const cuts = [word.length, ...[...word.matchAll(/:/g)].map(({ index }) => index).toReversed()]
  const cut = cuts.find(at => names.has(word.slice(0, at))) ?? cuts[1] ?? word.length
  const host = findHost('--fail', word.slice(0, cut), cluster)
  if (cut === word.length) return isDirector(host) ? { host: host.name } : host
  const name = word.slice(cut + 1)
  const director = findSimulated(cluster.situation, host.name)
  if (!isDirector(host) || director === undefined)
    throw new UserError(`--fail: ${host.name} is a real server, so it has no trackers`)
  const tracked = listTracked(director)
  const tracker = findNamed(tracked, name)
  if (tracker !== undefined) return { host: host.name, tracker }
  if (tracked.length === 0)
    throw new UserError(`--fail: the trackers of ${host.name} are unknown`, host.silence?.hint)
  const known = namesOf(tracked)
  const advice = advise(name, known, 'lvs-checks what-if lists all failures')
  throw new UserError(`--fail: ${host.name} does not track ${quote(name)}, ${advice}`)
}

type AnyHost = Director | ClusterRealServer

export const isDirector = (host: AnyHost): host is Director => 'keepalived' in host

/** Each host by its name and its addresses. A director that is a real server too counts as a director. */
function listNames({ directors, realServers }: Cluster): Map<string, AnyHost> {
  return new Map(
    [...realServers, ...directors].flatMap(host =>
      [...host.addresses, host.name].map(name => [name, host] as const),
    ),
  )
}

/** Returns the backend of a proxy that `word` names. Undefined for a director or a real server, which have an agent. */
export function findBackend(word: string, cluster: Cluster): ServerOrHost | undefined {
  return listNames(cluster).has(word) ? undefined : findSubject(word, cluster)
}

export function findHost(option: string, name: string, cluster: Cluster, mustBeDirector = false): AnyHost {
  const found = listNames(cluster).get(name)
  if (found !== undefined && (isDirector(found) || !mustBeDirector)) return found
  const hosts = [...cluster.directors, ...(mustBeDirector ? [] : listSubjects(cluster))]
  const names = namesOf(hosts)
  const advice = advise(name, names, 'lvs-checks status shows their names')
  throw new UserError(`${option}: unknown ${mustBeDirector ? 'director' : 'host'} ${quote(name)}, ${advice}`)
}
