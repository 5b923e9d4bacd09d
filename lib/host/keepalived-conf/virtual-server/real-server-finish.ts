/** Turns the draft of a real server and its health checks into the model, with inherited settings and keepalived's defaults. */

import { requiredAccount } from '../global/account.ts'
import type { Written } from '../keyword.ts'
import { keepFirst } from '../merge.ts'
import type { Checker, CheckerSource, CheckerUrl, HealthCheckRequest, Method, RealServer } from '../model.ts'
import { noteFirst } from '../report.ts'
import type {
  CheckerDraft,
  PageDraft,
  RealServerDraft,
  ServerDraft,
  TimingDraft,
  VirtualServerDraft,
} from './draft.ts'
import { tunnelOf } from './forwarding.ts'

/** Returns the port that a server gets in the kernel; undefined if each service uses its own port. */
export type PortRule = (server: ServerDraft, method: Method) => number | undefined

/**
 * Returns the real servers that keepalived keeps. It compares address and port as written (validate_check_config()).
 */
export function dropDuplicates({ realServers, owner, report }: VirtualServerDraft): RealServerDraft[] {
  const effect = report.changes.has('removesDoubleServers')
    ? 'removes the second one'
    : 'runs the checks of both for one entry of the IPVS table'
  const keyOf = ({ address, port }: RealServerDraft): string => `${address} ${port}`
  return keepFirst(realServers, keyOf, (server, first) => {
    const text = `${owner} has real server ${server.name} twice: keepalived ${effect}`
    const note = noteFirst(first.mark)
    report('duplicate-real-server', server.mark, text, 'Remove one of the two blocks', note)
  })
}

export function finishRealServer(
  draft: RealServerDraft,
  outer: VirtualServerDraft,
  method: Method,
  portOf: PortRule,
): RealServer {
  return {
    family: draft.family,
    address: draft.address,
    port: portOf(draft, method),
    method,
    ...tunnelOf(draft, outer),
    weight: weightOf(draft, outer),
    ...describeDynamicWeight(draft, weightOf(draft, outer)),
    inhibitOnFailure: (draft.inhibit ?? outer.inhibit)?.value === true,
    ...(draft.notifiesDown && { notifiesDown: true }),
    upper: draft.upper?.value ?? 0,
    lower: draft.lower?.value ?? 0,
    checkers: draft.checkers.map(checker => finishChecker(checker, draft, outer)),
    mark: draft.mark,
  }
}

/** The highest weight that a dynamic MISC_CHECK can set: the exit code 255, minus 2. */
const maxScriptWeight: number = 253

/**
 * Returns whether health checks change the weight of the real server, and the maximum if only scripts do.
 * Each script adds the difference between its own weight and the configured one (check_misc.c of keepalived).
 */
function describeDynamicWeight(
  { checkers }: RealServerDraft,
  weight: number,
): Pick<RealServer, 'dynamicWeight' | 'weightLimit'> {
  const dynamic: CheckerDraft[] = checkers.filter(checker => checker.dynamic?.value)
  if (dynamic.length === 0) return { dynamicWeight: false }
  if (dynamic.some(({ type }) => type !== 'MISC_CHECK')) return { dynamicWeight: true }
  const sum: number = weight + dynamic.length * (maxScriptWeight - weight)
  return { dynamicWeight: true, weightLimit: Math.max(maxScriptWeight, sum) }
}

export function weightOf(draft: RealServerDraft, outer: VirtualServerDraft): number {
  return (draft.weight ?? outer.weight)?.value ?? 1
}

const untimed = {
  timeout: undefined,
  delayLoop: undefined,
  retry: undefined,
  delayBeforeRetry: undefined,
  warmup: undefined,
}

/**
 * Completes a check with the settings that it inherits, like validate_check_config() of keepalived's check_data.c.
 * The defaults are keepalived's: 60 s for delay_loop and 5 s for connect_timeout. FILE_CHECK and BFD_CHECK are not `timed`.
 */
function finishChecker(checker: CheckerDraft, server: RealServerDraft, outer: VirtualServerDraft): Checker {
  const { type, mark, address, subject, port } = checker
  const { connects, timed, retry, delayBeforeRetry } = checker.kind
  const alpha = (checker.alpha ?? server.alpha ?? outer.alpha)?.value === true
  const shown = subject ?? (type === 'DNS_CHECK' ? '.' : undefined)
  const common = {
    type,
    mark,
    address,
    port: connects ? port.value : undefined,
    alpha,
    subject: shown,
    question: questionOf(checker, server, outer),
    source: sourceOf(checker),
  }
  if (!timed) return { ...common, ...untimed }
  const [page] = checker.pages
  const named = checker.virtualHost ?? server.virtualHost ?? outer.virtualHost
  const inherited = (pick: (draft: TimingDraft) => Written<number> | undefined) =>
    (pick(checker) ?? pick(server) ?? pick(outer))?.value
  const delayLoop = inherited(draft => draft.delayLoop) ?? 60
  // Of the timed checks, only MISC_CHECK does not connect. Its timeout is misc_timeout, or the virtual server's delay_loop.
  const timeout = connects
    ? (inherited(draft => draft.timeout) ?? 5)
    : ((checker.timeout ?? outer.delayLoop)?.value ?? 60)
  return {
    ...common,
    virtualHost: page === undefined ? undefined : (page.host ?? named?.value),
    timeout,
    delayLoop,
    retry: inherited(draft => draft.retry) ?? retry,
    delayBeforeRetry: inherited(draft => draft.delayBeforeRetry) ?? delayBeforeRetry ?? delayLoop,
    warmup: inherited(draft => draft.warmup) ?? delayLoop,
  }
}

/** The name that SMTP_CHECK uses without helo_name: SMTP_DEFAULT_HELO of keepalived. */
const usualHelo = 'smtpchecker.keepalived.org'
const usualReplyLength = 255

/** Returns what a health check sends and which response it expects. Undefined if it only connects. */
function questionOf(
  checker: CheckerDraft,
  server: RealServerDraft,
  outer: VirtualServerDraft,
): HealthCheckRequest | undefined {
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
      return {
        kind: 'script',
        words: script.words,
        account: requiredAccount(script, outer.world.accountDefaults),
        dynamic: dynamic !== undefined,
      }
    default:
      return undefined
  }
}

function readProtocol(written: string = '1.0'): '1.0' | '1.0c' | '1.1' {
  return written === '1.0' || written === '1.1' ? written : '1.0c'
}

/**
 * Completes a url block with its Host header and TLS server name, as http_request() of check_http.c and ssl_connect() of
 * check_ssl.c choose them.
 */
function finishPage(
  { host, status, ...page }: PageDraft,
  { virtualHost, sni, sniName }: CheckerDraft,
  server: RealServerDraft,
  outer: VirtualServerDraft,
): CheckerUrl {
  const own = host ?? virtualHost?.value
  const tlsName = sni?.value === true ? (sniName?.value ?? own ?? outer.virtualHost?.value) : undefined
  return {
    ...page,
    host: own ?? server.virtualHost?.value ?? outer.virtualHost?.value,
    tlsName,
    status: status.length === 0 ? [[200, 299]] : status,
  }
}

function sourceOf(checker: CheckerDraft): CheckerSource | undefined {
  const { bindAddress, bindPort, bindInterface, fwmark } = checker
  if ([bindAddress, bindPort, bindInterface, fwmark].every(each => each === undefined)) return undefined
  return { address: bindAddress, port: bindPort?.value, interface: bindInterface, fwmark: fwmark?.value }
}
