/** Repeats an HTTP_GET or SSL_GET health check of keepalived for one page. */

import { type Deadline, remaining } from '@lvs/plugin'
import { formatSize, hidePath } from '@lvs/plugin/text'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { elsewhere, inspect } from '#findings/action.ts'
import type { CheckerUrl, HealthCheckRequest } from '#keepalived-conf/model.ts'
import { reportsOtherRole } from '#keepalived-conf/role.ts'
import type { Probes } from '#probes/probes.ts'
import { maxHeadBytes, PageDigest } from '#requests/http/page-digest.ts'
import type { Target } from '#requests/target.ts'
import {
  type FailedVerdict,
  failedWith,
  type HealthCheckResult,
  passed,
  unknown,
  wrongAnswer,
} from './verdict.ts'

const maxResponseBytes = 4_000_000

/**
 * Requests a page with exactly the bytes that keepalived sends (http_request() of check_http.c), and evaluates the response
 * like http_handle_response(). An HTTP library would send HTTP/1.1, to which some servers respond differently.
 */
export async function runHttpCheck(
  page: CheckerUrl,
  protocol: Extract<HealthCheckRequest, { kind: 'http' }>['protocol'],
  target: Target,
  probes: Pick<Probes, 'tcp'>,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const host = page.host ?? formatEndpoint(target.host, target.port)
  const close = protocol === '1.0' ? '' : 'Connection: close\r\n'
  const version = protocol === '1.1' ? '1.1' : '1.0'
  const send = `GET ${page.path} HTTP/${version}\r\nUser-Agent: KeepAliveClient\r\n${close}Host: ${host}\r\n\r\n`
  const verdict = await judgePage(
    page,
    { target, send, toEnd: true, maxBytes: maxResponseBytes },
    probes,
    deadline,
  )
  if (verdict.result !== 'failed') return verdict
  const scheme = target.tls === undefined ? 'http' : 'https'
  return {
    ...verdict,
    host: page.host,
    url: `${scheme}://${formatEndpoint(target.host, target.port)}${hidePath(page.path)}`,
  }
}

async function judgePage(
  page: CheckerUrl,
  request: Parameters<Probes['tcp']>[0],
  probes: Pick<Probes, 'tcp'>,
  deadline: Deadline,
): Promise<HealthCheckResult> {
  const digest = new PageDigest()
  const halfTime = remaining(deadline) / 2
  // True if data has still arrived in the second half of the time.
  let isArriving = false
  const watch = (part: Buffer) => {
    digest.add(part)
    isArriving = remaining(deadline) < halfTime
  }
  const reply = await probes.tcp({ ...request, watch }, deadline)
  const path = hidePath(page.path)
  const fail = (text: string, kind: FailedVerdict['kind'] = 'malformed'): FailedVerdict => ({
    result: 'failed',
    kind,
    cause: 'page',
    text: `${path} ${text}`,
  })
  const { host, port, tls } = request.target
  if (!reply.ok) {
    if (reply.connection === undefined) return failedWith(reply)
    // The connection was open: the page is at fault, not the host.
    if (reply.kind === 'timeout') return fail('does not answer', 'timeout')
    // The TLS handshake may need SNI. With a virtualhost, this hint is left out: request-as-client.ts then tries SNI itself.
    const mayNeedName = tls !== undefined && reply.kind !== 'malformed' && page.host === undefined
    const test =
      'Test the handshake. If it only works with -servername NAME, add virtualhost NAME and enable_sni'
    const hint = mayNeedName
      ? [inspect(test, `openssl s_client -connect ${formatEndpoint(host, port)}`)]
      : undefined
    // Replace the hints of the probe, because they name options of check_vip_service.
    return failedWith({ ...reply, hint })
  }
  const { ended, isReset } = reply.value
  const [, status] = /^[^ \r]* (\d{3}) /.exec(digest.head ?? '') ?? []
  const code = Number(status)
  if (status !== undefined && !page.status.some(([first, last]) => first <= code && code <= last)) {
    const answer: string = code < 100 ? `the invalid status ${code}` : `${code}`
    const body: string = reply.value.received.replace(/^.*?\r\n\r\n/s, '')
    return {
      ...wrongAnswer(`${path} answers ${answer}`, describeStatus(page.status)),
      status: code,
      reportsOtherRole: reportsOtherRole(body, page.path) || undefined,
    }
  }
  // With TLS, keepalived takes each error as the end of the answer: ssl_read_thread() of check_ssl.c.
  if (isReset && tls === undefined) {
    const advice = `On ${host}, check that the program on port ${port} reads the whole request before it closes. Otherwise the kernel sends a reset`
    return {
      ...fail('answers, but ends with a TCP reset', 'closed'),
      hint: [elsewhere(inspect(advice))],
    }
  }
  if (status === undefined) {
    const flaw = findHeadFlaw(digest)
    return flaw === undefined ? wrongAnswer(`${path} has no valid HTTP answer`) : fail(`answers ${flaw}`)
  }
  // `silent`: the deadline has come while the connection was still open. keepalived reads until the server closes it.
  // Without TLS, each part restarts its connect_timeout.
  if (ended === 'silent') {
    if (!isArriving) return fail('answers, but the server does not close the connection')
    return tls === undefined
      ? unknown('the answer was still arriving')
      : fail('answers too slowly', 'timeout')
  }
  if (ended === 'limit')
    return unknown(`the answer is longer than the limit of ${formatSize(maxResponseBytes)}`)
  if (page.digest !== undefined && digest.finish() !== page.digest) {
    return {
      ...wrongAnswer(`${path} has changed: its digest differs from keepalived.conf`),
      isOtherPage: true,
    }
  }
  return page.hasRegex === true ? unknown('the check has a regular expression') : passed
}

/** Explains why keepalived finds no status in a response that other HTTP clients accept (html.c of keepalived). */
function findHeadFlaw({ head, start }: PageDigest): string | undefined {
  if (!/^HTTP\/\S+ +\d{3}\s/.test(start)) return undefined
  if (head !== undefined) return 'without the single spaces around its status that keepalived needs'
  if (/\n\r?\n/.test(start)) return 'with header lines that end in LF, but keepalived needs CR LF'
  return start.length < maxHeadBytes
    ? 'without the empty line after its headers'
    : `with more than the ${maxHeadBytes} bytes of headers that keepalived reads`
}

/** Formats status ranges, such as `200`, `200-299` or `200 or 301`. */
function describeStatus(ranges: CheckerUrl['status']): string {
  return ranges.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(' or ')
}
