import { formatEndpoint } from '../../../core/endpoint.ts'
import { formatSize } from '../../../core/limits.ts'
import { maskSecrets } from '../../../parsers/keepalived/file/secrets.ts'
import type { Page, Question } from '../../../parsers/keepalived/model.ts'
import type { Deadline } from '../../deadline.ts'
import { PageDigest } from '../../http/page-digest.ts'
import type { Target } from '../../net/target.ts'
import type { Probes } from '../../probes.ts'
import { failedWith, passed, unknown, type Verdict, wrongAnswer } from './verdict.ts'

const maxAnswer = 4_000_000

/**
 * Requests a page with exactly the bytes that keepalived sends (http_request() of check_http.c), and judges the answer like
 * http_handle_response(). An HTTP library would send HTTP/1.1, which some servers answer differently.
 */
export async function askPage(
  page: Page,
  protocol: Extract<Question, { kind: 'http' }>['protocol'],
  target: Target,
  probes: Pick<Probes, 'tcp'>,
  deadline: Deadline,
): Promise<Verdict> {
  const host = page.host ?? formatEndpoint(target.host, target.port)
  const close = protocol === '1.0' ? '' : 'Connection: close\r\n'
  const version = protocol === '1.1' ? '1.1' : '1.0'
  const send = `GET ${page.path} HTTP/${version}\r\nUser-Agent: KeepAliveClient\r\n${close}Host: ${host}\r\n\r\n`
  const verdict = await judgePage(page, { target, send, toEnd: true, maxBytes: maxAnswer }, probes, deadline)
  if (verdict.result !== 'failed') return verdict
  const scheme = target.tls === undefined ? 'http' : 'https'
  return {
    ...verdict,
    host: page.host,
    url: `${scheme}://${formatEndpoint(target.host, target.port)}${showPath(page)}`,
  }
}

async function judgePage(
  page: Page,
  request: Parameters<Probes['tcp']>[0],
  probes: Pick<Probes, 'tcp'>,
  deadline: Deadline,
): Promise<Verdict> {
  const digest = new PageDigest()
  const reply = await probes.tcp({ ...request, watch: part => digest.add(part) }, deadline)
  const path = showPath(page)
  if (!reply.ok) {
    // The connection was open: the page is at fault, not the host.
    if (reply.kind === 'timeout' && reply.connection !== undefined) {
      return { result: 'failed', kind: 'timeout', cause: 'page', text: `${path} does not answer` }
    }
    return failedWith(reply)
  }
  const { ended } = reply.value
  const [, status] = /^[^ ]* +(\d+)/.exec(digest.head ?? '') ?? []
  if (status === undefined) return wrongAnswer(`${path} has no valid HTTP answer`)
  const code = Number(status)
  if (!page.status.some(([first, last]) => first <= code && code <= last)) {
    const answer: string = code < 100 || code > 999 ? `the invalid status ${code}` : `${code}`
    return { ...wrongAnswer(`${path} answers ${answer}`, describeStatus(page.status)), status: code }
  }
  // keepalived reads until the server closes the connection.
  if (ended === 'silent') {
    return {
      result: 'failed',
      kind: 'malformed',
      cause: 'page',
      text: `${path} answers, but the server does not close the connection`,
    }
  }
  if (ended === 'limit') return unknown(`the answer is longer than the limit of ${formatSize(maxAnswer)}`)
  if (page.digest !== undefined && digest.finish() !== page.digest) {
    return {
      ...wrongAnswer(`${path} has changed: its digest differs from keepalived.conf`),
      isOtherPage: true,
    }
  }
  return page.hasRegex === true ? unknown('the check has a regular expression') : passed
}

/** `200`, `200-299`, `200 or 301` */
function describeStatus(ranges: Page['status']): string {
  return ranges.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(' or ')
}

/** A path without its query, which often contains a token. */
function showPath({ path }: Page): string {
  return maskSecrets(path.replace(/[?#;].*/s, ''))
}
