/** Downgrades findings that infer from a setting that clients fail, if clients did connect during the check. */

import type { Impact, Refutation, Rules } from '@lvs/host/findings'
import { count, joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import { ifClientsConnect } from '#core/rule-defaults.ts'
import type { Finding } from '#findings.ts'

/** Connections from other hosts that began during the check, and got a response. Plain JSON. */
export interface ClientConnections {
  /** As formatService() writes them. A service with a firewall mark has two names. */
  readonly services: readonly string[]
  /** The address and port that the clients use. */
  readonly endpoint: string
  readonly vip: string
  /** Only on a director. */
  readonly realServer?: string
  readonly method?: string
  readonly connections: number
}

/**
 * Milliseconds between the two snapshots of the connections.
 * Only new connections count, because an older one may have begun before the fault.
 */
export const watchingTime: number = 1_500

/** The minimum number of new connections. The kernel may skip an old connection while it lists them, which then seems to be new. */
const minConnections: number = 3

/**
 * Replaces each finding that client connections contradict. Its rule must have `refutedBy`, and the case `ifClientsConnect`
 * with the new state. Other clients may take another path, so most problems remain a WARNING.
 */
export function downgradeIfClientsConnect(
  findings: readonly Finding[],
  connected: readonly ClientConnections[] = [],
  rules: Rules,
): Finding[] {
  return findings.map(finding => {
    const { cases, refutedBy } = rules[finding.rule ?? ''] ?? {}
    const level = cases?.[ifClientsConnect]
    if (level === undefined || refutedBy === undefined || finding.state === 'OK') return finding
    const values = { ...finding.values }
    // True if the finding claims that all clients of its subjects fail.
    const isTotal: boolean = finding.clients === 'all fail' || finding.about?.realServers !== undefined
    if (refutedBy.if?.(values, isTotal) === false) return finding
    const witnesses: ClientConnections[] = selectContradictingConnections(finding, refutedBy, connected)
    const total: number = sumBy(witnesses, witness => witness.connections)
    if (total < minConnections) return finding
    const endpoints: string = joinWords(uniq(witnesses.map(({ endpoint }) => endpoint)), 2)
    const clients: Impact = level === 'advice' ? 'nothing yet' : 'unknown'
    return {
      ...finding,
      ...(level === 'advice' ? { state: 'OK', advice: true } : { state: level }),
      text: `clients connect to ${endpoints}, although ${refutedBy.although(values)}`,
      clients,
      details: [
        ...finding.details,
        `${count(total, 'connection')} began during the check, and got an answer`,
      ],
    }
  })
}

/**
 * Returns the connections that contradict a problem, or none unless each of its subjects has one.
 * `of` is the kind of subject to match, and `method` the only forwarding method that counts.
 */
function selectContradictingConnections(
  { about = {} }: Finding,
  { of, method }: Refutation,
  connected: readonly ClientConnections[],
): ClientConnections[] {
  const namesOf = (each: ClientConnections) => ({
    services: each.services,
    vips: [each.vip],
    realServers: [each.realServer ?? ''],
  })
  const witnesses: ClientConnections[] = connected.filter(
    each =>
      (method ?? each.method) === each.method && namesOf(each)[of].some(name => about[of]?.includes(name)),
  )
  return [of, 'realServers' as const].every(key =>
    new Set(about[key]).isSubsetOf(new Set(witnesses.flatMap(witness => namesOf(witness)[key]))),
  )
    ? witnesses
    : []
}
