import { type DistributionFamily, fix, hasNamed } from '@lvs/checks/core'
import type { NamedDirector } from '@lvs/objects/plan'
import { type ConfiguredService, listVips, listVirtualServices, nameDirectors } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { UserError } from '@lvs/objects/site'
import { allowedHosts } from '@lvs/objects/write'
import type { DirectorSource } from '#site/file/directors.ts'
import type { ObjectsOptions } from '../options.ts'

interface Cluster {
  readonly site: Site
  readonly sources: readonly DirectorSource[]
}

/**
 * Adapts the site for --classic: each check notifies, and runs by NRPE as an ordinary user, who cannot read the firewall.
 * @param hosts the values of --host
 * @param family the OS family of this host
 * @throws UserError
 */
export function toClassicCluster(
  { site, sources }: Cluster,
  hosts: ObjectsOptions['host'],
  family: DistributionFamily,
): Cluster {
  if (allowedHosts(site).length === 0)
    throw new UserError('NRPE must know the monitoring host', [fix('Add --monitoring with its address')])
  const directors = nameDirectors(sources)
  const balanced: ConfiguredService[] = listVirtualServices(directors)
  const known: string[] = listVips(directors, balanced, site)
  const [vips, servers] = [{ ...site.vips }, { ...site['real-servers'] }]
  const addresses = new Map<string, string>()
  for (const { name, address } of hosts) {
    if (hasNamed(directors, name) && !addresses.has(name)) addresses.set(name, address)
    else if (known.includes(address)) vips[address] = { ...vips[address], name }
    else servers[name] = [...(Object.hasOwn(servers, name) ? (servers[name] ?? []) : []), address]
  }
  const system: DistributionFamily = site.system ?? family
  return {
    site: {
      ...site,
      mode: 'classic',
      vips,
      'real-servers': servers,
      system,
      transport: 'nrpe',
      firewall: false,
    },
    sources: sources.map((source, at) => {
      const name: string = directors[at]?.name ?? ''
      const address: string | undefined =
        addresses.get(name) ?? (isOnHeartbeatLink(directors[at]) ? name : undefined)
      return address === undefined ? source : { ...source, given: { ...source.given, address } }
    }),
  }
}

/** True if the address of a director comes from an instance whose VIPs are all on other interfaces than its adverts. */
function isOnHeartbeatLink(director: NamedDirector | undefined): boolean {
  const instance = director?.copy?.model.instances.find(
    ({ unicastSource, unicastPeers }) => unicastSource ?? unicastPeers[0],
  )
  if (instance === undefined || director?.given.address !== undefined) return false
  const { vips, interface: link, ownInterface } = instance
  return (
    vips.length > 0 && vips.every(({ device }) => device && device !== link?.value && device !== ownInterface)
  )
}
