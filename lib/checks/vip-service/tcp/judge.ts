import type { About, Finding } from '../../../core/finding.ts'
import { say } from '../../../core/phrase.ts'
import { quote } from '../../../core/text.ts'
import {
  combineProblems,
  describeServer,
  findReason,
  formatSeconds,
  judgeFailure,
  measureTime,
  type Server,
  type TimeLimits,
  type Verdict,
} from '../connection/judge.ts'
import type { TcpAttempt } from '../facts.ts'
import { addCertificate, judgeCertificate } from '../tls/judge/certificate.ts'
import { adviseTls } from '../tls/judge/tls-advice.ts'
import type { TcpGiven } from './options.ts'

/** What is expected of a conversation. */
export type TcpExpectations = TimeLimits &
  Pick<TcpGiven, 'all' | 'certificate' | 'expect' | 'hostname' | 'jail' | 'mismatch' | 'refuse' | 'ssl'>

const chosenStates = { ok: 'OK', warn: 'WARNING', crit: 'CRITICAL' } as const

/** Judges one conversation. @param about has `host` if the server is not a VIP */
export function judgeTcp(attempt: TcpAttempt, expected: TcpExpectations, about: About): Verdict {
  const { endpoint, trouble, connection } = attempt
  const server = describeServer(endpoint, about)
  const { finding: certificate, reason: expiry = '' } =
    judgeCertificate(server, connection, expected.certificate) ?? {}
  if (trouble !== undefined) {
    const actions = adviseTls(attempt, expected) ?? trouble.hint
    const extras = { actions, metrics: [measureTime(expected, undefined)] }
    const failed =
      trouble.kind === 'refused' && connection === undefined
        ? server.report('refused', say`${server.name}: ${trouble.text}`, {
            ...extras,
            state: chosenStates[expected.refuse],
          })
        : judgeFailure(server, trouble, extras)
    const finding = addCertificate(failed, certificate, (connection?.tls?.daysLeft ?? 0) < 0)
    return { finding, reason: trouble.text, seconds: undefined }
  }
  const seconds = attempt.totalMs === undefined ? undefined : attempt.totalMs / 1000
  const received = (attempt.received ?? '').trim()
  const answer = received === '' || expected.jail ? 'answers' : `answers ${quote(received)}`
  const text = say`${server.name} ${attempt.bytes === 0 ? 'accepts a connection' : answer} in ${formatSeconds(seconds)}`
  const slow = server.report('slow', text, { metric: measureTime(expected, seconds), values: { seconds } })
  const problems = [judgeWords(server, attempt, expected), certificate, slow]
    .filter(each => each !== undefined)
    .filter(each => each.state !== 'OK')
  const metrics = [...slow.metrics, ...(certificate?.metrics ?? [])]
  const finding = combineProblems(slow, problems, { metrics, details: [] })
  const reasons = { mismatch: 'unexpected answer', 'certificate-expires': expiry, slow: 'too slow' }
  return { finding, reason: findReason(problems, reasons), seconds }
}

function judgeWords(
  { name, report }: Server,
  attempt: TcpAttempt,
  expected: TcpExpectations,
): Finding | undefined {
  const { all, expect, jail, mismatch } = expected
  const { received = '', bytes, found = [] } = attempt
  if (found.length === 0 || (all ? found.every(Boolean) : found.some(Boolean))) return undefined
  const missing = expect.filter((_, at) => found[at] !== true).map(each => quote(each, 40))
  const answer = jail ? `${bytes} bytes` : quote(received.trim())
  const text = say`${name} answers ${answer}, expected ${missing.join(all ? ' and ' : ' or ')}`
  return report('mismatch', text, { state: chosenStates[mismatch], actions: adviseTls(attempt, expected) })
}
