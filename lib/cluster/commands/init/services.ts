/**
 * Chooses the check of each service for `lvs-checks init`, by connecting to it.
 * Each result is a line of the site file. With `value: {}` it has the defaults, and with `value: undefined` it is only a comment.
 * `note` is a comment for the user. `answersAt` is the VIP, and is only set if the service has responded.
 * A `responder` is what `detectService` has found. It has a `status` if it speaks HTTP. Its kind is `silent` if the connection
 * has failed, and `exchange` after a handshake with a database or mail server. `block` is the configuration of a virtual server.
 */

import type { PortWithoutDefaultSite } from '@lvs/balancers/proxy'
import { addressesOf, formatEndpoint, parseEndpoint } from '@lvs/host/addresses'
import { keysOf } from '@lvs/host/data'
import {
  type CheckCall,
  type ConfiguredService,
  callOverTcp,
  callService,
  chooseDirectRequests,
  endpointOf,
  findOffer,
  findWhyUnasked,
  isDnsOrUdpCall,
  toLocalService,
  whyUnasked,
  wordsOf,
} from '@lvs/objects/plan'
import type { SiteOptions, SiteService } from '@lvs/objects/site'
import { runInTurns } from '#agent/concurrency.ts'
import { type Context, runCheck } from '#agent/run-check.ts'
import type { LocalPort } from '#load/plan/listeners.ts'
import type { SentProblem } from '#wire/report.ts'
import type { FoundService } from './entry.ts'
import { chooseCheckByHandshake } from './handshakes.ts'
import { acceptsConnection, type DetectedService, detectService, type ServiceEndpoint } from './identify.ts'

interface ProxyPort extends LocalPort {
  /** Set if the proxy has no website for a request without a name. It has a name and a path that reach one, if there is any. */
  readonly way?: PortWithoutDefaultSite | undefined
  /** True if the port only leads to unused pools. */
  readonly isIdle?: boolean
  /** True if a backend on the directors listens on all addresses, and so on the VIP too. */
  readonly isBackEnd?: boolean
  /** True if the backends of the port work, and choose the website themselves. */
  readonly isPassedOn?: boolean
}

/**
 * Connects to each service, and chooses the check that fits its answer.
 * @param balanced the virtual servers. `block.isUnused` means that no run has seen a client of one
 * @param local the ports at which a program on a director serves a VIP
 */
export async function findServices(
  balanced: readonly ConfiguredService[],
  local: readonly ProxyPort[],
  context: Context,
): Promise<FoundService[]> {
  const keys: ReadonlySet<string> = new Set(keysOf(balanced))
  const programPorts = local.filter(({ vip, port }) => !keys.has(formatEndpoint(vip, port)))
  const [virtual, programs, nameServers] = await Promise.all([
    runInTurns(balanced, service => examineVirtualServer(service, context)),
    runInTurns(programPorts, other => examineLocalPort(other, context)),
    runInTurns(
      programPorts.filter(({ vip, port }) => port === 53 && !keys.has(`${formatEndpoint(vip, port)}/udp`)),
      other => examineNameServer(other, context),
    ),
  ])
  const answering = programs.filter(program => program !== undefined)
  const unused = new Set(balanced.flatMap(({ key, block }) => (block.isUnused ? key : [])))
  return [
    ...assignToMarks(balanced, virtual, answering).map(service =>
      unused.has(service.key) ? commentOutIfSilent(service) : service,
    ),
    ...nameServers.filter(server => server !== undefined),
  ]
}

/**
 * Turns the line of an unused IPVS entry into a comment, unless it has responded or has settings.
 * The line would declare that clients need the entry.
 */
function commentOutIfSilent(found: FoundService): FoundService {
  const { key, value = {}, answersAt } = found
  if (answersAt !== undefined || Object.keys(value).length > 0) return found
  return { key, value: undefined, note: 'The checks have seen no client of it. Add it if clients need it.' }
}

/**
 * Chooses the check of a virtual server. For TCP, it detects the protocol with the page that the health checks request.
 * It then connects to up to four real servers. If none accepts, the entry turns the direct requests to them off.
 */
async function examineVirtualServer(virtual: ConfiguredService, context: Context): Promise<FoundService> {
  const { key, service, block } = virtual
  if (service.kind === 'fwmark')
    return { key, value: {}, note: 'Add the address and the port that clients use.' }
  const dnsOrUdp: FoundService | undefined = await examineDnsOrUdp(virtual, context)
  if (dnsOrUdp !== undefined) return dnsOrUdp
  // This is SCTP, which no check can test.
  if (block.protocol !== 'TCP') return { key, value: { check: 'none' } }
  const endpoint = endpointOf(virtual)
  // The virtual server has port 0, which stands for all ports.
  if (endpoint === undefined) return { key, value: {}, note: 'Add a port that clients use.' }
  const { hostname, url } = callOverTcp(virtual, endpoint, { check: 'http' }).options
  const { realserver = [] } = chooseDirectRequests(virtual, endpoint)
  const serviceEndpoint: ServiceEndpoint = {
    ...endpoint,
    hostname: hostname?.toString(),
    url: url?.toString(),
  }
  const responder: DetectedService = await detectService(serviceEndpoint, context)
  if (responder.kind === 'silent' && block.isUnused)
    return {
      key,
      value: { check: 'none' },
      note: `No client has used it, and it did not answer: ${responder.reason}. Remove check: none if it should work.`,
    }
  if (responder.kind === 'silent') return { key, value: {}, note: `It did not answer: ${responder.reason}.` }
  // The health checks ask for a page, so this is a web server with a fault.
  if (!('status' in responder) && findOffer(block, endpoint.port).isWeb)
    return {
      key,
      value: {},
      note: 'It did not answer a request for its page.',
      answersAt: serviceEndpoint.vip,
    }
  const { value, note } = chooseCheck(responder, serviceEndpoint)
  const servers: string[] = [realserver].flat().map(String).slice(0, 4)
  const accepted = await Promise.all(servers.map(server => acceptsConnection(server, context)))
  if (servers.length === 0 || accepted.includes(true))
    return { key, value, note, answersAt: serviceEndpoint.vip }
  const notes = [note ?? [], 'This host cannot connect to the real servers directly.'].flat()
  return {
    key,
    value: { ...value, 'ask-real-servers': false },
    note: notes.join(' '),
    answersAt: serviceEndpoint.vip,
  }
}

/** Chooses the check of a port at which a program on a director listens. Returns undefined if the port gets no line. */
async function examineLocalPort(local: ProxyPort, context: Context): Promise<FoundService | undefined> {
  const key: string = formatEndpoint(local.vip, local.port)
  if (local.isIdle)
    return {
      key,
      value: { check: 'none' },
      note: 'Its pool is unused. Choose a check when it gets a server.',
    }
  if (local.isBackEnd)
    return {
      key,
      value: undefined,
      note: 'It is a backend of the proxy. Add it if clients use it directly.',
    }
  const { name: hostname, path: url } = local.way ?? {}
  if (local.way !== undefined && (hostname ?? url) === undefined)
    return { key, value: undefined, note: 'The proxy has no website there, only statistics or the like.' }
  const serviceEndpoint: ServiceEndpoint = { ...local, hostname, url }
  const responder: DetectedService = await detectService(serviceEndpoint, context)
  // An sshd that listens on all addresses (not `isBound`) is the login of the director, not a service of the VIP.
  if (responder.kind === 'ssh' && !local.isBound) return undefined
  const ofRouter = local.isPassedOn && hostname === undefined ? chooseForRouter(responder) : undefined
  if (ofRouter !== undefined) return { key, ...ofRouter, answersAt: local.vip }
  if (responder.kind !== 'silent') {
    const request = { ...(hostname && { hostname }), ...(url && { url }) }
    return { key, ...chooseCheck(responder, serviceEndpoint, request), answersAt: local.vip }
  }
  const note = `A director listens there, but it did not answer: ${responder.reason}. Add it if clients use it.`
  return { key, value: undefined, note }
}

/**
 * Chooses a TCP check for a router such as an ingress, which answers 503 to a request without a name even when healthy.
 * No director knows its names.
 */
function chooseForRouter(responder: DetectedService): { value: SiteService; note: string } | undefined {
  if (!('status' in responder) || responder.kind === 'kubernetes' || responder.status !== 503)
    return undefined
  const { kind, proxyProtocol } = responder
  const options: SiteOptions = {
    ...(proxyProtocol && { 'proxy-protocol': `${proxyProtocol}` }),
    ...(kind === 'https' && { ssl: true, 'no-verify': true }),
  }
  return {
    value: { check: 'tcp', ...(Object.keys(options).length > 0 && { options }) },
    note: `Its backends answer 503 to a request without a name, so no page is checked. Write check: ${kind}, with the hostname of a website.`,
  }
}

/** Tests port 53 over UDP. The directors describe only their TCP ports, but the clients of a name server use UDP. */
async function examineNameServer(
  { vip, port }: LocalPort,
  context: Context,
): Promise<FoundService | undefined> {
  const key: string = `${formatEndpoint(vip, port)}/udp`
  const found = await examineDnsOrUdp(toLocalService(key, vip, port, 'UDP'), context)
  return found?.answersAt === undefined ? undefined : found
}

/**
 * Chooses the check and its options for a detected service.
 * @param request the options that the check would not choose itself
 */
function chooseCheck(
  responder: DetectedService,
  { url = '/' }: ServiceEndpoint,
  request: SiteOptions = {},
): { value: SiteService; note?: string } {
  if (responder.kind === 'exchange') return chooseCheckByHandshake(responder)
  if (!('status' in responder)) return { value: { check: 'tcp' } }
  const { kind: check, status, isUntrusted, proxyProtocol } = responder
  // A server that refuses an unknown client works. But a server error must never become the expected state.
  const isRefusal: boolean = check !== 'kubernetes' && status >= 400 && status < 500
  const options: NonNullable<SiteService['options']> = {
    ...request,
    ...(proxyProtocol && { 'proxy-protocol': `${proxyProtocol}` }),
    ...(isRefusal && { expect: `${status}` }),
    ...(isUntrusted && { 'no-verify': true }),
  }
  const notes: string[] = [
    proxyProtocol !== undefined &&
      'It demands the PROXY protocol. That is a fault unless its clients send it.',
    isRefusal && `${url} answers ${status}. Replace expect with the url of a page that answers 200.`,
    check === 'kubernetes'
      ? status === 401 &&
        'It refuses anonymous requests for /readyz. Add options with a bearer-file or a client-cert.'
      : status >= 500 &&
        `${url} answers ${status}. If the service works, add options with its hostname or url.`,
    isUntrusted === true && 'Its certificate is not trusted. Replace no-verify with ca-cert.',
  ].filter(each => each !== false)
  return {
    value: { check, ...(Object.keys(options).length > 0 && { options }) },
    ...(notes.length > 0 && { note: notes.join(' ') }),
  }
}

/**
 * Assigns a service found on a director's port to the firewall mark that it belongs to, and returns all services.
 * A director that is a real server too listens on the port of its mark, so that service is not a program beside IPVS.
 * A mark gets the service if exactly one has responded at a port of its real servers or health checks.
 * If a second mark fits, and has the same real servers, it is the same service on another director, and gets no check.
 * @param found the services that were found for `balanced`
 * @param local the services that were found at the ports of the directors
 */
export function assignToMarks(
  balanced: readonly ConfiguredService[],
  found: readonly FoundService[],
  local: readonly FoundService[],
): FoundService[] {
  const assigned = new Map<string, FoundService>()
  const owners = new Map<FoundService, ConfiguredService>()
  for (const virtual of balanced.filter(({ service }) => service.kind === 'fwmark')) {
    const { key, block } = virtual
    const ports = new Set(
      block.realServers.flatMap(({ port, checkers }) => [port, ...checkers.map(checker => checker.port)]),
    )
    const [only, other] = local.filter(
      service => service.answersAt && ports.has(parseEndpoint(service.key)?.port),
    )
    if (only === undefined || other !== undefined) continue
    const owner = owners.getOrInsert(only, virtual)
    const place = { address: only.answersAt, port: parseEndpoint(only.key)?.port }
    if (owner === virtual) assigned.set(key, { ...only, key, value: { ...place, ...only.value } })
    else if (listAddresses(owner) === listAddresses(virtual))
      assigned.set(key, { key, value: { check: 'none' }, note: `Another director calls it ${owner.key}.` })
  }
  return [
    ...found.map(service => assigned.get(service.key) ?? service),
    ...local.filter(service => !owners.has(service)),
  ]
}

function listAddresses({ block }: ConfiguredService): string {
  return addressesOf(block.realServers).toSorted().join()
}

/** The timeout of the test requests to name servers and other UDP services. */
const seconds: string = '5'

/** Tests a DNS or UDP service with the query of its health checks. Returns undefined for a TCP service without a DNS_CHECK. */
async function examineDnsOrUdp(
  virtual: ConfiguredService,
  context: Context,
): Promise<FoundService | undefined> {
  const { key, block } = virtual
  const endpoint = endpointOf(virtual)
  const planCall = (given?: SiteService): CheckCall | undefined => {
    const call: CheckCall | undefined = endpoint && callService(virtual, endpoint, given)
    return (
      endpoint &&
      call && { ...call, options: { ...chooseDirectRequests(virtual, endpoint), ...call.options } }
    )
  }
  // This is the default call. It has `any-answer` if no DNS_CHECK has provided a query.
  const defaultCall: CheckCall | undefined = planCall()
  if (defaultCall !== undefined && isDnsOrUdpCall(defaultCall) && !defaultCall.options['any-answer'])
    return examineCall(key, defaultCall, context)
  if (block.protocol !== 'UDP') return undefined
  // Without a known request, only port 53 is worth a try.
  const guess = endpoint?.port === 53 ? planCall({ check: 'dns' }) : undefined
  const found: FoundService | undefined = guess && (await examineCall(key, guess, context))
  if (found?.answersAt !== undefined)
    return {
      ...found,
      note: ['Any answer counts. Add options with a query.', found.note ?? []].flat().join(' '),
    }
  const note: string = `It is not checked, because ${whyUnasked[findWhyUnasked(virtual)]}. Add options with send and expect, or with a query.`
  return { key, value: {}, note }
}

/** Runs the check once. If the VIP responds but no real server does directly, the entry turns the direct requests off. */
async function examineCall(key: string, call: CheckCall, context: Context): Promise<FoundService> {
  const value: SiteService = { check: call.mode === 'dns' ? 'dns' : 'udp' }
  if (call.options['no-reply-needed'] !== undefined)
    return {
      key,
      value,
      note: 'Its UDP_CHECK needs no answer. If the service sends one, add options with expect.',
    }
  const [problem] = await listProblems(call, context)
  const answersAt: string = String(call.options.hostname)
  if (problem === undefined) return { key, value, answersAt }
  // `realserver-failed` means that direct requests have failed. Any other problem is one of the VIP.
  if (problem.rule !== 'realserver-failed')
    return { key, value, note: `Its check has failed: ${problem.values?.symptom ?? problem.text}.` }
  // If only some real servers fail, that is a fault, and the direct requests stay on.
  if (problem.about?.realServers?.length !== [call.options.realserver].flat().length)
    return { key, value, answersAt }
  const note: string = 'This host cannot ask the real servers directly.'
  return { key, value: { ...value, 'ask-real-servers': false }, note, answersAt }
}

async function listProblems(
  { options, ...call }: CheckCall,
  context: Context,
): Promise<readonly SentProblem[]> {
  const check = await context.checks[call.check]?.()
  if (check === undefined) throw new RangeError(`unknown check ${call.check}`)
  const words: string[] = wordsOf({ ...call, options: { ...options, timeout: seconds } }, check)
  return (await runCheck([call.check, ...words], context)).report.problems
}
