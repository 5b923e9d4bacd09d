import { fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { redactText } from '@lvs/host/secrets'
import { quote, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  describeServer,
  formatSeconds,
  judgeAnswer,
  judgeTime,
  type ProbedServer,
  toSeconds,
} from '../connection/judge.ts'
import { adviseTls, judgeFailure } from '../connection/judge-failure.ts'
import type { TcpAttempt } from '../facts.ts'
import { describeHandshakeResult, judgeHandshakeResult } from '../handshake/judge.ts'
import { judgeCertificate } from '../tls/judge/certificate.ts'
import { chosenStates, type TcpGiven, tcpOptions } from './options.ts'

/** Evaluates one TCP test request. `about` has `host` if the server is not a VIP. */
export function judgeTcp(attempt: TcpAttempt, expected: TcpGiven, about: ProblemSubjects): AttemptVerdict {
  const server = describeServer(attempt.endpoint, about)
  if (attempt.trouble !== undefined) return judgeFailure(server, attempt, attempt.trouble, expected)
  const { finding: certificate, reason: expiry } = judgeCertificate(server, attempt, expected) ?? {}
  const seconds = toSeconds(attempt.totalMs)
  const received = (attempt.received ?? '').trim()
  // `jail` (-j) keeps the response out of the output. `standing` is the result of the handshake of --protocol.
  const answer = received === '' || expected.jail ? 'answers' : `answers ${quote(redactText(received))}`
  const [{ protocol }, { standing }] = [expected, attempt]
  const plain = attempt.bytes === 0 ? 'accepts a connection' : answer
  const text = say`${server.name} ${protocol && standing ? describeHandshakeResult(protocol, standing) : plain} in ${formatSeconds(seconds)}`
  const exchange = protocol && standing && judgeHandshakeResult(server, protocol, standing, expected, about)
  const slow = judgeTime(server, text, attempt, expected)
  const judged = [exchange?.finding ?? judgeWords(server, attempt, expected), certificate, slow].filter(
    finding => finding !== undefined,
  )
  const metrics = [...slow.metrics, ...(certificate?.metrics ?? [])]
  const reasons = {
    mismatch: 'unexpected answer',
    'certificate-expires': expiry,
    ...(attempt.ended === 'limit' && { 'cannot-ask': 'the answer is too long' }),
    slow: 'too slow',
    [exchange?.finding.rule ?? '']: exchange?.reason,
  }
  // A finding of the handshake with the state OK is advice, which must stay in the result.
  const okFinding = exchange?.finding.state === 'OK' ? exchange.finding : slow
  const isRedacted: boolean = !protocol && !expected.jail && redactText(received) !== received
  const details: readonly string[] = isRedacted
    ? [`the whole answer: ${quote(received, 200)}`]
    : okFinding.details
  return { ...judgeAnswer({ ...okFinding, metrics, details }, judged, reasons), seconds }
}

/** Compares the response with -e. `found` has one flag for each of its texts. `ended` is `limit` if -m has cut the response. */
function judgeWords(
  { name, report }: ProbedServer,
  attempt: TcpAttempt,
  expected: TcpGiven,
): Finding | undefined {
  const { all, expect, jail, mismatch } = expected
  const { received = '', bytes, found = [] } = attempt
  if (found.length === 0 || (all ? found.every(Boolean) : found.some(Boolean))) return undefined
  const missing = expect.filter((_, at) => found[at] !== true).map(each => quote(each, 40))
  // The text may come after the default limit, so the result is UNKNOWN. With a limit that the user chose, it is a mismatch.
  if (attempt.ended === 'limit' && expected.maxbytes === tcpOptions.maxbytes.fallback)
    return report(
      'cannot-ask',
      say`${name}: the first ${expected.maxbytes} bytes of the answer lack ${missing.join(', ')}`,
      {
        actions: [fix('Read more of the answer: -m BYTES')],
      },
    )
  const answer = jail ? `${bytes} bytes` : quote(redactText(received))
  const text = say`${name} answers ${answer}, expected ${missing.join(all ? ' and ' : ' or ')}`
  const isRedacted: boolean = !jail && redactText(received) !== received.trim()
  return report('mismatch', text, {
    state: chosenStates[mismatch],
    actions:
      adviseTls(attempt, expected) ??
      (isRedacted ? [inspect('Use the option -v of check_vip_service to see the whole answer')] : undefined),
  })
}
