/**
 * Extends a fault to the standby directors. Some rules only see a setting on the director that has the clients.
 * Without the same fix on its standby, the next failover brings the fault back.
 */

import type { Fault } from '../../fault.ts'
import type { Problem } from '../../problem.ts'
import type { FaultContext } from '../context.ts'
import type { ListedSetting } from './inquiry.ts'

/** Repeats the cause of a fault for each standby that has the change which the fix undoes. */
export function addStandbys(fault: Fault, changes: readonly ListedSetting[], context: FaultContext): Fault {
  const { cause, alike } = fault
  const { findDirector, problems, services, index } = context
  const [step] = cause.actions
  const change = changes.find(each => isCause(each, cause))
  if (change?.found !== 'changed' || !change.hosts.includes(cause.host) || !findDirector(cause.host))
    return fault
  if (step?.kind !== 'fix') return fault
  const standbys: string[] = change.hosts.filter(
    name =>
      findDirector(name)?.isActive === false &&
      !problems.some(({ host, rule }) => host === name && rule === cause.rule) &&
      // Skip a director that is a real server too: it may need this setting for ARP.
      !services.some(service => service.scheduler !== undefined && index.serversOf(service).includes(name)),
  )
  return { ...fault, alike: [...alike, ...standbys.map(host => ({ ...cause, host }))] }
}

/**
 * True if the change is exactly the setting that the rule has found.
 * `values.cause` names that setting: the last part of a sysctl, `ARP off`, or `permanent ADDRESS`.
 */
function isCause({ kind, name, within, before }: ListedSetting, { values }: Problem): boolean {
  const { cause, interface: device } = values
  if (kind === 'sysctl') return ['all', device].some(each => name === `net.ipv4.conf.${each}.${cause}`)
  if (kind === 'link') return name === 'ARP' && cause === 'ARP off' && within[0] === device
  const [, address] = /^permanent neighbour (\S+)/.exec(name) ?? []
  return address !== undefined && before === undefined && cause === `permanent ${address}`
}
