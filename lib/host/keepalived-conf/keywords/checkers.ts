/**
 * The keyword tables of the health checks. `exitsWithout` and `ignoredWithout` say what keepalived does if the value is missing.
 * A name such as `'retry'` is the field that stores the value. keyword.ts explains the other columns.
 */

import { exitsWithout, ignoredWithout, type Keyword, type Keywords } from '../keyword.ts'
import { block } from '../reader.ts'
import { anySwitch, flag, oneOf, onOff, seconds, text, timerMax, whole } from '../value.ts'
import { unsignedMax } from '../values/numbers.ts'
import { bindInterface, bindTo, check, checkLinkLocal, connectIp } from '../virtual-server/checker.ts'
import {
  bfdName,
  closeBfd,
  closeFile,
  closeHost,
  closeHttp,
  closeMisc,
  closeSmtp,
  closeUdp,
  closeUrl,
  digest,
  dnsName,
  dnsType,
  fileWeight,
  hexadecimal,
  miscPath,
  openHost,
  openUrl,
  statusCodes,
  takeMiscTimeout,
  trackedFile,
  type UrlDraft,
} from '../virtual-server/checks.ts'
import type { CheckerDraft, RealServerDraft, TimingDraft } from '../virtual-server/draft.ts'

/**
 * Times between checks, in seconds, for a virtual server, a real server or a checker. The limits are those of
 * 2.2.7.
 */
export const intervals: Keywords<TimingDraft> = {
  delay_before_retry: exitsWithout(seconds(0, timerMax, 'delayBeforeRetry')),
  warmup: exitsWithout(seconds(0, timerMax, 'warmup')),
  delay_loop: exitsWithout(seconds(0.000001, timerMax, 'delayLoop')),
}

/** How long a connection may take. */
export const connectTimeout: Keyword<TimingDraft> = exitsWithout(
  seconds(0.000001, unsignedMax / 1_000_000, 'timeout'),
)

/**
 * Keywords of all checkers except FILE_CHECK and BFD_CHECK: install_checker_common_keywords() of keepalived's
 * check_api.c.
 */
const common: Keywords<CheckerDraft> = {
  retry: exitsWithout(whole(0, unsignedMax, 'retry')),
  ...intervals,
  alpha: { value: onOff('alpha') },
  log_all_failures: anySwitch,
}

/** Keywords of checkers that open connections. */
const connection: Keywords<CheckerDraft> = {
  connect_ip: exitsWithout(connectIp),
  connect_port: exitsWithout(whole(1, 65_535, 'port')),
  bindto: exitsWithout(bindTo),
  bind_port: exitsWithout(whole(1, 65_535, 'bindPort')),
  bind_if: exitsWithout(bindInterface),
  connect_timeout: connectTimeout,
  fwmark: exitsWithout(whole(0, unsignedMax, 'fwmark')),
  ...common,
}

const url: Keywords<UrlDraft> = {
  path: exitsWithout(text('path')),
  digest: exitsWithout(digest, { repeated: 'all' }),
  status_code: { repeated: 'all', value: statusCodes },
  virtualhost: ignoredWithout(text('virtualHost')),
  regex: {
    value: {
      take: draft => {
        draft.hasRegex = true
      },
    },
  },
  regex_no_match: { value: flag() },
  regex_options: {},
  regex_min_offset: { value: text() },
  regex_max_offset: { value: text() },
  regex_stack: { value: text(undefined, 2) },
}

/** Keywords of HTTP_GET. If no url has a path, 2.2.7 crashes (SIGSEGV), even with -t: see `closeHttp`. */
const http: Keywords<CheckerDraft> = {
  ...connection,
  /** The name of `retry` before 2.0.0. */
  nb_get_retry: exitsWithout(whole(0, unsignedMax, 'retry'), { deprecated: 'Write retry', as: 'retry' }),
  virtualhost: ignoredWithout(text('virtualHost')),
  http_protocol: ignoredWithout(oneOf(['1.0', '1.0c', '1.0C', '1.1'], 'protocol')),
  enable_sni: { value: onOff('sni') },
  sni_name: exitsWithout(text('sniName'), { since: '2.4.4' }),
  fast_recovery: anySwitch,
  url: block(url, openUrl, closeUrl),
}

const ofTls = { since: '2.2.8', value: onOff() } as const
const https: Keywords<CheckerDraft> = {
  ...http,
  tls_compliant: ofTls,
  url: block({ ...url, tls_compliant: ofTls }, openUrl, closeUrl),
}

const misc: Keywords<CheckerDraft> = {
  ...common,
  misc_path: { value: miscPath },
  misc_timeout: exitsWithout(whole(0, 4294, takeMiscTimeout)),
  misc_dynamic: { value: flag('dynamic') },
  user: ignoredWithout(text(undefined, 2)),
}

const smtp: Keywords<CheckerDraft> = {
  helo_name: ignoredWithout(text('helo')),
  ...connection,
  host: block(connection, openHost, closeHost),
}

const udp: Keywords<CheckerDraft> = {
  ...connection,
  payload: ignoredWithout(hexadecimal(/^[\s0-9A-Fa-f]+$/, 'payload'), { since: '2.2.0' }),
  /** `x` stands for any digit. */
  require_reply: { value: hexadecimal(/^[\s0-9A-Fa-fXx]+$/, 'reply') },
  min_reply_length: exitsWithout(whole(0, 65_535, 'minimum'), { since: '2.2.0', strict: true }),
  max_reply_length: exitsWithout(whole(0, 65_535, 'maximum'), { since: '2.2.0', strict: true }),
}

const dns: Keywords<CheckerDraft> = {
  ...connection,
  type: exitsWithout(dnsType),
  name: exitsWithout(dnsName, { repeated: 'all' }),
}

const file: Keywords<CheckerDraft> = {
  track_file: exitsWithout(trackedFile),
  weight: ignoredWithout(fileWeight),
}

const bfd: Keywords<CheckerDraft> = {
  name: { repeated: 'all', value: bfdName },
  alpha: { value: onOff('alpha') },
}

/** Options of the checkers that have no timer: another part of keepalived notifies them of changes. */
const untimed = { connects: false, timed: false }

/** Checkers of a real server, each with its keywords, its final validation and its own defaults: see keepalived's check_*.c. */
export const checkerKeywords: Keywords<RealServerDraft> = {
  MISC_CHECK: check(misc, closeMisc, { connects: false, retry: 0 }),
  SMTP_CHECK: check(smtp, closeSmtp),
  TCP_CHECK: check(connection, checkLinkLocal),
  PING_CHECK: { since: '2.1.0', ...check(connection, checkLinkLocal) },
  UDP_CHECK: { since: '2.1.0', ...check(udp, closeUdp) },
  HTTP_GET: check(http, closeHttp, { delayBeforeRetry: 3 }),
  SSL_GET: check(https, closeHttp, { delayBeforeRetry: 3 }),
  DNS_CHECK: check(dns, checkLinkLocal, { retry: 3, delayBeforeRetry: undefined }),
  FILE_CHECK: { since: '2.1.0', ...check(file, closeFile, untimed) },
  BFD_CHECK: check(bfd, closeBfd, untimed),
}
