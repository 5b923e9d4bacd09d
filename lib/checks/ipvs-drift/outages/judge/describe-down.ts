import { joinPhrases, type Phrase, say } from '@lvs/plugin/text'
import type { ServerPair } from '../../compare/compare.ts'
import type { FailedHosts } from '../../health/judge/failed-hosts.ts'
import { describeCauses, failureOf, isPassing } from '../../health/judge/reasons.ts'
import { hostOf, nameServers, serversWithVerb } from '../../names.ts'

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
