/** All clusters of a monitoring host share one key, so its line on a host has the options of each cluster there. */

import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { readTextFile } from '@lvs/host/files'
import { type Probes, valueIfOk } from '@lvs/host/probes'
import { locateHostKeys } from '@lvs/objects/site'
import { listOtherSites, locateHostList, readHostList } from './plan-undo.ts'

/**
 * Returns the shell line that sets two variables for the steps on a host. `cluster` is the id of this cluster.
 * Each line of `shared` has the id of another cluster, and one of its host keys: two clusters may know one host by different addresses.
 */
export async function renderClusterIds(site: string, probes: Probes): Promise<string> {
  const lines: string[] = []
  for (const other of await listOtherSites(site, probes)) {
    if (!(await probes.describeFile(other)).ok) continue
    for (const address of (await readHostList(other, probes)) ?? []) {
      const keys: string = valueIfOk(await readTextFile(locateHostKeys(address), 1_000_000, probes)) ?? ''
      for (const [code] of keys.matchAll(/(?<= )AAAA[A-Za-z0-9+/]{40,96}/g))
        lines.push(`${identify(other)} ${code}`)
    }
  }
  return `cluster=${identify(site)} shared='${lines.join('\n')}'`
}

/** Returns the id of a cluster. It includes this host's name: two monitoring hosts may have different site files at one path. */
function identify(site: string): string {
  return createHash('sha256')
    .update(`${hostname()} ${locateHostList(site)}`)
    .digest('hex')
    .slice(0, 16)
}
