import { fix } from '@lvs/host/findings'
import { quoteWord } from '@lvs/plugin/text'
import { haproxy } from './haproxy/balancer.ts'
import { ipvs } from './ipvs/balancer.ts'
import { nginx } from './nginx/balancer.ts'
import type { Balancer } from './pools/balancer.ts'
import type { OwnProgram } from './pools/program.ts'

/** All known balancers. A new one needs a directory, and a place in this list. */
export const balancers: readonly Balancer[] = [ipvs, haproxy, nginx]

/** Returns the balancer with this name, or a generic one, because a later agent may know more balancers. */
export function findBalancer(name: string): Balancer {
  return (
    balancers.find(balancer => balancer.name === name) ?? {
      name,
      noun: 'backend',
      switchServers: ({ to, directors, subject }) =>
        to === 'maintenance'
          ? undefined
          : fix(`On ${directors}, ${to === 'drain' ? 'drain' : 'bring back'} ${subject} in ${name}`),
    }
  )
}

/** The command that shows the last errors of a program. */
export function formatLogCommand({ name, unit }: Pick<OwnProgram, 'name' | 'unit'>): string | undefined {
  const { errorLog } = findBalancer(name)
  return errorLog === undefined ? unit && `journalctl -n 30 -u ${quoteWord(unit)}` : `tail ${errorLog}`
}
