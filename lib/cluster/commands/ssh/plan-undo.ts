/** Decides for `--undo` which hosts lose the agent, and which ones another cluster still needs. */

import { dirname, join, resolve } from 'node:path'
import { addressesOf } from '@lvs/host/addresses'
import { listNames, listParents, readTextFile } from '@lvs/host/files'
import { fix } from '@lvs/host/findings'
import { type Probes, valueIfOk } from '@lvs/host/probes'
import { acceptsSetup, locateHostKeys, setupDirectory, UserError } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import { readSiteFile } from '#load/file/read-cluster.ts'
import { siteDirectory } from '#load/file/site-directory.ts'
import { findRealPath } from '../real-path.ts'
import type { SshSetupTarget, UndoneHost, UndoScriptInput } from './script.ts'

/** The hosts of a site file, according to its directors. */
export interface ClusterHosts<Host = Pick<SshSetupTarget, 'address' | 'allowed'>> {
  readonly targets: readonly Host[]
  /** True if no director has sent its description, so the real servers are unknown. */
  readonly isIncomplete: boolean
  /** The paths of keepalived.conf on the directors. */
  readonly files: readonly string[]
}

type ClusterHostsQuery = (site: string) => Promise<ClusterHosts>
type HostUsage = NonNullable<UndoneHost['neededBy']>

const listPrefix = 'hosts-of-'
const fileLimit = 1_000_000
const nameLimit = 100_000

/**
 * Returns the path of the host list of a site file.
 * The setup keeps one for each, because a host may leave its cluster or belong to a second one.
 */
export function locateHostList(site: string): string {
  return `${setupDirectory}/${listPrefix}${encodeURIComponent(findRealPath(resolve(site)))}`
}

/**
 * Returns the hosts to undo: the `targets` of today, and former ones from the host list whose host keys are still saved.
 * Each has in `neededBy` another cluster that still needs it. `folders` are the directories outside /etc above files that the
 * checks read. The result is only incomplete if there is no host list either. `ask` queries the hosts of another site file.
 */
export async function planUndo(
  site: string,
  { targets, isIncomplete, files }: ClusterHosts,
  ask: ClusterHostsQuery,
  probes: Probes,
): Promise<Pick<UndoScriptInput, 'hosts' | 'folders' | 'isIncomplete'>> {
  const listed = await readHostList(site, probes)
  const current: string[] = addressesOf(targets)
  const others: string[] = await listOtherSites(site, probes)
  const needs: HostUsage[] = (await Promise.all(others.map(other => listNeeds(other, ask, probes)))).flat()
  const hostKeys = new Map<string, string | undefined>()
  for (const address of [...current, ...(listed ?? []), ...addressesOf(needs)])
    hostKeys.set(address, await readText(locateHostKeys(address), probes))
  const former: string[] = (listed ?? []).filter(address => hostKeys.get(address) !== undefined)
  const hosts = uniq([...current, ...former]).map(address => {
    // Compare the host keys, because two clusters may know one host by different addresses.
    const onSameHost = needs.filter(
      each => hostKeys.get(address) && hostKeys.get(each.address) === hostKeys.get(address),
    )
    return { address, neededBy: onSameHost.find(each => each.address === address) ?? onSameHost[0] }
  })
  // These are the paths in the allowed options, such as `log=/var/log/vrrp.log`.
  const allowedPaths = targets.flatMap(({ allowed }) =>
    allowed.flatMap(each => /[=@](\/.*)/.exec(each)?.[1] ?? []),
  )
  return {
    hosts,
    folders: uniq([...files, ...allowedPaths].flatMap(path => listParents(path))).filter(
      each => !/^\/etc(?:\/|$)/.test(each),
    ),
    isIncomplete: isIncomplete && listed === undefined,
  }
}

/**
 * Returns the paths of all other site files.
 * A setup by an old version has left no host list, so this also searches the usual directories.
 */
export async function listOtherSites(site: string, probes: Probes): Promise<string[]> {
  const paths: string[] = (await listNames(setupDirectory, nameLimit, probes))
    .filter(name => name.startsWith(listPrefix) && !name.endsWith('.new'))
    .map(name => decodeURIComponent(name.slice(listPrefix.length)))
  for (const directory of [siteDirectory, dirname(site)])
    paths.push(
      ...(await listNames(directory, nameLimit, probes))
        .filter(name => /\.ya?ml$/.test(name))
        .map(name => join(directory, name)),
    )
  return uniq(paths.map(path => findRealPath(resolve(path)))).filter(
    path => path !== findRealPath(resolve(site)),
  )
}

/** Lists the hosts that another cluster needs. One whose site file is gone needs none. */
async function listNeeds(site: string, ask: ClusterHostsQuery, probes: Probes): Promise<HostUsage[]> {
  if (!(await probes.describeFile(site)).ok) return []
  const addresses = (await readHostList(site, probes)) ?? (await queryUnlistedHosts(site, ask, probes))
  return addresses.map(address => ({ site, address }))
}

/**
 * Queries the hosts of a cluster that has no host list.
 * Throws `UserError` if this cluster uses the key, but its real servers are unknown.
 */
async function queryUnlistedHosts(
  site: string,
  ask: ClusterHostsQuery,
  probes: Probes,
): Promise<readonly string[]> {
  const parsed = await readSiteFile(site, probes).catch(error => {
    if (!(error instanceof UserError)) throw error
  })
  // This cluster cannot use the key if its file is invalid, uses NRPE, or names its own key or user.
  if (parsed?.transport !== 'ssh' || !acceptsSetup(parsed)) return []
  const { targets, isIncomplete } = await ask(site)
  const addresses: string[] = addressesOf(targets)
  const files = await Promise.all(addresses.map(address => probes.describeFile(locateHostKeys(address))))
  // Without saved host keys, no setup has given it the key.
  if (!files.some(({ ok }) => ok)) return []
  if (!isIncomplete) return addresses
  throw new UserError(`${site} may need the same hosts, but none of its directors answers`, [
    fix('Try again when one of them answers. If that cluster is gone, remove its site file'),
  ])
}

/** Returns the addresses that the setup has recorded for a site file; undefined if there is no list. */
export async function readHostList(site: string, probes: Probes): Promise<string[] | undefined> {
  return (await readText(locateHostList(site), probes))?.split('\n').filter(line => line !== '')
}

async function readText(path: string, probes: Probes): Promise<string | undefined> {
  return valueIfOk(await readTextFile(path, fileLimit, probes))
}
