import { flag, type Given, inSection, many, port, range, single } from '@lvs/plugin'
import { expectedText } from '../option-types.ts'
import { checkThresholds, serviceOptions, withoutTls } from '../options.ts'
import { tcpOptions, vipOf } from '../tcp/options.ts'
import { datagramText, hexBytes, hexPattern, maxDatagramBytes } from './option-types.ts'

/** The options of `check_vip_service --udp`. They have the letters and names of check_udp. */
export const udpOptions = {
  hostname: tcpOptions.hostname,
  port: single(port, { short: 'p', help: 'UDP port.', section: 'Where', main: true }),
  ...serviceOptions,
  ...inSection('Datagram', {
    send: single(datagramText, {
      short: 's',
      help: 'Text to send. Without an answer, the check sends it again from the same port. Default: with --config, the payload of the UDP_CHECK.',
      main: true,
    }),
    'send-hex': single(hexBytes, { help: 'Bytes to send, in hexadecimal.' }),
    escape: flag({ short: 'E', help: 'Interpret \\n, \\r, \\t and \\\\ in -s.' }),
    expect: many(expectedText('pong'), {
      short: 'e',
      help: 'Text that the answer must contain. If there are several, one is enough unless -A is given. Without an expectation, any answer counts.',
      mayBeEmpty: true,
      main: true,
    }),
    all: tcpOptions.all,
    'expect-hex': single(hexPattern, {
      help: 'Bytes that the answer must contain, in hexadecimal. An x stands for any digit.',
    }),
    size: single(range('bytes', '48:68', 65_527), {
      help: 'Length of the answer in bytes, such as 48:68.',
    }),
    'no-reply-needed': flag({
      help: 'The service never answers, as with syslog. The check sends one datagram, and waits one second for a refusal.',
    }),
    refuse: { ...tcpOptions.refuse, help: 'State if the datagram is refused.' },
    mismatch: { ...tcpOptions.mismatch, help: 'State if the answer differs from the expected one.' },
  }),
  jail: tcpOptions.jail,
} as const

export type UdpGiven = Given<typeof udpOptions>

/** Options of check_udp that this check does not have, and what to use instead. */
export const udpDeclined = {
  '-q --quit': 'UDP has no connection to close, so remove it',
  '-m --maxbytes': 'the check reads one whole datagram, and --size limits its length',
  '-d --delay': 'the check waits for the answer until -t, so remove it',
  '-S --ssl -D --certificate': 'the check does not speak DTLS',
} as const

/** True if an option describes the expected response. */
export function expectsAnswer(options: UdpGiven): boolean {
  return options.expect.length > 0 || options['expect-hex'] !== undefined || options.size !== undefined
}

export function validateUdp(options: UdpGiven): string | undefined {
  const { send, 'send-hex': sendHex } = options
  if (options.hostname === undefined) return 'the host is missing: use -H VIP'
  if (vipOf(options).port === 0) return 'the port is missing: use -p PORT'
  if (send !== undefined && sendHex !== undefined) return 'use only one of -s and --send-hex'
  if ((send ?? sendHex ?? options.config) === undefined)
    return 'the datagram is missing: use -s TEXT, --send-hex HEX, or --config FILE with a UDP_CHECK'
  if (Buffer.byteLength(send ?? '') > maxDatagramBytes)
    return `-s is too long: a datagram has at most ${maxDatagramBytes} bytes`
  if (options.escape && send === undefined) return '-E requires -s TEXT'
  if (options.all && options.expect.length === 0) return '-A requires -e TEXT'
  const usesHealthCheck: boolean = (send ?? sendHex) === undefined && !options['no-reply-needed']
  if (options.mismatch !== udpOptions.mismatch.fallback && !expectsAnswer(options) && !usesHealthCheck)
    return '-M requires -e, --expect-hex or --size'
  if (options['no-reply-needed'] && expectsAnswer(options))
    return '--no-reply-needed excludes -e, --expect-hex and --size'
  return checkThresholds(withoutTls(options))
}
