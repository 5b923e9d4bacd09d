/** Lists the sysctls that the cluster needs from this host, with their present values. */

import { findDirectorFacingLinks } from '@lvs/checks/facts'
import { addressesOf, familyOf } from '@lvs/host/addresses'
import { type Boot, readNumbers } from '@lvs/host/boot'
import { findAddressAssignments, readSockets } from '@lvs/host/network'
import type { Roles } from '../roles.ts'
import { listInterfaces, listOwnVips } from './network.ts'

/** A setting of the kernel that the cluster depends on. */
export interface Sysctl {
  /** Its path below /proc/sys. */
  readonly key: string
  /** Another name for the same value. */
  readonly alias?: string
  /** The key for one interface, if `key` is that for all. The larger value counts. */
  readonly ofInterface?: string
  readonly value: string
  /** Other values that work as well. */
  readonly alike?: readonly string[]
  /** The value of a kernel that has just started. */
  readonly initial: string
}

/** The settings of IPVS that change what happens to clients, with their defaults (ipvs-sysctl.rst of Linux). */
const ofIpvs: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    `backup_only cache_bypass conntrack expire_nodest_conn expire_quiescent_template ignore_tunneled nat_icmp_send
    schedule_icmp sloppy_sctp sloppy_tcp sync_persist_mode sync_refresh_period sync_retries`
      .split(/\s+/)
      .map(name => [name, '0']),
  ),
  ...{ conn_reuse_mode: '1', pmtu_disc: '1', snat_reroute: '1', sync_ports: '1', sync_version: '1' },
  sync_threshold: '3 50',
}

export async function listSettings(roles: Roles, boot: Boot): Promise<Sysctl[]> {
  const all = [
    ...(await listArp(roles, boot)),
    ...(await listRpFilterSysctls(roles, boot)),
    ...(await listForwardingAndBindSysctls(roles, boot)),
  ]
  if (roles.director?.model.virtualServers.length)
    for (const [name, initial] of Object.entries(ofIpvs)) {
      const value = await readLive(`net/ipv4/vs/${name}`, boot)
      if (value !== undefined) all.push({ key: `net/ipv4/vs/${name}`, value, initial })
    }
  return all
}

async function readLive(key: string, { files }: Boot): Promise<string | undefined> {
  return readNumbers((await files.read(`/proc/sys/${key}`, 'sysctl')) ?? '', 2)
}

async function readOfInterface(name: string, device: string, boot: Boot): Promise<Sysctl> {
  const [key, ofInterface] = [`net/ipv4/conf/all/${name}`, `net/ipv4/conf/${device}/${name}`]
  const values = [await readLive(key, boot), await readLive(ofInterface, boot)]
  return { key, ofInterface, value: `${Math.max(...values.map(each => Number(each ?? 0)))}`, initial: '0' }
}

/** Returns arp_ignore and arp_announce for the interfaces on which ARP requests for the VIPs of a real server arrive. */
async function listArp(roles: Roles, boot: Boot): Promise<Sysctl[]> {
  // A director without VRRP has VIPs of its own too, but it may answer for them.
  const served = new Set(roles.targets.map(({ vip }) => vip))
  const vips: string[] = listOwnVips(roles).filter(vip => familyOf(vip) === 4 && served.has(vip))
  const devices = new Set(vips.flatMap(vip => findDirectorFacingLinks(vip, [], roles.interfaces)))
  // The VIP script resets these sysctls when it removes the VIP.
  // If the VIP is present, a value of 0 means that the firewall does this job.
  const areVipsRemoved: boolean = vips.every(
    vip => findAddressAssignments(vip, roles.interfaces).length === 0,
  )
  const settings: Sysctl[] = []
  for (const device of devices)
    for (const [name, usual, alike] of [
      ['arp_ignore', '1', ['1', '2']],
      ['arp_announce', '2', ['2']],
    ] as const) {
      const live: Sysctl = await readOfInterface(name, device, boot)
      if (live.value !== '0' || areVipsRemoved)
        settings.push({ ...live, value: live.value === '0' ? usual : live.value, alike })
    }
  return settings
}

/**
 * Returns the rp_filter settings that must not become strict.
 * A strict rp_filter drops what comes out of a tunnel, and asymmetric traffic of a director.
 */
async function listRpFilterSysctls(roles: Roles, boot: Boot): Promise<Sysctl[]> {
  const instances = roles.director?.model.instances ?? []
  // For use_vmac, keepalived sets it by itself.
  const ofDirector = instances.some(({ useVmac }) => useVmac)
    ? []
    : instances.map(instance => instance.interface?.value)
  const devices = listInterfaces(roles).filter(
    ({ name, kind = '' }) => ofDirector.includes(name) || /^(?:ipip|gre)$/.test(kind),
  )
  const live = await Promise.all(devices.map(({ name }) => readOfInterface('rp_filter', name, boot)))
  return live.filter(({ value }) => value !== '1').map(sysctl => ({ ...sysctl, alike: ['0', '2'] }))
}

/** Returns forwarding, for NAT or a router, and ip_nonlocal_bind, if a socket is bound to a VIP. Only those that are on count. */
async function listForwardingAndBindSysctls({ director, local }: Roles, boot: Boot): Promise<Sysctl[]> {
  if (director === undefined) return []
  const { instances, virtualServers } = director.model
  const vips = instances.flatMap(instance =>
    instance.vips.map(vip => ({ ...vip, device: vip.device ?? instance.interface?.value })),
  )
  const isRouter: boolean =
    virtualServers.length + local.length === 0 && new Set(vips.map(vip => vip.device)).size > 1
  const natted = virtualServers.flatMap(({ realServers }) =>
    realServers.filter(({ method }) => method === 'NAT'),
  )
  const sockets = await readSockets(boot.files.probes, boot.files.deadline)
  const bound = new Set(sockets.ok ? addressesOf(sockets.value.sockets) : [])
  const needed: Pick<Sysctl, 'key' | 'alias'>[] = []
  for (const family of [4, 6]) {
    const forwarding = `net/ipv${family}/conf/all/forwarding`
    if ((isRouter ? vips : natted).some(each => each.family === family))
      needed.push(family === 4 ? { key: 'net/ipv4/ip_forward', alias: forwarding } : { key: forwarding })
    if (vips.some(vip => vip.family === family && bound.has(vip.address)))
      needed.push({ key: `net/ipv${family}/ip_nonlocal_bind` })
  }
  const live = await Promise.all(needed.map(({ key }) => readLive(key, boot)))
  return needed.filter((_, at) => live[at] === '1').map(sysctl => ({ ...sysctl, value: '1', initial: '0' }))
}
