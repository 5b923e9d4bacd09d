/** Finds the real servers for `lvs-checks setup --real-servers`, and the ssh name by which the administrator logs in to each. */

import { globSync } from 'node:fs'
import { homedir } from 'node:os'
import { resolve as resolvePath } from 'node:path'
import { addressesOf, isLoopbackAddress } from '@lvs/host/addresses'
import { parseTable } from '@lvs/host/ipvs'
import { resolve } from '@lvs/host/requests'
import { listRealServers, listVirtualServices, nameDirectors } from '@lvs/objects/plan'
import { withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { runInTurns } from '#agent/concurrency.ts'
import type { Context } from '#agent/run-check.ts'
import { findCluster } from '#collect/find-cluster.ts'
import { askProgram } from '../ask-program.ts'
import { refuseSilent } from '../init/directors.ts'
import { findHostNames } from '../init/real-servers.ts'
import { removeAgentMarks } from '../init/render.ts'
import { readSshConfig } from '../init/ssh-config.ts'
import { readText } from '../objects/publish/read-output.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import type { AdminLogin } from './machines.ts'
import type { InstallationFacts } from './package.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession } from './session.ts'
import { makeOptionsWithoutSite, matchDirectors, type SiteFile } from './site.ts'

/** A real server that the plan lists. The setup logs in to no other one. */
export interface SetupServer {
  readonly address: string
  /** Its name in the plan, such as `web1 (192.0.2.21)`. */
  readonly title: string
  readonly login: AdminLogin
  readonly machine: Machine
}

/**
 * Runs work that queries the directors of the site file, with the administrator's logins. `site` is undefined without a file.
 * The work sees that file without its "no agent yet" lines, as if each real server had an agent.
 */
export async function queryWithSiteFile<Answer>(
  session: SetupSession,
  { path, site }: SiteFile,
  directors: readonly NamedDirector[],
  work: (context: Context) => Promise<Answer>,
): Promise<Answer> {
  const matched = site && matchDirectors(site, directors)
  const find = (address: string) => (matched?.get(address) ?? findDirector(directors, address))?.machine
  return session.ask(find, work, new Map([[path, removeAgentMarks(await session.readText(path))]]))
}

/** Queries the directors for the addresses of their real servers. That needs our package there. */
export async function queryRealServerAddresses(
  session: SetupSession,
  file: SiteFile,
  directors: readonly NamedDirector[],
): Promise<string[]> {
  await session.becomeRoot(directors.map(({ machine }) => machine))
  // The directors come from the site file, or without one from the command line (`config`).
  const withoutSite = makeOptionsWithoutSite(file.cluster, directors)
  const given = file.site === undefined ? withoutSite : { ...withoutSite, config: [], site: file.path }
  return queryWithSiteFile(session, file, directors, async context => {
    const found = await findCluster(given, context)
    // This throws unless each director has sent its configuration.
    refuseSilent(found, context.probes)
    const all = nameDirectors(found.sources)
    // Skip a director that is its own real server, and servers that the site file lists under `unreachable-hosts`.
    return listRealServers(all, listVirtualServices(all), found.site, new Set())
      .filter(({ isDirector, isUnreachable }) => !isDirector && !isUnreachable)
      .flatMap(({ addresses }) => addresses[0] ?? [])
  })
}

/**
 * Reads the addresses of the real servers from the IPVS tables, the only source without our package.
 * The tables lack sorry servers, and servers that are down.
 */
export function readAddresses(
  facts: readonly InstallationFacts[],
  directors: readonly NamedDirector[],
): string[] {
  const services = facts.flatMap(({ table }) => [
    ...(parseTable(table, 'proc').table?.services.values() ?? []),
  ])
  const addresses = new Set(services.flatMap(({ servers }) => addressesOf(servers)))
  return [...addresses].filter(
    address => !isLoopbackAddress(address) && findDirector(directors, address) === undefined,
  )
}

/** Returns the user and the port of the directors, each only if all of them have the same. */
export function findCommonLogin(directors: readonly NamedDirector[]): Omit<AdminLogin, 'host'> {
  const findCommon = <Value>(values: readonly Value[]) => (new Set(values).size === 1 ? values[0] : undefined)
  return {
    user: findCommon(directors.map(({ login }) => login.user)),
    port: findCommon(directors.map(({ login }) => login.port)),
  }
}

/**
 * Chooses for each address the name by which the administrator logs in, with the user and the port of the directors.
 * The name is its alias in ~/.ssh/config if it has exactly one, or else its full or short host name if ssh knows that host key.
 * A name only counts if it leads to this address. Otherwise the login uses the address.
 */
export function listServers(
  session: SetupSession,
  addresses: readonly string[],
  directors: readonly NamedDirector[],
): Promise<SetupServer[]> {
  const { user, port } = findCommonLogin(directors)
  return session.ask(
    // This work logs in to no host.
    () => undefined,
    async context => {
      const [hostNames, aliases] = await Promise.all([
        findHostNames(addresses, context),
        readAliases(context),
      ])
      return runInTurns(addresses.toSorted(), async address => {
        const fullName: string | undefined = hostNames.get(address)
        const names: string[] = fullName === undefined ? [] : [fullName, fullName.split('.', 1).join()]
        const ownAliases: string[] = aliases.flatMap(({ alias, target }) =>
          [address, ...names].includes(target) ? alias : [],
        )
        const candidates: string[] =
          ownAliases.length === 1 ? ownAliases : await filterKnownHosts(names, context)
        const host: string = (await findNameForAddress(candidates, address, context)) ?? address
        const login: AdminLogin = { host, user, port }
        const title: string = host === address ? address : `${host} (${address})`
        return { address, title, login, machine: session.connections.open(login) }
      })
    },
  )
}

/** Returns the first plain name of each Host line in ~/.ssh/config and its includes, with the host that it stands for. */
function readAliases({ probes, deadline }: Context): Promise<{ alias: string; target: string }[]> {
  const directory = `${homedir()}/.ssh`
  const main: string = readText(`${directory}/config`)
  const patterns: string[] = [...main.matchAll(/^[ \t]*Include[ \t=]+(.*)$/gim)].flatMap(([, list = '']) =>
    list.trim().split(/\s+/),
  )
  const included: string[] = globSync(
    patterns.map(pattern => resolvePath(directory, pattern.replace(/^~/, homedir()))),
  )
  const lines = [main, ...included.map(path => readText(path))]
    .join('\n')
    .matchAll(/^[ \t]*Host[ \t=]+(.*)$/gim)
  const names = [...lines].flatMap(
    ([, list = '']) => list.split(/\s+/).find(part => /^\w[\w.-]*$/.test(part)) ?? [],
  )
  return runInTurns(uniq(names), async alias => ({
    alias,
    target: (await readSshConfig(alias, probes, deadline)).get('hostname') ?? alias,
  }))
}

/** Returns those of these names whose host key ssh knows. */
async function filterKnownHosts(names: readonly string[], { probes, deadline }: Context): Promise<string[]> {
  const known: string[] = []
  for (const name of names.filter(name => /^\w[\w.-]*$/.test(name))) {
    const config = await readSshConfig(name, probes, deadline)
    const entry: string = config.get('port') === '22' ? name : `[${name}]:${config.get('port')}`
    for (const file of `${config.get('userknownhostsfile')} ${config.get('globalknownhostsfile')}`.split(
      ' ',
    )) {
      const search = await askProgram('ssh-keygen', ['-F', entry, '-f', file], probes, deadline)
      if (search !== undefined) known.push(name)
    }
  }
  return known
}

/** Returns the first of these names with which ssh reaches this address. A short name may belong to a host of another domain. */
async function findNameForAddress(
  names: readonly string[],
  address: string,
  { probes, deadline }: Context,
): Promise<string | undefined> {
  for (const name of names) {
    const target: string = (await readSshConfig(name, probes, deadline)).get('hostname') ?? name
    const found = await resolve(target, undefined, withinSeconds(5, deadline))
    if (found.ok && found.value.includes(address)) return name
  }
  return undefined
}
