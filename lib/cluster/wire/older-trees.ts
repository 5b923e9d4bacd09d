/**
 * Converts the proxy pools that agents send.
 * Agents before 0.12.0 send one word and a sentence for each server, and only this file infers the observations from them.
 */

import {
  type Defect,
  defectKinds,
  describeDefect,
  markBackups,
  type Pool,
  type Server,
  type Tree,
} from '@lvs/checks/balancers'
import type { HostView, Report } from './answer.ts'
import type { SentProgram } from './program.ts'

type SentPool = SentProgram['pools'][number]

/** Returns the pools and websites of a program, from an agent of any version. `reports` are those of its director. */
export function readTree({ name, pools, websites }: SentProgram, reports: readonly Report[] = []): Tree {
  // Such an agent calls a server up if it accepts a connection.
  const isBlind: boolean = reports.some(({ unchecked = [] }) =>
    unchecked.some(({ subject }) => subject === `the health checks of ${name}`),
  )
  const routes = Map.groupBy(
    websites === undefined ? pools.flatMap(pool => pool.services.map(key => ({ key, pool: pool.name }))) : [],
    ({ key }) => key,
  )
  return {
    pools: pools.map(pool => readPool(pool, name === 'nginx', isBlind)),
    websites:
      websites ??
      [...routes].map(([key, own]) => ({
        names: [],
        services: [key],
        routes: own.map(({ pool }) => ({ pool })),
      })),
  }
}

function readPool(
  { choosesRole, needs, ...pool }: SentPool,
  usesAllBackups: boolean,
  isBlind: boolean,
): Pool {
  const hasSeveral: boolean = pool.servers.filter(({ state }) => state === 'up').length > 1
  const own: Pool['needs'] = needs ?? (choosesRole ? (hasSeveral ? 'follower' : 'leader') : 'any')
  const servers = pool.servers.map(({ state, reason, inUse, alive, role, ...server }): Server => {
    const sent = inUse && alive && role && { inUse, alive, role }
    return { ...server, ...(sent ?? inferObservations(state, reason, own, server.isUnchecked, isBlind)) }
  })
  if (needs !== undefined) return { ...pool, needs, servers }
  return markBackups({ ...pool, needs: own, servers, usesAllBackups: usesAllBackups || undefined })
}

function inferObservations(
  state: SentPool['servers'][number]['state'],
  reason: string | undefined,
  needs: Pool['needs'],
  isUnchecked: true | undefined,
  isBlind: boolean,
): Pick<Server, 'inUse' | 'whyUnused' | 'alive' | 'defect' | 'role'> {
  const role = needs === 'any' ? 'none' : 'unknown'
  switch (state) {
    case 'up':
      return isBlind
        ? { inUse: 'unknown', alive: 'yes', role }
        : { inUse: 'yes', alive: 'yes', role: needs === 'any' ? 'none' : needs }
    case 'down':
      return {
        ...(isUnchecked ? { inUse: 'yes' } : { inUse: 'no', whyUnused: 'failed' }),
        alive: 'no',
        defect: readDefect(reason ?? ''),
        role,
      }
    case 'standby':
      // Such an agent has not connected to it.
      return {
        inUse: 'no',
        whyUnused: 'other role',
        alive: 'unknown',
        role: needs === 'leader' ? 'follower' : 'unknown',
      }
    case 'maintenance':
    case 'draining':
      return { inUse: 'no', whyUnused: state, alive: 'unknown', role }
    default:
      return { inUse: 'unknown', alive: 'unknown', role }
  }
}

/** Parses the sentence of an older agent back to a defect. describeDefect() still has the words of these agents. */
function readDefect(reason: string): Defect {
  const [, number, more] = /^the health check gets (?:status|error) (\d+)(?:, (.*))?$/.exec(reason) ?? []
  const detail: string | undefined = more ?? /^[^(]* \((.*)\)$/.exec(reason)?.[1]
  const code: number | undefined = number === undefined ? undefined : Number(number)
  const known = defectKinds
    .map(kind => ({ kind, code, detail }))
    .find(each => describeDefect(each) === reason)
  return known ?? { kind: 'no connection', detail: reason }
}

/** The programs that serve clients on these hosts. */
export function listPrograms(views: readonly HostView[]): SentProgram[] {
  return views.flatMap(({ programs = [] }) => programs)
}

/** The pools of all these programs. */
export function listPools(views: readonly HostView[]): Pool[] {
  return listPrograms(views).flatMap(program => readTree(program).pools)
}
