import { decode, encode } from 'dns-packet'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import type { Target } from '../../../../lib/host/requests/target.ts'
import { good } from '../../vip-ping/replies.ts'
import { connection, secured } from '../../vip-service/attempts.ts'
import { now, type World } from './observe.ts'
import type { Options, Scene } from './search.ts'
import { configOf, nothing, worldOf } from './worlds.ts'

const vip = '192.0.2.10'
const hosts = [vip, '192.0.2.11', 'www.example.com']
const blocks = ['TCP', 'UDP'].flatMap(protocol =>
  [80, 443, 53, 25, 8080].flatMap(port =>
    hosts
      .slice(0, 2)
      .map(
        host =>
          `virtual_server ${host} ${port} {\nprotocol ${protocol}\nreal_server 192.0.2.21 ${port} {\n}\n}\n`,
      ),
  ),
)
const vips = 'virtual_ipaddress {\n192.0.2.12\n}\nvirtual_ipaddress_excluded {\n2001:db8::12\n}'
const configFiles = configOf(
  `vrrp_instance A {\ninterface eth0\nvirtual_router_id 1\n${vips}\n}\n${blocks.join('')}`,
)

type Mood = 'answers' | 'is slow' | 'redirects' | 'answers each second time' | 'refuses' | 'knows no name'

/** REFUSED, NXDOMAIN, and an authoritative answer. */
const flagsOf: Partial<Record<Mood, number>> = { redirects: 5, 'knows no name': 3, 'is slow': 0x400 }

/** A server for all protocols. It records only what it could see, and not how the check reads the answer. */
export function server(mood: Mood): World {
  const greeting = mood === 'is slow' ? '421 busy' : '220 ready'
  const totalMs = mood === 'is slow' ? 200 : 100
  return record => {
    let asked = 0
    const connect = ({ tls, ...target }: Target, ...sent: unknown[]) => {
      record(target, tls && [{ ...tls, ca: undefined }, tls.verify && tls.ca], ...sent)
      const isRefused = mood === 'refuses' || (mood === 'answers each second time' && asked++ % 2 === 1)
      return isRefused
        ? undefined
        : tls === undefined
          ? connection
          : secured(mood !== 'answers' && asked++ % 2 === 1 ? 5 : 40)
    }
    const refused = failure('refused', 'connection refused')
    const probes: Partial<Probes> = {
      configFiles: (path, id, ...rest) => {
        record(path, id)
        return configFiles(path, id, ...rest)
      },
      readFile: async path =>
        path.startsWith('/proc')
          ? nothing.readFile(path, 0)
          : success(Buffer.from(path.endsWith('.crt') ? '-----BEGIN X' : 'user:secret')),
      environment: () => success('user:secret'),
      match: async (pattern, text) => success(pattern.test(text)),
      http: async ({ target, version, method, path, headers, body, readBody, maxBody }) => {
        const connection = connect(
          target,
          version ?? '1.1',
          method,
          path,
          headers,
          body,
          readBody && method !== 'HEAD' && maxBody,
        )
        if (connection === undefined) return refused
        const page = Buffer.from(
          readBody && method !== 'HEAD'
            ? mood === 'is slow'
              ? 'Hello'
              : mood === 'answers'
                ? 'Welcome\nto the shop'
                : 'Welcome to the shop'
            : '',
        )
        const status = mood === 'redirects' && !path.includes('/next/next/') ? 302 : 200
        const date = new Date(now).toUTCString()
        return success({
          connection,
          status,
          statusLine: `HTTP/1.1 ${status} Fine`,
          headers: [
            ['date', date],
            ['last-modified', new Date(0).toUTCString()],
            ['location', `https://${headers[0]?.[1]}/next${path}`],
          ],
          body: page.subarray(0, maxBody),
          bodyBytes: Math.min(page.length, maxBody),
          bodyCut: page.length > maxBody,
          firstByteMs: 90,
          totalMs,
        })
      },
      tcp: async ({ target, send, quit, delay, expect = [], maxBytes, watch, exchange }) => {
        const seen = exchange && { ...exchange, user: exchange.user ?? 'lvs_checks' }
        const connection = connect(
          target,
          watch ? Buffer.from(send ?? '').subarray(4) : send,
          quit,
          delay,
          seen,
        )
        if (connection === undefined) return refused
        if (watch !== undefined) {
          const answer = answerQuery(Buffer.from(send ?? '').subarray(2))
          watch(Buffer.concat([Buffer.from([0, answer.length]), answer]))
        }
        const received = expect.length === 0 ? '' : greeting.slice(0, maxBytes)
        const found = expect.map(text => received.includes(text))
        const standing = exchange && ({ kind: 'serves', isReadOnly: mood === 'is slow' } as const)
        return success({
          connection,
          received,
          bytes: received.length,
          found,
          ended: 'closed',
          totalMs,
          standing,
        })
      },
      udpExchange: async ({ target, compose, identify, isOneWay }) => {
        const datagram = compose(0)
        const connection = connect(target, identify ? datagram.subarray(2) : datagram, isOneWay)
        const answer = identify ? answerQuery(datagram) : Buffer.from(greeting)
        return connection === undefined ? refused : success({ connection, answer, lost: 0, totalMs })
      },
    }
    return { ...nothing, ...probes }
  }

  function answerQuery(query: Buffer): Buffer {
    const { id, questions = [] } = decode(query)
    const { name = '', type = 'A' } = questions[0] ?? {}
    const data = (mood === 'is slow' ? [80, 82] : [80, 81]).map(
      end => `${type === 'A' ? '192.0.2.' : '2001:db8::'}${end}`,
    )
    const answers = mood === 'redirects' ? [] : data.map(each => ({ name, type: type as 'A', data: each }))
    return encode({ type: 'response', id, flags: flagsOf[mood] ?? 0, questions, answers })
  }
}

const worlds = (['answers', 'is slow', 'redirects', 'refuses', 'answers each second time'] as const).map(
  server,
)
const shared: Options = {
  hostname: '192.0.2.11',
  port: '8080',
  warning: '0.05',
  critical: '0.15',
  connections: '4',
  'failed-warning': '99',
  'failed-critical': '10',
  refuse: 'warn',
  mismatch: 'crit',
  'proxy-protocol': '2',
}
const many: Options = { connections: '4', 'failed-critical': '100' }
const skipped = { 'haproxy-protocol': ['proxy-protocol'] }

const page = { 'IP-address': vip }
const conversation = { hostname: vip, port: '25' }
const query = { hostname: vip, query: 'www.example.com' }
const datagram = { hostname: vip, port: '53', send: 'a\\n' }
const key = { 'client-cert': '/client.crt', 'private-key': '/key.crt' }
const handshakes = { 'certificate-server': '192.0.2.31', 'certificate-name': 'api.example.com' }

export const serviceScenes: Readonly<Record<string, Scene>> = {
  check_vip_service: {
    bases: [
      page,
      { ...page, ...key, ssl: true, onredirect: 'follow', regex: 'Welcome.to', post: 'a' },
      { ...page, ...many },
    ],
    worlds,
    samples: {
      ...shared,
      ...key,
      hostname: 'www.example.com',
      'IP-address': '192.0.2.11',
      ...handshakes,
      'server-name': 'shop.example.com',
      method: 'PUT',
      expect: '404',
      'not-string': 'Wel',
      regex: 'Welcome.to',
      eregi: 'WELCOME.TO',
      'max-body': '15',
      onredirect: 'follow',
      'max-redirs': '1',
      'http-version': '1.0',
      ...Object.fromEntries(['query-file', 'auth-file', 'bearer-file'].map(name => [name, '/secret'])),
    },
    more: [
      ['onredirect', 'critical'],
      ['method', 'HEAD'],
      ['http-version', '2'],
      ['hostname', 'https://www.example.com/shop'],
    ],
    skipped: { ...skipped, ssl: ['hostname', 'certificate', 'ca-cert', 'client-cert', 'server-name'] },
  },
  'check_vip_service --tcp': {
    bases: [
      conversation,
      { ...conversation, ...key, ssl: true, send: 'a\\n', expect: ['220', 'absent'] },
      { ...conversation, ...many },
      { ...conversation, protocol: 'postgresql' },
    ],
    worlds,
    samples: {
      ...shared,
      ...key,
      send: 'b\\n',
      quit: 'c\\n',
      expect: ['ready', 'missing'],
      maxbytes: '2',
      delay: '1',
      ...handshakes,
      sni: 'mail.example.com',
      protocol: 'postgresql',
      'auth-file': '/secret',
    },
    skipped: { ...skipped, ssl: ['certificate', 'sni'] },
  },
  'check_vip_service --dns': {
    bases: [query, { ...query, answer: ['192.0.2.80', '2001:db8::80'] }, { ...query, ...many }],
    worlds: [...worlds, server('knows no name')],
    samples: {
      ...shared,
      transport: 'both',
      query: 'example.org',
      type: 'AAAA',
      answer: '192.0.2.81',
      rcode: 'REFUSED',
    },
  },
  'check_vip_service --udp': {
    bases: [
      datagram,
      { hostname: vip, port: '53', 'send-hex': 'ff', expect: ['220', 'absent'] },
      { ...datagram, ...many },
    ],
    worlds,
    samples: { ...shared, send: 'b\\n', expect: ['ready', 'absent'] },
    skipped: { jail: ['connections'] },
  },
  check_vip_ping: {
    bases: [{ hostname: 'www.example.com' }, { hostname: ['www.example.com', '192.0.2.99'] }],
    worlds: [150, 180].map(rta =>
      worldOf({
        ...nothing,
        configFiles,
        ping: async ({ target }) =>
          success(
            ['192.0.2.99', '192.0.2.12'].includes(target)
              ? { ...good, received: 0, times: [] }
              : { ...good, rta },
          ),
      }),
    ),
    samples: { hostname: ['mail.example.com', '192.0.2.99'], critical: '160,60%', interval: '0.3' },
  },
}
