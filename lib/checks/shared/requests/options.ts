import type { ProxyVersion } from '@lvs/host/requests'
import {
  choice,
  file,
  flag,
  type Given,
  inSection,
  integer,
  many,
  maybe,
  type OptionValues,
  percentRange,
  single,
  warnsFirst,
  withDefault,
} from '@lvs/plugin'
import { endpoint, host } from '#runtime/address-kinds.ts'
import { checkConfigId, checkOrder, configOptionsFor } from '../config-options.ts'
import { certificateDays, responseTime, tlsVersion } from './option-types.ts'

/** The options that all modes of check_vip_service have. */
export const serviceOptions = {
  ...inSection('Thresholds', {
    warning: single(responseTime('2'), {
      short: 'w',
      help: 'WARNING if the answer takes longer, in seconds.',
      lastWins: true,
      mayBeEmpty: true,
      main: true,
    }),
    critical: single(responseTime('5'), {
      short: 'c',
      help: 'CRITICAL if the answer takes longer, in seconds.',
      lastWins: true,
      mayBeEmpty: true,
      main: true,
    }),
  }),
  ...inSection('Behind the VIP', {
    connections: withDefault(integer(1, 200), '1', {
      help: 'Open this many connections through the VIP at the same time. If one of four real servers is broken, a quarter of them fails, but a single connection usually succeeds. With persistence, all of them reach the same real server.',
      main: true,
    }),
    'failed-warning': withDefault(percentRange('10'), '0', {
      help: 'WARNING if more of the connections fail than this, in percent.',
    }),
    'failed-critical': withDefault(percentRange('30'), '20', {
      help: 'CRITICAL if more of the connections fail than this, in percent.',
    }),
    realserver: many(endpoint, {
      help: 'Send the same request to this real server directly, to see whether the director or a real server is at fault. Default port: that of the VIP.',
      main: true,
    }),
  }),
  ...configOptionsFor(
    'Behind the VIP',
    "Also ask each real server of the VIP in this keepalived.conf, or in a copy of the director's file.",
  ),
  'on-directors': flag({
    help: 'The directors serve this port themselves, for example with HAProxy. The hints then name no real server.',
    section: 'Behind the VIP',
  }),
} as const

/** The options for the PROXY protocol, for a service that expects a proxy in front of it. */
export const proxyOptions = {
  ...inSection('Where', {
    'haproxy-protocol': flag({
      help: 'Begin each connection with a header of the PROXY protocol, also to real servers and after redirects.',
    }),
    'proxy-protocol': single(choice('1', '2'), {
      help: 'Version of the PROXY protocol. Implies --haproxy-protocol, which alone uses version 1.',
    }),
  }),
} as const

export type ProxyChoice = Partial<OptionValues<typeof proxyOptions>>

/** The version of the PROXY protocol, if the options ask for it. */
export function proxyVersionOf(options: ProxyChoice): ProxyVersion | undefined {
  if (options['proxy-protocol'] === '2') return 2
  return options['proxy-protocol'] === '1' || options['haproxy-protocol'] ? 1 : undefined
}

export const tlsOptions = {
  ...inSection('TLS', {
    ssl: maybe(tlsVersion, {
      short: 'S',
      help: 'Use TLS. 1.2 allows only this version, 1.2+ also later ones. Versions below 1.2 also allow weak keys and signatures.',
      lastWins: true,
      main: true,
    }),
    'no-verify': flag({ help: 'Accept any certificate.' }),
    'ca-cert': single(file, {
      help: 'Trust the certificates in this PEM file, not those of the system. Implies -S on port 443, and without a port unless -f follows redirects.',
    }),
    'client-cert': single(file, {
      short: 'J',
      help: 'PEM file with a client certificate. Implies -S as --ca-cert does.',
    }),
    'private-key': single(file, {
      short: 'K',
      help: 'PEM file with the key of the client certificate.',
    }),
    'any-name': flag({
      help: 'Verify the chain and the dates of the certificate, but accept each name. Without --ca-cert, an unknown issuer is only a WARNING, and the request is still sent.',
    }),
    'certificate-server': many(endpoint, {
      help: 'Check the certificate of this real server too, without a request. A server that does not complete the TLS handshake is only "not checked". Default port: that of the VIP. With --tcp, only -S then turns on TLS for the connection to the VIP.',
    }),
    'certificate-name': many(
      { ...host, placeholder: 'NAME', example: 'shop.example.com' },
      {
        help: 'Check the certificate for this further host name too, on the VIP and on each real server.',
      },
    ),
  }),
} as const

/** Defines --certificate. Its letter is -C in check_http and -D in check_tcp. */
export function certificateOption(short: string) {
  return {
    certificate: single(certificateDays, {
      short,
      help: 'Days that the certificate and its issuers must still be valid. The first number is for WARNING, the second for CRITICAL. Unless real servers are named, the check reads four connections, because real servers may have different certificates. Implies -S.',
      lastWins: true,
      section: 'TLS',
      main: true,
    }),
  } as const
}

/** The values that all modes of check_vip_service have. */
export type ServiceOptions = Given<
  typeof serviceOptions & typeof tlsOptions & ReturnType<typeof certificateOption>
>

/** The options of a mode without TLS, for the code that all modes share. */
export function withoutTls<T extends Given<typeof serviceOptions>>(options: T): T & ServiceOptions {
  return {
    ...options,
    ssl: undefined,
    'no-verify': false,
    'ca-cert': undefined,
    'client-cert': undefined,
    'private-key': undefined,
    'any-name': false,
    'certificate-server': [],
    'certificate-name': [],
    certificate: undefined,
  }
}

/** Returns a usage error for the options that all modes share: the order of thresholds, --config-id, and -J with -K. */
export function checkThresholds(options: ServiceOptions): string | undefined {
  const { warning, critical, certificate } = options
  const problem =
    checkConfigId(options) ??
    checkOrder(warning, critical) ??
    checkOrder(options['failed-warning'], options['failed-critical'], 'failed')
  if (problem !== undefined) return problem
  if (certificate !== undefined && !warnsFirst(certificate.warning, certificate.critical)) {
    return 'the days for WARNING come first and must not be fewer than those for CRITICAL, such as 30,14'
  }
  if ((options['client-cert'] === undefined) !== (options['private-key'] === undefined)) {
    return 'use -J FILE and -K FILE together: a client certificate requires its key'
  }
  return undefined
}

/** The form in which two spellings of a name are equal: in lower case, and without a last dot. */
export function normalizeName(name: string): string {
  return name.toLowerCase().replace(/\.$/, '')
}
