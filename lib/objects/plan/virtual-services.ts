/**
 * Builds the call of check_vip_service for each service, from its health checks and the site file.
 * `given` is the entry of the service in the site file, and `chosen` are its options together with the general ones.
 * An "offer" is what the health checks of all real servers request. The `subject` of its page is a path without secrets:
 * it ends with a bare `?` if a part was cut off, and `…` (`omission`) stands for hidden segments. `false` removes an option.
 */

import { tcpOptions } from '@lvs/checks/options'
import { formatEndpoint, isLoopbackAddress } from '@lvs/host/addresses'
import { omission } from '@lvs/host/data'
import type { DescribedRealServer } from '@lvs/host/keepalived-conf'
import { findPortConvention, mayBePlainHttp, protocols } from '@lvs/host/requests'
import { uniq } from 'es-toolkit/array'
import type { SiteOptions, SiteService } from '#site/site-entries.ts'
import { type CheckCall, dropSwitchedOff } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import { makeDnsOrUdpCall, needsTcp } from './dns-udp-calls.ts'
import { asksForPage, findHostName, findOffer, findServedPort, type Offer } from './offer.ts'
import { isSecretOption } from './secret-options.ts'

/** The HTTP statuses to keep accepting if `expect` is set, which replaces the rule that each status below 400 is valid. */
const usualStatuses: readonly number[] = [200, 204, 301, 302, 303, 307, 308]

/** The statuses with which a server may refuse a request that lacks the secret of the health check. */
const refusalStatuses: readonly number[] = [400, 401, 403, 404]

const impliesTls: readonly string[] = ['ssl', 'sni', 'certificate', 'ca-cert', 'client-cert']

export interface VipEndpoint {
  readonly vip: string
  readonly port: number
}

/** Where clients connect to. undefined if only the directors know: for a firewall mark, or a VIP with every port. */
export function endpointOf({ service }: ConfiguredService, given: SiteService = {}): VipEndpoint | undefined {
  const vip = service.kind === 'address' ? service.address : given.address
  const port = service.kind === 'address' && service.port > 0 ? service.port : given.port
  return vip === undefined || port === undefined ? undefined : { vip, port }
}

/**
 * Returns the call of check_vip_service that does what the health checks of the directors do, but from outside.
 * Returns undefined if the service does not use TCP, and its test request is unknown.
 * `general` holds the options of the site file for every call of this check.
 */
export function callService(
  service: ConfiguredService,
  endpoint: VipEndpoint,
  given: SiteService = {},
  general: SiteOptions = {},
): CheckCall | undefined {
  const dnsOrUdpCall = makeDnsOrUdpCall(service, endpoint, given, general)
  if (dnsOrUdpCall !== undefined)
    return {
      ...dnsOrUdpCall,
      options: { ...chooseTargets(service, endpoint, given), ...dnsOrUdpCall.options },
    }
  const isTcp: boolean = service.service.kind === 'fwmark' || service.block.protocol === 'TCP'
  return isTcp && given.check !== 'udp' ? callOverTcp(service, endpoint, given, general) : undefined
}

/** The options for the VIP and its real servers, whatever the protocol is. */
function chooseTargets(
  { block, isLocal }: ConfiguredService,
  { vip, port }: VipEndpoint,
  given: SiteService,
): CheckCall['options'] {
  const { realServers, persistence } = block
  return {
    port: `${port}`,
    // Two for each real server. With persistence, all connections of a client lead to the same one.
    connections: `${persistence === undefined ? Math.min(20, Math.max(1, 2 * realServers.length)) : 1}`,
    ...(given['ask-real-servers'] && listDirectRequests(block, { vip, port })),
    ...(isLocal && { 'on-directors': true as const }),
  }
}

/** Returns the option that sends the request to each real server too. */
export function listDirectRequests(
  block: ConfiguredService['block'],
  { vip, port }: VipEndpoint,
): CheckCall['options'] {
  const servers = listRemoteServers(block, vip)
  return servers.length === 0
    ? {}
    : {
        realserver: uniq(servers.map(server => formatEndpoint(server.address, findServedPort(server, port)))),
      }
}

/** Only a director reaches a real server on its own loopback. With a VIP there, this host is that director. */
export function listRemoteServers(
  { realServers }: ConfiguredService['block'],
  vip: string,
): DescribedRealServer[] {
  return realServers.filter(({ address }) => isLoopbackAddress(vip) || !isLoopbackAddress(address))
}

/** The protocols whose handshake needs no login, and leaves no error in a log. That of PostgreSQL would. */
const handshakes: Readonly<Record<number, SiteService['check']>> = {
  25: 'smtp',
  587: 'smtp',
  3306: 'mysql',
  6379: 'redis',
}

/** Chooses how to check a service whose entry in the site file does not say it. */
function chooseCheck(
  { realServers }: ConfiguredService['block'],
  port: number,
  offer: Offer,
  chosen: SiteOptions,
): SiteService['check'] {
  if (realServers.length === 0) return port === 80 ? 'http' : port === 443 ? 'https' : 'tcp'
  const names: string[] = Object.keys(chosen)
  const { startsWithTls } = findPortConvention(port)
  const hasPages: boolean = realServers.some(({ checkers }) => checkers.some(asksForPage))
  const mayBeWeb: boolean = offer.isWeb || (hasPages && (startsWithTls || mayBePlainHttp(port)))
  const isForHttp = (name: string): boolean =>
    name === 'hostname' ||
    name === 'expect' ||
    (name === 'auth-file' && offer.isWeb) ||
    (needsTcp(name) && !Object.hasOwn(tcpOptions, name))
  // Without its secret, the page may refuse the request. The health checks of the directors judge it.
  if ((offer.page !== undefined && !lacksSecret(offer, chosen)) || (mayBeWeb && names.some(isForHttp)))
    return offer.hasTls || (!offer.isWeb && startsWithTls) ? 'https' : 'http'
  if (offer.isWeb || names.some(needsTcp)) return 'tcp'
  return offer.isSmtp ? 'smtp' : (handshakes[port] ?? 'tcp')
}

/** Returns the call that requests a page, does a protocol handshake, or only connects. */
export function callOverTcp(
  service: ConfiguredService,
  endpoint: VipEndpoint,
  given: SiteService = {},
  general: SiteOptions = {},
): CheckCall {
  const { block } = service
  const { vip, port } = endpoint
  const offer: Offer = findOffer(block, port)
  const chosen: SiteOptions = { ...general, ...given.options }
  const how: SiteService['check'] = given.check ?? chooseCheck(block, port, offer, chosen)
  const options = chooseTargets(service, endpoint, given)
  const check = 'check_vip_service'
  const protocol = protocols.find(protocol => protocol === how)
  const [name] = offer.names
  // With TCP alone, hostname is the address, and not a name that the request contains.
  if (how === 'tcp' || protocol !== undefined) {
    const isDerived: boolean = given.check === undefined && block.realServers.length > 0
    const mayHaveTls: boolean = offer.hasTls || (!offer.isWeb && findPortConvention(port).startsWithTls)
    const sni = chosen.sni ?? name
    const hasTls: boolean = offer.hasTls || impliesTls.some(option => chosen[option])
    const tls: SiteOptions = {
      // If only the port suggests TLS, the request just connects: a handshake may need a name that is unknown, and then fail.
      ...(hasTls && { ssl: true }),
      ...watchCertificates(service, endpoint, given, chosen, { offer, name: sni, withVip: !hasTls }),
      ...(sni && { sni }),
    }
    return {
      check,
      mode: 'tcp',
      options: dropSwitchedOff({
        ...options,
        ...(isDerived && mayHaveTls && chosen.ssl !== false && tls),
        // A pool may consist of replicas.
        ...(isDerived && how === 'redis' && { 'read-only': true }),
        ...general,
        // A general --auth-file only applies to a protocol that the site file has chosen, except SMTP.
        ...((protocol === undefined || protocol === 'smtp' || isDerived) && { 'auth-file': false }),
        hostname: vip,
        ...(protocol && { protocol }),
        ...given.options,
      }),
    }
  }
  const path: string | undefined = offer.page?.subject
  const url: string | undefined = path?.includes(omission) ? undefined : path?.replace('?', '')
  const hostname: string | undefined = offer.page?.virtualHost ?? name
  const own: SiteOptions = { ...(hostname && { hostname }), ...chosen }
  const known = offer.names.find(each => each === findHostName(hostname))
  const verified = chosen['server-name'] ?? chosen.hostname ?? known ?? name
  const tls: SiteOptions = {
    ssl: true,
    ...watchCertificates(service, endpoint, given, chosen, { offer, name: verified }),
    // The page may be asked for under the name of a real server.
    ...(known === undefined && name !== undefined && verified === name && { 'server-name': name }),
    'continue-after-certificate': true,
  }
  return {
    check,
    options: dropSwitchedOff({
      'IP-address': vip,
      ...options,
      ...((how === 'https' || how === 'kubernetes') && own.ssl !== false && tls),
      ...(url === undefined ? {} : { url }),
      ...acceptErrors(offer, own),
      ...(how === 'kubernetes' && askForReadiness(own)),
      ...own,
    }),
  }
}

/** The maximum numbers of real servers and further host names whose certificates one call reads in its time. */
export const maxCertified = { servers: 200, names: 20 } as const

/**
 * Returns the options that watch the certificates of the VIP and of each real server: WARNING at 14 days, CRITICAL at 7.
 * Their issuers renew them earlier: a month before they expire, or when a third of their time is left.
 * `name` is the host name that the request itself verifies. `withVip`: the request reads no certificate.
 */
function watchCertificates(
  { block }: ConfiguredService,
  { vip, port }: VipEndpoint,
  given: SiteService,
  chosen: SiteOptions,
  {
    offer,
    name,
    withVip,
  }: { readonly offer: Offer; readonly name: SiteOptions[string] | undefined; readonly withVip?: boolean },
): SiteOptions {
  const asked = given['ask-real-servers'] === false ? [] : listRemoteServers(block, vip)
  const servers = asked.map(server => formatEndpoint(server.address, findServedPort(server, port)))
  const all: string[] = uniq([...(withVip ? [formatEndpoint(vip, port)] : []), ...servers])
  const others: string[] = chosen['no-verify'] ? [] : offer.names.filter(each => each !== name)
  const isVerified: boolean =
    name !== undefined || chosen['verify-cert'] === true || chosen['no-verify'] !== undefined
  // The websites of a proxy have their own requests, which verify their names. Kubernetes has a CA of its own.
  const optionWithoutName: string =
    block.realServers.length === 0 || given.check === 'kubernetes' ? 'no-verify' : 'any-name'
  return {
    certificate: '14,7',
    ...(!isVerified && { [optionWithoutName]: true }),
    ...(all.length > 0 && { 'certificate-server': [all.slice(0, maxCertified.servers).join()] }),
    ...(others.length > 0 && { 'certificate-name': others.slice(0, maxCertified.names) }),
  }
}

/**
 * Returns the option `expect` if the health check accepts an error status for the same page, which is then not an error.
 * Neither is the refusal of a request that lacks the secret of the health check, unless the site file gives it a login.
 */
function acceptErrors(offer: Offer, own: SiteOptions): CheckCall['options'] {
  const errors: readonly number[] = uniq([
    ...(offer.page?.acceptedErrors ?? []),
    ...(lacksSecret(offer, own) && !hasLogin(own) ? refusalStatuses : []),
  ])
  if (errors.length === 0 || own.url !== undefined || own.onredirect !== undefined) return {}
  return { expect: [...errors, ...usualStatuses].join() }
}

/** True if the page of the health checks may contain a secret, and the options of the site file do not provide it. */
export function lacksSecret({ page }: Offer, chosen: SiteOptions): boolean {
  const path: string = page?.subject ?? ''
  const hasQuery: boolean = chosen['query-file'] !== undefined && !path.includes(omission)
  return path.endsWith('?') && chosen.url === undefined && !hasQuery
}

function hasLogin(own: SiteOptions): boolean {
  const logins = ['authorization', 'auth-file', 'auth-env', 'bearer-file', 'bearer-env', 'client-cert']
  return logins.some(name => own[name]) || isSecretOption(['header', own.header ?? false])
}

/**
 * Returns the options for /readyz of a Kubernetes API server.
 * It may refuse all anonymous requests, so without credentials its 401 is not a fault.
 */
function askForReadiness(own: SiteOptions): CheckCall['options'] {
  return { url: '/readyz', ...(!hasLogin(own) && { expect: '200,401' }) }
}
