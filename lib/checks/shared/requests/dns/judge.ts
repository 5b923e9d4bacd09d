import { type Action, elsewhere, fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import type { DnsQuestion } from '@lvs/host/requests'
import { joinWords, quote, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  describeServer,
  type ProbedServer,
  type ResponseProblem,
} from '../connection/judge.ts'
import { reportFailure } from '../connection/judge-failure.ts'
import { isPeersFault } from '../facts.ts'
import type { ServiceOptions } from '../options.ts'
import { judgeReply } from '../udp/judge-datagrams.ts'
import type { DnsAnswer, DnsAttempt } from './facts.ts'
import { chosenCodes, type DnsGiven, needsRecords } from './options.ts'

/** The options, and the question that was asked. */
interface DnsExpectation extends DnsGiven, ServiceOptions {
  readonly question: DnsQuestion | undefined
}

/** Evaluates one query. `about` has `host` if the server is not a VIP. */
export function judgeDns(
  attempt: DnsAttempt,
  expected: DnsExpectation,
  about: ProblemSubjects,
): AttemptVerdict {
  const server: ProbedServer = describeServer(attempt.endpoint, about)
  const { trouble, answer } = attempt
  if (trouble !== undefined)
    return { finding: reportFailure(server, attempt, trouble, expected), reason: trouble.text }
  if (answer === undefined) throw new Error('an attempt has neither an answer nor a failure')
  const answers: string = `answers ${expected.question?.name} ${expected.question?.type} with ${describeAnswer(answer)}`
  const problem: ResponseProblem | undefined =
    judgeCode(server, answers, answer, expected) ??
    judgeTruncation(server, attempt, expected) ??
    judgeRecords(server, answers, answer, expected)
  return judgeReply(server, attempt, expected, answers, problem)
}

function describeAnswer({ rcode, isTruncated, shown, records, unread, isOnlyAlias }: DnsAnswer): string {
  if (rcode !== 'NOERROR') return rcode
  if (isTruncated) return 'a truncated response'
  const more: number = records + unread - shown.length
  if (shown.length === 0) return more === 0 ? 'no record' : 'very large records'
  const list: string = joinWords([...shown.map(each => quote(each)), ...(more > 0 ? [`${more} more`] : [])])
  return isOnlyAlias ? `an alias for ${list}` : list
}

const adviceOnCodes: Readonly<Record<string, Action>> = {
  SERVFAIL: inspect('Read the log of the name server: a zone is not loaded, or its forwarders fail'),
  REFUSED: inspect('Check that the name server has this zone, and allows queries from the monitoring host'),
  NXDOMAIN: inspect('Check that the zone contains this name'),
}

function judgeCode(
  server: ProbedServer,
  answers: string,
  { rcode }: DnsAnswer,
  expected: DnsGiven,
): ResponseProblem | undefined {
  const codes: readonly string[] = chosenCodes(expected) ?? ['NOERROR']
  if (codes.includes(rcode)) return undefined
  const advice: Action | undefined = codes.includes('NOERROR') ? adviceOnCodes[rcode] : undefined
  const finding: Finding = server.report(
    'dns-error',
    say`${server.name} ${answers}, expected ${codes.join(', ').replace(/, (?!.*,)/, ' or ')}`,
    {
      values: { rcode },
      actions: advice && [elsewhere(advice)],
    },
  )
  return { finding, reason: rcode }
}

function judgeTruncation(
  { name, report }: ProbedServer,
  { answer, answeredFrom, tcpTrouble }: DnsAttempt,
  expected: DnsGiven,
): ResponseProblem | undefined {
  if (!answer?.isTruncated || !needsRecords(expected) || answeredFrom !== undefined) return undefined
  const reason: string =
    tcpTrouble === undefined
      ? 'the answer is truncated even over TCP'
      : `the answer is too large for UDP, and TCP fails: ${tcpTrouble.text}`
  if (tcpTrouble !== undefined && (tcpTrouble.code !== undefined || !isPeersFault(tcpTrouble.kind)))
    return { finding: report('cannot-ask', say`${name}: ${reason}`, { actions: tcpTrouble.hint }), reason }
  const actions = tcpTrouble && [
    elsewhere(fix('Serve this port over TCP too: on the director, and on each real server')),
  ]
  return { finding: report('dns-truncated', say`${name}: ${reason}`, { actions }), reason }
}

/**
 * Compares the records with -a. `found` has one flag for each value of -a, and is empty without it. `all` is -L.
 * `unread` counts the records beyond the limits of the parser. `isFinal`: the server has followed each alias to its end.
 */
function judgeRecords(
  { name, report }: ProbedServer,
  answers: string,
  answer: DnsAnswer,
  expected: DnsExpectation,
): ResponseProblem | undefined {
  const { found, unexpected, records, unread } = answer
  const complain = (reason: string, ending: string): ResponseProblem => ({
    finding: report('dns-answer', say`${name} ${answers}, ${ending}`),
    reason,
  })
  if (expected['expect-authority'] && !answer.isAuthoritative)
    return complain('not authoritative', 'but is not authoritative for it')
  if (answer.isTruncated || !needsRecords(expected)) return undefined
  const { all } = expected
  if (all && unexpected !== undefined && found.every(Boolean))
    return complain(`unexpected record ${quote(unexpected)}`, `but ${quote(unexpected)} is not expected`)
  if (found.length === 0 && answer.isOnlyAlias && answer.isFinal && unread === 0)
    return complain('no record', `but without a record of the type ${expected.question?.type}`)
  const isFound: boolean = found.length === 0 ? records > 0 : all ? found.every(Boolean) : found.some(Boolean)
  if (unread > 0 && (!isFound || all)) {
    const reason: string = `the check does not read the last ${unread} of its records`
    const actions: Action[] = [fix('Ask for a name with a smaller answer, or use --rcode NOERROR without -a')]
    return { finding: report('cannot-ask', say`${name} ${answers}, but ${reason}`, { actions }), reason }
  }
  if (isFound) return undefined
  const missing: string[] = expected.answer.filter((_, at) => !found[at]).map(each => quote(each, 60))
  const reason: string =
    records === 0 ? 'no record' : `unexpected record ${quote(unexpected ?? answer.shown[0] ?? '')}`
  const isPartial: boolean = found.some(Boolean)
  return complain(
    isPartial ? 'missing record' : reason,
    `expected ${missing.join(all ? ' and ' : ' or ') || 'at least one'}`,
  )
}
