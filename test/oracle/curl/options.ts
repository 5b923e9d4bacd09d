/** The options that the generator gives to the check, with their values. `true` is an option without a value. */

export type Value = string | true
export type Options = Readonly<Record<string, Value>>
export type Mode = 'http' | 'tcp'

export interface Choice {
  /** Each of them must succeed against some server. */
  readonly values: readonly Value[]
  /** Values that no server of the oracle can satisfy. */
  readonly failing?: readonly string[]
  /** Other options without which it has no effect. */
  readonly needs?: Options
  /** Options that contradict it. It is enough that one of the two names the other. */
  readonly excludes?: readonly string[]
}

const flag: Choice = { values: [true] }
const tls = { ssl: true } as const
const credentials = ['authorization', 'auth-file', 'auth-env', 'bearer-file', 'bearer-env']
const content = ['string', 'not-string', 'regex', 'eregi', 'pagesize', 'show-body', 'max-body']
const oneOf = (names: readonly string[], ...values: string[]): Choice => ({ values, excludes: names })

/** The files and variables that the values name. `prepare` of play.ts makes them. */
export const files: Readonly<Record<string, string>> = {
  'auth.txt': '管理员:密码:123',
  'bearer.txt': 'mF_9.B5f-4.1JqM',
  'query.txt': 'token=s3cret&full=1',
  'options.ini': '[shop]\ntimeout=20',
}
export const variables: Readonly<Record<string, string>> = { VIP_AUTH: 'monitor:pä55', VIP_TOKEN: 'abc.def' }

const tlsVersions = ['1', '1.0', '1.1', '1.2', '1.3'].flatMap(version => [version, `${version}+`])

const common: Readonly<Record<string, Choice>> = {
  timeout: { values: ['20'] },
  'use-ipv4': { ...flag, excludes: ['use-ipv6'] },
  'use-ipv6': { ...flag, excludes: ['realserver', 'config', 'haproxy-protocol', 'proxy-protocol'] },
  state: { values: ['slow=critical'], needs: { warning: '8' } },
  strict: flag,
  output: { values: ['text', 'json', 'prometheus'], excludes: ['verbose', 'on-directors'] },
  'extra-opts': { values: ['shop@options.ini'] },
  verbose: flag,
  warning: { values: ['8'], failing: ['0.000001'] },
  critical: { values: ['9'] },
  connections: { values: ['1', '3'] },
  'failed-warning': { values: ['10'], needs: { connections: '3' } },
  'failed-critical': { values: ['50'], needs: { connections: '3' } },
  realserver: { values: ['REAL_SERVER'], excludes: ['config'] },
  config: { values: ['keepalived.conf'] },
  'config-id': { values: ['lvs1'], needs: { config: 'keepalived.conf' } },
  'keepalived-version': { values: ['2.2.7'], needs: { config: 'keepalived.conf' } },
  'on-directors': flag,
  'haproxy-protocol': flag,
  'proxy-protocol': { values: ['1', '2'] },
  ssl: { values: [true, ...tlsVersions, '2+', '3+'] },
  'no-verify': { ...flag, needs: tls, excludes: ['ca-cert'] },
  'ca-cert': {
    values: ['root.pem', 'bundle.pem', 'issuing.pem', 'sound.pem', 'self-signed.pem'],
    failing: ['stranger.pem'],
    needs: tls,
  },
  'client-cert': { values: ['client.pem'], needs: { ...tls, 'private-key': 'client.key' } },
  'private-key': { values: ['client.key'], needs: { ...tls, 'client-cert': 'client.pem' } },
}

const withPage = { ...tls, 'continue-after-certificate': true } as const

const http: Readonly<Record<string, Choice>> = {
  url: {
    values: [
      ...['/', '/a/b.html?x=1&y=%20', '//a;b=c', '/a/../b', '/%E4%B8%AD%E6%96%87', '/商品/列表', '/s?q=北京'],
      'http://other.example.net/by/proxy',
    ],
  },
  'query-file': { values: ['query.txt'] },
  method: { values: ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS', 'PROPFIND'] },
  post: { values: ['a=1&b=2', 'user=a&password=s3cret', '{"城市":"北京"}', ''] },
  'content-type': { values: ['application/json; charset=utf-8'], needs: { post: '{}' } },
  header: {
    values: [
      ...['X-Key: s3cret', 'Cookie: id=1', 'Accept: text/html', 'Accept-Encoding: gzip'],
      ...['X-City: 北京', 'X-City: Köln', 'Host: other.example.net'],
    ],
    failing: ['X-Name: “shop”'],
  },
  useragent: { values: ['check/1.0', '监控/1.0'] },
  authorization: oneOf(credentials, 'monitor:s3cret', '用户:密码', 'key:'),
  'auth-file': oneOf(credentials, 'auth.txt'),
  'auth-env': oneOf(credentials, 'VIP_AUTH'),
  'bearer-file': oneOf(credentials, 'bearer.txt'),
  'bearer-env': oneOf(credentials, 'VIP_TOKEN'),
  'proxy-authorization': { values: ['proxy:密码'] },
  expect: { values: ['200', '200,204,404'], failing: ['418'], excludes: ['onredirect'] },
  string: { values: ['Welcome', '服務正常', '商店'], failing: ['absent'] },
  'not-string': { values: ['maintenance', '維護'], failing: ['Welcome', '服務正常'] },
  'header-string': { values: ['rs1', '北京'], failing: ['absent'] },
  regex: {
    values: ['[[:digit:]]+ items', '服務(正常|良好)', '^<body>'],
    failing: ['welcome', 'shop.*items'],
  },
  eregi: { values: ['WELCOME'], failing: ['absent'], excludes: ['regex'] },
  linespan: { ...flag, needs: { regex: 'shop.*items' } },
  'invert-regex': { ...flag, needs: { regex: '錯誤|error' } },
  pagesize: { values: ['200', '200:50000'] },
  'max-age': { values: ['600', '600s', '10m', '3h', '2d'] },
  'no-body': { ...flag, excludes: [...content, 'method'] },
  'max-body': { values: ['1000000'] },
  onredirect: { values: ['ok', 'warning', 'critical', 'unknown', 'follow', 'curl', 'sticky', 'stickyport'] },
  'max-redirs': { values: ['0', '1', '2'], needs: { onredirect: 'follow' } },
  'extended-perfdata': flag,
  'show-body': { ...flag, excludes: ['output'] },
  link: { ...flag, excludes: ['output'] },
  nohtml: flag,
  certificate: { values: ['10', '30,14'], failing: ['400'], needs: withPage },
  'continue-after-certificate': { ...flag, needs: { ...tls, certificate: '10' } },
  'server-name': { values: ['other.example.net', 'Shop.Example.com.'], needs: tls, excludes: ['onredirect'] },
  sni: { ...flag, needs: tls },
  'http-version': { values: ['1.0', '1.1', '2', '2.0'] },
  'enable-automatic-decompression': flag,
  'verify-cert': { ...flag, needs: tls, excludes: ['no-verify'] },
}

/** The conversation of --tcp is a request that curl can send too. */
export const conversation = {
  escape: true,
  send: 'GET /tcp HTTP/1.0\\r\\nHost: shop.example.com\\r\\n\\r\\n',
  expect: ' 200 ',
} as const

const tcp: Readonly<Record<string, Choice>> = {
  escape: flag,
  send: { values: [conversation.send] },
  expect: { values: [' 200 ', '北京'], failing: ['absent'] },
  all: flag,
  quit: { values: ['QUIT'] },
  refuse: { values: ['crit', 'warn', 'ok'] },
  mismatch: { values: ['warn', 'crit', 'ok'] },
  maxbytes: { values: ['500000'] },
  delay: { values: ['1'] },
  jail: { ...flag, excludes: ['output'] },
  certificate: { values: ['10', '30,14'], failing: ['400'], needs: tls },
  sni: { values: ['other.example.net', 'Shop.Example.com.'], needs: tls },
}

export const choices: Readonly<Record<Mode, Readonly<Record<string, Choice>>>> = {
  http: { ...common, ...http },
  tcp: { ...common, ...tcp },
}

export function follows({ onredirect }: Options): boolean {
  return ['follow', 'curl', 'sticky', 'stickyport'].includes(`${onredirect}`)
}

/** False if the call only makes the handshake of TLS. */
export function sendsRequest(mode: Mode, options: Options): boolean {
  return mode === 'tcp'
    ? 'send' in options
    : !('certificate' in options) || 'continue-after-certificate' in options
}

export function asksHttp2(options: Options): boolean {
  return `${options['http-version']}`.startsWith('2')
}

export function usesProxyHeader(options: Options): boolean {
  return 'haproxy-protocol' in options || 'proxy-protocol' in options
}

/** Adds an option and those that it needs. Returns the old options if the check would rightly refuse the new ones. */
export function addOption(mode: Mode, options: Options, name: string, value: Value): Options {
  const { needs = {} } = choices[mode][name] ?? {}
  const more: Options = { ...needs, ...options, [name]: value }
  const isConflict = Object.keys(more).some(each =>
    choices[mode][each]?.excludes?.some(other => other !== each && other in more),
  )
  const isWholeUrl = `${more.url}`.startsWith('http:')
  const problems = [
    isConflict,
    more.method === 'HEAD' && [...content, 'post'].some(each => each in more),
    // --path-as-is of curl would also apply to the redirects.
    `${more.url}`.includes('..') && follows(more),
    isWholeUrl && (asksHttp2(more) || follows(more)),
    'max-redirs' in more && !follows(more),
    ('failed-warning' in more || 'failed-critical' in more) && more.connections === '1',
  ]
  return problems.includes(true) ? options : more
}
