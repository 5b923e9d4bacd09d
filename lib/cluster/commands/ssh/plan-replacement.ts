import { existsSync } from 'node:fs'
import { fix } from '@lvs/host/findings'
import type { Probes } from '@lvs/host/probes'
import { nameDirectors } from '@lvs/objects/plan'
import {
  findOwnPort,
  locateHostKeys,
  type Site,
  setupDirectory,
  setupUser,
  UserError,
} from '@lvs/objects/site'
import { defaultsOf } from '@lvs/plugin/runner'
import { type ConfiguredDirector, undescribed } from '#load/file/directors.ts'
import { addTransport, readSiteFile } from '#load/file/read-cluster.ts'
import { addSiteOptions } from '#load/file/site-options.ts'
import { directorsOptions } from '#load/options/directors-options.ts'
import { listDirectory, readText } from '../objects/publish/read-output.ts'
import { pendingHosts, writeTrialSite } from './own-keys.ts'
import { listOtherSites, readHostList } from './plan-undo.ts'
import type { KeyHolder, KeyReplacement } from './script.ts'

/**
 * Lists the hosts on which the key must be replaced. All clusters of this monitoring host share the key.
 * The hosts come only from the lists that root keeps; no director is queried. Throws `UserError` if no host has the key.
 */
export async function planReplacement(path: string, probes: Probes): Promise<KeyReplacement> {
  const own: Site = await readSiteFile(path, probes)
  const sites = new Map<string, Site>()
  for (const each of [path, ...(await listOtherSites(path, probes))]) {
    // The hosts of a site file that is gone still have the key.
    const site: Site = await readSiteFile(each, probes).catch(() => own)
    for (const address of (await readHostList(each, probes)) ?? []) sites.getOrInsert(address, site)
  }
  // A file ADDRESS+USER has the host keys of a host whose setup is complete (`isSetUp`).
  const ending = `+${setupUser}`
  for (const { name } of listDirectory(setupDirectory))
    if (name.endsWith(ending)) sites.getOrInsert(name.slice(0, -ending.length), own)
  if (sites.size === 0)
    throw new UserError('no host has a key of this monitoring host', [
      fix('Run this command without --replace-key'),
    ])
  const hasBegun: boolean = existsSync(pendingHosts)
  const addresses: string[] = hasBegun ? (readText(pendingHosts).match(/\S+/g) ?? []) : [...sites.keys()]
  const keyHolders: KeyHolder[] = addresses.map(address =>
    describeKeyHolder(address, sites.get(address) ?? own),
  )
  // Addresses that get the new key come first: one host may have two, and must get the new key before it loses the old one.
  return {
    hasBegun,
    holders: keyHolders.toSorted((one, other) => Number(other.isSetUp) - Number(one.isSetUp)),
  }
}

function describeKeyHolder(address: string, written: Site): KeyHolder {
  const site: Site = addTransport(
    written,
    addSiteOptions({ ...defaultsOf(directorsOptions), ssh: true }, written),
  )
  const name: string =
    listDirectors(site).find(director => director.address === address)?.name ??
    Object.entries(site['real-servers']).find(([, addresses]) => addresses.includes(address))?.[0] ??
    address
  return {
    name,
    address,
    site,
    port: findOwnPort(name, site),
    trialSite: writeTrialSite(name, site),
    isSetUp: existsSync(locateHostKeys(address)),
  }
}

/** Returns the directors of a site file with their names and addresses, without querying them. */
export function listDirectors(site: Site): ConfiguredDirector[] {
  return nameDirectors((site.directors ?? []).map(undescribed))
}
