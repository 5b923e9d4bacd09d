/**
 * Corrects which director owns a floating address (one that a script moves). An agent takes its host for the owner of every
 * address that it has. That is wrong if the site file says that all directors have the address (`bound: all`), or none.
 */

import type { HostView, LocalService } from '#wire/answer.ts'
import { listFloatingStates } from '#wire/floating.ts'
import type { Snapshot } from '#wire/snapshot.ts'

/** The true role of one director, for one service on a floating address. */
export interface FloatingRole {
  readonly host: string
  readonly key: string
  readonly vip: string
  readonly port: number | undefined
  /** True if this director is MASTER, so it gets the clients. */
  readonly isHeld: boolean
  /** True if the address is on an interface. */
  readonly isBound: boolean
  /** The notify script of the instance, which may start the service only on the MASTER. */
  readonly script: string | undefined
  /** True if the agent reports the service as not started, because it waits for that script. */
  readonly isUnstarted: boolean
}

export function listFloatingRoles({ layout, views }: Snapshot): FloatingRole[] {
  return (layout.floating ?? []).flatMap(floating => {
    const { address: vip, bound } = floating
    if (bound === 'master') return []
    const services = layout.services.filter(service => service.vip === vip && service.scheduler === undefined)
    return listFloatingStates(floating, views).flatMap(({ host, instance, isHeld }) => {
      if (isHeld === undefined) return []
      const sockets: readonly LocalService[] = views.find(view => view.host === host)?.services ?? []
      const notify = instance.standing?.notify
      return services.map(({ key, port }) => ({
        host,
        key,
        vip,
        port,
        isHeld,
        isBound: bound === 'all',
        script: notify && `${notify.keyword} ${notify.program}`,
        isUnstarted: sockets.some(socket => socket.key === key && socket.socket === 'not started'),
      }))
    })
  })
}

/** Corrects the services in the view of an agent. Only on a standby with a notify script is a closed port `not started`. */
export function applyRoles(view: HostView, roles: readonly FloatingRole[]): HostView {
  const apply = (seen: LocalService): LocalService => {
    const role = roles.find(({ host, key }) => host === view.host && key === seen.key)
    if (role === undefined) return seen
    const { isHeld, script } = role
    if (seen.socket !== 'closed' && seen.socket !== 'not started') return { ...seen, isHeld }
    return { ...seen, isHeld, socket: script !== undefined && !isHeld ? 'not started' : 'closed' }
  }
  return { ...view, services: view.services?.map(apply) }
}
