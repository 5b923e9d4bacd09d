import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import type { Context } from '../../cluster/agent/run-check.ts'
import { listJumps } from '../../cluster/look/jump-host.ts'
import type { FoundCluster } from '../../cluster/look/survey.ts'
import { nameTransport } from '../../cluster/look/transport.ts'
import { type Director, nameDirectors, objectName } from '../../cluster/site/file/directors.ts'
import type { Site } from '../../cluster/site/file/site.ts'
import { findOwnPort, findSshPort } from '../../cluster/site/file/ssh-login.ts'
import { quotePath, Refusal } from '../../cluster/site/options/refusal.ts'
import { fix, type Hint, orElse } from '../../core/action.ts'
import { familyOf, parseAddress } from '../../core/address.ts'
import { formatEndpoint, parseHost } from '../../core/endpoint.ts'
import { withVerb } from '../../core/text.ts'
import { parseTypedHost, type TypedHost } from '../../core/typed-host.ts'
import { type Deadline, withinSeconds } from '../../probe/deadline.ts'
import { resolve } from '../../probe/net/resolve.ts'
import type { Probes } from '../../probe/probes.ts'
import { readSshConfig, type SshConfig } from './ssh-config.ts'

const usualPort: number = 22

/**
 * A description from an earlier day is not enough for a new file.
 * @throws Refusal unless every director has answered
 */
export function refuseSilent({ site, sources, silentPeers }: FoundCluster, probes: Probes): void {
  const copy = sources.find(each => each.copy !== undefined)?.copy
  if (copy !== undefined)
    throw new Refusal(`${quotePath(copy.path)} is a file, expected the host name of a director`)
  const silent = nameDirectors(sources, new Set()).filter(({ silence }) => silence !== undefined)
  const silence = silent[0]?.silence
  if (silence !== undefined) {
    const names: string[] = silent.flatMap(each => (each.silence?.text === silence.text ? each.name : []))
    const hint: Hint =
      site.transport === 'ssh'
        ? (adviseSetup(silence.text, probes) ??
          silence.hint ?? [fix('Check the name, and try ssh to this host')])
        : [
            fix('If NRPE is not set up yet, add --ssh --nrpe'),
            ...(silence.hint ?? []).slice(0, 1).map(orElse),
          ]
    const subject: string = withVerb(names, 'does not describe itself', 'do not describe themselves')
    throw new Refusal(`${subject} by ${nameTransport(site)}: ${silence.text}`, hint)
  }
  const [peer] = nameDirectors(silentPeers, new Set())
  if (peer !== undefined)
    throw new Refusal(`the unicast peer ${peer.address} does not describe itself: ${peer.silence?.text}`, [
      fix('Name every director on the command line'),
    ])
}

/** Without sudo, the agent cannot read its files. But under sudo, ssh has neither the keys nor the known hosts of the user. */
function adviseSetup(silence: string, probes: Probes): Hint | undefined {
  if (probes.runAsAdmin !== undefined) return undefined
  if (probes.environment('SUDO_USER').ok && /login is refused|host key is unknown/.test(silence))
    return [fix('With sudo, ssh lacks your keys. Use lvs-checks setup, without sudo')]
  return process.getuid?.() !== 0 && silence.endsWith('permission denied')
    ? [fix('Use lvs-checks setup, which can use sudo with a password')]
    : undefined
}

/** The directors with the names and the addresses that the monitoring will use. */
export function identifyDirectors({ site, sources }: FoundCluster, context: Context): Promise<Director[]> {
  const directors: Director[] = nameDirectors(sources, new Set())
  const soon: Deadline = withinSeconds(5, context.deadline)
  return Promise.all(
    directors.map(async each => {
      const found = await resolve(each.address, undefined, soon)
      const target =
        found.ok && site.transport !== 'ssh' ? undefined : await resolveAlias(each.address, context)
      // Without HostName, a ProxyCommand may lead to this host.
      const address: string =
        target ?? (found.ok ? undefined : each.description?.addresses[0]) ?? each.address
      return { ...each, name: chooseName(each, directors), address }
    }),
  )
}

/** A director that was named by its address gets its own host name, unless another one has the same. */
function chooseName(director: Director, all: readonly Director[]): string {
  const shortOf = ({ description }: Director): string => description?.hostName.split('.', 1)[0] ?? ''
  const own: string = shortOf(director)
  const isTaken: boolean = all.some(each => each !== director && [each.name, shortOf(each)].includes(own))
  const isUsable: boolean = /^[A-Za-z][\w-]{0,62}$/.test(own) && own !== 'localhost' && !isTaken
  return parseAddress(director.name) !== undefined && isUsable ? own : director.name
}

/** Only ~/.ssh/config knows this name, but ping, NRPE and the user of the monitoring system need an address. */
async function resolveAlias(name: string, { probes, deadline }: Context): Promise<string | undefined> {
  const target = parseHost((await readSshConfig(name, probes, deadline)).get('hostname') ?? '')
  return target?.toLowerCase() === name.toLowerCase() ? undefined : target
}

/** The monitoring system does not read ~/.ssh/config of this user, so the site file needs its ports and its jump host. */
export async function keepLogin(
  { site, sources }: FoundCluster,
  directors: readonly Director[],
  probes: Probes,
  deadline: Deadline,
): Promise<Site['ssh']> {
  if (site.transport !== 'ssh') return site.ssh
  const read = (host: string) => readSshConfig(host, probes, deadline)
  const asked: Director[] = nameDirectors(sources, new Set())
  const configs = await Promise.all(asked.map(({ address }) => read(address)))
  const ports: number[] = configs.map(each => Number(each.get('port') ?? usualPort))
  const common: number | undefined =
    new Set(ports).size === 1 && ports[0] !== usualPort ? ports[0] : undefined
  const own = asked.flatMap(({ name }, at) => (ports[at] === usualPort ? [] : [[name, ports[at]]]))
  const jump =
    listJumps(site).length > 0 ? undefined : configs.find(each => each.has('proxyjump'))?.get('proxyjump')
  const jumps: string[] = await Promise.all(jump?.split(',').map(each => spellJump(each, read)) ?? [])
  // The block of an alias does not match its address.
  const alias: number = directors.findIndex(({ address }, at) => address !== asked[at]?.address)
  const user: string | undefined = configs[alias]?.get('user')
  const bare = user === undefined ? undefined : await read(directors[alias]?.address ?? '')
  return {
    ...site.ssh,
    user: site.ssh.user ?? (user === bare?.get('user') ? undefined : user),
    ...(findSshPort(site) === undefined &&
      own.length > 0 && { port: common, ports: { ...Object.fromEntries(own), ...site.ssh.ports } }),
    options: [...site.ssh.options, ...(jumps.length === 0 ? [] : [`ProxyJump=${jumps.join(',')}`])],
  }
}

/** `USER@HOST:PORT` for a jump host, which may be an alias too. */
async function spellJump(word: string, read: (host: string) => Promise<SshConfig>): Promise<string> {
  const typed: TypedHost | undefined = parseTypedHost(word)
  if (typed === undefined) return word
  const config: SshConfig = await read(typed.host)
  const user: string | undefined = typed.user ?? config.get('user')
  const port: number = typed.port ?? Number(config.get('port') ?? usualPort)
  const host: string = formatEndpoint(
    config.get('hostname') ?? typed.host,
    port === usualPort ? undefined : port,
  )
  return user === undefined ? host : `${user}@${host}`
}

/** The file has the names that init has chosen. It lists only the ports that differ from the common one. */
export function keepPorts(site: Site, directors: readonly Director[]): Site {
  const common: number | undefined = site.transport === 'ssh' ? findSshPort(site) : site.nrpe.port
  const own = directors.flatMap(({ name, given }) => {
    const port: number | undefined = findOwnPort(objectName(given.name ?? given.address ?? name), site)
    return port === undefined || port === common ? [] : [[name, port]]
  })
  const ports = own.length === 0 ? undefined : Object.fromEntries(own)
  return { ...site, [site.transport]: { ...site[site.transport], ports } }
}

/** The addresses from which this host reaches these hosts. */
export async function findOwnAddresses(hosts: readonly string[], deadline: Deadline): Promise<string[]> {
  const soon: Deadline = withinSeconds(5, deadline)
  const resolved = await Promise.all(hosts.map(each => resolve(each, undefined, soon)))
  const own = new Set<string>()
  for (const address of resolved.flatMap(each => (each.ok ? each.value : []))) {
    const source: string | undefined = await findSource(address)
    if (source !== undefined) own.add(source)
  }
  return [...own]
}

/** Connecting a UDP socket only chooses the route: it sends nothing, and needs no iproute2. */
async function findSource(address: string): Promise<string | undefined> {
  const socket = createSocket(familyOf(address) === 4 ? 'udp4' : 'udp6')
  try {
    socket.connect(9, address)
    await once(socket, 'connect')
    return socket.address().address.replace(/%.*/, '')
  } catch {
    return undefined
  } finally {
    socket.close()
  }
}
