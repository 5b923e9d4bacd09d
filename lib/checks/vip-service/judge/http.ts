import { parseAddress } from '../../../core/address.ts'
import { type Extras, type Finding, measure, state } from '../../../core/finding.ts'
import type { Metric } from '../../../core/metric.ts'
import { alerts, describeRange, formatNumber } from '../../../core/range.ts'
import type { State } from '../../../core/state.ts'
import { count, quote, shorten } from '../../../core/text.ts'
import type { HttpAttempt } from '../facts.ts'
import type { HttpGiven } from '../http-options.ts'
import { asksForPage, followsRedirects, isRedirect, virtualHostOf } from '../request.ts'
import { addCertificate, judgeCertificate } from './certificate.ts'
import { adviseTls } from './tls-advice.ts'
import {
  combineProblems,
  formatSeconds,
  judgeFailure,
  measureTime,
  type TimeLimits,
  type Verdict,
  withoutSubject,
} from './verdict.ts'

/** What is expected of an answer. */
export type HttpExpectations = TimeLimits &
  Pick<
    HttpGiven,
    | 'hostname'
    | 'IP-address'
    | 'ssl'
    | 'expect'
    | 'onredirect'
    | 'invert-regex'
    | 'max-body'
    | 'pagesize'
    | 'max-age'
    | 'certificate'
    | 'continue-after-certificate'
    | 'extended-perfdata'
    | 'show-body'
  >

/** Judges one request. */
export function judgeHttp(attempt: HttpAttempt, options: HttpExpectations): Verdict {
  const subject = describeSubject(attempt, options)
  const { trouble, firstConnection, connection } = attempt
  const certificate = judgeCertificate(subject, firstConnection ?? connection, options.certificate)
  if (trouble !== undefined) {
    const hint = adviseTls(attempt, options) ?? trouble.hint
    const failed = judgeFailure(subject, trouble, { hint, metrics: [measureTime(options, undefined)] })
    const expired = firstConnection === undefined && (connection?.tls?.daysLeft ?? 0) < 0
    const finding = addCertificate(failed, certificate, expired)
    return { finding, reason: trouble.text, seconds: undefined }
  }
  const seconds = secondsOf(attempt)
  if (!asksForPage(options) && certificate !== undefined) {
    return { finding: certificate, reason: withoutSubject(subject, certificate.text), seconds }
  }
  const time = measure(`${subject} answers in ${formatSeconds(seconds)}`, measureTime(options, seconds), {
    rule: 'slow',
  })
  const problems = judgeAnswer(subject, attempt, options)
    .concat(time, certificate ?? [])
    .filter(each => each.state !== 'OK')
  const metrics = time.metrics.concat(certificate?.metrics ?? [], measureAnswer(attempt, options))
  const well = state('OK', describeAnswer(subject, attempt))
  const finding = combineProblems(well, problems, { metrics, details: listDetails(attempt, options) })
  const reason = problems[0] === undefined ? '' : shortenReason(subject, problems[0], attempt)
  return { finding, reason, seconds }
}

/** `www.example.com at 192.0.2.10:80`, or the endpoint alone if the request names no other host. */
function describeSubject({ endpoint }: HttpAttempt, options: HttpExpectations): string {
  const name = virtualHostOf(options)
  const isKnown = parseAddress(name) !== undefined || endpoint.startsWith(`${name}:`)
  return isKnown ? endpoint : `${name} at ${endpoint}`
}

/** A finding for each thing that is wrong with the answer. */
function judgeAnswer(subject: string, attempt: HttpAttempt, options: HttpExpectations): Finding[] {
  return [
    ...judgeStatus(subject, attempt, options),
    ...judgeRedirect(subject, attempt, options),
    ...judgeContent(subject, attempt, options),
    ...judgeSize(subject, attempt, options),
    ...judgeAge(subject, attempt, options),
  ]
}

function judgeStatus(subject: string, attempt: HttpAttempt, options: HttpExpectations): Finding[] {
  const { status = 0, statusLine = '' } = attempt
  const { expect } = options
  const fail = (verdict: State, expected: string) => [
    state(verdict, `${subject} answers ${describeStatus(attempt)}, expected ${expected}`, {
      rule: 'status',
      hint: adviseTls(attempt, options),
    }),
  ]
  if (expect !== undefined) {
    if (attempt.isExpected ?? expect.some(text => statusLine.includes(text))) return []
    return fail('CRITICAL', expect.map(text => quote(text)).join(' or '))
  }
  if (status >= 100 && status < 400) return []
  return fail(status >= 400 && status < 500 ? 'WARNING' : 'CRITICAL', 'a status below 400')
}

function judgeRedirect(subject: string, attempt: HttpAttempt, options: HttpExpectations): Finding[] {
  const { status = 0, redirectProblem, headers } = attempt
  const fail = (verdict: State, text: string) => [state(verdict, `${subject} ${text}`, { rule: 'redirect' })]
  if (redirectProblem !== undefined) return fail('CRITICAL', redirectProblem)
  if (!isRedirect(status) || options.expect !== undefined) return []
  const location = headers?.find(([name]) => name === 'location')?.[1]
  if (location === undefined && followsRedirects(options))
    return fail('CRITICAL', `answers ${describeStatus(attempt)} without a Location header`)
  if (options.onredirect !== 'warning' && options.onredirect !== 'critical') return []
  const to = location === undefined ? '' : ` to ${quote(location)}`
  return fail(
    options.onredirect === 'warning' ? 'WARNING' : 'CRITICAL',
    `redirects${to}, expected no redirect`,
  )
}

function judgeContent(subject: string, attempt: HttpAttempt, options: HttpExpectations): Finding[] {
  const fail = (text: string, verdict: State = 'CRITICAL', extras: Extras = {}) =>
    state(verdict, `${subject}: ${text}`, { rule: 'content', ...extras })
  // The rest of the page may contain what is missing from the part that was read.
  const isPart = attempt.bodyCut === true
  const page = isPart
    ? `the first ${attempt.searchedBytes ?? options['max-body']} bytes of the page`
    : 'the page'
  const failMissing = (text: string) =>
    isPart ? fail(text, 'UNKNOWN', { hint: 'Read more of the page: --max-body BYTES' }) : fail(text)
  const { headers = [], strings = [], notStrings = [], pattern } = attempt.searched ?? {}
  const findings = headers
    .filter(({ found }) => !found)
    .map(({ text }) => fail(`${quote(text)} is missing from the headers`))
  const isSearched = strings.length > 0 || notStrings.length > 0 || pattern !== undefined
  if (isSearched && attempt.decodeProblem !== undefined)
    findings.push(fail(`the page cannot be searched: ${attempt.decodeProblem}`))
  for (const { text, found } of strings)
    if (!found) findings.push(failMissing(`${quote(text)} is missing from ${page}`))
  for (const { text, found } of notStrings)
    if (found) findings.push(fail(`the page contains the unexpected text ${quote(text)}`))
  if (pattern?.problem !== undefined) {
    const hint = 'Use a pattern without nested repeats'
    findings.push(fail(`the page was not searched: ${pattern.problem}`, 'UNKNOWN', { hint }))
  } else if (pattern !== undefined && pattern.found === options['invert-regex']) {
    if (pattern.found) findings.push(fail(`the page matches ${quote(pattern.text)}, expected no match`))
    else findings.push(failMissing(`${page} ${isPart ? 'do' : 'does'} not match ${quote(pattern.text)}`))
  }
  return findings
}

function judgeSize(subject: string, { bodyBytes }: HttpAttempt, { pagesize }: HttpExpectations): Finding[] {
  if (pagesize === undefined || bodyBytes === undefined || !alerts(pagesize, bodyBytes)) return []
  const text = `${subject}: the page has ${count(bodyBytes, 'byte')}, expected ${describeRange(pagesize, 'bytes')}`
  return [state('WARNING', text, { rule: 'size' })]
}

function judgeAge(subject: string, attempt: HttpAttempt, { 'max-age': limit }: HttpExpectations): Finding[] {
  if (limit === undefined) return []
  const dateOf = (header: string) => Date.parse(attempt.headers?.find(([name]) => name === header)?.[1] ?? '')
  const [modified, now] = [dateOf('last-modified'), dateOf('date')]
  const age = (now - modified) / 1000
  const fail = (text: string) => [state('CRITICAL', `${subject}: ${text}`, { rule: 'document-age' })]
  if (Number.isNaN(age)) {
    const header = Number.isNaN(modified) ? 'Last-Modified' : 'Date'
    return fail(`the age of the page is unknown: the ${header} header is missing or invalid`)
  }
  // Clocks may differ by half a minute.
  if (age < -30) return fail(`the page was modified ${formatNumber(-age)} s in the future`)
  return age > limit ? fail(`the page is ${formatNumber(age)} s old, expected at most ${limit} s`) : []
}

function describeAnswer(subject: string, attempt: HttpAttempt): string {
  const { bodyBytes, bodyCut, hops } = attempt
  const size = bodyBytes === undefined ? '' : `, ${bodyCut ? 'more than ' : ''}${count(bodyBytes, 'byte')}`
  const last = hops.at(-1)
  const path =
    last === undefined ? '' : `, after ${count(hops.length, 'redirect')} to ${shorten(last.to, 80)}`
  return `${subject} answers ${describeStatus(attempt)} in ${formatSeconds(secondsOf(attempt))}${size}${path}`
}

function shortenReason(subject: string, { rule, text }: Finding, attempt: HttpAttempt): string {
  if (rule === 'status') return describeStatus(attempt)
  if (rule === 'slow') return 'too slow'
  if (rule === 'content')
    return /^30[12378]/.test(describeStatus(attempt)) ? `redirect: ${describeStatus(attempt)}` : 'wrong page'
  if (rule === 'redirect') return attempt.redirectProblem ?? 'unexpected redirect'
  return withoutSubject(subject, text)
}

function secondsOf({ totalMs }: HttpAttempt): number | undefined {
  return totalMs === undefined ? undefined : totalMs / 1000
}

/** `503 Service Unavailable` */
function describeStatus({ statusLine = '' }: HttpAttempt): string {
  return shorten(statusLine.replace(/^HTTP\/\S+ /, ''), 60)
}

function measureAnswer(attempt: HttpAttempt, options: HttpExpectations): Metric[] {
  const { bodyBytes, connection, firstByteMs = 0, totalMs = 0 } = attempt
  const size: Metric = { label: 'size', value: bodyBytes, unit: 'B', warning: options.pagesize, min: 0 }
  if (!options['extended-perfdata']) return [size]
  const time = (label: string, ms: number): Metric => ({ label, value: ms / 1000, unit: 's', min: 0 })
  return [
    size,
    time('time_connect', connection?.connectMs ?? 0),
    ...(connection?.tlsMs === undefined ? [] : [time('time_ssl', connection.tlsMs)]),
    time('time_firstbyte', firstByteMs),
    time('time_transfer', totalMs - firstByteMs),
  ]
}

function listDetails(attempt: HttpAttempt, options: HttpExpectations): string[] {
  const { hops, connection, statusLine = '', headers = [], excerpt } = attempt
  const tls = connection?.tls
  return [
    ...hops.map(({ status, to }) => `redirect ${status} to ${to}`),
    tls && `${tls.version} ${tls.cipher}, certificate ${quote(tls.subject)} valid until ${tls.validTo}`,
    statusLine,
    ...headers.map(([name, value]) => `${name}: ${value}`),
    options['show-body'] ? excerpt : undefined,
  ].filter(each => each !== undefined)
}
