/**
 * Records what systemd-networkd and netplan set up at boot, as effects in `programs`. It runs neither.
 * `isSure` means that the boot certainly makes a change, and an `obstacle` says why it does not.
 */

import { posix } from 'node:path'
import { matches } from '#files/glob.ts'
import type { Interface } from '#network/parse/interface.ts'
import { networkDirectories } from '#system/systems.ts'
import { addAddress, addGateway, type BootChange, makeInterface, raiseInterface } from '../parse/commands.ts'
import { findValue, isYes, type SystemdEntry, selectEntries } from '../parse/lines.ts'
import { parseNetworkd } from '../parse/network-files.ts'
import { allHold, type Programs } from './call.ts'
import type { BootOrigin } from './effect.ts'
import type { BootFiles } from './files.ts'

const ofNetworkd: readonly string[] = ['/etc', '/run', '/usr/lib', '/lib'].map(
  root => `${root}/systemd/network`,
)

/** Follows the start of systemd-networkd. For each interface, it only applies the first file that matches. */
export async function startNetworkd(
  service: BootOrigin,
  interfaces: readonly Interface[],
  programs: Programs,
): Promise<void> {
  const { files, effects } = programs
  const isGenerated: boolean = await isNetplanApplied(files)
  const read = async (end: string): Promise<(readonly [string, SystemdEntry[]])[]> => {
    const all: string[] = await files.listMerged(ofNetworkd, 'network', end)
    const lasting = all.filter(
      path => !path.startsWith('/run/') || (isGenerated && path.includes('-netplan-')),
    )
    return Promise.all(
      lasting.map(async path => {
        const dropIns = await files.listMerged([`${ofNetworkd[0]}/${posix.basename(path)}.d`], 'network')
        return [path, await files.readEntries([path, ...dropIns], 'network')] as const
      }),
    )
  }
  const [networks, devices] = [await read('network'), await read('netdev')]
  const attached: string[] = networks.flatMap(([, entries]) =>
    entries.flatMap(({ key, value }) =>
      /^Network\.(?:VLAN|MACVLAN|Tunnel|Bridge|Bond)$/.test(key) ? value : [],
    ),
  )
  for (const [place, entries] of devices) {
    const [name = '', kind = ''] = ['Name', 'Kind'].map(key => findValue(entries, `NetDev.${key}`))
    const isMade: boolean = /^(?:bridge|bond|dummy)$/.test(kind) || attached.includes(name)
    const isSure: boolean = service.isSure && isMade && !entries.some(({ key }) => key.startsWith('Match.'))
    programs.apply([makeInterface(name)], { ...service, place, isSure })
  }
  for (const link of interfaces.filter(({ name }) => programs.devices.has(name))) {
    const [path, entries = []] = networks.find(([, each]) => fits(each, link) !== false) ?? []
    if (path === undefined) continue
    const isManaged: boolean = !entries.some(({ key }) => /^Link\.(?:Unmanaged|ActivationPolicy)$/.test(key))
    const hasCarrier: boolean =
      !/^(?:bridge|bond)$/.test(link.kind ?? '') ||
      attached.includes(link.name) ||
      isYes(findValue(entries, 'Network.ConfigureWithoutCarrier'))
    // networkd does not run as root. So the file must be world-readable, or have another owner or group than root.
    const about = await files.describe(path)
    const isReadable: boolean =
      about.ok && ((about.value.mode & 4) > 0 || about.value.group + about.value.owner > 0)
    const isUp: boolean = service.isSure && fits(entries, link) === true && isManaged && isReadable
    const isSure: boolean = isUp && hasCarrier
    programs.apply([raiseInterface(link.name)], { ...service, place: path, isSure: isUp })
    // Except on lo, networkd removes all addresses (`*`) that others have added before.
    if (link.name !== 'lo' && isManaged && findValue(entries, 'Network.KeepConfiguration') === undefined)
      effects.add([{ kind: 'address', name: '*', value: link.name, isUndone: true }], {
        ...service,
        place: path,
      })
    for (const entry of listApplied(entries))
      programs.apply(readEntry(entry, link.name), { ...service, place: entry.place, isSure })
  }
  for (const [, entries] of networks)
    for (const { key, value, place } of entries)
      if (/Address|Gateway/.test(key)) effects.mention(value, { ...service, place })
  // Usually only root may read the files of netplan. But systemd-networkd shows what it has taken from them.
  const unreadable: string[] = [...files.unread.keys()].filter(path => path.includes('netplan'))
  const shown =
    isGenerated && unreadable.some(path => path.startsWith('/run/'))
      ? await files.ask('networkctl', '--json=short', 'list')
      : ''
  for (const change of parseNetworkd(shown ?? '') ?? [])
    programs.apply([change], { ...service, place: networkDirectories.netplan })
  if (isGenerated && shown !== undefined) for (const path of unreadable) files.unread.delete(path)
}

/**
 * True if the files that netplan has generated in /run are up to date.
 * A boot generates them again, and they stay the same if nobody has changed those of netplan since.
 */
export async function isNetplanApplied(files: BootFiles): Promise<boolean> {
  const listTimes = async (...paths: string[]): Promise<number[]> =>
    (await Promise.all(paths.map(path => files.describe(path)))).map(outcome =>
      outcome.ok ? outcome.value.modified : NaN,
    )
  const generated = await listTimes(...(await files.expand('/run/systemd/network/*-netplan-*')))
  const written = await listTimes(
    networkDirectories.netplan,
    ...(await files.expand(`${networkDirectories.netplan}/*.yaml`)),
  )
  return generated.length > 0 && Math.max(...written) <= Math.min(...generated)
}

/** True if the [Match] section of a file fits an interface. undefined for a condition that the agent does not know. */
function fits(entries: readonly SystemdEntry[], { name, mac = '', kind }: Interface): boolean | undefined {
  const conditions = Map.groupBy(
    entries.filter(({ key }) => key.startsWith('Match.')),
    ({ key }) => key,
  )
  const results = [...conditions].map(([key, own]) => {
    const patterns: string[] = own.flatMap(({ value }) => value.split(' '))
    if (key === 'Match.MACAddress') return patterns.some(pattern => pattern.toLowerCase() === mac)
    // systemd ships such a file, and no cluster runs on Wi-Fi.
    if (key === 'Match.WLANInterfaceType') return false
    if (key === 'Match.Kind') return patterns.some(pattern => matches(pattern, kind ?? ''))
    return key === 'Match.Name' && !patterns.join().includes('!')
      ? patterns.some(pattern => matches(pattern, name))
      : undefined
  })
  return results.length > 0 && allHold(results)
}

/** Selects the settings that `readEntry` understands. A gateway in [Route] only counts if all routes are default routes. */
function listApplied(entries: readonly SystemdEntry[]): SystemdEntry[] {
  const hasOtherRoutes: boolean = entries.some(({ key, value }) =>
    key === 'Route.Destination' ? !value.endsWith('/0') : key === 'Route.Table',
  )
  const lists = [
    'Network.Address',
    'Address.Address',
    'Network.Gateway',
    ...(hasOtherRoutes ? [] : ['Route.Gateway']),
  ]
  return [
    ...lists.flatMap(key => selectEntries(entries, key)),
    ...['Network.DHCP', 'Network.IPForward'].flatMap(key => selectEntries(entries, key).slice(-1)),
  ]
}

function readEntry({ key, value }: SystemdEntry, device: string): BootChange[] {
  if (key.endsWith('.Address')) return addAddress(value, device)
  if (key.endsWith('.Gateway')) return addGateway(value)
  if (!isYes(value) && value !== 'ipv4') return []
  return [
    key === 'Network.DHCP'
      ? { kind: 'lease', name: device }
      : { kind: 'setting', name: 'net/ipv4/ip_forward', value: '1' },
  ]
}
