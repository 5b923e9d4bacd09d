/** Commands and hints about kernel settings, links and routes that several checks share. */

import { familyOf } from '@lvs/host/addresses'
import {
  type Action,
  type Command,
  changedAddresses,
  daemon,
  disruptiveStep,
  fix,
  inspect,
} from '@lvs/host/findings'
import { sysctlName } from '@lvs/host/network'
import { quoteWord } from '@lvs/plugin/text'
import { commandToSet, keepSysctls, type SysctlSetting } from './persistent-fixes.ts'

export function largerConntrack(limit: number): SysctlSetting {
  return ['net.netfilter.nf_conntrack_max', limit * 2]
}

export const listConntrack: Action = inspect('Find out what fills it', 'conntrack -L')

/** Returns the rp_filter setting that accepts packets whose sender has any route. */
export function looseRpFilter(link: string): SysctlSetting {
  return [sysctlName(4, link, 'rp_filter'), 2]
}

/** The sysctls with which a real server neither answers ARP for a VIP on lo, nor announces it. */
export const quietArp: readonly SysctlSetting[] = [
  ['net.ipv4.conf.all.arp_ignore', 1],
  ['net.ipv4.conf.all.arp_announce', 2],
]

export function neighbourRemoval(address: string, link: string): string {
  return `ip neigh del ${address} dev ${quoteWord(link)}`
}

export function linkRaising(link: string): string {
  return `ip link set ${quoteWord(link)} up`
}

/**
 * The hint to restore routes and IPv6 addresses.
 * The kernel removes them when a link goes down, and only some network managers add them again.
 */
export const restoreRoutes: Action = fix('Then restore its routes and IPv6 addresses if they are missing')

export function mtuReset(link: string): string {
  return `ip link set ${quoteWord(link)} mtu 1500`
}

/** Returns the `ip` command for the family of an address. */
export function ipFor(address: string): string {
  return familyOf(address) === 6 ? 'ip -6' : 'ip'
}

/** The command that shows the two things that SNAT of IPVS needs: net.ipv4.vs.conntrack = 1, and a rule. */
export const showSnat: string = 'sysctl net.ipv4.vs.conntrack; iptables -t nat -S POSTROUTING'

/** A command that deletes a route, with the warning about its users. */
export function cuttingRoute(command: string): Command {
  return disruptiveStep(command, 'any service that needs this route')
}

export function checkCable(command: string): Action {
  return inspect('Check the cable and the switch port', command)
}

/**
 * Returns the fix that sets ip_nonlocal_bind, so that a program can listen on a VIP that its host lacks.
 * `start` is the command that starts the program, if it is known.
 */
export function adviseNonlocalBind(vips: readonly string[], start: string | undefined): Action {
  const settings = [...new Set(vips.map(familyOf))].map(
    (family): SysctlSetting => [`net.ipv${family}.ip_nonlocal_bind`, 1],
  )
  const text: string = 'Let it listen on a VIP that the host does not have yet'
  const command: string = commandToSet(settings)
  const action =
    start === undefined ? fix(`${text}, then start it`, command) : fix(text, `${command}; ${start}`)
  return keepSysctls(action, settings)
}

export const restoreTable: Action = fix(
  'Restart keepalived, because a reload does not restore the table',
  daemon.restart,
)

export const checkTableOwner: Action = inspect('Check the program that fills the table, such as ldirectord')

/**
 * Returns the fix for something that a file names, but a host lacks. Nothing shows which of the two is wrong.
 * Restoring comes first, because an edit of a correct file ends the alarm and keeps the fault.
 */
export function restoreOr(lost: string, otherwise: string): Action {
  return fix(`Restore ${lost} if it was lost. Otherwise ${otherwise}`)
}

/** Marks an action with the addresses that its command adds, deletes or moves. */
export function changing(addresses: readonly string[], action: Action): Action {
  return { ...action, [changedAddresses]: addresses }
}
