import { brotliCompressSync, constants } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { listHaproxySettings } from '../../../lib/balancers/haproxy/settings.ts'
import { listTableSettings } from '../../../lib/balancers/ipvs/settings.ts'
import { parseNginxFile } from '../../../lib/balancers/nginx/config.ts'
import { listNginxSettings } from '../../../lib/balancers/nginx/settings.ts'
import { parseRouteSettings } from '../../../lib/cluster/agent/settings/parse/network.ts'
import { makeSection } from '../../../lib/cluster/agent/settings/section.ts'
import { describeEdit } from '../../../lib/cluster/model/settings/sentences.ts'
import { compareSettings, type Identities } from '../../../lib/cluster/wire/settings/compare.ts'
import { packSettings, Unpacker } from '../../../lib/cluster/wire/settings/pack.ts'
import { addSettings } from '../../../lib/cluster/wire/write-answer.ts'
import type { Setting } from '../../../lib/host/data/setting.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import { servicesOf } from '../../../lib/host/keepalived-conf/services.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { largeConfig } from '../../support/large-cluster.ts'
import { readFilter, readKeepalived } from './support.ts'

const readHaproxy = (text: string) => listHaproxySettings(new Map([['haproxy.cfg', text]]), new Map())
const readMap = (text: string) => listHaproxySettings(new Map(), new Map([['hosts.map', text]]))
const readNginx = (text: string) => listNginxSettings(parseNginxFile(text, 'nginx.conf') ?? [])
const readRoutes = (text: string) => parseRouteSettings(text, ['192.0.2.0/24'])
const send = (all: Setting[]) => new Unpacker().readSettings(packSettings(all) ?? '') ?? []

function compare(before: Setting[], after: Setting[], hosts?: Identities): string[] {
  return compareSettings(send(before), send(after), hosts).map(each =>
    describeEdit({ ...each, kind: 'proxy', section: '' }, 0),
  )
}

const keepalived = `virtual_server 192.0.2.10 80 {
  lb_kind DR
  real_server 192.0.2.21 80 {
    TCP_CHECK {
      connect_port 80
    }
  }
}
vrrp_instance A {
  priority 150
  unicast_src_ip 192.0.2.2
  unicast_peer {
    192.0.2.3
  }
  authentication {
    auth_pass sesame
  }
}
`
const haproxy =
  'frontend f\n use_backend a if x\n use_backend b if y\nbackend a\n timeout server 9s\n server a1 192.0.2.21:80\n server a2 192.0.2.22:80\n'
const nginx =
  'http {\n server {\n server_name a.example;\n # a comment\n location / {\n client_max_body_size 9m;\n } }\n server { server_name b.example; } }'
const filter = '*filter\n:INPUT ACCEPT [0:0]\n:f2b-ssh - [0:0]\n-A INPUT -i lo -j ACCEPT'
const routes = 'default via 192.0.2.1 dev eth0 proto dhcp\n'
const sources = {
  keepalived: [readKeepalived, keepalived],
  haproxy: [readHaproxy, haproxy],
  map: [readMap, 'a.example a\nb.example b\n'],
  nginx: [readNginx, nginx],
  filter: [readFilter, filter],
  routes: [readRoutes, routes],
} as const

test.each<[keyof typeof sources, string | RegExp, string, ...string[]]>([
  ['keepalived', 'DR', 'NAT', 'lb_kind of 192.0.2.10:80 from DR to NAT (keepalived.conf:2)'],
  [
    'keepalived',
    'port 80',
    'port 81',
    'connect_port of real_server 192.0.2.21:80 in 192.0.2.10:80 from 80 to 81 (keepalived.conf:5)',
  ],
  [
    'keepalived',
    '.21 80',
    '.21 81',
    'real_server of 192.0.2.10:80 from 192.0.2.21:80 to 192.0.2.21:81 (keepalived.conf:3)',
  ],
  ['keepalived', /^.*(?=vrrp)/s, '', 'virtual_server 192.0.2.10:80 was removed (keepalived.conf:1)'],
  [
    'keepalived',
    'sesame',
    'sesamo',
    'auth_pass of authentication in vrrp_instance A has another value (keepalived.conf:16)',
  ],
  ['keepalived', /$/, 'hunter two', 'an unknown line was added (keepalived.conf:19)'],
  ['keepalived', /^/, '# a comment\n\n'],
  ['haproxy', '9s', '9', 'timeout server of backend a from 9s to 9 (haproxy.cfg:5)'],
  [
    'haproxy',
    '.22:80',
    '.22:80 ssl',
    'server of backend a from a2 192.0.2.22:80 to a2 192.0.2.22:80 ssl (haproxy.cfg:7)',
  ],
  [
    'haproxy',
    /( use.*\n)( use.*\n)/,
    '$2$1',
    'position of use_backend a if … of frontend f from 1 to 2 (haproxy.cfg:3)',
  ],
  ['haproxy', /( server a1.*\n)(.*\n)/, '$2$1'],
  ['map', 'b.example b\n', '', 'b.example of hosts.map was removed (hosts.map:2)'],
  [
    'nginx',
    '9m',
    '1k',
    'client_max_body_size of location / in server a.example from 9m to 1k (nginx.conf:6)',
  ],
  ['nginx', 'server { server_name b.example; }', '', 'server b.example was removed (nginx.conf:8)'],
  ['filter', 'INPUT ACCEPT', 'INPUT DROP', 'iptables INPUT policy DROP was added'],
  [
    'filter',
    /$/,
    '\n-A INPUT -s 192.0.2.3/32 -j DROP',
    'iptables INPUT rule -s 192.0.2.3/32 -j DROP was added',
  ],
  [
    'filter',
    /$/,
    '\n-A INPUT -s 203.0.113.3/32 -j DROP\n-A INPUT -j f2b-ssh\n-A f2b-ssh -s 192.0.2.9/32 -j DROP',
  ],
  [
    'filter',
    /$/,
    '\n-A INPUT -s 203.0.113.0/24 -j DROP',
    'iptables INPUT rule -s 203.0.113.0/24 -j DROP was added',
  ],
  ['filter', '[0:0]', '[7:700]'],
  ['routes', '.1 ', '.9 ', 'route default from via 192.0.2.1 dev eth0 to via 192.0.2.9 dev eth0'],
  ['routes', /$/, 'blackhole 192.0.2.21', 'route 192.0.2.21 blackhole was added'],
  [
    'routes',
    /$/,
    'unreachable 203.0.113.3\n10.0.0.0/8 via 192.0.2.1 dev eth0 proto keepalived\n10.1.1.1 dev cali0123456789a',
  ],
])('%s: %s becomes %j', (name, from, to, ...expected) => {
  const [read, text] = sources[name]
  expect(text.replace(from, to)).not.toBe(text)
  expect(compare(read(text), read(text.replace(from, to)))).toEqual(expected)
})

test('two directors must differ in their priorities and addresses, but not in the address of a third host', () => {
  const hosts = { before: new Set(['192.0.2.2']), after: new Set(['192.0.2.3']) }
  const twin = (peer: string) =>
    readKeepalived(
      keepalived.replace('150', '100').replace('192.0.2.3', peer).replace('ip 192.0.2.2', 'ip 192.0.2.3'),
    )
  expect(compare(readKeepalived(keepalived), twin('192.0.2.2'), hosts)).toEqual([])
  expect(compare(readKeepalived(keepalived), twin('192.0.2.9'), hosts)).toEqual([
    expect.stringContaining('unicast_peer'),
  ])
})

test.each([
  'use_backend shop if { hdr(host) -i shop.example.com www.shop.example.com }',
  'use_backend shop if { req.ssl_sni -m end .example.com } !internal',
  'use_backend %[req.hdr(host),lower,field(1,:),map_dom(/etc/haproxy/hosts.map,www)]',
  'acl shop hdr(host) -i a.example b.example c.example',
  'acl shop ssl_fc_sni -f /etc/haproxy/shop.lst',
  'http-check send hdr Host shop.example.com',
  'bind :443 ssl crt /etc/haproxy/certs/',
])('HAProxy declares all words of %j', line => {
  const [, setting] = readHaproxy(`acl internal src 10.0.0.0/8\n${line}`)
  expect(`${setting?.name} ${setting?.value}`).toBe(line)
})

test.each([
  'server_name a.example b.example *.c.example',
  'root /var/www/shop.example.com/html',
  'proxy_cache_path /var/cache/shop',
  'proxy_set_header Host shop.example.com',
  'if ($host = shop.example.com)',
])('nginx declares all words of %j', line => {
  const [setting] = readNginx(`${line};`)
  expect(`${setting?.name} ${setting?.value}`).toBe(line)
})

test.each([
  [readNginx, 'proxy_set_header X-Real-PI $remote_addr;', 'X-Real-PI $remote_addr'],
  [readNginx, 'proxy_pass http://127.0.0.1:80x0;', 'http://127.0.0.1:80x0'],
  [readNginx, 'default_type text/hmtl;', 'text/hmtl'],
  [readNginx, 'return 30 sesame;', 'return 30 …'],
  [readHaproxy, 'bind :443 ssl alpn h2,htpp/1.1', 'alpn h2,htpp/1.1'],
  [readHaproxy, 'stats timeout 30s', 'stats timeout 30s'],
  [readHaproxy, 'http-request set-header X-Tokne sesame', 'set-header X-Tokne …'],
])('a typo shows where no secret can stand: %#', (read, line, shown) => {
  expect(compare([], read(line)).join()).toContain(shown)
})

test('a typo shows in the name of a tracked process, and in a map of backends', () => {
  const script = (name: string) =>
    readKeepalived(`vrrp_script a {\nscript "/usr/bin/killall -0 ${name}"\n}\n`)
  expect(compare(script('haproxy'), script('haprxoy')).join()).toContain('to /usr/bin/killall -0 haprxoy')
  const config = new Map([['haproxy.cfg', 'frontend f\n use_backend %[req.hdr(host),map(/etc/hosts.map)]']])
  const map = (name: string) =>
    listHaproxySettings(config, new Map([['/etc/hosts.map', `a.example ${name}`]]))
  expect(compare(map('shop'), map('shpo')).join()).toContain('from shop to shpo')
})

test('settings that were stored without their shown value are no change', () => {
  const present: Setting[] = readNginx('default_type text/html;')
  expect(
    compare(
      present.map(({ shown, ...stored }) => stored),
      present,
    ),
  ).toEqual([])
})

describe.each(['sesame', 'open.simsim', '73519046', 'Xy7.k-9_Q'])(
  'the secret %s only shows that it differs',
  secret => {
    const lines = (read: (text: string) => Setting[], ...all: string[]) =>
      all.map(line => [line, read] as const)
    test.each([
      ...lines(
        readHaproxy,
        'stats auth admin:@',
        'user a insecure-password @',
        'tcp-check send AUTH\\ @',
        'setenv A @',
        '@',
        'password @',
      ),
      ...lines(
        readHaproxy,
        'http-request set-header X @',
        'acl a hdr(x-key) @',
        'use_backend a if { hdr(x-key) @ }',
        'stats uri /@',
      ),
      ...lines(
        readHaproxy,
        'option httpchk GET /a?key=@',
        'option httpchk GET / HTTP/1.1\\r\\nKey: @',
        'server a 192.0.2.1:80 agent-send @',
      ),
      ...lines(
        readHaproxy,
        'dynamic-cookie-key @',
        'server a 192.0.2.1:80 cookie @',
        'default-server agent-send @',
      ),
      ...lines(
        readHaproxy,
        'use_backend a if { hdr(host) a.example } { hdr(x-pin) @ }',
        'http-request deny if { hdr(host) a.example } @',
        'use_backend a if { hdr(host),hmac(sha256,@) a }',
        'http-check send hdr Host a.example hdr X-Key @',
      ),
      ...lines(readNginx, 'alias /srv/X9f@/;', 'proxy_set_header Host a.example proxy_set_header X @;'),
      ...lines(readMap, '/hook/@ a'),
      ...lines(
        readNginx,
        'proxy_set_header X @;',
        'fastcgi_param A @;',
        'set $a @;',
        'if ($a = @) { }',
        'map $a $b { @ 1; listen @; }',
      ),
      ...lines(
        readNginx,
        'proxy_pass http://a:@%40b;',
        'proxy_pass http://a/?k=@;',
        'secure_link_secret @;',
        'return 200 @;',
        'ssl_password @;',
      ),
      ...lines(
        readKeepalived,
        'vrrp_script a {\n script "/bin/a @"\n}',
        'vrrp_script a {\n script "/bin/pgrep -f @"\n}',
      ),
      ...lines(readFilter, `${filter}\n-A INPUT -m string --string "@" --algo bm -j ACCEPT`),
    ])('%s', (line, read) => {
      const [one = [], other = []] = [secret, `${secret}1`].map(each =>
        read(line.replaceAll('@', each).replace('%40', '@')),
      )
      expect(JSON.stringify(one)).not.toContain(secret)
      expect(compare(one, other)).not.toEqual([])
    })
  },
)

test('500 virtual servers fit into an answer of NRPE, and never push out the results', () => {
  const text = largeConfig('lvs1', 500)
  const table = readConfig(sourcesOf(text), { configId: 'lvs1' }).model.virtualServers.flatMap(block =>
    [...servicesOf(block)].map(service => ({
      ...{ service, scheduler: 'wlc', onePacket: false },
      servers: block.realServers.map(each => ({ ...each, port: 80, forward: each.method })),
    })),
  )
  const sections = [
    makeSection('file', 'keepalived', readKeepalived(text)),
    makeSection('table', 'ipvs', listTableSettings(table, 1, undefined)),
  ]
  const answer = (bytes: number) => addSettings(`{"reports":"${'x'.repeat(bytes)}"}\n`, sections, true)
  expect(JSON.parse(answer(36_000)).settings).toEqual(sections)
  expect(answer(55_000).length).toBeLessThan(60_000)
  expect(JSON.parse(answer(55_000)).settings[0].gap).toBe(
    'the answer would exceed the limit of 60,000 bytes, so use ssh',
  )
  expect(Object.keys(JSON.parse(answer(59_980)))).toEqual(['reports'])
})

test('a damaged or a huge text is unknown, not empty', () => {
  const pack = (text: string) =>
    brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } }).toString('base64')
  for (const packed of ['', 'damaged', pack('x'.repeat(5e6)), pack('\n'.repeat(60_000))])
    expect(new Unpacker().readSettings(packed)).toBeUndefined()
  expect(new Unpacker().readSettings(pack(''))).toEqual([])
})

test('a line that stored settings show in full is no change, and so its token is not repeated', () => {
  const path = '/health/k7f3a9c2e41b8d6'
  const read = (text: string) =>
    readKeepalived(keepalived.replace('TCP_CHECK {', `HTTP_GET {\nurl {\npath ${text}\n}`))
  const stored: Setting[] = JSON.parse(JSON.stringify(read(path)).replace(/\/health\/…§\d+/, path))
  expect(JSON.stringify(stored)).toContain(path)
  expect(compare(stored, read(path))).toEqual([])
  expect(compare(read(path), read(`${path}1`))).toHaveLength(1)
})

test("Debian's lines of HAProxy are shown as in the checksums of recorded failovers", () => {
  const [defaults] = readHaproxy('defaults\n errorfile 400 /etc/haproxy/errors/400.http\n')
  expect(defaults?.block?.map(({ value }) => value)).toEqual(['400 …§135'])
})
