import type { CheckerSource, Page, Question } from '../model.ts'
import type { CheckerDraft, PageDraft, RealServerDraft, VirtualServerDraft } from './draft.ts'

/** The name that SMTP_CHECK uses without helo_name: SMTP_DEFAULT_HELO of keepalived. */
const usualHelo = 'smtpchecker.keepalived.org'
const usualReplyLength = 255

/** What a check sends, and which answer it expects; undefined if it only connects. */
export function questionOf(
  checker: CheckerDraft,
  server: RealServerDraft,
  outer: VirtualServerDraft,
): Question | undefined {
  const { protocol, pages, script, dynamic, payload, reply, minimum, maximum } = checker
  switch (checker.type) {
    case 'HTTP_GET':
    case 'SSL_GET':
      return {
        kind: 'http',
        protocol: readProtocol(protocol?.value),
        pages: pages.map(page => finishPage(page, checker, server, outer)),
      }
    case 'SMTP_CHECK':
      return { kind: 'smtp', helo: checker.helo?.value ?? usualHelo }
    case 'DNS_CHECK':
      return { kind: 'dns', type: checker.dnsType ?? 'SOA', name: checker.subject ?? '.' }
    case 'UDP_CHECK': {
      const [min, max] = [minimum?.value ?? 0, maximum?.value ?? usualReplyLength]
      return { kind: 'udp', payload, reply: reply === undefined ? undefined : { bytes: reply, min, max } }
    }
    case 'MISC_CHECK':
      if (script === undefined) return undefined
      return { kind: 'script', words: script.words, account: script.account, dynamic: dynamic !== undefined }
    default:
      return undefined
  }
}

function readProtocol(written: string = '1.0'): '1.0' | '1.0c' | '1.1' {
  return written === '1.0' || written === '1.1' ? written : '1.0c'
}

/** The host names of a page, as http_request() of check_http.c and ssl_connect() of check_ssl.c choose them. */
function finishPage(
  { host, status, ...page }: PageDraft,
  { virtualHost, sni, sniName }: CheckerDraft,
  server: RealServerDraft,
  outer: VirtualServerDraft,
): Page {
  const own = host ?? virtualHost?.value
  const tlsName = sni?.value === true ? (sniName?.value ?? own ?? outer.virtualHost?.value) : undefined
  return {
    ...page,
    host: own ?? server.virtualHost?.value ?? outer.virtualHost?.value,
    tlsName,
    status: status.length === 0 ? [[200, 299]] : status,
  }
}

export function sourceOf(checker: CheckerDraft): CheckerSource | undefined {
  const { bindAddress, bindPort, bindInterface, fwmark } = checker
  if ([bindAddress, bindPort, bindInterface, fwmark].every(each => each === undefined)) return undefined
  return { address: bindAddress, port: bindPort?.value, interface: bindInterface, fwmark: fwmark?.value }
}
