import {
  file,
  flag,
  type Given,
  inSection,
  integer,
  many,
  port,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { host } from '#runtime/address-kinds.ts'
import {
  age,
  credentials,
  expectedText,
  header,
  httpVersion,
  method,
  pageSize,
  pathOrUrl,
  pattern,
  postData,
  redirectMeaning,
  site,
  statusTexts,
} from '../option-types.ts'
import { certificateOption, proxyOptions, serviceOptions, tlsOptions } from '../options.ts'

/** The options of `check_vip_service`. They have the letters and names of check_http and check_curl. */
export const httpOptions = {
  ...inSection('Where', {
    hostname: single(site, {
      short: 'H',
      help: 'Host name for the Host header, SNI and the certificate, or a whole URL. Without -I and -p, also the host and the port to connect to. -H can be omitted.',
      mayBeEmpty: 'IP-address',
      mayRepeat: 'IP-address',
      main: true,
    }),
    'IP-address': single(host, {
      short: 'I',
      help: 'Address or name to connect to: the VIP.',
      main: true,
    }),
    port: single(port, {
      short: 'p',
      help: 'TCP port. Default: 80, or 443 with -S.',
      main: true,
    }),
  }),
  ...proxyOptions,
  ...serviceOptions,
  critical: {
    ...serviceOptions.critical,
    help: `${serviceOptions.critical.help} Without -t, it extends the time limit up to 50 s.`,
  },
  ...inSection('Request', {
    url: single(pathOrUrl, {
      short: 'u',
      help: 'Path of the page. For a proxy such as Squid, its whole URL. Default: that of the URL in -H, or /.',
      mayBeEmpty: true,
      main: true,
    }),
    'query-file': single(file, {
      help: 'File with the query of the URL in its first line, such as token=SECRET.',
    }),
    method: single(method, {
      short: 'j',
      help: 'HTTP method. Default: GET, or POST with -P.',
      lastWins: true,
    }),
    post: single(postData, {
      short: 'P',
      help: 'Data to send with a POST request.',
    }),
    'content-type': single(text('TYPE', 'application/json'), {
      short: 'T',
      help: 'Content-Type of the data. Default: application/x-www-form-urlencoded.',
      lastWins: true,
    }),
    header: many(header, { short: 'k', help: 'Header to send.' }),
    useragent: single(text('TEXT', 'check/1.0'), {
      short: 'A',
      help: 'User-Agent to send.',
      lastWins: true,
    }),
    authorization: single(credentials, {
      short: 'a',
      help: 'Credentials for basic authentication. Every user of this host can see them in the process list: --auth-file and --auth-env are safer.',
      mayBeEmpty: true,
      secret: true,
    }),
    'auth-file': single(file, {
      help: 'File with USER:PASSWORD for basic authentication in its first line. The check skips empty lines, comments, and blanks around it.',
    }),
    'auth-env': single(text('NAME', 'VIP_AUTH'), {
      help: 'Environment variable with USER:PASSWORD for basic authentication.',
    }),
    'bearer-file': single(file, { help: 'File with a bearer token in its first line.' }),
    'bearer-env': single(text('NAME', 'VIP_TOKEN'), {
      help: 'Environment variable with a bearer token.',
    }),
    'proxy-authorization': single(credentials, {
      short: 'b',
      help: 'Credentials for a proxy, sent as Proxy-Authorization.',
      secret: true,
    }),
  }),
  ...inSection('Answer', {
    expect: single(statusTexts, {
      short: 'e',
      help: 'The status line must contain one of these texts. Default: a status below 400 is OK, 4xx WARNING, 5xx CRITICAL.',
      main: true,
    }),
    string: many(expectedText('welcome'), {
      short: 's',
      help: 'Text that the page must contain.',
      mayBeEmpty: true,
      main: true,
      replacesFile: true,
    }),
    'not-string': many(text('TEXT', 'maintenance'), {
      help: 'Text that the page must not contain.',
    }),
    'header-string': many(expectedText('server: nginx'), {
      short: 'd',
      help: 'Text that the headers must contain, in upper or lower case.',
      mayBeEmpty: true,
      replacesFile: true,
    }),
    regex: single(pattern, {
      short: 'r',
      aliases: ['ereg'],
      help: 'Regular expression that the page must match.',
      mayBeEmpty: true,
    }),
    eregi: single(pattern, {
      short: 'R',
      help: 'The same, ignoring upper and lower case. With -r, both must match.',
      mayBeEmpty: true,
    }),
    linespan: flag({
      short: 'l',
      help: 'The dot in a regular expression also matches line ends.',
    }),
    'invert-regex': flag({ help: 'The page must not match the regular expression.' }),
    pagesize: single(pageSize, {
      short: 'm',
      help: 'WARNING if the page has fewer bytes than MIN, or more than MAX.',
      lastWins: true,
    }),
    'max-age': single(age, {
      short: 'M',
      help: 'CRITICAL if the page is older than this, according to its Last-Modified header.',
      lastWins: true,
    }),
    'no-body': flag({
      short: 'N',
      help: 'Do not read the page, only its headers.',
    }),
    'max-body': withDefault(integer(1, 1_000_000_000, 'BYTES', 'a number of bytes'), '4194304', {
      help: 'Read at most this many bytes of the page.',
    }),
    onredirect: withDefault(redirectMeaning, 'ok', {
      short: 'f',
      help: 'What to do with a redirect: report this state, or follow it. sticky keeps the address, stickyport also the port.',
      lastWins: true,
    }),
    'max-redirs': withDefault(integer(0, 100), '15', {
      help: 'Follow at most this many redirects.',
      lastWins: true,
    }),
  }),
  ...inSection('Output', {
    'extended-perfdata': flag({
      short: 'E',
      help: 'Add the times for connecting, TLS, first byte and transfer to the performance data.',
    }),
    'show-body': flag({ short: 'B', help: 'Show the beginning of the page.' }),
    link: flag({
      short: 'L',
      help: 'Show the URL of the page, without its query. It is plain text: the output contains no HTML.',
    }),
    nohtml: flag({
      short: 'n',
      help: 'For compatibility with check_http: the output never contains HTML.',
    }),
  }),
  ...tlsOptions,
  ...certificateOption('C'),
  ...inSection('TLS', {
    'continue-after-certificate': flag({
      help: 'With -C: check the page too. An option that names the page or expects something of it implies this.',
    }),
    'server-name': single(host, {
      help: 'Name for SNI and the certificate. Default: that of -H. Implies -S as --ca-cert does.',
    }),
    sni: flag({ help: 'For compatibility with check_http: the name is always sent.' }),
  }),
  'http-version': single(httpVersion, {
    help: 'HTTP version of the request. Default: 1.1. With 2, a server that only speaks HTTP/1 is a WARNING.',
    lastWins: true,
    section: 'Request',
  }),
  'enable-automatic-decompression': flag({
    help: 'For compatibility with check_curl: pages are always decompressed.',
    section: 'Answer',
  }),
  'verify-cert': flag({
    short: 'D',
    help: 'For compatibility with check_curl: certificates are verified anyway. It overrides --no-verify.',
    section: 'TLS',
  }),
} as const

export type HttpGiven = Given<typeof httpOptions>

/** Options of check_http and check_curl that this check does not have, and what to use instead. */
export const httpDeclined = {
  '--cookie-jar': 'use -k "Cookie: name=value"',
  '--timeout-result': 'use --state no-answer=STATE',
  '--state-regex': 'use --state content=STATE',
} as const
