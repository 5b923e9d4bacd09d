/**
 * Checks whether a boot restores the sysctls and kernel modules that the cluster needs from this host.
 * An "effect" is one thing that a `task` (a unit or a script) does at boot. `isSure`: the boot certainly gets there.
 * An `obstacle` keeps it from happening, and a `mention` is a word in a text that the agent cannot interpret.
 */

import { findDirectorFacingLinks } from '@lvs/checks/facts'
import { addressesOf, familyOf } from '@lvs/host/addresses'
import {
  type Boot,
  type BootEffect,
  findAssignment,
  ofKeepalived,
  readNumbers,
  type SysctlAssignment,
  swapSeparators,
  sysctlConf,
} from '@lvs/host/boot'
import { uniqueBy } from '@lvs/host/data'
import { matches } from '@lvs/host/files'
import { findAddressAssignments, readSockets } from '@lvs/host/network'
import type { Roles } from '../roles.ts'
import {
  type BootNeedResult,
  type BootSearchResult,
  concludeFromObstacle,
  concludeUnparsedPlace,
  notFound,
  selectBootEffects,
  weighEffects,
} from '../search.ts'
import { listInterfaces, listOwnVips } from './network.ts'

/** The kinds of files that could set a sysctl. If one of them is unreadable, a missing setting does not count as lost. */
const topics = ['sysctl', 'scripts', 'units'] as const

/** The value of a sysctl after a boot. Without a `place`, it is the default of the kernel. */
interface BootValue {
  readonly key: string
  readonly value: string
  readonly place?: string
}

/** Returns `restored`, `lost` or `not found` for each needed sysctl, except those that keep the default of the kernel. */
export async function findSettings(roles: Roles, boot: Boot): Promise<BootNeedResult[]> {
  const isBuiltIn: boolean = !(await listModules(boot)).has('ip_vs')
  // The sysctls of IPVS only exist with ip_vs. `boot.modules` are those that the boot loads before it applies sysctl.d.
  const existsEarly: boolean = isBuiltIn || boot.modules.keys().some(name => /^(?:ip_vs|xt_ipvs)/.test(name))
  const facts = (await listSettings(roles, boot)).flatMap(setting => {
    const found = findSetting(setting, !setting.key.includes('/vs/') || existsEarly, boot)
    return found === undefined
      ? []
      : { kind: 'setting' as const, name: swapSeparators(setting.key), value: setting.value, ...found }
  })
  return uniqueBy(facts, each => JSON.stringify(each))
}

/**
 * Checks that a boot loads ip_vs_ftp, if it is loaded at present.
 * keepalived loads ip_vs, and IPVS its schedulers, but nothing loads the FTP helper.
 */
export async function findModules({ director }: Roles, boot: Boot): Promise<BootNeedResult[]> {
  const name = 'ip_vs_ftp'
  if (!director?.model.virtualServers.length || !(await listModules(boot)).has(name)) return []
  const place = boot.modules.get(name)
  const found =
    place === undefined
      ? weighEffects(selectBootEffects(boot, 'module', name), topics)
      : concludeFromObstacle(place, undefined, [])
  return [{ kind: 'module', name, ...found }]
}

async function listModules({ files }: Boot): Promise<Set<string>> {
  return new Set((await files.read('/proc/modules', 'sysctl'))?.match(/^\w+/gm))
}

/**
 * Finds what restores a sysctl at boot. It predicts all values that sysctl.d (`boot.assignments`) and the scripts may leave.
 * If all fit, the setting is restored, or undefined for the default of the kernel. If only some fit, it is `not found`.
 * If none fits, it tries which repair would help, and names that as the obstacle. `name` in the result is the key that is wrong.
 * @param existsEarly its module is loaded before the boot applies sysctl.d
 */
function findSetting(
  setting: Sysctl,
  existsEarly: boolean,
  boot: Boot,
): (BootSearchResult & { readonly name?: string }) | undefined {
  const fits = ({ value }: BootValue): boolean =>
    value === setting.value || setting.alike?.includes(value) === true
  // The keys of IPVS only exist with its module. If that is loaded late, a write is only sure in a task that loads it.
  const tasksWithModule = new Set([
    ofKeepalived,
    ...selectBootEffects(boot, 'module', 'ip_vs').flatMap(effect => (effect.isSure ? effect.task : [])),
  ])
  const writes: BootEffect[] = selectBootEffects(boot, 'setting')
    .filter(({ name }) =>
      [setting.key, setting.alias, setting.ofInterface].some(key => key && matches(name, key)),
    )
    .map(effect => (existsEarly || tasksWithModule.has(effect.task) ? effect : { ...effect, isSure: false }))
  const running: BootEffect[] = writes.filter(({ obstacle }) => obstacle === undefined)
  const files: readonly SysctlAssignment[] = existsEarly ? boot.assignments : []
  const possible: BootValue[] = predict(setting, files, running)
  const [good, bad] = [possible.find(fits), possible.find(value => !fits(value))]
  if (bad === undefined)
    return good?.place === undefined ? undefined : { effect: 'restored', place: good.place }
  if (good !== undefined) return concludeUnparsedPlace(bad.place ?? good.place ?? '', topics)
  // A text that the agent cannot interpret may set the value, or load ip_vs. Then the loss is not certain.
  const word: string = setting.key.split('/').at(-1) ?? ''
  const [mention] = [word, swapSeparators(setting.key), ...(existsEarly ? [] : ['ip_vs'])]
    .flatMap(each => selectBootEffects(boot, 'mention', each))
    .filter(effect => !effect.obstacle)
  const doubtIfMentioned = (found: BootSearchResult): BootSearchResult =>
    mention === undefined ? found : { ...found, effect: 'not found' }
  // Would the value fit if one blocked task could run?
  const prevented: BootEffect[] = writes.filter(({ obstacle }) => obstacle)
  for (const blocked of Map.groupBy(prevented, ({ task }) => task).values()) {
    const [fixed, ...others] = predict(setting, files, [...running, ...blocked])
    if (fixed && [fixed, ...others].every(fits))
      return doubtIfMentioned(concludeFromObstacle(fixed.place, blocked[0]?.obstacle, topics))
  }
  // Would it fit if ip_vs were loaded before sysctl.d is applied?
  const withModule = predict(setting, boot.assignments, running).find(fits)
  if (withModule)
    return doubtIfMentioned(
      concludeFromObstacle(withModule.place, { reason: 'no module', name: 'ip_vs' }, topics),
    )
  // Would it fit with /etc/sysctl.conf? systemd only reads that through the link 99-sysctl.conf in sysctl.d.
  const withSysctlConf = predict(setting, [...boot.assignments, ...boot.ofSysctlConf], running).find(fits)
  const isLinked: boolean = boot.assignments.some(({ place }) => place.includes('/99-sysctl.conf:'))
  if (withSysctlConf && !isLinked)
    return concludeFromObstacle(withSysctlConf.place, { reason: 'not read', name: sysctlConf }, topics)
  // Either nothing sets the key, or a place sets another value.
  if (bad.place === undefined) return mention ? weighEffects([mention], topics) : notFound(topics)
  const obstacle = { reason: 'other value', name: bad.place, detail: bad.value } as const
  return {
    name: swapSeparators(bad.key),
    ...doubtIfMentioned(concludeFromObstacle(bad.place, obstacle, topics)),
  }
}

/** Returns all values that a sysctl may have after a boot. Scripts run after sysctl.d, but in any order. */
function predict(
  setting: Sysctl,
  files: readonly SysctlAssignment[],
  writes: readonly BootEffect[],
): BootValue[] {
  const { key, alias = key, ofInterface, initial } = setting
  // A task leaves its last certain value, or a later uncertain one. The slices only bound the number of candidates.
  const applyWrites = (keys: readonly string[], before: BootValue): BootValue[] => {
    const ofTasks = new Map<string, BootValue[]>()
    let isReplaced = false
    for (const { name, value = '', place, task, isSure } of writes) {
      if (!keys.some(key => matches(name, key))) continue
      // A value that is no number, such as an unknown variable, becomes -1, which never fits.
      const numbers: string = readNumbers(value, initial.split(' ').length) ?? '-1'
      const written: BootValue = { key: before.key, value: numbers, place }
      ofTasks.set(task, isSure ? [written] : [...(ofTasks.get(task) ?? []).slice(-9), written])
      isReplaced ||= isSure
    }
    return [...ofTasks.values(), isReplaced ? [] : [before]].flat().slice(-50)
  }
  const general: BootValue[] = applyWrites(
    [key, alias],
    findInFiles(key, setting, files) ?? findInFiles(alias, setting, files) ?? { key, value: initial },
  )
  if (ofInterface === undefined) return general
  // An interface inherits the default when it appears.
  const inherited =
    findInFiles(ofInterface, setting, files) ?? findInFiles(key.replace('/all/', '/default/'), setting, files)
  const values: BootValue[] = applyWrites([ofInterface], { value: initial, ...inherited, key: ofInterface })
  // The larger of the values for all interfaces and for this one counts.
  return general.flatMap(one => values.map(other => (Number(other.value) > Number(one.value) ? other : one)))
}

/** Returns the value that these files of sysctl.d give to a key, or undefined if they give it no number. */
function findInFiles(
  key: string,
  { initial }: Sysctl,
  files: readonly SysctlAssignment[],
): BootValue | undefined {
  const { value: written = '', place } = findAssignment(key, files, matches) ?? {}
  const value = readNumbers(written, initial.split(' ').length)
  return value === undefined ? undefined : { key, value, place }
}

/** A setting of the kernel that the cluster depends on. */
interface Sysctl {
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

async function listSettings(roles: Roles, boot: Boot): Promise<Sysctl[]> {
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
