/** Lists the hosts of a plan that run an agent, and the users of these agents. */

import { listSystems } from '@lvs/host/system'
import { type Plan, systemOf } from '@lvs/objects/plan'
import { findSshUser, type Site, setupUser } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'

/**
 * The users that run the checks on the directors and real servers. By ssh, the user that the setup creates replaces root.
 * A service with a `command` runs on an agent.
 */
export function listAgentUsers({ services }: Plan, site: Site): string[] {
  if (site.transport === 'ssh')
    return [findSshUser(site) ?? setupUser].map(user => (user === 'root' ? setupUser : user))
  if (site.nrpe.user !== undefined) return [site.nrpe.user]
  const hosts = new Set<string>(services.flatMap(({ host, command }) => (command === undefined ? [] : host)))
  const users = [...hosts].flatMap(host => listSystems(systemOf(host, site)).map(({ nrpe }) => nrpe.user))
  return uniq(users).sort()
}

/** The names of the directors and real servers. */
export function listAgentHosts({ hosts }: Plan): string[] {
  return hosts.flatMap(({ kind, name }) => (kind === 'VIP' ? [] : name))
}
