/** Builds the summary of check_ipvs_drift, and its overview of the IPVS table for -v. */

import { group, state } from '@lvs/plugin'
import { count } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import type { Finding } from '#findings.ts'
import { countUp, isAsConfigured, type ServerPair, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import { countServers } from './metrics.ts'
import { describeUp, nameService, placeOf } from './names.ts'

/**
 * The result of the check: its problems, and an overview of the table for -v.
 * @param config undefined if the check has judged the table alone
 */
export function summarize(
  services: readonly ServiceDrift[],
  findings: readonly Finding[],
  config: string | undefined,
  table: TableFacts,
): Finding {
  const source = describeSource(table)
  const servers = sumBy(services, countServers)
  const all = `${count(services.length, 'virtual server')} with ${count(servers, 'real server')}`
  const overview = services.flatMap(describeService)
  const details = [source, ...overview]
  const [only] = findings
  const good: string =
    config === undefined
      ? `each virtual server has a usable real server: ${all}, according to the IPVS table alone`
      : `the IPVS table matches ${config}: ${all}`
  if (only === undefined) return state('OK', good, { details })
  if (findings.length === 1 && only.state !== 'OK') return { ...only, details }
  const same = `${services.filter(isAsConfigured).length} of ${count(services.length, 'virtual server')}`
  const rest = state('OK', `${same} ${config === undefined ? 'without a problem' : 'as configured'}`, {
    details: overview,
  })
  const up: string =
    servers === 0 ? '' : `, ${sumBy(services, countUp)} of ${count(servers, 'real server')} up`
  const text = `${count(services.length, 'virtual server')} in ${config ?? 'the IPVS table'}${up}`
  return group(text, services.length === 0 ? findings : [...findings, rest], { details: [source] })
}

function describeSource({ pid, source, from, services }: TableFacts): string {
  const isPartial = services.some(({ flags }) => flags === undefined)
  const lack = isPartial
    ? '. It shows no tunnel types, thresholds, scheduler flags or persistence engines'
    : ''
  const whose =
    pid === undefined || source !== 'proc' ? '' : ` (network namespace of keepalived, process ${pid})`
  return `the table was read from ${from}${whose}${lack}`
}

const descriptions: Readonly<Record<ServerPair['status'], string>> = {
  up: 'up',
  drained: 'drained as configured',
  inhibited: 'inhibited by its health check',
  weightless: 'drained by hand',
  missing: 'missing',
  standby: 'a standby: its health check asks for another role',
  suspended: 'not checked yet',
}

/** A line for -v about a real server. */
function describePair({ expected, found, status }: ServerPair): string {
  const text = `  ${expected.name} is ${descriptions[status]}`
  if (found === undefined) return `${text}, configured at ${placeOf(expected.real.mark)}`
  const { active, inactive = 0, forward, weight } = found
  const connections = active === undefined ? '' : `, ${active} active and ${inactive} inactive connections`
  return `${text}, ${forward}, weight ${weight}${connections}`
}

/** Lines for -v about a virtual server, and about its real servers if one of them has a problem or is a standby. */
function describeService(drift: ServiceDrift): string[] {
  const { expected, found, pairs } = drift
  const { block, service } = expected
  const timeout = block.persistence?.timeout
  const facts = [
    describeUp(drift),
    found?.scheduler ?? 'missing',
    ...new Set(pairs.flatMap(pair => pair.found?.forward ?? [])),
    ...(found?.persistence === undefined || !timeout ? [] : [`persistent for ${timeout} s`]),
    ...(block.haSuspend ? ['checked only while its VIP is on this host (ha_suspend)'] : []),
  ]
  const isFine = pairs.every(({ differences, status }) => differences.length === 0 && status !== 'standby')
  return [`${nameService(service)}: ${facts.join(', ')}`, ...(isFine ? [] : pairs.map(describePair))]
}
