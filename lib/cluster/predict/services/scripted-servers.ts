/** Doubts the prediction for a server that the tracked scripts of the directors may test. */

import { fix } from '@lvs/host/findings'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { cannotPredict } from '../sentences.ts'
import type { ServerOrHost } from './subjects.ts'

/**
 * Returns a doubt if a vrrp_script of each director may test this server. Its loss may then take the VIPs from all of them.
 * `tested` are the addresses that the scripts name, and a script that the agent may not read may name any.
 * A server that is a director itself gets no doubt.
 */
export function doubtScripts(
  { directors, settings, findDirector }: Cluster,
  server: ServerOrHost,
): Concern[] {
  const namesServer = ({ name }: Director): boolean =>
    settings.of(name).sections.some(({ tested }) => tested?.some(each => server.addresses.includes(each)))
  const mayNameServer = (director: Director): boolean =>
    namesServer(director) ||
    settings.of(director.name).sections.some(({ hasUnreadScript }) => hasUnreadScript)
  if (findDirector(server.host ?? server.name) || directors.length === 0 || !directors.every(mayNameServer))
    return []
  const unread: Director | undefined = directors.find(director => !namesServer(director))
  if (unread !== undefined) {
    const doubt: string = `the agent of ${unread.name} may not read a vrrp_script, which may test ${server.name}`
    const allow = fix('Let the agent read the script, and let only root change it')
    return [cannotPredict(doubt, [allow], { isByDesign: true })]
  }
  const because: string = `a vrrp_script names ${server.name}, so it may fail on all directors`
  const action = fix('Let the script test only the director itself')
  return [cannotPredict(because, [action], { isByDesign: true })]
}
