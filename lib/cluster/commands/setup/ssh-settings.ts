/**
 * Copies ports and jump hosts from the administrator's ~/.ssh/config into a new site file, because the monitoring system
 * does not read that configuration.
 */

import { formatEndpoint } from '@lvs/host/addresses'
import { parseTypedHost, type TypedHost } from '@lvs/objects/site'
import type { SshConfig } from '../init/ssh-config.ts'
import type { AdminLogin } from './machines.ts'

/** Returns the effective ssh configuration for a host. */
export type SshConfigReader = (host: string) => Promise<SshConfig>

const usualPort: number = 22

/** Returns the host and the port to which ssh connects for a login. */
export async function findSshRoute(
  login: AdminLogin,
  read: SshConfigReader,
): Promise<{ target: string; port: number }> {
  const config: SshConfig = await read(login.host)
  return {
    target: config.get('hostname') ?? login.host,
    port: login.port ?? Number(config.get('port') ?? usualPort),
  }
}

/**
 * Returns the value of ProxyJump with its aliases resolved, if all these logins have the same one.
 * The site file has only one for all hosts.
 */
export async function findCommonJump(
  logins: readonly AdminLogin[],
  read: SshConfigReader,
): Promise<string | undefined> {
  const configs: SshConfig[] = await Promise.all(logins.map(({ host }) => read(host)))
  const jumps = new Set(configs.map(config => config.get('proxyjump')))
  const [jump] = jumps
  if (jump === undefined || jumps.size > 1) return undefined
  return (await Promise.all(jump.split(',').map(part => formatJump(part, read)))).join(',')
}

async function formatJump(word: string, read: SshConfigReader): Promise<string> {
  const typed: TypedHost | undefined = parseTypedHost(word)
  if (typed === undefined) return word
  const { target, port } = await findSshRoute(typed, read)
  const user: string | undefined = typed.user ?? (await read(typed.host)).get('user')
  return `${user === undefined ? '' : `${user}@`}${formatEndpoint(target, port === usualPort ? undefined : port)}`
}

/**
 * Builds the section `ssh` of the site file; undefined if it would be empty.
 * The keys of `logins` are the names of the hosts in the site file.
 */
export async function writeSshSection(
  logins: ReadonlyMap<string, AdminLogin>,
  jump: string | undefined,
  read: SshConfigReader,
): Promise<Record<string, unknown> | undefined> {
  const ports = await Promise.all(
    [...logins].map(async ([name, login]) => [name, (await findSshRoute(login, read)).port] as const),
  )
  const unusual = ports.filter(([, port]) => port !== usualPort)
  const isCommon: boolean = new Set(ports.map(([, port]) => port)).size === 1
  const section = {
    ...(unusual.length > 0 &&
      (isCommon ? { port: unusual[0]?.[1] } : { ports: Object.fromEntries(unusual) })),
    ...(jump !== undefined && { options: [`ProxyJump=${jump}`] }),
  }
  return Object.keys(section).length === 0 ? undefined : section
}

/**
 * Sets the address of a director to the HostName from the ssh configuration, if that differs.
 * Its name may be in DNS although HostName leads ssh elsewhere.
 */
export async function addTarget<Director extends { readonly address?: string }>(
  director: Director,
  login: AdminLogin | undefined,
  read: SshConfigReader,
): Promise<Director> {
  const target: string | undefined = login && (await findSshRoute(login, read)).target
  return target === undefined || target.toLowerCase() === login?.host.toLowerCase()
    ? director
    : { ...director, address: target }
}
