/** Attaches the results of repeated health checks to their real servers, and describes why they fail. */

import { formatService, parseEndpoint } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { thisHost } from '@lvs/host/findings'
import type { FailedVerdict, FailureCause } from '@lvs/host/keepalived'
import { count, joinPhrases, type Phrase, plural, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listPhrases, thisDirector } from '#core/phrase.ts'
import { hasQuorum, isFailed, type ServerPair, type ServiceDrift } from '#shared/drift/compare.ts'
import { type HealthFact, hasOtherRole } from '#shared/drift/facts.ts'
import { nameServers } from '../../names.ts'
import type { HealthValues } from '../rules.ts'

/**
 * Adds the repeated health checks to the real servers that they belong to.
 * A server that only fails a check for a role becomes a `standby`, as long as other real servers serve the clients.
 */
export function attachHealth(
  services: readonly ServiceDrift[],
  health: readonly HealthFact[] = [],
): readonly ServiceDrift[] {
  if (health.length === 0) return services
  // A firewall mark has no port, so the port of its health check is only named if nothing else fails.
  const isMark = ({ service }: HealthFact) => service.startsWith('FWM')
  const isAlone = health.every(fact => isMark(fact) || fact.verdict.result !== 'failed')
  const shown = health.map(fact => (isMark(fact) && !isAlone ? { ...fact, port: undefined } : fact))
  const running = new Set(
    health.flatMap(fact => (fact.verdict.result === 'passed' && !fact.elsewhere ? addressOf(fact) : [])),
  )
  const facts = new Map(shown.map(fact => [`${fact.service} ${fact.server}`, refineFailure(fact, running)]))
  return services.map(drift => {
    const service = formatService(drift.expected.service)
    const pairs = drift.pairs.map(pair => ({
      ...pair,
      health: facts.get(`${service} ${pair.expected.name}`),
    }))
    const isServed = hasQuorum(drift) && !drift.sorry?.weight
    return { ...drift, pairs: isServed ? pairs.map(markStandby) : pairs }
  })
}

function markStandby(pair: ServerPair): ServerPair {
  if (!isFailed(pair) || pair.health === undefined || !hasOtherRole(pair.health)) return pair
  const differences = pair.differences.filter(
    ({ rule }) => rule !== 'real-server-missing' && rule !== 'real-server-inhibited',
  )
  return { ...pair, status: 'standby', differences }
}

function addressOf({ server }: HealthFact): string {
  return parseEndpoint(server)?.host ?? server
}

/**
 * Refines a failed health check.
 * A proven cause rules out a mistake in the health check, and another passed check rules out that the host is down.
 */
function refineFailure(fact: HealthFact, running: ReadonlySet<string>): HealthFact {
  if (fact.verdict.result !== 'failed') return fact
  if (isNetworkCause(fact.verdict.cause)) return { ...fact, client: undefined }
  return running.has(addressOf(fact)) ? { ...fact, passesOthers: true } : fact
}

export function failureOf({ health }: ServerPair): FailedVerdict | undefined {
  return health?.verdict.result === 'failed' ? health.verdict : undefined
}

export function isPassing({ health }: ServerPair): boolean {
  return health?.verdict.result === 'passed'
}

/** True if this host is why the connection fails: its firewall, its routes or its ports. */
export function isOwnFault(pair: ServerPair): boolean {
  return failureOf(pair)?.kind === 'denied'
}

/** Why a health check fails. Real servers with equal reasons are reported together. */
interface FailureReason
  extends Pick<FailedVerdict, 'kind' | 'cause' | 'text' | 'expected'>,
    Pick<HealthFact, 'port' | 'elsewhere'> {
  readonly answersArp?: boolean
}

function reasonOf(pair: ServerPair): FailureReason | undefined {
  const verdict = failureOf(pair)
  if (verdict === undefined) return undefined
  const { kind, cause, text, expected } = verdict
  const { port, elsewhere, answersArp = false, answersOthers } = pair.health ?? {}
  const reason = { kind, cause, text, expected }
  if (elsewhere !== undefined) return { ...reason, elsewhere }
  // The URL in the hint has the port of a page.
  const hasPort = kind !== 'answer' && cause !== 'no-host'
  return { ...reason, port: hasPort ? port : undefined, answersArp: answersArp && !answersOthers }
}

function groupByReason(pairs: readonly ServerPair[]): [FailureReason, readonly ServerPair[]][] {
  return groupAlike(pairs, pair => JSON.stringify(reasonOf(pair) ?? null)).flatMap(same => {
    const reason = reasonOf(same[0])
    return reason === undefined ? [] : [[reason, same]]
  })
}

/** Returns the one reason why all these real servers fail; undefined if there are several, or if one is unknown. */
export function findCommonReason(pairs: readonly ServerPair[]): FailureReason | undefined {
  const [[reason, same] = []] = groupByReason(pairs)
  return same?.length === pairs.length ? reason : undefined
}

const prepositions: Readonly<Partial<Record<FailureCause, string>>> = {
  silent: 'from',
  'no-ping': 'from',
  'closed-port': 'by',
  page: 'on',
}

/**
 * `/health answers 404, expected 200`, `connection refused`
 * @param servers inserted where the sentence needs them: `/health answers 404 on all 4 real servers, expected 200`
 */
export function describeReason(
  { kind, cause, text, expected, port, elsewhere, answersArp }: FailureReason,
  servers?: Phrase,
): Phrase {
  const expectation = expected === undefined ? '' : `, expected ${expected}`
  // With connect_ip, the real server itself may be well.
  if (elsewhere !== undefined) {
    const whose = servers === undefined ? 'its health check' : say`the health check of ${servers}`
    return say`${whose} asks ${elsewhere}: ${text}${expectation}`
  }
  const rest = `${port === undefined ? '' : ` on port ${port}`}${expectation}${answersArp ? ', although ARP is answered' : ''}`
  if (servers === undefined) return text + rest
  if (cause === 'no-own-route') return say`${thisHost} has no route to ${servers} (network unreachable)`
  if (cause === 'no-route-at-router') return say`a router has no route to ${servers}`
  if (cause === 'no-host')
    return say`no host answers ARP or NDP for ${servers}: switched off, or not in this VLAN`
  const preposition = kind === 'answer' ? 'on' : cause && prepositions[cause]
  return preposition === undefined
    ? say`${text}${rest} (${servers})`
    : say`${text} ${preposition} ${servers}${rest}`
}

/**
 * Lists the first reasons of several health checks; undefined if none is known.
 * If this host cannot connect, that explains the others.
 */
export function listReasons(pairs: readonly ServerPair[]): Phrase | undefined {
  const pair = pairs.find(isOwnFault)
  const reasons = groupByReason(pair === undefined ? pairs : [pair]).map(([reason]) => describeReason(reason))
  if (reasons.length === 0) return undefined
  return reasons.length > 3 ? listPhrases(reasons, 2) : joinPhrases(reasons, ', ')
}

/**
 * A sentence for each reason, with the real servers that have it: `no answer from 192.0.2.21:80`.
 * @param all how many real servers there are
 * @param isHost the sentence names them by their addresses alone
 */
export function describeCauses(failed: readonly ServerPair[], all: number, isHost: boolean): Phrase[] {
  return groupByReason(failed).map(([reason, same]) => {
    const names = nameServers(same, isHost)
    const servers = names.length === all && all > 2 ? `all ${count(all, 'real server')}` : listPhrases(names)
    const text = describeReason(reason, servers)
    const reached = nameServers(
      same.filter(({ health }) => health?.answersOthers),
      isHost,
    )
    const whom = reached.length < names.length ? listPhrases(reached) : plural(names.length, 'it', 'them')
    if (reached.length > 0) return say`${text}, although the other director reaches ${whom}`
    if (!same.every(({ health }) => health?.ignoresPing)) return text
    return say`${text}, so probably a firewall or a route blocks ${thisDirector}`
  })
}

/** What the table and the repeated health checks show about some real servers. */
export function valuesOf(pairs: readonly ServerPair[]): HealthValues {
  const tally = (test: (pair: ServerPair) => unknown) => pairs.filter(test).length || undefined
  const failures = pairs.flatMap(pair => failureOf(pair) ?? [])
  const list = (of: (failure: FailedVerdict) => string | number | undefined) =>
    uniq(failures.flatMap(failure => of(failure) ?? []))
      .slice(0, 10)
      .join() || undefined
  return {
    missing: tally(({ status }) => status === 'missing'),
    weightless: tally(({ found }) => found?.weight === 0),
    passing: tally(isPassing),
    failure: list(({ kind, cause, code }) => cause ?? code ?? kind),
    httpStatus: list(({ status }) => status),
    checkDiffers: pairs.find(({ health }) => health?.client)?.health?.client?.differences.join(),
    reachedByOtherDirector: tally(({ health }) => health?.answersOthers),
  }
}

/**
 * True if the cause is in the network.
 * A client may then get through by chance, so its success does not prove the health check wrong.
 */
function isNetworkCause(cause: string | undefined): boolean {
  return /^(?:no-host|several-hosts|misdelivered|no-own-route|no-route-at-router)$/.test(cause ?? '')
}
