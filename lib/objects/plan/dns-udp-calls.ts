/**
 * Builds the test request for a name server or another UDP service, from the site file or the health checks.
 * A connection alone shows nothing about such a service. A "question" is the request of a DNS_CHECK or UDP_CHECK.
 * Its kind is `secret` if its payload may contain a password, and so must not be repeated.
 */

import {
  hexBytes,
  hexPattern,
  httpOptions,
  queryName,
  recordType,
  serviceOptions,
  tcpOptions,
} from '@lvs/checks/options'
import { formatEndpoint } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import type { PublicQuestion } from '@lvs/host/keepalived-conf'
import type { KnownChecker } from '#config/public-checker.ts'
import { findPublicQuestion } from '#config/public-question.ts'
import { parseSiteKey } from '#site/service-key.ts'
import type { Site } from '#site/site.ts'
import type { SiteOptions, SiteService } from '#site/site-entries.ts'
import { UserError } from '#site/user-error.ts'
import { type CheckCall, dropSwitchedOff } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import { findOffer, listCheckersAt, listCommon } from './offer.ts'

type Options = CheckCall['options']

export type NoRequestReason = 'no question' | 'secret'

/** The sentence for each reason why a UDP service gets no test request. */
export const whyUnasked: Readonly<Record<NoRequestReason, string>> = {
  'no question': 'no DNS_CHECK or UDP_CHECK shows what to ask',
  secret: 'the payload of the UDP_CHECK may contain a password',
}

/**
 * Returns the call with --dns or --udp, without its port and its real servers, or undefined if another mode fits or the
 * request is unknown. The site file takes precedence over the health checks.
 * `general` holds the options of the site file for every call of this check.
 */
export function makeDnsOrUdpCall(
  virtual: ConfiguredService,
  { vip, port }: { readonly vip: string; readonly port: number },
  given: SiteService,
  general: SiteOptions,
): CheckCall | undefined {
  const { service } = virtual
  if (service.kind === 'address' && service.protocol === 'SCTP') return undefined
  const isUdp: boolean = service.kind === 'fwmark' ? usesUdp(given) : service.protocol === 'UDP'
  // If the site file names the mode, a health check on another port helps too.
  const known: PublicQuestion[] = listQuestions(virtual, given.check === undefined ? port : undefined)
  // A virtual server on port 53 counts as a name server even without a usable question: each one answers a query about the root.
  const isNameServer: boolean =
    port === 53 &&
    virtual.block.realServers.length > 0 &&
    known.every(({ kind }) => kind === 'secret') &&
    !findOffer(virtual.block, port).isWeb
  const dns = known.find(question => question.kind === 'dns')
  const udp = known.find(question => question.kind === 'udp')
  const own: Options = dropSwitchedOff({
    ...Object.fromEntries(Object.entries(general).filter(([name]) => !needsTcp(name))),
    hostname: vip,
    ...given.options,
  })
  const check = 'check_vip_service'
  const mode =
    given.check ??
    chooseMode(
      dropSwitchedOff(given.options),
      dropSwitchedOff(general),
      isUdp,
      dns !== undefined || isNameServer,
    )
  if (mode === 'dns')
    return { check, mode, options: { ...formatQuery(dns, own), transport: isUdp ? 'udp' : 'tcp', ...own } }
  if (mode !== 'udp' || !isUdp) return undefined
  if (hasPayload(own)) return { check, mode, options: own }
  return udp && { check, mode, options: { ...formatDatagram(udp, own), ...own } }
}

/** Chooses between the modes dns and udp. A TCP service keeps its plain connection if the site file has options for that. */
function chooseMode(own: Options, general: Options, isUdp: boolean, isDns: boolean): SiteService['check'] {
  if (own.query !== undefined) return 'dns'
  if (isUdp) return isDns && !hasPayload(own) ? 'dns' : 'udp'
  return isDns && !Object.keys({ ...general, ...own }).some(needsTcp) ? 'dns' : undefined
}

function hasPayload(options: Options): boolean {
  return (options.send ?? options['send-hex']) !== undefined
}

/** True if the option belongs to HTTP or to a plain connection. */
export function needsTcp(name: string): boolean {
  return (
    !Object.hasOwn(serviceOptions, name) &&
    [httpOptions, tcpOptions].some(table => Object.hasOwn(table, name))
  )
}

/**
 * Lists the requests that the DNS and UDP health checks send to each real server.
 * With `port`, that of the VIP, only health checks at the port of the service count.
 */
function listQuestions({ block }: ConfiguredService, port?: number): PublicQuestion[] {
  const lists = block.realServers.map(server =>
    (port === undefined ? server.checkers : listCheckersAt(server, port)).flatMap(
      each => findQuestion(each) ?? [],
    ),
  )
  return listCommon(lists, question => JSON.stringify(question))
}

/** Returns the request of a DNS_CHECK or UDP_CHECK. */
export function findQuestion(checker: KnownChecker): PublicQuestion | undefined {
  const question = checker.publicQuestion ?? findPublicQuestion(checker.question)
  return question && isValid(question) ? question : undefined
}

/**
 * True if the options of the check can express the request.
 * keepalived accepts more, and such a line must not end the monitoring of the cluster.
 */
function isValid(question: PublicQuestion): boolean {
  if (question.kind === 'dns')
    return queryName.parse(question.name) !== undefined && recordType.parse(question.type) !== undefined
  if (question.kind === 'secret') return true
  const { bytes = '', min = 0, max = 0 } = question.reply ?? {}
  return (
    hexBytes.parse(question.payload) !== undefined &&
    (bytes === '' || hexPattern.parse(bytes) !== undefined) &&
    min <= max
  )
}

/** Returns the options for a DNS query. The default asks about the root, which each name server answers, if only with a refusal. */
function formatQuery(dns: Extract<PublicQuestion, { kind: 'dns' }> | undefined, own: Options): Options {
  if (own.query !== undefined) return {}
  const asked: Options = { query: dns?.name ?? '.', type: dns?.type ?? 'SOA' }
  if ((own.answer ?? own.rcode ?? own['any-answer'] ?? own['expect-nxdomain']) !== undefined) return asked
  // keepalived accepts each answer without an error, also one without records.
  return dns === undefined ? { ...asked, 'any-answer': true } : { ...asked, rcode: ['NOERROR'] }
}

function formatDatagram({ payload, reply }: Extract<PublicQuestion, { kind: 'udp' }>, own: Options): Options {
  const sent: Options = { 'send-hex': payload }
  if ((own.expect ?? own['expect-hex'] ?? own.size ?? own['no-reply-needed']) !== undefined) return sent
  if (reply === undefined) return { ...sent, 'no-reply-needed': true }
  const { bytes, min, max } = reply
  return {
    ...sent,
    ...(bytes !== '' && { 'expect-hex': bytes }),
    ...(max > 0 && { size: `${min}:${max}` }),
  }
}

/** True if the site file declares a UDP check. For a firewall mark, only the site file knows the protocol. */
export function usesUdp({ check, options }: SiteService): boolean {
  return check === 'udp' || (check === 'dns' && options?.transport !== 'tcp')
}

/** True for a call of check_vip_service with --dns or --udp. */
export function isDnsOrUdpCall({ check, mode }: CheckCall): boolean {
  return check === 'check_vip_service' && (mode === 'dns' || mode === 'udp')
}

/** Returns the protocol by which a call sends its test request. */
export function protocolOf(call: CheckCall): 'TCP' | 'UDP' {
  return isDnsOrUdpCall(call) && call.options.transport !== 'tcp' ? 'UDP' : 'TCP'
}

/** Returns the key of the service that a call tests, as formatService() writes it. */
export function keyOfCall(vip: string, call: CheckCall): string {
  return `${protocolOf(call)} ${formatEndpoint(vip, Number(call.options.port))}`
}

/** Returns why no test request can be made for a UDP service. */
export function findWhyUnasked(virtual: ConfiguredService): NoRequestReason {
  return listQuestions(virtual).some(({ kind }) => kind === 'secret') ? 'secret' : 'no question'
}

/** Returns an example of the settings that name a request for a UDP service, as YAML. */
export function suggestRequest(key: string): string {
  const settings: string = /:(?:53|0)\/udp$/.test(key)
    ? 'check: dns, options: { query: example.com }'
    : 'check: udp, options: { send: ping, expect: pong }'
  return `{ ${key.endsWith(':0/udp') ? 'port: 53, ' : ''}${settings} }`
}

/**
 * Throws if the settings of a service select another protocol than its key.
 * TCP and UDP on one port are two services, so only the key selects the protocol.
 */
export function refuseOtherProtocol({ services }: Site): void {
  for (const [key, { check, options }] of Object.entries(services)) {
    const parts = parseSiteKey(key)
    if (parts?.port === undefined) continue
    const endpoint: string = formatEndpoint(parts.host, parts.port)
    const own: string = parts.protocol === undefined ? 'tcp' : 'udp'
    const asked: string = String(options?.transport ?? (check === 'udp' ? check : own))
    if (asked !== own)
      throw new UserError(
        `services: ${key} is a ${own.toUpperCase()} service, but its settings ask for ${asked}`,
        [fix(`Use the key "${endpoint}" for TCP, and "${endpoint}/udp" for UDP`)],
      )
  }
}
