/** Finds the names, addresses, ports and ssh logins of the directors for `lvs-checks init`. */

import { parseAddress, parseHost } from '@lvs/host/addresses'
import { fix, type Hint, orElse } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { resolve } from '@lvs/host/requests'
import { nameDirectors, objectName } from '@lvs/objects/plan'
import { findOwnPort, findSshPort, quotePath, type Site, UserError } from '@lvs/objects/site'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { withVerb } from '@lvs/plugin/text'
import type { Context } from '#agent/run-check.ts'
import type { FoundCluster } from '#collect/survey.ts'
import { nameTransport } from '#collect/transport.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { runsAsRoot } from '../user.ts'
import { readSshConfig } from './ssh-config.ts'

/**
 * Rejects a cluster unless each director has just sent its description: one from an earlier day is not enough for a new file.
 * `silence` is the reason why a director has sent none. It also rejects a file in place of a host name, and --no-keepalived for a
 * director that has traces of keepalived.
 * @throws UserError
 */
export function refuseSilent({ site, sources, silentPeers }: FoundCluster, probes: Probes): void {
  const copy = sources.find(source => source.copy !== undefined)?.copy
  if (copy !== undefined)
    throw new UserError(`${quotePath(copy.path)} is a file, expected the host name of a director`)
  const silent = nameDirectors(sources).filter(({ silence }) => silence !== undefined)
  const silence = silent[0]?.silence
  if (silence !== undefined) {
    // The message names all directors with the same reason as the first.
    const names: string[] = silent.flatMap(director =>
      director.silence?.text === silence.text ? director.name : [],
    )
    const hint: Hint =
      site.transport === 'ssh'
        ? (adviseSetup(silence.text, probes) ??
          silence.hint ?? [fix('Check the name, and try ssh to this host')])
        : [
            fix('If NRPE is not set up yet, add --ssh --nrpe'),
            ...(silence.hint ?? []).slice(0, 1).map(orElse),
          ]
    const subject: string = withVerb(
      names,
      'does not report its configuration',
      'do not report their configurations',
    )
    throw new UserError(`${subject} by ${nameTransport(site)}: ${silence.text}`, hint)
  }
  const withTraces = nameDirectors(sources).find(
    ({ given, description }) => given.keepalived === false && description?.withoutKeepalived !== 'no trace',
  )
  if (withTraces !== undefined)
    throw new UserError(
      `${withTraces.name} has a process, an enabled unit or a configuration of keepalived`,
      [fix('Remove --no-keepalived'), orElse(fix('Remove what is left of keepalived there'))],
    )
  // If only one director is named, its unicast peers are queried as directors too.
  const [peer] = nameDirectors(silentPeers)
  if (peer !== undefined)
    throw new UserError(
      `the unicast peer ${peer.address} does not report its configuration: ${peer.silence?.text}`,
      [fix('Name every director on the command line')],
    )
}

/**
 * Suggests `lvs-checks setup` if missing rights explain the failure. Without sudo, the agent cannot read its files.
 * But under sudo, ssh has neither the keys nor the known hosts of the user. `runAsAdmin` is only set during a setup.
 */
function adviseSetup(silence: string, probes: Probes): Hint | undefined {
  if (probes.runAsAdmin !== undefined) return undefined
  if (probes.environment('SUDO_USER').ok && /login is refused|host key is unknown/.test(silence))
    return [fix('With sudo, ssh lacks your keys. Use lvs-checks setup, without sudo')]
  return !runsAsRoot() && silence.endsWith('permission denied')
    ? [fix('Use lvs-checks setup, which can use sudo with a password')]
    : undefined
}

/**
 * Returns the directors with the names and the addresses that the monitoring will use.
 * An address that does not resolve is taken as an alias from ~/.ssh/config.
 */
export function identifyDirectors(
  { sources }: FoundCluster,
  context: Context,
): Promise<ConfiguredDirector[]> {
  const directors: ConfiguredDirector[] = nameDirectors(sources)
  const soon: Deadline = withinSeconds(5, context.deadline)
  return Promise.all(
    directors.map(async director => {
      const found = await resolve(director.address, undefined, soon)
      const address: string = found.ok ? director.address : await resolveAlias(director, context)
      return { ...director, name: chooseName(director, directors), address }
    }),
  )
}

/**
 * Chooses the name of a director.
 * One that was named by its address gets its own host name, unless another director has the same.
 */
function chooseName(director: ConfiguredDirector, all: readonly ConfiguredDirector[]): string {
  const shortOf = ({ description }: ConfiguredDirector): string =>
    description?.hostName.split('.', 1)[0] ?? ''
  const shortName: string = shortOf(director)
  const isTaken: boolean = all.some(
    configuredDirector =>
      configuredDirector !== director &&
      [configuredDirector.name, shortOf(configuredDirector)].includes(shortName),
  )
  const isUsable: boolean = /^[A-Za-z][\w-]{0,62}$/.test(shortName) && shortName !== 'localhost' && !isTaken
  return parseAddress(director.name) !== undefined && isUsable ? shortName : director.name
}

/** Resolves a host name that only ~/.ssh/config knows. Ping, NRPE and the user of the monitoring system need an address. */
async function resolveAlias({ address, description }: ConfiguredDirector, context: Context): Promise<string> {
  const config = await readSshConfig(address, context.probes, context.deadline)
  const target: string = parseHost(config.get('hostname') ?? '') ?? address
  // If ssh has no HostName for it either, use the first address that the director reports.
  return target === address ? (description?.addresses[0] ?? address) : target
}

/**
 * Returns the ssh settings for the site file. If the address of a director has replaced its alias from ~/.ssh/config,
 * the Host block of that alias does not apply. So the result has its user, port and jump host.
 */
export async function keepLogin(
  { site, sources }: FoundCluster,
  directors: readonly ConfiguredDirector[],
  probes: Probes,
  deadline: Deadline,
): Promise<Site['ssh']> {
  const asTyped: ConfiguredDirector[] = nameDirectors(sources)
  // The site file has one login for all hosts, so the first director with a replaced address decides.
  const at: number = directors.findIndex(({ address }, index) => address !== asTyped[index]?.address)
  if (at < 0 || site.transport !== 'ssh') return site.ssh
  const [ofAlias, ofAddress] = await Promise.all(
    [asTyped, directors].map(each => readSshConfig(each[at]?.address ?? '', probes, deadline)),
  )
  // Only keep the settings that ssh would not use for the plain address anyway.
  const [user, port, jump] = ['user', 'port', 'proxyjump'].map(name =>
    ofAlias?.get(name) === ofAddress?.get(name) ? undefined : ofAlias?.get(name),
  )
  return {
    ...site.ssh,
    user: site.ssh.user ?? user,
    port: site.ssh.port ?? (port === undefined ? undefined : Number(port)),
    options: [...site.ssh.options, ...(jump === undefined ? [] : [`ProxyJump=${jump}`])],
  }
}

/** Returns the site with the ports that differ from the common one, under the names that init has chosen for the directors. */
export function keepPorts(site: Site, directors: readonly ConfiguredDirector[]): Site {
  const common: number | undefined = site.transport === 'ssh' ? findSshPort(site) : site.nrpe.port
  const own = directors.flatMap(({ name, given }) => {
    const port: number | undefined = findOwnPort(objectName(given.name ?? given.address ?? name), site)
    return port === undefined || port === common ? [] : [[name, port]]
  })
  const ports = own.length === 0 ? undefined : Object.fromEntries(own)
  return { ...site, [site.transport]: { ...site[site.transport], ports } }
}
