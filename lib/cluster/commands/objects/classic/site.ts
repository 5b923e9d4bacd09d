/** Adapts the site and its directors for `--classic`: the transport, and the names and addresses of the hosts. */

import { parseAddress, parseHost } from '@lvs/host/addresses'
import { hasNamed, namesOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import type { DistributionFamily } from '@lvs/host/system'
import {
  type ConfiguredService,
  listPathParts,
  listVips,
  listVirtualServices,
  type NamedDirector,
  nameDirectors,
} from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { allowedHosts } from '@lvs/objects/write'
import type { DirectorSource } from '#load/file/directors.ts'
import type { ObjectsOptions } from '../options.ts'

interface Cluster {
  readonly site: Site
  readonly sources: readonly DirectorSource[]
}

/**
 * Adapts the site for --classic: each check notifies, and runs by NRPE as an ordinary user, who cannot read the firewall.
 * @param hosts the values of --host NAME=ADDRESS. Each gives a director its address, or names a VIP, or else a real server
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
  const vipAddresses: string[] = listVips(directors, balanced, site)
  const [vips, servers] = [{ ...site.vips }, { ...site['real-servers'] }]
  const directorAddresses = new Map<string, string>()
  const notes: string[] = [...(site.notes ?? [])]
  for (const { name, address } of hosts) {
    const isOther = (each: string): boolean => parseAddress(each)?.text !== address
    const oldName: string | undefined =
      vips[address]?.name ??
      Object.entries(servers).find(([, ownAddresses]) => !ownAddresses.every(isOther))?.[0]
    if (oldName !== undefined && oldName !== name)
      notes.push(`--host ${name}=${address} overrides the name ${oldName}`)
    // The address leaves each real server that had it. The first address for the name of a director is that of this director.
    for (const [other, ownAddresses] of Object.entries(servers)) servers[other] = ownAddresses.filter(isOther)
    if (hasNamed(directors, name) && !directorAddresses.has(name)) directorAddresses.set(name, address)
    else if (vipAddresses.includes(address)) vips[address] = { ...vips[address], name }
    else servers[name] = [...(Object.hasOwn(servers, name) ? (servers[name] ?? []) : []), address]
  }
  const system: DistributionFamily = site.system ?? family
  return {
    site: {
      ...site,
      mode: 'classic',
      notes,
      vips,
      'real-servers': Object.fromEntries(
        Object.entries(servers).filter(([, ownAddresses]) => ownAddresses.length > 0),
      ),
      system,
      transport: 'nrpe',
      firewall: false,
    },
    sources: sources.map((source, at) => {
      const name: string = directors[at]?.name ?? ''
      const address: string | undefined =
        directorAddresses.get(name) ?? (isOnHeartbeatLink(directors[at]) ? name : undefined)
      return address === undefined ? source : { ...source, given: { ...source.given, address } }
    }),
  }
}

/**
 * Names each director after its copy, such as `lvs1.conf` or `lvs1/keepalived.conf`. The usual names, which mostly come
 * from router_id, stay if anything uses them.
 * @param earlier the hosts in the files of an earlier run
 */
export function nameAfterFiles(
  { site, sources }: Cluster,
  hosts: ObjectsOptions['host'],
  earlier: ReadonlySet<string>,
): Cluster {
  const usualNames: string[] = namesOf(nameDirectors(sources, earlier))
  const namesInSettings: string[] = [
    site['real-servers'],
    site.hosts,
    site.systems,
    site.nrpe.ports ?? {},
  ].flatMap(Object.keys)
  const usedNames = new Set([...earlier, ...namesOf(hosts), ...site['existing-hosts'], ...namesInSettings])
  const namesOfFiles: string[] = sources.map(({ given }, at) => {
    const [file = '', directory = ''] = listPathParts(given)
    // The directory of a single copy may have any name.
    const word: string = file === 'keepalived' && sources.length > 1 ? directory : file
    // The word must be a host name of at most 64 characters, and not something like `keepalived-new`.
    const isName: boolean =
      parseHost(word) !== undefined && /^(?!.*keepalived)[a-z\d][\w.-]{0,63}$/i.test(word)
    return (given.name === undefined && isName ? word : usualNames[at]) ?? ''
  })
  // The usual names stay if the site file lists the directors, if two files give the same name, or if a changed name is in use.
  const keepsUsual: boolean =
    site.directors !== undefined ||
    new Set(namesOfFiles).size < namesOfFiles.length ||
    usualNames.some((name, at) => name !== namesOfFiles[at] && usedNames.has(name))
  const names: string[] = keepsUsual ? usualNames : namesOfFiles
  return {
    site,
    sources: sources.map((source, at) =>
      // A director without a `copy` of its keepalived.conf has no file to be named after.
      source.copy === undefined ? source : { ...source, given: { ...source.given, name: names[at] } },
    ),
  }
}

/**
 * True if the address of a director comes from the unicast settings of an instance whose VIPs are all on other interfaces than
 * its adverts. The monitoring then uses the name of the director instead of the address on this dedicated link.
 */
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
