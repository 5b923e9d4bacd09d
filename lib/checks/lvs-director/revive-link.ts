/**
 * Builds the hints that bring an interface back while keepalived is stopped. keepalived takes the VIPs back as soon as an
 * interface works, but the kernel does not restore its routes and IPv6 addresses.
 */

import { type Action, daemon, fix, runAfter } from '@lvs/host/findings'
import { type DirectorView, isWorking } from './director-view.ts'

/**
 * True if no instance has a VIP or could take one, so that stopping keepalived cuts off nobody.
 * The role BACKUP only means that the VIPs are absent. False in a container, which may lack a command to stop keepalived.
 */
export function canStopSafely({ instances, facts }: DirectorView): boolean {
  return (
    !facts.manager?.isContainer &&
    instances.every(instance => instance.role === 'BACKUP' && !isWorking(instance))
  )
}

/**
 * Returns the actions that stop keepalived, repair an interface, and start keepalived again.
 * @param lost what the interface has lost: `the routes of eth0`
 */
export function reviveWhileStopped(command: string, lost: string): [revive: Action, restore: Action] {
  return [
    fix('Keep the VIPs away during the repair', [daemon.planned('stop'), command]),
    runAfter(`Restore ${lost} if they are missing, then`, daemon.start),
  ]
}
