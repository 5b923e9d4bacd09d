import { decodeBytes } from '@lvs/host/data'
import { fix, type ProblemSubjects } from '@lvs/host/findings'
import { redactText, withheld } from '@lvs/host/secrets'
import { judgeMetric, type Range } from '@lvs/plugin'
import { count, describeRange, quote, say, shorten } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { type AttemptVerdict, describeServer, measureTime, type ProbedServer } from '../connection/judge.ts'
import { reportFailure } from '../connection/judge-failure.ts'
import type { ServiceOptions } from '../options.ts'
import { chosenStates } from '../tcp/options.ts'
import type { UdpAttempt, UdpFacts } from './facts.ts'
import { judgeReply } from './judge-datagrams.ts'
import type { UdpGiven } from './options.ts'

/** The options, and what the facts add to them. */
interface UdpExpectation extends UdpGiven, ServiceOptions, Pick<UdpFacts, 'healthCheck'> {
  /** True if no host responds to ARP for the VIP. Its silence is then a failure in any case. */
  readonly isVipUnclaimed: boolean
}

/** Evaluates one UDP request. `about` has `host` if the server is not a VIP. */
export function judgeUdp(
  attempt: UdpAttempt,
  expected: UdpExpectation,
  about: ProblemSubjects,
): AttemptVerdict {
  const server: ProbedServer = describeServer(attempt.endpoint, about)
  const { trouble } = attempt
  if (trouble === undefined) {
    const answers: string = `answers ${describeAnswer(attempt, expected)}`
    const missing: string | undefined = findMissing(attempt, expected)
    if (missing === undefined) return judgeReply(server, attempt, expected, answers, undefined)
    const finding: Finding = server.report('mismatch', say`${server.name} ${answers}, expected ${missing}`, {
      state: chosenStates[expected.mismatch],
      ...(answers.includes(withheld) && {
        details: [`the whole answer: ${describeAnswer(attempt, expected, text => text)}`],
      }),
    })
    return judgeReply(server, attempt, expected, answers, { finding, reason: 'unexpected answer' })
  }
  const isOneWay: boolean = expected['no-reply-needed'] || expected.healthCheck?.needsReply === false
  const isAbsent: boolean = expected.isVipUnclaimed && about.host === undefined
  if (trouble.kind === 'timeout' && isOneWay && !isAbsent) return judgeSilence(server, expected)
  return { finding: reportFailure(server, attempt, trouble, expected), reason: trouble.text }
}

function judgeSilence({ name, report }: ProbedServer, expected: UdpExpectation): AttemptVerdict {
  const text = say`${name} does not refuse the datagram, but no answer confirms that the service works`
  const how: string = expected.healthCheck
    ? 'add payload and require_reply to the UDP_CHECK'
    : 'send that one with -s, and check its answer with -e'
  const finding: Finding = report('unconfirmed', text, {
    metrics: [measureTime(expected, undefined)],
    actions: [fix(`If the service answers any request, ${how}`)],
  })
  return { finding, reason: 'no answer', isSilent: true }
}

/** Formats a response as text, or in hexadecimal if it is binary. `received` is hexadecimal, and absent if it may be secret. */
function describeAnswer(
  { received, bytes = 0 }: UdpAttempt,
  expected: UdpGiven,
  show: (text: string) => string = redactText,
): string {
  const size: string = bytes === 0 ? 'with an empty datagram' : `with ${count(bytes, 'byte')}`
  if (!received) return size
  const raw: string = Buffer.from(received, 'hex').toString('latin1')
  const text: string = decodeBytes(raw).trim()
  const isBinary: boolean =
    expected['expect-hex'] !== undefined || /[\0-\x08\x0e-\x1f]/.test(raw) || text === ''
  if (isBinary && expected.expect.length === 0) return `${size} (${shorten(received, 49)})`
  return expected.size === undefined ? quote(show(text)) : `${size} (${quote(show(text))})`
}

/** Returns what the response lacks, or undefined if it is as expected. */
function findMissing(
  { found = [], hasPattern, bytes }: UdpAttempt,
  expected: UdpExpectation,
): string | undefined {
  const { all, expect, 'expect-hex': pattern, healthCheck } = expected
  const size: Range | undefined = expected.size ?? healthCheck?.size
  const hasTexts: boolean = found.length === 0 || (all ? found.every(Boolean) : found.some(Boolean))
  const texts: string[] = expect.filter((_, at) => !found[at]).map(each => quote(each, 40))
  const isSized = judgeMetric({ label: 'size', value: bytes, unit: 'B', warning: size }) === 'OK'
  const missing: string[] = [
    hasTexts ? [] : texts.join(all ? ' and ' : ' or '),
    hasPattern === false ? `the bytes ${pattern ? shorten(pattern, 49) : 'of require_reply'}` : [],
    size === undefined || isSized ? [] : describeRange(size, 'bytes'),
  ].flat()
  return missing.join(', and ') || undefined
}
