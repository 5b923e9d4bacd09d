/** Small trees for tests. */
import type { Defect } from '../../lib/balancers/pools/defect.ts'
import { markBackups, type Pool, type Server } from '../../lib/balancers/pools/tree.ts'

export const dead = (defect: Defect = { kind: 'refused' }, seconds?: number): Partial<Server> => ({
  inUse: 'no',
  whyUnused: 'failed',
  alive: 'no',
  defect,
  seconds,
})
export const paused = (whyUnused: 'maintenance' | 'draining'): Partial<Server> => ({
  inUse: 'no',
  whyUnused,
  alive: 'unknown',
})
export const leader: Partial<Server> = { role: 'leader' }
export const follower: Partial<Server> = { inUse: 'no', whyUnused: 'other role', role: 'follower' }

/** Its servers are NAME1 at 192.0.2.21:80, NAME2 at 192.0.2.22:80, and so on. Each works, unless it says otherwise. */
export function makePool(
  name: string,
  services: readonly string[],
  servers: readonly Partial<Server>[],
  more: Partial<Pool> = {},
): Pool {
  const usual = { inUse: 'yes', alive: 'yes', role: 'none' } as const
  return markBackups({
    name,
    services,
    needs: servers.some(({ role }) => role) ? 'leader' : 'any',
    servers: servers.map((each, at) => ({
      name: `${name}${at + 1}`,
      address: `192.0.2.2${at + 1}:80`,
      ...usual,
      ...each,
    })),
    ...more,
  })
}
