import { parseAddress } from '@lvs/host/addresses'
import { fix, inspect, type ProblemSubjects } from '@lvs/host/findings'
import { redactForeignUrl, redactHttpStatus } from '@lvs/host/secrets'
import { alerts, type Metric, type State, state } from '@lvs/plugin'
import { count, describeRange, formatNumber, type Phrase, quote, say, shorten } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import {
  type AttemptVerdict,
  describeServer,
  formatSeconds,
  judgeAnswer,
  judgeTime,
  type ProbedServer,
  type ResponseProblem,
  toSeconds,
} from '../connection/judge.ts'
import { adviseProxy, adviseTls, judgeFailure } from '../connection/judge-failure.ts'
import type { HttpAttempt } from '../facts.ts'
import { judgeCertificate } from '../tls/judge/certificate.ts'
import type { HttpGiven } from './options.ts'
import {
  asksForPage,
  findRedirectState,
  followsRedirects,
  formatLink,
  isRedirect,
  virtualHostOf,
} from './request.ts'

/** Evaluates one request. `about` has `host` if the server is not a VIP. */
export function judgeHttp(attempt: HttpAttempt, options: HttpGiven, about: ProblemSubjects): AttemptVerdict {
  const server = describeVirtualHost(attempt, options, about)
  if (attempt.trouble !== undefined) return judgeFailure(server, attempt, attempt.trouble, options)
  const certificate = judgeCertificate(server, attempt, options)
  const seconds = toSeconds(attempt.totalMs)
  const version = judgeVersion(server, attempt, options)
  const reasons = {
    'http-version': 'no HTTP/2',
    'certificate-expires': certificate?.reason,
    slow: 'too slow',
  }
  const time = judgeTime(server, say`${server.name} answers in ${formatSeconds(seconds)}`, attempt, options)
  // With -C alone, the check has only read the certificate.
  if (!asksForPage(options) && certificate !== undefined) {
    const timed = (options.warning ?? options.critical) === undefined ? [] : [time]
    const { finding } = certificate
    const okFinding = { ...finding, metrics: [...finding.metrics, ...time.metrics] }
    return { ...judgeAnswer(okFinding, [finding, ...version, ...timed], reasons), seconds }
  }
  const size = judgeSize(server, attempt, options)
  const age = describeWrongAge(attempt, options)
  const judged = [
    ...judgeStatus(server, attempt, options),
    ...judgeRedirect(server, attempt, options),
    ...judgeContent(server, attempt, options),
    ...(size === undefined ? [] : [size.finding]),
    ...(age === undefined ? [] : [server.report('document-age', say`${server.name}: ${age}`)]),
    time,
    ...(certificate === undefined ? [] : [certificate.finding]),
    ...version,
  ]
  const okFinding = state('OK', describeAnswer(server.name, attempt, seconds), {
    metrics: time.metrics.concat(certificate?.finding.metrics ?? [], measureAnswer(attempt, options)),
    details: listDetails(attempt),
  })
  const verdict = judgeAnswer(okFinding, judged, {
    status: describeStatus(attempt),
    redirect: attempt.redirectProblem ?? 'unexpected redirect',
    content: [301, 302, 303, 307, 308].includes(attempt.status ?? 0)
      ? `redirect: ${describeStatus(attempt)}`
      : 'wrong page',
    size: size?.reason,
    'document-age': age,
    ...reasons,
  })
  if (!options['show-body'] || !attempt.excerpt) return { ...verdict, seconds }
  const children = [...verdict.finding.children, state('OK', `page: ${attempt.excerpt}`)]
  return { ...verdict, finding: { ...verdict.finding, children }, seconds }
}

/** Names the server as `www.example.com at 192.0.2.10:80`, or by the endpoint alone if the request names no other host. */
function describeVirtualHost(
  { endpoint }: HttpAttempt,
  options: HttpGiven,
  about: ProblemSubjects,
): ProbedServer {
  const server = describeServer(endpoint, about)
  const name = virtualHostOf(options)
  if (options.link) return { ...server, name: say`${formatLink(options)} at ${server.name}` }
  const isKnown = parseAddress(name) !== undefined || endpoint.startsWith(`${name}:`)
  return isKnown ? server : { ...server, name: say`${name} at ${server.name}` }
}

const listParts = inspect(
  'Read the reason in the log of the API server. To list all parts',
  "kubectl get --raw '/readyz?verbose'",
)

function judgeStatus({ name, report }: ProbedServer, attempt: HttpAttempt, options: HttpGiven): Finding[] {
  const { status = 0, statusLine = '', failedParts } = attempt
  const { expect } = options
  const fail = (expected: string, isClientError = false) => [
    report('status', say`${name} answers ${describeStatus(attempt)}, expected ${expected}`, {
      case: isClientError ? 'for 4xx' : undefined,
      values: { status, ...(failedParts && { namesCause: true }) },
      actions: failedParts ? [listParts] : (adviseTls(attempt, options) ?? adviseProxy(attempt, options)),
    }),
  ]
  if (expect !== undefined) {
    if (attempt.isExpected ?? expect.some(text => statusLine.includes(text))) return []
    return fail(expect.map(text => quote(text)).join(' or '))
  }
  if (status >= 100 && status < 400) return []
  return fail('a status below 400', status >= 400 && status < 500)
}

/**
 * Reports a server that does not speak the requested HTTP/2.
 * Only the last response counts, because a server that only redirects to HTTPS seldom speaks HTTP/2.
 */
function judgeVersion({ name, report }: ProbedServer, attempt: HttpAttempt, options: HttpGiven): Finding[] {
  const { statusLine, connection, hops } = attempt
  if (options['http-version'] !== '2') return []
  if (statusLine?.startsWith('HTTP/2 ') ?? connection?.tls?.protocol === 'h2') return []
  const last = hops.at(-1)
  const subject = last === undefined ? name : say`${name} redirects to ${shorten(last.to, 80)}, which`
  const instead = statusLine === undefined ? '' : `: it answers with ${statusLine.split(' ', 1)[0]}`
  const actions = [fix('Turn on HTTP/2 for this port in the web server, or remove --http-version')]
  return [report('http-version', say`${subject} does not speak HTTP/2${instead}`, { actions })]
}

function judgeRedirect({ name, report }: ProbedServer, attempt: HttpAttempt, options: HttpGiven): Finding[] {
  const { status = 0, redirectProblem } = attempt
  const fail = (text: string, state?: State) => [
    report('redirect', say`${name} ${text}`, { state, values: { status } }),
  ]
  if (redirectProblem !== undefined) return fail(redirectProblem)
  if (!isRedirect(status)) return []
  const location = findHeader(attempt, 'location')
  if (location === undefined && followsRedirects(options) && options.expect === undefined)
    return fail(`answers ${describeStatus(attempt)} without a Location header`)
  const level = findRedirectState(options)
  if (level === undefined) return []
  const to = location === undefined ? '' : ` to ${quote(redactForeignUrl(location))}`
  return fail(`redirects${to}, expected no redirect`, level)
}

const readMore = 'Read more of the page: --max-body BYTES'

function judgeContent({ name, report }: ProbedServer, attempt: HttpAttempt, options: HttpGiven): Finding[] {
  const fail = (text: string) => report('content', say`${name}: ${text}`)
  const reportUnknown = (text: string, advice: string) =>
    report('content', say`${name}: ${text}`, {
      case: 'if a part of the page was not searched',
      actions: [fix(advice)],
    })
  // The rest of the page may contain what is missing from the part that was read.
  const isPart = attempt.bodyCut === true
  const page = isPart
    ? `the first ${attempt.searchedBytes ?? options['max-body']} bytes of the page`
    : 'the page'
  const failMissing = (text: string) => (isPart ? reportUnknown(text, readMore) : fail(text))
  const doubtAbsence = (text: string) =>
    reportUnknown(`only ${page} were searched for ${quote(text)}`, readMore)
  const { headers = [], strings = [], notStrings = [] } = attempt.searched ?? {}
  const patterns = [attempt.searched?.pattern ?? [], attempt.searched?.secondPattern ?? []].flat()
  const findings = headers
    .filter(({ found }) => !found)
    .map(({ text }) => fail(`${quote(text)} is missing from the headers`))
  const isSearched = strings.length > 0 || notStrings.length > 0 || patterns.length > 0
  if (isSearched && attempt.decodeProblem !== undefined) {
    const text = `the page cannot be searched: ${attempt.decodeProblem}`
    if (attempt.lacksDecoder) return [...findings, reportUnknown(text, "Use -k 'Accept-Encoding: gzip'")]
    findings.push(fail(text))
  }
  for (const { text, found } of strings)
    if (!found) findings.push(failMissing(`${quote(text)} is missing from ${page}`))
  for (const { text, found } of notStrings) {
    if (found) findings.push(fail(`the page contains the unexpected text ${quote(text)}`))
    else if (isPart) findings.push(doubtAbsence(text))
  }
  for (const pattern of patterns) {
    if (pattern.problem !== undefined) {
      findings.push(
        reportUnknown(
          `the page was not searched: ${pattern.problem}`,
          'Use a pattern without nested repeats',
        ),
      )
      // A match is wrong with --invert-regex, and no match is wrong without it.
    } else if (pattern.found === options['invert-regex']) {
      if (pattern.found) findings.push(fail(`the page matches ${quote(pattern.text)}, expected no match`))
      else findings.push(failMissing(`${page} ${isPart ? 'do' : 'does'} not match ${quote(pattern.text)}`))
    } else if (isPart && !pattern.found) findings.push(doubtAbsence(pattern.text))
  }
  return findings
}

function findHeader({ headers }: HttpAttempt, name: string): string | undefined {
  return headers?.find(header => header[0] === name)?.[1]
}

/** Judges -m. Of a page that exceeds --max-body, only Content-Length shows the size. */
function judgeSize(
  { name, report }: ProbedServer,
  attempt: HttpAttempt,
  options: HttpGiven,
): ResponseProblem | undefined {
  const { pagesize } = options
  const { bodyBytes, bodyCut, searchedBytes = options['max-body'] } = attempt
  if (pagesize === undefined || bodyBytes === undefined) return undefined
  const isCut: boolean = bodyCut === true && bodyBytes > searchedBytes
  const announced: number = isCut ? Number(findHeader(attempt, 'content-length')) : 0
  const bytes: number = announced || bodyBytes
  // A cut page without Content-Length has at least `bytes`, so its real size may be on either side of a limit.
  const isMinimum: boolean = Number.isNaN(announced)
  const isWrong: boolean = alerts(pagesize, bytes)
  const isUnknown: boolean = isMinimum && bytes <= pagesize.end && (isWrong || Number.isFinite(pagesize.end))
  if (!isWrong && !isUnknown) return undefined
  const reason = `the page has ${isMinimum ? 'at least ' : ''}${count(bytes, 'byte')}, expected ${describeRange(pagesize, 'bytes')}`
  const finding: Finding = report('size', say`${name}: ${reason}`, {
    values: { bytes },
    ...(isUnknown && { case: 'if the page was not read to its end', actions: [fix(readMore)] }),
  })
  return { finding, reason }
}

function describeWrongAge(attempt: HttpAttempt, { 'max-age': limit }: HttpGiven): string | undefined {
  if (limit === undefined) return undefined
  // A date without a zone, as that of asctime, is GMT (RFC 9110, 5.6.7).
  const dateOf = (header: string) =>
    Date.parse(findHeader(attempt, header)?.replace(/:\d\d:\d\d(?: \d{4})?$/, '$& GMT') ?? '')
  const [modified, now] = [dateOf('last-modified'), dateOf('date')]
  const age = (now - modified) / 1000
  if (Number.isNaN(age)) {
    const header = Number.isNaN(modified) ? 'Last-Modified' : 'Date'
    return `the age of the page is unknown: the ${header} header is missing or invalid`
  }
  // Clocks may differ by half a minute.
  if (age < -30) return `the page was modified ${formatNumber(-age)} s in the future`
  return age > limit ? `the page is ${formatNumber(age)} s old, expected at most ${limit} s` : undefined
}

function describeAnswer(subject: Phrase, attempt: HttpAttempt, seconds: number | undefined): Phrase {
  const { bodyBytes, bodyCut, hops } = attempt
  const size = bodyBytes === undefined ? '' : `, ${bodyCut ? 'more than ' : ''}${count(bodyBytes, 'byte')}`
  const last = hops.at(-1)
  const path =
    last === undefined ? '' : `, after ${count(hops.length, 'redirect')} to ${shorten(last.to, 80)}`
  return say`${subject} answers ${describeStatus(attempt)} in ${formatSeconds(seconds)}${size}${path}`
}

/** Formats the status, such as `503 Service Unavailable`. */
function describeStatus({ statusLine = '', failedParts }: HttpAttempt): string {
  const status = shorten(redactHttpStatus(statusLine.replace(/^HTTP\/\S+ /, '')), 60)
  return failedParts === undefined ? status : `${status}: ${failedParts}`
}

function measureAnswer(attempt: HttpAttempt, options: HttpGiven): Metric[] {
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

function listDetails(attempt: HttpAttempt): string[] {
  const { hops, connection, statusLine = '', headers = [] } = attempt
  const tls = connection?.tls
  return [
    ...hops.map(({ status, to }) => `redirect ${status} to ${to}`),
    tls && `${tls.version} ${tls.cipher}, certificate ${quote(tls.subject)} valid until ${tls.validTo}`,
    statusLine,
    ...headers.map(([name, value]) => `${name}: ${value}`),
  ].filter(each => each !== undefined)
}
