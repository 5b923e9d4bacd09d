/** Makes the cases: a call, the server that it asks, and the responses of that server. */
import { makeRandom, type Random } from '../predictions/random.ts'
import {
  addOption,
  asksHttp2,
  choices,
  conversation,
  follows,
  type Mode,
  type Options,
  sendsRequest,
  usesProxyHeader,
  type Value,
} from './options.ts'
import { makeDeadEnd, makePage, makeRedirect, makeSoundPage, type Response } from './responses.ts'
import { addressesOf, bracket, type Listener, listenersOf, type Server, servers, vip6 } from './sites.ts'

export interface Case {
  readonly mode: Mode
  readonly server: Server
  readonly listener: Listener
  /** The VIP. */
  readonly address: string
  /** The host and the port of the URL that the call means. */
  readonly host: string
  readonly namedPort: number
  /** True if the call has no -I, so that the name must lead to the VIP. */
  readonly isResolved: boolean
  /** What the call means. */
  readonly options: Options
  /** How it is written. */
  readonly argv: readonly string[]
  readonly responses: readonly Response[]
}

/** The case with this number. It does not depend on the cases before it. */
export function makeCase(seed: number, number: number): Case {
  const random = makeRandom(seed * 100_003 + number)
  const mode: Mode = random.chance(0.12) ? 'tcp' : 'http'
  if (random.chance(0.06)) return completeCase(random, mode, chooseHandshake(random, mode), false)
  let options: Options = mode === 'tcp' ? conversation : {}
  const add = (name: string) => {
    const { values = [], failing = [] } = choices[mode][name] ?? {}
    options = addOption(mode, options, name, random.pick([...values, ...failing]))
  }
  if (random.chance(mode === 'tcp' ? 0.85 : 0.4)) options = { ...options, ssl: true }
  if ('ssl' in options && random.chance(0.25)) add('ssl')
  if ('ssl' in options && random.chance(0.4)) add('ca-cert')
  if (mode === 'http') {
    const onredirect = random.pick(['follow', 'follow', 'follow', 'sticky', 'stickyport'])
    if (random.chance(0.4)) options = { ...options, onredirect }
    // These options meet the variety of the responses, so they come more often.
    for (const name of ['url', 'post', 'header', 'authorization', 'string', 'regex', 'max-age'])
      if (random.chance(0.18)) add(name)
  }
  for (let left = random.below(4); left > 0; left--) add(random.pick(Object.keys(choices[mode])))
  return completeCase(random, mode, options, false)
}

/** The options of a call that only reads the certificate. */
function chooseHandshake(random: Random, mode: Mode): Options {
  const days: Options =
    mode === 'http' || random.chance(0.5) ? { certificate: random.pick(['10', '30,14']) } : {}
  const name = random.pick(['ssl', 'ca-cert', 'no-verify', mode === 'http' ? 'server-name' : 'sni'])
  return addOption(mode, { ssl: true, ...days }, name, random.pick(choices[mode][name]?.values ?? []))
}

/** Cases that contain each value of each option, with a server that suits them. All of them must succeed. */
export function makeSoundCases(seed: number): Case[] {
  const random = makeRandom(seed)
  return (['http', 'tcp'] as const).flatMap(mode =>
    listSoundCalls(mode).map(options => completeCase(random, mode, options, true)),
  )
}

/** These options need a certain server or page. A sound call has only one of them. */
const demanding = [
  ...['ssl', 'ca-cert', 'client-cert', 'private-key', 'haproxy-protocol', 'proxy-protocol', 'use-ipv6'],
  ...['http-version', 'url', 'header', 'method', 'regex', 'linespan', 'invert-regex'],
]

/** The other values join these calls, because each case costs time. */
function listSoundCalls(mode: Mode): Options[] {
  const base: Options = mode === 'tcp' ? { ...conversation, ssl: true } : {}
  const pairs = Object.entries(choices[mode]).flatMap(([name, { values }]) =>
    values.map(value => ({ name, value })),
  )
  const calls = pairs
    .filter(({ name }) => demanding.includes(name))
    .map(({ name, value }) => addOption(mode, base, name, value))
  for (const { name, value } of pairs.filter(pair => !demanding.includes(pair.name))) {
    const at = calls.findIndex(call => !(name in call) && addOption(mode, call, name, value) !== call)
    const [call = base] = at < 0 ? [] : calls.splice(at, 1)
    calls.push(addOption(mode, call, name, value))
  }
  return calls
}

const spellings = ['shop.example.com', 'Shop.Example.COM', 'shop.example.com.']
const chineseSpellings = ['商店.example.com', 'xn--czrs0t.example.com']

function completeCase(random: Random, mode: Mode, options: Options, isSound: boolean): Case {
  const needsProxy = usesProxyHeader(options) || (isSound && asksHttp2(options))
  // HAProxy refuses a whole URL that differs from the Host header.
  const plain: Server[] = isSound && 'url' in options ? ['raw', 'nginx'] : ['raw', ...servers]
  const server: Server = 'use-ipv6' in options ? 'raw' : random.pick(needsProxy ? servers.slice(1) : plain)
  const listener = chooseListener(random, mode, server, options, isSound)
  const { vip, realServer } = addressesOf(server)
  const mayBe6 = server === 'raw' && !['use-ipv4', 'realserver', 'config'].some(name => name in options)
  const address = 'use-ipv6' in options || (mayBe6 && random.chance(0.25)) ? vip6 : vip
  const names = isSound ? ['shop.example.com'] : [...spellings, ...spellings, ...chineseSpellings, address]
  // --config needs the address of the virtual server.
  const hasConfig = 'config' in options
  const host = hasConfig && mode === 'tcp' ? address : random.pick(names)
  const isResolved = mode === 'tcp' || host === address || (!hasConfig && random.chance(0.2))
  const namedPort = !isResolved && random.chance(0.1) ? 8000 : listener.port
  const meant: Options = 'realserver' in options ? { ...options, realserver: realServer } : options
  const place = { mode, server, listener, address, host, namedPort, isResolved, options: meant }
  // The list of differences needs the sentence of a failure, which metrics lack.
  const responses =
    isSound || options.output === 'prometheus' ? [makeSoundPage()] : makeResponses(random, place)
  return { ...place, responses, argv: writeCall(random, place) }
}

type Place = Omit<Case, 'argv' | 'responses'>

function chooseListener(
  random: Random,
  mode: Mode,
  server: Server,
  options: Options,
  isSound: boolean,
): Listener {
  const isTls = 'ssl' in options
  const all = listenersOf(server)
  // Without a request, TLS 1.3 does not show that a server demands a client certificate.
  if (!sendsRequest(mode, options))
    return random.pick(all.filter(({ chain, demands }) => chain && (demands ?? 'sni') === 'sni'))
  if (!isSound && random.chance(0.03)) return random.pick(all.filter(({ demands }) => demands !== 'proxy'))
  const possible = all.filter(
    ({ chain, demands }) =>
      (chain !== undefined) === isTls && (demands === 'proxy') === usesProxyHeader(options),
  )
  if (!isSound && isTls && random.chance(0.55)) return random.pick(possible)
  const version = /^1(?:\.0)?\+?$|^[23]\+/.test(`${options.ssl}`) ? 'TLSv1' : `TLSv${options.ssl}`
  const suits = ({ chain, version: own, demands, port }: Listener): boolean => {
    if (typeof options.ssl === 'string') return own === version.replace('+', '')
    if ('client-cert' in options) return demands === 'client certificate'
    if (options['ca-cert'] === 'self-signed.pem') return chain === 'self-signed'
    if (!isTls && asksHttp2(options)) return demands === 'h2c'
    return [80, 8080, 443, 8443].includes(port)
  }
  return random.pick(possible.some(suits) ? possible.filter(suits) : possible)
}

function makeResponses(random: Random, place: Place): Response[] {
  const { mode, server, options } = place
  if (mode === 'tcp' || !sendsRequest(mode, options)) return [makeSoundPage()]
  const redirects = follows(options) ? random.pick([0, 1, 1, 1, 2, 3]) : Number(random.chance(0.1))
  // curl 7.88 fails on its second request on a connection with HTTP/2 and without TLS.
  if (place.listener.demands === 'h2c') return [makePage(random, false)]
  const origins = listOrigins(place)
  const responses = Array.from({ length: redirects }, (_, at) => makeRedirect(random, at + 1, origins))
  const isDeadEnd = follows(options) && random.chance(0.06)
  return [...responses, isDeadEnd ? makeDeadEnd(random, redirects) : makePage(random, server === 'raw')]
}

/** The beginnings of redirects: the same site in other spellings, its other ports, and other sites. */
function listOrigins({ server, host, address, namedPort, options }: Place): string[] {
  const scheme = 'ssl' in options ? 'https' : 'http'
  const sameSite = [spellings, chineseSpellings].find(names => names.includes(host)) ?? [bracket(host)]
  const own = sameSite.flatMap(name => [`${scheme}://${name}:${namedPort}`, `//${name}:${namedPort}`])
  // No other port expects the header of the PROXY protocol, and nginx would wait for the rest of HTTP/2.
  if (usesProxyHeader(options) || asksHttp2(options)) return own
  const ports = (name: string) => [
    ...[`http://${name}`, `http://${name}:80`, `http://${name}:8080`],
    ...[`https://${name}`, `HTTPS://${name}:443`, `https://${name}:8443`],
  ]
  const others = ['other.example.net', bracket(address), addressesOf(server).elsewhere]
  return [
    ...own,
    ...own,
    ...[...sameSite, ...others].flatMap(ports),
    'ftp://other.example.net',
    'http://[bad',
  ]
}

/** Writes a call in one of the ways that mean the same. */
function writeCall(random: Random, place: Place): string[] {
  const { mode, listener, address, host, namedPort, isResolved } = place
  const written: Record<string, Value> = { ...place.options }
  const isTls = 'ssl' in written
  const authority = `${bracket(host)}:${namedPort}`
  const path = `${written.url ?? '/'}`
  const form = random.pick(['host', 'host', 'host and port', 'URL'])
  const isUsualPort = mode === 'http' && listener.port === (isTls ? 443 : 80)
  if (!isResolved) written['IP-address'] = address
  if (namedPort !== listener.port) Object.assign(written, { hostname: authority, port: `${listener.port}` })
  else if (form === 'host and port') written.hostname = authority
  else if (form === 'URL' && mode === 'http' && path.startsWith('/') && !path.includes('..')) {
    written.hostname = `${isTls ? 'https' : 'http'}://${isUsualPort ? bracket(host) : authority}${path}`
    delete written.url
    if (written.ssl === true) delete written.ssl
  } else {
    written[mode === 'http' && host === address && random.chance(0.5) ? 'IP-address' : 'hostname'] = host
    if (!isUsualPort) written.port = `${listener.port}`
  }
  return [...(mode === 'tcp' ? ['--tcp'] : []), ...random.shuffle(formatOptions(written))]
}

export function formatOptions(options: Options): string[] {
  return Object.entries(options).map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`))
}
