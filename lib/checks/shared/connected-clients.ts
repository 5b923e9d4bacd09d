/** A setting only implies that clients fail. Clients that have connected during the check outrank it. */

import { count, joinWords } from '@lvs/plugin/text'
import { sumOf } from '#core/lists.ts'
import type { Impact, Rules } from '#core/rule.ts'
import type { Finding } from '#findings.ts'

/** Connections from other hosts that have begun during the check, and have got an answer. Plain JSON. */
export interface Connected {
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

/** Milliseconds between two looks. An older connection may have begun before the fault. */
export const watchingTime: number = 1_500

/** The kernel may skip an old connection while it lists them, and then this one seems to be new. */
const enough: number = 3

/** The case of each rule whose claim connections can contradict. */
export const ifClientsConnect = 'if clients connect'

/** How connections contradict a problem. */
export interface Contradiction {
  /** Each of these things that the problem is about needs a connection. */
  readonly of: 'services' | 'vips' | 'realServers'
  /** Only connections with this forwarding method count. */
  readonly method?: string
  /** What remains true, after "although". */
  readonly although: string
}

/**
 * Replaces each claim that connections contradict. Other clients may take another way, so most problems remain a WARNING.
 * @param findContradiction undefined for a problem that no connection can contradict
 */
export function believeClients(
  findings: readonly Finding[],
  connected: readonly Connected[] = [],
  rules: Rules,
  findContradiction: (finding: Finding) => Contradiction | undefined,
): Finding[] {
  return findings.map(finding => {
    const level = rules[finding.rule ?? '']?.cases?.[ifClientsConnect]
    const contradiction =
      level === undefined || finding.state === 'OK' ? undefined : findContradiction(finding)
    const witnesses: Connected[] = contradiction ? selectWitnesses(finding, contradiction, connected) : []
    const total: number = sumOf(witnesses, each => each.connections)
    if (level === undefined || total < enough) return finding
    const endpoints: string = joinWords([...new Set(witnesses.map(({ endpoint }) => endpoint))], 2)
    const clients: Impact = level === 'advice' ? 'nothing yet' : 'unknown'
    return {
      ...finding,
      ...(level === 'advice' ? { state: 'OK', advice: true } : { state: level }),
      text: `clients connect to ${endpoints}, although ${contradiction?.although}`,
      clients,
      details: [
        ...finding.details,
        `${count(total, 'connection')} began during the check, and got an answer`,
      ],
    }
  })
}

/** Empty unless there is one for each subject of the problem. */
function selectWitnesses(
  { about = {} }: Finding,
  { of, method }: Contradiction,
  connected: readonly Connected[],
): Connected[] {
  const namesOf = (each: Connected) => ({
    services: each.services,
    vips: [each.vip],
    realServers: [each.realServer ?? ''],
  })
  const witnesses: Connected[] = connected.filter(
    each =>
      (method ?? each.method) === each.method && namesOf(each)[of].some(name => about[of]?.includes(name)),
  )
  return [of, 'realServers' as const].every(key =>
    new Set(about[key]).isSubsetOf(new Set(witnesses.flatMap(each => namesOf(each)[key]))),
  )
    ? witnesses
    : []
}

/** The words for a rule of the packet filter, in both checks that read it. */
export function contradictFilter({ values }: Finding): Contradiction {
  const rule: string = values?.filterRule === undefined ? '' : ` (${values.filterRule})`
  return { of: 'services', although: `the firewall seems to stop them${rule}` }
}
