/** keepalived takes the VIPs back as soon as an interface works. But the kernel does not restore the routes and IPv6 addresses. */

import { type Action, daemon, fix, runAfter } from '#core/action.ts'
import { type DirectorView, isWorking } from './director-view.ts'

/** No instance has a VIP or could take one, so a stop of keepalived cuts off nobody. A container may lack a command for it. */
export function canStopSafely({ instances, facts }: DirectorView): boolean {
  return !facts.manager?.isContainer && instances.every(each => each.role === 'BACKUP' && !isWorking(each))
}

/** @param lost what the interface has lost: `the routes of eth0` */
export function reviveWhileStopped(command: string, lost: string): [revive: Action, restore: Action] {
  return [
    fix('Keep the VIPs away during the repair', [daemon.planned('stop'), command]),
    runAfter(`Restore ${lost} if they are missing, then`, daemon.start),
  ]
}
