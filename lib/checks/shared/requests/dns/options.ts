import { choice, flag, type Given, inSection, many, port, single, withDefault } from '@lvs/plugin'
import { checkThresholds, serviceOptions, withoutTls } from '../options.ts'
import { tcpOptions } from '../tcp/options.ts'
import { queryName, recordData, recordType, responseCode } from './option-types.ts'

/** The options of `check_vip_service --dns`. They have the letters and names of check_dig, and some of check_dns. */
export const dnsOptions = {
  hostname: tcpOptions.hostname,
  ...inSection('Where', {
    port: single(port, { short: 'p', help: 'Port. Default: 53.' }),
    transport: withDefault(choice('udp', 'tcp', 'both'), 'udp', {
      help: 'How to ask. Over UDP, the check repeats a lost query, and fetches a truncated answer as clients do.',
      main: true,
    }),
  }),
  ...serviceOptions,
  ...inSection('Query', {
    query: single(queryName, {
      short: 'l',
      aliases: ['query_address', 'query-address'],
      help: 'Name to ask for. An address stands for its reverse name. Default: with --config, that of the DNS_CHECK.',
      main: true,
    }),
    type: single(recordType, {
      short: 'T',
      aliases: ['record_type', 'record-type', 'querytype'],
      help: 'Type of the record, such as AAAA, MX or SOA. Default: A, PTR for an address, or that of the DNS_CHECK.',
      main: true,
    }),
    answer: many(recordData, {
      short: 'a',
      aliases: ['expected_address', 'expected-address'],
      help: 'Data that a record must have. It is an address, a network, whole words such as mail.example.com, or a part of a TXT record. If there are several, one is enough unless -L is given. Without -a, any record counts.',
      main: true,
    }),
    all: flag({
      short: 'L',
      help: 'The answer must have all records of -a, and no others of this type.',
    }),
    rcode: many(responseCode, {
      help: 'Accept this response code, such as NOERROR or NXDOMAIN, even without a record. A DNS_CHECK of keepalived works like --rcode NOERROR.',
    }),
    'expect-nxdomain': flag({
      short: 'n',
      help: 'The name must not exist, as with --rcode NXDOMAIN.',
    }),
    'any-answer': flag({
      help: 'Accept NOERROR, NXDOMAIN and REFUSED, even without a record. This only shows that a name server runs.',
    }),
    'expect-authority': flag({ help: 'The answer must be authoritative.' }),
  }),
} as const

export type DnsGiven = Given<typeof dnsOptions>

/** Options of check_dig and check_dns that this check does not have, and what to use instead. */
export const dnsDeclined = {
  '-A': 'use --transport tcp for +tcp of check_dig, or --expect-authority for -A of check_dns',
  '--dig-arguments': 'the check does not run dig; use --transport tcp for +tcp',
  '-s --server': 'use -H for the name server, and -l for the name to ask for',
  '-q': 'use -T for the type of the record',
} as const

/** Returns the name server to query. -p has priority over a port in -H. */
export function nameServerOf({ hostname, port }: DnsGiven): { host: string; port: number } {
  return { host: hostname?.host ?? '', port: port ?? hostname?.port ?? 53 }
}

/** The response codes that the user accepts; undefined without a choice. */
export function chosenCodes(options: DnsGiven): readonly string[] | undefined {
  if (options['any-answer']) return ['NOERROR', 'NXDOMAIN', 'REFUSED']
  if (options['expect-nxdomain']) return ['NXDOMAIN']
  return options.rcode.length > 0 ? options.rcode : undefined
}

/** True if the response must have a record. A DNS_CHECK, whose question is used without -l, needs none. */
export function needsRecords(options: DnsGiven): boolean {
  return options.answer.length > 0 || (options.query !== undefined && chosenCodes(options) === undefined)
}

export function validateDns(options: DnsGiven): string | undefined {
  const { answer, rcode } = options
  if (options.hostname === undefined) return 'the host is missing: use -H VIP'
  if ((options.query ?? options.config) === undefined)
    return 'the name to ask for is missing: use -l NAME, or --config FILE with a DNS_CHECK'
  if ([rcode.length > 0, options['expect-nxdomain'], options['any-answer']].filter(Boolean).length > 1)
    return 'use only one of --rcode, --expect-nxdomain and --any-answer'
  if (answer.length > 0 && chosenCodes(options)?.some(code => code !== 'NOERROR'))
    return '-a requires the response code NOERROR: remove --rcode, --expect-nxdomain or --any-answer'
  if (options.all && answer.length === 0) return '-L requires -a TEXT'
  return checkThresholds(withoutTls(options))
}
