import { addressesOf, familyOf } from '@lvs/checks/core'
import { findFacing } from '@lvs/checks/facts'
import { holdingsOf } from '@lvs/checks/parsers'
import { readSockets } from '@lvs/checks/probe'
import { readNumbers } from '#parsers/boot/sysctl-files.ts'
import type { Boot } from '#probe/boot/boot.ts'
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
    ...(await listFilters(roles, boot)),
    ...(await listSwitches(roles, boot)),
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

async function listArp(roles: Roles, boot: Boot): Promise<Sysctl[]> {
  // A director without VRRP has VIPs of its own too, but it may answer for them.
  const served = new Set(roles.targets.map(({ vip }) => vip))
  const vips: string[] = listOwnVips(roles).filter(vip => familyOf(vip) === 4 && served.has(vip))
  const devices = new Set(vips.flatMap(vip => findFacing(vip, [], roles.interfaces)))
  // The VIP script resets them when it removes the VIP. With the VIP, other values mean that the packet filter does this job.
  const isStopped: boolean = vips.every(vip => holdingsOf(vip, roles.interfaces).length === 0)
  const settings: Sysctl[] = []
  for (const device of devices)
    for (const [name, usual, alike] of [
      ['arp_ignore', '1', ['1', '2']],
      ['arp_announce', '2', ['2']],
    ] as const) {
      const live: Sysctl = await readOfInterface(name, device, boot)
      if (live.value !== '0' || isStopped)
        settings.push({ ...live, value: live.value === '0' ? usual : live.value, alike })
    }
  return settings
}

/** A strict rp_filter drops what comes out of a tunnel, and asymmetric traffic of a director. */
async function listFilters(roles: Roles, boot: Boot): Promise<Sysctl[]> {
  const instances = roles.director?.model.instances ?? []
  // For use_vmac, keepalived sets it by itself.
  const ofDirector = instances.some(({ useVmac }) => useVmac)
    ? []
    : instances.map(each => each.interface?.value)
  const devices = listInterfaces(roles).filter(
    ({ name, kind = '' }) => ofDirector.includes(name) || /^(?:ipip|gre)$/.test(kind),
  )
  const live = await Promise.all(devices.map(({ name }) => readOfInterface('rp_filter', name, boot)))
  return live.filter(({ value }) => value !== '1').map(each => ({ ...each, alike: ['0', '2'] }))
}

async function listSwitches({ director, local }: Roles, boot: Boot): Promise<Sysctl[]> {
  if (director === undefined) return []
  const { instances, virtualServers } = director.model
  const vips = instances.flatMap(each =>
    each.vips.map(vip => ({ ...vip, device: vip.device ?? each.interface?.value })),
  )
  const isRouter: boolean =
    virtualServers.length + local.length === 0 && new Set(vips.map(each => each.device)).size > 1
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
    if (vips.some(each => each.family === family && bound.has(each.address)))
      needed.push({ key: `net/ipv${family}/ip_nonlocal_bind` })
  }
  const live = await Promise.all(needed.map(({ key }) => readLive(key, boot)))
  return needed.filter((_, at) => live[at] === '1').map(each => ({ ...each, value: '1', initial: '0' }))
}
