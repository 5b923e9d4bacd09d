/** Some rules only see a setting on the director that has the clients. Without the same fix on its standby, the next failover brings the fault back. */

import { neighbourRemoval } from '../../../../checks/kernel/commands.ts'
import type { Fault } from '../../fault.ts'
import type { Context } from '../context.ts'
import type { Suspect } from './ranking.ts'

/** Adds the cause for each other director that has the change which its fix undoes. */
export function addStandbys(fault: Fault, change: Suspect | undefined, context: Context): Fault {
  const { cause, alike } = fault
  const { findDirector, problems, services, index } = context
  const [step] = cause.actions
  if (change?.found !== 'changed' || !change.hosts.includes(cause.host) || !findDirector(cause.host))
    return fault
  if (step?.kind !== 'fix' || !isUndoneBy(change, step.command ?? '')) return fault
  const standbys: string[] = change.hosts.filter(
    name =>
      findDirector(name)?.isActive === false &&
      !problems.some(({ host, rule }) => host === name && rule === cause.rule) &&
      // A real server may need other settings for ARP.
      !services.some(each => each.scheduler !== undefined && index.serversOf(each).includes(name)),
  )
  return { ...fault, alike: [...alike, ...standbys.map(host => ({ ...cause, host }))] }
}

function isUndoneBy({ kind, name, within, before, after = '' }: Suspect, command: string): boolean {
  if (kind === 'sysctl') return command.split(' ').includes(`${name}=${before}`)
  if (kind === 'link') return name === 'ARP' && command === `ip link set ${within[0]} arp ${before}`
  const [, address, device = ''] = /^permanent neighbour (\S+) dev (\S+)/.exec(`${name} ${after}`) ?? []
  return address !== undefined && before === undefined && command === neighbourRemoval(address, device)
}
