/** Determines the user, the port and the key files with which the monitoring host logs in to an agent by ssh. */

import type { Site } from './site.ts'

/** `lvs-checks ssh-setup` keeps its files here. In /etc/lvs-checks, a chmod -R would make ssh refuse the key. */
export const setupDirectory = '/var/lib/lvs-checks-ssh'
/** The private ssh key that `lvs-checks setup` makes. */
export const setupKey = `${setupDirectory}/key`
/**
 * The account that the restricted key opens.
 * The key belongs to the monitoring system, so it never opens the account of root or of a person.
 */
export const setupUser = 'lvs-checks'

/** Returns the value of an ssh option of the site. ssh uses the first value of each option. */
function findOption(name: string, { ssh }: Site): string | undefined {
  const pattern = new RegExp(`^\\s*${name}[\\s=]+(\\S+)`, 'i')
  return ssh.options.map(option => pattern.exec(option)?.[1]).find(value => value !== undefined)
}

/** Returns the ssh user, or undefined if the configuration of ssh decides. */
export function findSshUser(site: Site): string | undefined {
  return findOption('User', site) ?? site.ssh.user
}

/** Returns the ssh port, or undefined if the configuration of ssh decides. */
export function findSshPort(site: Site): number | undefined {
  return Number(findOption('Port', site)) || site.ssh.port
}

/** Returns the port of ssh or NRPE that the site file sets for this one host. */
export function findOwnPort(host: string, site: Site): number | undefined {
  const { ports = {} } = site[site.transport]
  return Object.hasOwn(ports, host) ? ports[host] : undefined
}

/** The site as it applies to the agent of one host. */
export function narrowToHost(host: string, site: Site, port = findOwnPort(host, site)): Site {
  if (port === undefined) return site
  return site.transport === 'ssh'
    ? { ...site, ssh: { ...site.ssh, options: [`Port=${port}`, ...site.ssh.options] } }
    : { ...site, nrpe: { ...site.nrpe, port } }
}

/**
 * True if the key of `lvs-checks ssh-setup` may be used: the site names no key of its own, and no ssh option forces another
 * user.
 */
export function acceptsSetup(site: Site): boolean {
  return site.ssh.key === undefined && (findOption('User', site) ?? setupUser) === setupUser
}

/** Returns the path of the file with the host keys of one host. This file exists if the host has the restricted key. */
export function locateHostKeys(address: string): string {
  return `${setupDirectory}/${address.replace(/[^\w.:-]/g, '_')}+${setupUser}`
}
