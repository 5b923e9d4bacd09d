/**
 * Tests whether a real server that fails its health check would still serve a client, to find mistakes in the health check
 * itself.
 */

import type { FailedVerdict } from '@lvs/host/keepalived'
import type { Checker, CheckerUrl } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { type CheckDifference, type ClientFact, hasOtherRole } from '#shared/drift/facts.ts'
import { type CheckCandidate, keyOf } from './choose-checks.ts'
import type { RepeatedCheckResult } from './contradiction.ts'

/** Makes a health check more like the request of a client, in one respect. */
type CheckChange = readonly [difference: CheckDifference, apply: (checker: Checker) => Checker]

/** The maximum number of failed health checks to examine. If more fail, they mostly have the same mistake. */
const limit = 8
/** Seconds for a request, unless it tests a longer timeout. */
const requestTimeoutSeconds = 2
/** Seconds that a client waits beyond connect_timeout. */
const extraTime = 3
/** Seconds that remain for the rest of the check. */
const reserve = 2

/**
 * Finds out whether real servers that keepalived has removed would serve a client. It repeats their failed health checks
 * with one change each, and with all changes. Returns the first request that succeeds, by keyOfClient().
 */
export async function requestAsClient(
  answers: readonly RepeatedCheckResult[],
  probes: Probes,
  deadline: Deadline,
): Promise<ReadonlyMap<string, ClientFact | undefined>> {
  // A replica also serves clients, but that is no reason to suspect a health check that tests for the primary.
  const failed = answers.filter(
    answer => !answer.candidate.isUp && !answer.candidate.asksRole && listTrials(answer).length > 0,
  )
  const distinct = [...new Map(failed.map(result => [keyOfClient(result.candidate), result]))].slice(0, limit)
  const left = remaining(deadline) / 1000 - reserve
  if (distinct.length === 0 || left < 1) return new Map()
  const { repeatCheck } = await import('@lvs/host/keepalived')
  const found = distinct.map(async ([key, answer]): Promise<[string, ClientFact | undefined]> => {
    const trials = listTrials(answer).map(async changes => {
      const checker = changes.reduce((changed, [, apply]) => apply(changed), answer.candidate.checker)
      const differences = changes.map(([difference]) => difference)
      const seconds = differences.includes('timeout')
        ? (checker.timeout ?? requestTimeoutSeconds)
        : requestTimeoutSeconds
      const verdict = await repeatCheck(checker, Math.min(seconds, left), probes, deadline)
      return verdict.result === 'passed' ? describeClient(checker, differences) : undefined
    })
    return [key, (await Promise.all(trials)).find(fact => fact !== undefined)]
  })
  return new Map(await Promise.all(found))
}

export function keyOfClient(candidate: CheckCandidate): string {
  return `${keyOf(candidate)} ${candidate.served?.address} ${candidate.served?.port}`
}

/**
 * Lists the combinations of changes to try, fewer changes first.
 * Each request goes to `served`, the address and the port that clients use.
 */
function listTrials({ candidate: { checker, served }, verdict }: RepeatedCheckResult): CheckChange[][] {
  if (verdict.result !== 'failed' || served === undefined) return []
  if (!['TCP_CHECK', 'PING_CHECK', 'HTTP_GET', 'SSL_GET', 'SMTP_CHECK'].includes(checker.type)) return []
  const place = listPlaceChanges(checker, served)
  const isConnected =
    verdict.kind !== 'unreachable' && !['silent', 'closed-port'].includes(verdict.cause ?? '')
  const page = checker.question?.kind === 'http' ? checker.question.pages[0] : undefined
  const source: CheckChange[] =
    checker.source?.address === undefined
      ? []
      : [['source address', checker => ({ ...checker, source: undefined })]]
  const isAsked = page !== undefined && (isConnected || place.length > 0)
  const request = [...source, ...(isAsked ? listRequestChanges(checker, page, verdict) : [])]
  const tls: CheckChange = [
    'TLS',
    checker => ({ ...checker, type: checker.type === 'SSL_GET' ? 'HTTP_GET' : 'SSL_GET' }),
  ]
  const timeout: CheckChange = [
    'timeout',
    checker => ({ ...checker, timeout: (checker.timeout ?? 5) + extraTime }),
  ]
  const isLate = verdict.kind === 'timeout' && isConnected
  // A web server answers plain HTTP on a TLS port with 400, or with no status. A wrong digest (`isOtherPage`) rules TLS out.
  const mayNeedTls = isAsked && !isLate && (verdict.status ?? 400) === 400 && verdict.isOtherPage !== true
  // SNI takes no address. A virtualhost may also contain a port, or headers.
  const lacksName = checker.type === 'SSL_GET' && !page?.tlsName && /^[\w.-]*[a-z]$/i.test(page?.host ?? '')
  const sni: CheckChange[] = isAsked && lacksName ? [['SNI', changePage({ tlsName: page.host })]] : []
  const singles = [...(isLate ? [timeout] : []), ...sni, ...request, ...(mayNeedTls ? [tls] : [])]
  return [
    ...(place.length > 0 ? [place] : []),
    ...singles.map(change => [...place, change]),
    ...(request.length > 1 ? [[...place, ...request]] : []),
  ]
}

function listRequestChanges(
  { question }: Checker,
  { path, host }: CheckerUrl,
  { status = 0, isOtherPage }: FailedVerdict,
): CheckChange[] {
  const isOld = question?.kind === 'http' && question.protocol !== '1.1'
  const startPage = { path: '/', status: [[200, 299]], digest: undefined, hasRegex: undefined } as const
  const changes: readonly (CheckChange | false)[] = [
    // A browser accepts each status from 200 to 399.
    status >= 200 &&
      status < 400 && ['status', changePage({ status: [[status, status]], digest: undefined })],
    isOtherPage === true && ['digest', changePage({ digest: undefined })],
    host !== undefined && ['Host name', changePage({ host: undefined, tlsName: undefined })],
    isOld && [400, 403, 426, 505].includes(status) && ['HTTP version', useHttp11],
    path !== '/' && ['path', changePage(startPage)],
  ]
  return changes.filter(change => change !== false)
}

function listPlaceChanges(
  checker: Checker,
  { address, port }: NonNullable<CheckCandidate['served']>,
): CheckChange[] {
  if (checker.type === 'PING_CHECK')
    return [['ping', checker => ({ ...checker, type: 'TCP_CHECK', address, port })]]
  const changes: readonly (CheckChange | false)[] = [
    checker.address !== address && ['address', checker => ({ ...checker, address })],
    checker.port !== port && ['port', checker => ({ ...checker, port })],
  ]
  return changes.filter(change => change !== false)
}

function changePage(change: Partial<CheckerUrl>): CheckChange[1] {
  return ({ question, ...checker }) => ({
    ...checker,
    question:
      question?.kind === 'http'
        ? { ...question, pages: question.pages.map(page => ({ ...page, ...change })) }
        : question,
  })
}

function useHttp11({ question, ...checker }: Checker): Checker {
  return { ...checker, question: question?.kind === 'http' ? { ...question, protocol: '1.1' } : question }
}

function describeClient({ type, port = 0 }: Checker, differences: readonly CheckDifference[]): ClientFact {
  return { differences, port, isConnectionOnly: type === 'TCP_CHECK' || undefined }
}

/**
 * Connects to the service port of a standby, because another program may answer the role check even while the service is
 * dead. A failed connection replaces the result of the health check.
 */
export async function examineStandby(
  answer: RepeatedCheckResult,
  probes: Probes,
  deadline: Deadline,
): Promise<RepeatedCheckResult> {
  const { candidate, verdict } = answer
  const { served, isUp, port, elsewhere } = candidate
  if (isUp || served === undefined || !hasOtherRole({ ...candidate, verdict })) return answer
  // Without another port or host, the health check has already connected to the service.
  if (port === undefined && elsewhere === undefined) return answer
  if (remaining(deadline) / 1000 < requestTimeoutSeconds + reserve) return answer
  const { repeatCheck } = await import('@lvs/host/keepalived')
  const checker = { ...candidate.checker, ...served, type: 'TCP_CHECK', question: undefined } as const
  const connection = await repeatCheck(checker, requestTimeoutSeconds, probes, deadline)
  if (connection.result !== 'failed') return answer
  return { candidate: { ...candidate, checker, port: undefined, elsewhere: undefined }, verdict: connection }
}
