import { addressesOf, hostPrefixLength } from '@lvs/host/addresses'
import {
  type Action,
  daemon,
  elsewhere,
  fix,
  type Hint,
  inspect,
  orElse,
  runAfter,
  runCommand,
  thisHost,
} from '@lvs/host/findings'
import { state } from '@lvs/plugin'
import { joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { keepVips } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { allowForChange, type DirectorView, type InstanceView, namesOf } from '../../director-view.ts'
import {
  describeLastRole,
  describeLocation,
  nameAddresses,
  removalCommand,
  repeatForVips,
} from '../../sentences.ts'
import type { MissingVip, OwnVips } from '../facts.ts'
import { report } from '../rules.ts'
import { heldVipsOf, type VipLocation } from '../vip-locations.ts'

const findRemover = inspect(
  'Find out what removed it',
  'journalctl -u systemd-networkd -u NetworkManager -n 50',
)

/**
 * Reports VIPs that are on this host although keepalived is not running.
 * A killed keepalived leaves them behind, and the other director takes them too.
 */
export function judgeLeftoverVips({ instances }: DirectorView): Finding[] {
  const locations = instances.flatMap(instance => instance.locations)
  const left = heldVipsOf(locations)
  if (left.length === 0) return []
  const text = say`keepalived is not running, but ${thisHost} still answers for ${nameAddresses(left)}`
  const vipOwners = instances.filter(instance => heldVipsOf(instance.locations).length > 0)
  const about = { instances: namesOf(vipOwners), vips: addressesOf(left) }
  const actions = [
    runCommand(daemon.start, 'Start keepalived'),
    orElse(fix('Remove the VIPs', removalCommand(left))),
  ]
  const details = locations.map(describeLocation)
  return [report('vip-bound-without-keepalived', text, { about, actions, details })]
}

/**
 * Compares the VIPs on this host with the role that the instance has according to the log (`lastRole`).
 * `role` only comes from the VIPs: MASTER if all are here, BACKUP if none is, otherwise `partly`.
 */
export function judgeVips(view: DirectorView, instance: InstanceView): Finding[] {
  const { expected, locations, role, lastRole } = instance
  const held = heldVipsOf(locations)
  const missing = locations.flatMap(({ vip, holding }) => (holding === undefined ? [vip] : []))
  const details = locations.map(describeLocation)
  const instances = [expected.name]
  const logged = lastRole && { role: lastRole.role, seconds: Math.round(lastRole.seconds) }
  if (lastRole !== undefined && lastRole.role !== 'MASTER') {
    if (held.length === 0) return []
    const text = say`${describeLastRole(expected.name, lastRole)}, but ${thisHost} still answers for ${nameAddresses(held)}`
    // keepalived removes its own VIPs when it starts, but not a copy on another interface or with another prefix length.
    const copies = heldVipsOf(locations.filter(location => isCopy(location, expected.interface)))
    const actions = copies.length > 0 ? [runCommand(removalCommand(copies))] : adviseRestart(view)
    const about = { instances, vips: addressesOf(held) }
    return [report('vip-bound-on-backup', text, { about, values: logged, actions, details })]
  }
  const about = { instances, vips: addressesOf(missing) }
  const actions = [...adviseRestart(view), findRemover].slice(0, 2)
  if (role === 'partly') {
    const text = `${expected.name} has only ${held.length} of its ${locations.length} VIPs: ${withVerb(about.vips)} missing`
    const values = { held: held.length, configured: locations.length }
    // If this director is BACKUP, the MASTER has the missing VIPs.
    const clients = lastRole === undefined ? 'unknown' : undefined
    const facts = { about, clients, values, actions, details } as const
    return [report('vip-partly-bound', ...allowForChange(view, text, facts))]
  }
  if (role === 'BACKUP' && lastRole !== undefined && instance.downInterfaces.length === 0) {
    const text = say`${describeLastRole(expected.name, lastRole)}, but ${withVerb(about.vips)} missing from ${thisHost}`
    return [report('vip-missing-on-master', text, { about, values: logged, actions })]
  }
  return []
}

/** Advises a restart. If keepalived.conf has a change that is not loaded, a check of it comes first: it may be unfinished. */
function adviseRestart({ loaded }: DirectorView): Hint {
  if (loaded !== 'no' && loaded !== 'soon') return [runCommand(daemon.restart)]
  return [
    inspect('Check the change of keepalived.conf that a restart would load', daemon.lint),
    runAfter('Then', daemon.restart),
  ]
}

/** True if the VIP is on another interface, or has another prefix length, than keepalived would give it. */
function isCopy({ vip, holding }: VipLocation, usual: string | undefined): boolean {
  const device: string | undefined = vip.device ?? usual
  const isElsewhere: boolean = device !== undefined && (holding?.interface ?? device) !== device
  const prefix: number = vip.prefix ?? hostPrefixLength(vip.address)
  return isElsewhere || (holding?.prefix ?? prefix) !== prefix
}

/** Reports IPv6 VIPs that the kernel has disabled because another host uses them (dadfailed). */
export function judgeDuplicates({ expected, locations }: InstanceView): Finding[] {
  const refused = heldVipsOf(locations).filter(({ dadFailed }) => dadFailed)
  const [first] = refused
  if (first === undefined) return []
  const device = first.interface ?? expected.interface ?? 'its interface'
  const text = `another host uses ${nameAddresses(refused)} of ${expected.name}, so the kernel disabled ${plural(refused.length, 'it', 'them')} on ${device} (dadfailed)`
  const interfaces = uniq(refused.map(vip => vip.interface ?? device))
  const about = { instances: [expected.name], vips: addressesOf(refused), interfaces }
  const actions = [
    inspect('Find that host', `ndisc6 ${first.address} ${quoteWord(device)}`),
    orElse(elsewhere(inspect('Run on the other director', `check_vip_conflict -H ${first.address}`))),
  ]
  return [report('vip-duplicate', text, { about, actions })]
}

/** Reports the VIPs of a director without VRRP. Such a director is never a standby, so it needs all VIPs. */
export function judgeOwnVips(view: DirectorView): Finding[] {
  const { ownVips, rivals } = view.facts
  // keepalived removes static_ipaddress when it ends.
  if (ownVips === undefined || view.absent) return []
  const { held, missing, hasQuorumScript } = ownVips
  if (missing.length === 0)
    return held.length === 0 ? [] : [state('OK', say`${thisHost} has ${nameVips(held)}, without VRRP`)]
  const vips: string[] = addressesOf(missing)
  if (rivals !== undefined) {
    const text = say`${thisHost} does not have ${nameVips(vips)}: not checked, because another keepalived may run VRRP`
    return [state('OK', text)]
  }
  const text = say`${plural(vips.length, 'VIP', 'VIPs')} ${withVerb(vips)} missing from ${thisHost}, which uses no VRRP: IPVS gets no packets for ${plural(vips.length, 'it', 'them')}`
  const facts = {
    about: { vips },
    values: { missing: vips.length },
    actions: adviseOnMissing(ownVips),
    ...(hasQuorumScript && { variant: 'quorum' as const }),
  }
  return [report('vip-missing', ...allowForChange(view, text, facts))]
}

function nameVips(vips: readonly string[]): string {
  return `${plural(vips.length, 'the VIP', 'the VIPs')} ${joinWords(vips)}`
}

function adviseOnMissing({ missing, hasQuorumScript }: OwnVips): Action[] {
  const onLoopback: string = commandToAdd(missing.map(({ address }) => ({ address })))
  // With the VIP, a director without real servers would attract clients again.
  if (hasQuorumScript)
    return [
      inspect('Check the real servers, because quorum_down may remove a VIP', 'check_ipvs_drift'),
      inspect('If they are up, check the script of quorum_up', 'check_keepalived_config'),
    ]
  if (missing.every(({ link }) => link === undefined)) return [keepVips(runCommand(onLoopback))]
  return [
    fix('If this is the only director, run', commandToAdd(missing)),
    orElse(keepVips(fix('If a router spreads the clients over several directors, run', onLoopback))),
  ]
}

function commandToAdd(vips: readonly MissingVip[]): string {
  return repeatForVips(vips, ({ link = 'lo' }, vip) => `ip addr add ${vip} dev ${quoteWord(link)}`)
}
