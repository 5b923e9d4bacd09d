/**
 * Declares for each mode of check_vip_service when an option has no effect ("idle"). If `applies` is true for a call that
 * has one of the `options`, the output gets the note "--x has no effect" followed by `when`.
 */

import type { Given, IneffectiveOptions } from '@lvs/plugin'
import { idleOnMetrics } from '@lvs/plugin/runner'
import type { HttpGiven } from '#shared/requests/http/options.ts'
import {
  asksForPage,
  followsRedirects,
  hasTlsOnlyForHandshakes,
  usesTls,
} from '#shared/requests/http/request.ts'
import type { ServiceOptions, serviceOptions } from '#shared/requests/options.ts'
import { isVerified, type TcpGiven, usesLogin } from '#shared/requests/tcp/options.ts'
import { expectsAnswer, type UdpGiven } from '#shared/requests/udp/options.ts'

/** The options without effect that all modes share. */
export const serviceIdle: readonly IneffectiveOptions<
  Given<typeof serviceOptions> & Partial<ServiceOptions>
>[] = [
  idleOnMetrics('on-directors'),
  {
    options: ['failed-warning', 'failed-critical'],
    when: 'on a single connection: use --connections',
    applies: ({ connections, certificate, realserver, config, 'certificate-server': servers = [] }) =>
      // With --certificate and no named real server, the check makes further connections, to which these thresholds apply.
      connections === 1 &&
      (certificate === undefined || realserver.length + servers.length > 0 || config !== undefined),
  },
]

const withoutVerification: IneffectiveOptions<ServiceOptions> = {
  options: ['ca-cert'],
  when: 'with --no-verify',
  applies: options => options['no-verify'],
}
const anyNameWithoutVerification: IneffectiveOptions<
  ServiceOptions & Partial<Pick<HttpGiven, 'verify-cert'>>
> = {
  options: ['any-name'],
  when: 'with --no-verify',
  applies: options => options['no-verify'] && !options['verify-cert'],
}
const tlsNames = ['no-verify', 'any-name', 'ca-cert', 'client-cert', 'private-key'] as const
const withoutTls = 'without TLS: use -S'
const onCertificate = 'on the certificate: use --continue-after-certificate to check the page too'

export const httpIdle: readonly IneffectiveOptions<HttpGiven>[] = [
  ...serviceIdle,
  idleOnMetrics('link', 'show-body'),
  {
    options: [
      ...(['header', 'useragent', 'authorization', 'proxy-authorization'] as const),
      ...(['auth-file', 'auth-env', 'bearer-file', 'bearer-env'] as const),
      ...(['no-body', 'max-body', 'onredirect', 'max-redirs', 'extended-perfdata'] as const),
    ],
    when: onCertificate,
    applies: options => !asksForPage(options),
  },
  {
    options: ['http-version'],
    when: onCertificate,
    applies: options => !asksForPage(options) && options['http-version'] !== '2',
  },
  {
    options: [...tlsNames, 'server-name', 'verify-cert'],
    when: withoutTls,
    applies: options => !usesTls(options) && !followsRedirects(options),
  },
  {
    options: ['certificate-server', 'certificate-name'],
    when: withoutTls,
    applies: options => !usesTls(options),
  },
  anyNameWithoutVerification,
  {
    ...withoutVerification,
    // --ca-cert still has an effect if it is what turns on TLS.
    applies: options =>
      options['no-verify'] &&
      !options['verify-cert'] &&
      usesTls(options) === usesTls({ ...options, 'ca-cert': undefined }),
  },
  {
    options: ['continue-after-certificate'],
    when: 'without -C',
    applies: ({ certificate }) => certificate === undefined,
  },
  { options: ['content-type'], when: 'without -P', applies: ({ post }) => post === undefined },
  { options: ['no-verify'], when: 'with -D', applies: options => options['verify-cert'] },
  {
    options: ['linespan', 'invert-regex'],
    when: 'without -r or -R',
    applies: ({ regex, eregi }) => (regex ?? eregi) === undefined,
  },
  { options: ['max-redirs'], when: 'without -f follow', applies: options => !followsRedirects(options) },
  { options: ['no-body'], when: 'with -j HEAD', applies: ({ method }) => method === 'HEAD' },
  {
    options: ['max-body', 'show-body'],
    when: 'without a page: remove -N or -j HEAD',
    applies: options => options['no-body'] || options.method === 'HEAD',
  },
]

export const tcpIdle: readonly IneffectiveOptions<TcpGiven>[] = [
  ...serviceIdle,
  idleOnMetrics('jail'),
  {
    options: [...tlsNames, 'certificate-name'],
    when: withoutTls,
    applies: options => !usesTls(options) && !hasTlsOnlyForHandshakes(options),
  },
  withoutVerification,
  anyNameWithoutVerification,
  {
    options: ['escape'],
    when: 'without -s or -q',
    applies: ({ send, quit }) => (send ?? quit) === undefined,
  },
  {
    options: ['all', 'mismatch', 'maxbytes', 'jail'],
    when: 'without -e: the check reads no answer',
    applies: ({ expect }) => expect.length === 0,
  },
  {
    options: ['read-only'],
    when: 'without a database: use --protocol postgresql, mysql or redis',
    applies: ({ protocol }) => protocol === undefined || protocol === 'smtp',
  },
  {
    options: ['cleartext-password'],
    when: 'without a login to an unverified server',
    applies: options => !usesLogin(options) || isVerified(options),
  },
]

export const udpIdle: readonly IneffectiveOptions<UdpGiven>[] = [
  ...serviceIdle,
  idleOnMetrics('jail'),
  {
    options: ['mismatch'],
    when: 'without -e, --expect-hex or --size',
    applies: options => !expectsAnswer(options) && (options.send ?? options['send-hex']) !== undefined,
  },
]
