import { parseAddress, parseEndpoint } from '@lvs/host/addresses'
import type { Checker, HealthCheckRequest } from '@lvs/host/keepalived-conf'
import {
  file,
  type Given,
  type IneffectiveOptions,
  inSection,
  integer,
  many,
  type OptionValueType,
  port,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { address, endpoint } from '#runtime/address-kinds.ts'
import { familyIdle } from '#runtime/families.ts'
import { checkOrder } from '#shared/config-options.ts'
import { serverCount, serverShare } from '../options.ts'

/** The command of NRPE that runs `check_ipvs_drift --agent`. */
export const poolsCommand: string = 'lvs_pools'
/** The maximum number of health checks in one call. */
export const maxHealthChecks: number = 20

export interface DirectorOption {
  readonly name: string
  readonly host: string
  readonly port: number | undefined
}

const director: OptionValueType<DirectorOption> = {
  placeholder: '[NAME=]HOST[:PORT]',
  expected: 'a director with an optional name and the port of NRPE, such as lvs1=192.0.2.2',
  example: 'lvs1=192.0.2.2',
  parse(words) {
    const [, name, place = ''] = /^(?:([^=]{1,120})=)?(.*)$/.exec(words) ?? []
    const found = endpoint.parse(place)
    return found && { name: name ?? found.host, host: found.host, port: found.port }
  },
}

export type HealthCheckOption = Pick<Checker, 'type' | 'question'> & {
  readonly address: string
  readonly port: number
}

const healthCheck: OptionValueType<HealthCheckOption> = {
  placeholder: "'TYPE RIP:PORT [REQUEST]'",
  expected:
    'TCP_CHECK or SMTP_CHECK with RIP:PORT, HTTP_GET or SSL_GET with RIP:PORT [HOST]/PATH [STATUS-STATUS], DNS_CHECK RIP:PORT TYPE NAME, or UDP_CHECK RIP:PORT HEX [reply]',
  example: 'HTTP_GET 192.0.2.21:80 www.example.com/health',
  parse(words) {
    const [type = '', place = '', ...request] = words.split(' ')
    const { host = '', port } = parseEndpoint(place) ?? {}
    if (!port || parseAddress(host) === undefined) return undefined
    if (type === 'TCP_CHECK' && request.length === 0) return { type, address: host, port }
    const question: HealthCheckRequest | undefined = parseRequest(type, request.join(' '))
    return question && { type, address: host, port, question }
  },
}

function parseRequest(type: string, words: string): HealthCheckRequest | undefined {
  if (type === 'SMTP_CHECK' && words === '') return { kind: 'smtp', helo: 'localhost' }
  const [, record, name = ''] = /^([A-Z\d]{1,10}) ([!-~]{1,255})$/.exec(words) ?? []
  if (type === 'DNS_CHECK' && record) return { kind: 'dns', type: record, name }
  const [, payload, isAnswered] = /^((?:[\da-f]{2})+)( reply)?$/.exec(words) ?? []
  if (type === 'UDP_CHECK' && payload)
    return { kind: 'udp', payload, reply: isAnswered ? { bytes: '', min: 0, max: 0 } : undefined }
  const [, host, path, first = 0, last = 0] =
    /^([\w.:[\]-]+)?(\/[!-~]*)(?: (\d{3})-(\d{3}))?$/.exec(words) ?? []
  if (!/^(?:HTTP|SSL)_GET$/.test(type) || !path) return undefined
  // A status below 400 always passes. Without a range in the option, the second one is 0-0 and matches nothing.
  const status = [
    [100, 399],
    [Number(first), Number(last)],
  ] as const
  const tlsName: string | undefined = host && parseEndpoint(host)?.host
  return { kind: 'http', protocol: '1.1', pages: [{ path, host, tlsName, status }] }
}

/** The options of `check_ipvs_drift --remote`. */
export const remoteOptions = {
  ...inSection('Directors', {
    director: many(director, {
      help: `Ask this director by NRPE, with the command ${poolsCommand}.`,
      main: true,
    }),
    'max-age': withDefault(integer(0, 86_400, 'SECONDS', 'a time in seconds'), '60', {
      help: 'All calls share the answer of a director for so many seconds. A quarter of that applies to an answer that nothing confirms.',
    }),
    'check-nrpe': single(
      { ...file, placeholder: 'PROGRAM' },
      { help: 'The check_nrpe to use. Default: that in the usual directories of plugins.' },
    ),
  }),
  ...inSection('Subject', {
    pool: single(text('POOL', '192.0.2.10:80'), {
      help: 'Report this pool: VIP:PORT, VIP:PORT/udp, FWM MARK, or group NAME for a large group.',
      main: true,
    }),
    realserver: many(address, {
      help: 'Report whether a director has removed the real server with this address.',
      main: true,
    }),
    'health-check': many(healthCheck, {
      help: 'Also send this health check to the real server. An HTTP status below 400 passes too.',
      main: true,
    }),
    nrpe: many(text('COMMAND', 'check_lvs_realserver'), {
      help: 'If the real server fails, ask it for the cause with this command of NRPE.',
    }),
    'nrpe-port': withDefault(port, '5666', { help: 'The port of NRPE on the real server.' }),
  }),
  ...inSection('Thresholds', {
    warning: single(serverShare('75:'), {
      short: 'w',
      help: 'WARNING if the percentage of real servers that are up is outside this range. Any of these options replaces all thresholds of the directors.',
    }),
    critical: single(serverShare('50:'), { short: 'c', help: 'CRITICAL if it is outside this range.' }),
    'up-warning': single(serverCount('3:'), { help: 'WARNING if their number is outside this range.' }),
    'up-critical': single(serverCount('2:'), { help: 'CRITICAL if their number is outside this range.' }),
  }),
} as const

/** The options of check_ipvs_drift that set a threshold for one pool. */
export const poolThresholds = ['warning', 'critical', 'up-warning', 'up-critical'] as const

export type RemoteOptions = Given<typeof remoteOptions>

export const remoteIdle: readonly IneffectiveOptions<RemoteOptions>[] = [
  { ...familyIdle, when: 'with --remote: check_nrpe resolves the names' },
  { options: ['nrpe-port'], when: 'without --nrpe', applies: ({ nrpe }) => nrpe.length === 0 },
]

export function validateRemote(options: RemoteOptions): string | undefined {
  const { director, pool, realserver, nrpe, 'health-check': checks } = options
  if (director.length === 0) return '--remote requires --director HOST'
  if ((pool === undefined) === (realserver.length === 0)) return 'use either --pool or --realserver'
  if (pool !== undefined && checks.length + nrpe.length > 0)
    return '--health-check and --nrpe require --realserver'
  if (pool === undefined && poolThresholds.some(name => options[name])) return 'thresholds require --pool'
  if (checks.length > maxHealthChecks) return `the limit is ${maxHealthChecks} health checks`
  return (
    checkOrder(options.warning, options.critical) ??
    checkOrder(options['up-warning'], options['up-critical'], 'up')
  )
}
