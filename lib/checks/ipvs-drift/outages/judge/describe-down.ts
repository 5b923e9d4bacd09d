import { joinPhrases, type Phrase, say } from '../../../../core/phrase.ts'
import { count } from '../../../../core/text.ts'
import { countUp, type ServerPair, type ServiceDrift } from '../../compare/compare.ts'
import type { FailedHosts } from '../../health/judge/failed-hosts.ts'
import { describeCauses, failureOf, isPassing } from '../../health/judge/reasons.ts'
import { hostOf, nameServers, nameService, placeOf, serversWithVerb } from '../../names.ts'

/**
 * `/health answers 404 on all 4 real servers, expected 200`, or what the table shows if the cause is unknown:
 * `192.0.2.11:80 is missing, 192.0.2.12:80 and 192.0.2.13:80 have weight 0`, `192.0.2.11 is down`
 * @param all how many real servers there are
 * @param isJoined they are real servers of several virtual servers, so the sentence names their hosts
 */
export function describeDown(
  pairs: readonly ServerPair[],
  hosts: FailedHosts,
  all: number,
  isJoined = false,
): Phrase {
  const causes = describeCauses(pairs.filter(failureOf), all, isJoined)
  const others = pairs.filter(pair => failureOf(pair) === undefined)
  const states = others.length === 0 ? [] : [describeStates(others, hosts, isJoined)]
  return joinPhrases([...causes, ...states], '; ')
}

const states = {
  missing: ['is', 'are', 'missing'],
  missingButPassing: ['is', 'are', 'missing although the health check passes'],
  down: ['is', 'are', 'down'],
  weightless: ['has', 'have', 'weight 0'],
  weightlessButPassing: ['has', 'have', 'weight 0 although the health check passes'],
  drained: ['has', 'have', 'weight 0 as configured'],
} as const

function describeStates(pairs: readonly ServerPair[], hosts: FailedHosts, isJoined: boolean): Phrase {
  const alike = Map.groupBy(pairs, (pair): keyof typeof states => {
    const { isDown = false, isSpread = false } = hosts.get(hostOf(pair)) ?? {}
    const state = pair.status === 'missing' ? 'missing' : 'weightless'
    if (isPassing(pair)) return `${state}ButPassing`
    if (isDown && (isSpread || isJoined)) return 'down'
    return pair.status === 'drained' ? 'drained' : state
  })
  const parts = [...alike].map(([state, same]) => {
    const [one, several, rest] = states[state]
    return say`${serversWithVerb(nameServers(same, isJoined || state === 'down'), one, several)} ${rest}`
  })
  return joinPhrases(parts, ', ')
}

const descriptions: Readonly<Record<ServerPair['status'], string>> = {
  up: 'up',
  drained: 'drained as configured',
  inhibited: 'inhibited by its health check',
  weightless: 'drained by hand',
  missing: 'missing',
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

/** Lines for -v about a virtual server, and about its real servers if one of them has a problem. */
export function describeService(drift: ServiceDrift): string[] {
  const { expected, found, pairs } = drift
  const { block, service, servers } = expected
  const timeout = block.persistence?.timeout
  const facts = [
    `${countUp(drift)} of ${count(servers.length, 'real server')} up`,
    ...(found === undefined ? ['missing'] : [found.scheduler]),
    ...new Set(pairs.flatMap(pair => pair.found?.forward ?? [])),
    ...(found?.persistence === undefined || timeout === undefined ? [] : [`persistent for ${timeout} s`]),
    ...(block.haSuspend ? ['checked only while its VIP is on this host (ha_suspend)'] : []),
  ]
  const isFine = pairs.every(({ differences }) => differences.length === 0)
  return [`${nameService(service)}: ${facts.join(', ')}`, ...(isFine ? [] : pairs.map(describePair))]
}
