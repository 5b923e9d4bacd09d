import { protocols } from '@lvs/host/requests'
import {
  choice,
  file,
  flag,
  type Given,
  inSection,
  integer,
  many,
  port,
  seconds,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { mayHoldSecret } from '@lvs/plugin/text'
import { endpoint, host } from '#runtime/address-kinds.ts'
import { checkPlainCredentials, usesTls } from '../http/request.ts'
import { expectedText, sentText, stateWord } from '../option-types.ts'
import { certificateOption, checkThresholds, proxyOptions, serviceOptions, tlsOptions } from '../options.ts'

/** The options of `check_vip_service --tcp`. They have the letters and names of check_tcp. */
export const tcpOptions = {
  ...inSection('Where', {
    hostname: single(
      { ...endpoint, placeholder: 'HOST[:PORT]' },
      {
        short: 'H',
        help: 'Address or name to connect to: the VIP. -H can be omitted.',
        claimsEmptyWord: true,
        main: true,
      },
    ),
    port: single(port, { short: 'p', help: 'TCP port.', main: true }),
  }),
  ...proxyOptions,
  ...serviceOptions,
  ...inSection('Protocol handshake', {
    protocol: single(choice(...protocols), {
      help: 'Begin a session as a client does, to see whether the server serves. mysql also fits MariaDB.',
    }),
    'read-only': flag({
      help: 'Accept a replica at the VIP. Redis without a password shows its role; the others need --auth-file.',
    }),
    'auth-file': single(file, {
      help: 'File with USER:PASSWORD in its first line. The check logs in, and sees whether the server is writable.',
    }),
    'cleartext-password': flag({
      help: 'Send the password of --auth-file even to a server that -S has not verified. Any host that takes the address can then read it. A login by challenge and response does not need this option.',
    }),
    user: single(text('NAME', 'monitor'), {
      help: 'For PostgreSQL without --auth-file: a user that pg_hba.conf accepts. Default: lvs_checks.',
    }),
    database: single(text('NAME', 'shop'), {
      help: 'For PostgreSQL: the database to ask for. Default: postgres.',
    }),
  }),
  ...inSection('Conversation', {
    escape: flag({
      short: 'E',
      help: 'Interpret \\n, \\r, \\t and \\\\ in -s and -q.',
    }),
    send: single(sentText, {
      short: 's',
      help: 'Text to send.',
      mayBeEmpty: true,
      main: true,
    }),
    expect: many(expectedText('220'), {
      short: 'e',
      help: 'Text that the answer must contain. If there are several, one is enough unless -A is given.',
      mayBeEmpty: true,
      main: true,
    }),
    all: flag({ short: 'A', help: 'The answer must contain all texts of -e.' }),
    quit: single(sentText, {
      short: 'q',
      help: 'Text to send before closing the connection. Without -E, a line end follows it.',
      mayBeEmpty: true,
    }),
    refuse: withDefault(stateWord('crit', 'warn', 'ok'), 'crit', {
      short: 'r',
      help: 'State if the connection is refused.',
      lastWins: true,
    }),
    mismatch: withDefault(stateWord('warn', 'crit', 'ok'), 'warn', {
      short: 'M',
      help: 'State if the answer does not contain the text of -e.',
      lastWins: true,
    }),
    maxbytes: withDefault(integer(1, 10_000_000, 'BYTES', 'a number of bytes'), '65536', {
      short: 'm',
      help: 'Stop reading after this many bytes.',
      lastWins: true,
    }),
    delay: withDefault(seconds(0, 3600), '0', {
      short: 'd',
      help: 'Seconds to wait between sending and reading.',
      lastWins: true,
    }),
  }),
  jail: flag({ short: 'j', help: 'Do not show the answer.', section: 'Output' }),
  ...tlsOptions,
  // The command ssl of Icinga passes an empty -D if the service sets no days.
  certificate: { ...certificateOption('D').certificate, mayBeEmpty: 'ssl' },
  sni: single(host, {
    help: 'Name for SNI and the certificate. Default: that of -H. Implies -S.',
    section: 'TLS',
  }),
} as const

export type TcpGiven = Given<typeof tcpOptions>

/** The state for each value of -r and -M. */
export const chosenStates = { ok: 'OK', warn: 'WARNING', crit: 'CRITICAL' } as const

/** Returns where to connect to. -p has priority over a port in -H. Without -H, check_tcp connects to this host. */
export function vipOf({ hostname, port }: Pick<TcpGiven, 'hostname' | 'port'>) {
  return { host: hostname?.host ?? '127.0.0.1', port: port ?? hostname?.port ?? 0 }
}

export function usesLogin({ protocol, 'auth-file': path }: TcpGiven): boolean {
  return path !== undefined && protocol !== undefined && protocol !== 'smtp'
}

/** True if the check talks only to a server with a trusted certificate for its name. */
export function isVerified(options: TcpGiven): boolean {
  return usesTls(options) && !options['no-verify'] && !options['any-name']
}

export function validateTcp(options: TcpGiven): string | undefined {
  if (vipOf(options).port === 0) return `the port is missing: use ${options.hostname ? '' : '-H VIP '}-p PORT`
  if (options.delay >= options.timeout)
    return `-d ${options.delay} must be shorter than -t ${options.timeout}`
  const { protocol, send, quit, expect, delay } = options
  if (protocol !== undefined && ((send ?? quit) !== undefined || expect.length > 0 || delay > 0))
    return '--protocol has its own conversation: remove -s, -e, -q and -d, or remove --protocol'
  const secretText = (['send', 'quit'] as const).find(name => mayHoldSecret(options[name] ?? ''))
  const credential: string | undefined = usesLogin(options) ? 'auth-file' : secretText
  return validateLogin(options) ?? checkThresholds(options) ?? checkPlainCredentials(options, credential)
}

/** Refuses an account or a database that the check would not try, because its OK would seem to cover them. */
function validateLogin(options: TcpGiven): string | undefined {
  const { protocol, user, database, 'auth-file': path } = options
  if (path !== undefined && !usesLogin(options))
    return '--auth-file requires --protocol postgresql, mysql or redis'
  if (path !== undefined && user !== undefined) return 'remove --user: the file of --auth-file names the user'
  if ((user ?? database) === undefined || protocol === 'postgresql') return undefined
  return `--${user === undefined ? 'database' : 'user'} requires --protocol postgresql`
}
