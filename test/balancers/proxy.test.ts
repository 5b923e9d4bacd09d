import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { parseStateLine, parseStatistics } from '../../lib/balancers/haproxy/state.ts'
import { listNameFiles } from '../../lib/balancers/haproxy/websites.ts'
import { parseNginxFile, readNginxConfig } from '../../lib/balancers/nginx/config.ts'
import { parseNginxErrors } from '../../lib/balancers/nginx/logs/errors.ts'
import { listChosen } from '../../lib/balancers/pools/tree.ts'
import type { ProxyListener } from '../../lib/balancers/proxy/proxy.ts'
import { findConfigError, nameError } from '../../lib/host/secrets/errors.ts'

const pathOf = (name: string) => `${import.meta.dirname}/../fixtures/proxy/${name}.txt`
const read = (name: string) => readFileSync(pathOf(name), 'utf8')

const failing = {
  refuses: { status: 'down', defect: { kind: 'refused' } },
  sick: { status: 'down', defect: { kind: 'status', code: 503 } },
  paused: { status: 'maintenance' },
  drained: { status: 'draining' },
}

/** One line for each website: `NAMES: PATH POOL, …`. Without a pool, the proxy answers itself. */
const listWebsites = ({ websites }: ProxyListener) =>
  websites.map(
    ({ names, routes }) =>
      `${names.join(' ') || '*'}: ${routes.map(({ path, pool = 'itself' }) => (path ? `${path} ${pool}` : pool)).join(', ')}`,
  )

/** Each of these versions has run with haproxy.txt. 1.8.0 prints nothing after its start. */
test.each(['1.8', '2.2', '2.6', '3.4'])('HAProxy %s reports the same states in each way', version => {
  for (const name of ['socket', 'page']) {
    const text = read(`${version}/${name}`)
    expect(Object.fromEntries(parseStatistics(text)?.pools.get('web')?.servers ?? [])).toMatchObject({
      ...failing,
      up: { status: 'up', limit: 5, weight: 1, connections: 0 },
      off: { status: 'maintenance' },
      spare: { status: 'no check', isBackup: true },
    })
    expect(parseStatistics(text.trimEnd().slice(0, -20))).toBeUndefined()
  }
  const lines = existsSync(pathOf(`${version}/log`)) ? read(`${version}/log`).split('\n') : []
  const changes = lines.flatMap(line => parseStateLine(line) ?? [])
  expect(Object.fromEntries(changes.map(({ name, state }) => [name, state]))).toMatchObject(
    lines[0] ? failing : {},
  )
  expect(findConfigError(read(`${version}/test`), false)).toMatch(
    /^\/run\/haproxy.cfg:3: unknown keyword … in 'global' section/,
  )
})

test('the words of a database explain its code', () => {
  const info = "Host '192.0.2.2' is blocked because of many connection errors"
  const line = `Server db/db1 is DOWN, reason: Layer7 wrong status, code: 1129, info: "${info}"`
  expect(parseStateLine(line)?.state.defect).toEqual({ kind: 'error', code: 1129, detail: info })
})

test('a client cannot write a change of state into the log', () => {
  expect(parseStateLine('192.0.2.100:4711 "GET /Server web/up is DOWN, reason: x HTTP/1.1"')).toBeUndefined()
})

test('haproxy.cfg shows the pools behind each port', () => {
  const { entrances, pools, statistics } = parseHaproxyConfig(read('haproxy'))
  const shop = entrances.filter(({ name }) => name === 'shop')
  expect(shop).toMatchObject([
    { address: undefined, ports: [80, 80], forAcme: ['renewal'] },
    { address: '192.0.2.10', ports: [8443, 8443], forAcme: ['renewal'] },
  ])
  expect(shop.flatMap(listWebsites)).toEqual(['*: /db db, web', '*: /db db, web'])
  expect(pools.map(({ name, needs }) => `${name} ${needs}`)).toEqual(['web any', 'db leader', 'renewal any'])
  expect(pools[0]?.servers.at(-1)).toMatchObject({ name: 'spare', isBackup: true, isUnchecked: true })
  expect(statistics).toEqual([
    { address: '/run/haproxy-lvs-checks.sock', page: '/' },
    { address: '/run/haproxy-admin.sock', isAdmin: true },
  ])
})

test.each([
  ['server a 192.0.2.21:80 check', 12],
  ['default-server inter 5s fastinter 1s fall 2\nserver a 192.0.2.21:80 check', 16],
  ['timeout connect 1s\ntimeout check 9s\nserver a 192.0.2.21:80 check inter 3000', 12],
  ['server a 192.0.2.21:80 check\nserver b 192.0.2.22:80', undefined],
])('haproxy.cfg shows when a silent host is noticed: %j', (lines, seconds) => {
  expect(parseHaproxyConfig(`backend web\n${lines}`).pools[0]?.noticeSeconds).toBe(seconds)
})

test('the rules of a frontend show its websites, for each bind line', () => {
  const text = read('websites')
  expect(listNameFiles(text)).toEqual(['/etc/haproxy/hosts.map'])
  const map = '# all sites\nwiki.example.com wiki\ngone.example.com closed\ntypo.example.com nothing\n'
  const { entrances, pools } = parseHaproxyConfig(text, new Map([['/etc/haproxy/hosts.map', map]]))
  expect(entrances.map(listWebsites)).toEqual([
    ['*: itself'],
    [
      'old.example.com: itself',
      'shop.example.com www.shop.example.com: /api api, sorry, acme_shop',
      // The path may be a secret.
      '*: hooks, itself',
      '*.hooks.example.com: hooks',
      'wiki.example.com: be_wiki',
      'gone.example.com: itself',
      'typo.example.com: itself',
    ],
  ])
  expect(pools.flatMap(({ name, detours }) => (detours ? `${name} ${detours}` : []))).toEqual([
    'acme_shop sorry',
    'sorry acme_shop',
  ])
})

test.each([
  ['an empty backend of a website', 'use_backend none if { hdr(host) a.example }', ['a.example: none']],
  ['an empty backend for unknown names', 'default_backend none', ['*: itself']],
  ['a disabled backend', 'default_backend off', ['*: itself']],
  [
    'a redirect for one spelling',
    'redirect prefix / if { hdr(host) a.example:80 }\n use_backend a if { hdr(host) a.example }',
    ['a.example: a'],
  ],
  [
    'an exception from a redirect',
    'redirect scheme https if !{ path_beg /.well-known/matrix }\n default_backend a',
    ['*: a'],
  ],
  [
    'a path of all websites',
    'use_backend b if { path_beg /api }\n use_backend a if { hdr(host) a.example }',
    ['*: /api b', 'a.example: /api b, a'],
  ],
  [
    'a path of the other websites',
    'use_backend a if { hdr(host) a.example }\n use_backend b if { path_beg /api }',
    ['a.example: a', '*: /api b'],
  ],
])('the websites with %s', (_, rules, expected) => {
  const backends =
    'backend a\n server a x:1\nbackend b\n server b y:1\nbackend none\nbackend off\n disabled\n server c z:1'
  expect(
    parseHaproxyConfig(`frontend f\n bind :80\n ${rules}\n${backends}`).entrances.flatMap(listWebsites),
  ).toEqual(expected)
})

test.each([
  ['.if defined(BLUE)\n default_backend a\n.endif', /environment/],
  ['default_backend "$POOL"', /environment/],
  [`use_backend %[var(txn.a)] if { path ${'/a '.repeat(100)}}\n`.repeat(3), /more than 20,000/],
])('rules that the files do not decide are named: %#', (rules, reason) => {
  const backends = Array.from({ length: 100 }, (_, at) => `backend b${at}\n server a x:1\n`).join('')
  const [entrance] = parseHaproxyConfig(`frontend f\n bind :80\n${rules}\n${backends}`).entrances
  expect(entrance?.gaps[0]?.reason).toMatch(reason)
})

test('a port that only a condition opens is named, and the others are known', () => {
  const { entrances } = parseHaproxyConfig(
    'listen f\n bind :80\n.if defined(TLS)\n bind :443\n.endif\n server a x:1',
  )
  expect(entrances.map(({ ports, websites, gaps }) => [ports[0], websites.length, gaps[0]?.reason])).toEqual([
    [80, 1, undefined],
    [443, 0, expect.stringContaining('environment')],
  ])
})

test('nginx keeps pools with the same name apart, and an error_page only helps its own location', () => {
  const text = `http { upstream app { server a:80; } server {
    location / { proxy_pass http://app; error_page 502 = @other; }
    location @other { proxy_pass http://192.0.2.1; }
    location /api { proxy_pass https://192.0.2.1; } } }
    stream { upstream app { server db:5432; } server { listen 5432; proxy_pass app; } }`
  const { pools } = readNginxConfig(parseNginxFile(text) ?? [])
  expect(pools.map(({ name, servers, detours = [] }) => [name, servers[0]?.address, ...detours])).toEqual([
    ['app', 'a:80', '192.0.2.1'],
    ['192.0.2.1', '192.0.2.1:80', 'app'],
    ['192.0.2.1:443', '192.0.2.1:443'],
    ['stream/app', 'db:5432'],
  ])
})

test('an unreadable map is named, and each pool that it may choose is watched', () => {
  const [, secure] = parseHaproxyConfig(read('websites')).entrances
  expect(secure?.gaps).toEqual([{ subject: 'the websites of web', reason: 'its map is unreadable' }])
  expect(secure && listWebsites(secure)).toContain('*: hooks, be_wiki, itself')
})

test('a map with other keys than names is not read', () => {
  const text =
    'frontend a\n use_backend %[req.hdr(x-api-key),map(/etc/haproxy/keys.map)]\n acl k hdr(x-key) -f /etc/keys'
  expect(listNameFiles(text)).toEqual([])
})

test.each([
  ['option httpchk GET /primary', 'leader'],
  ['option httpchk /replica?lag=1MB', 'follower'],
  ['option httpchk\n http-check send meth GET uri /read-write', 'leader'],
  ['option httpchk\n default-server check port 8008', 'leader'],
  ['option httpchk /health\n default-server check port 8008', 'any'],
  ['tcp-check expect string role:master', 'leader'],
  ['tcp-check expect ! string role:master', 'follower'],
  ['option httpchk\n http-check send meth GET uri / hdr Host masterdata.example.com', 'any'],
  ['option httpchk\n http-check send meth GET uri / hdr Host master.local', 'any'],
  ['option httpchk GET /masterdata', 'any'],
  ['option mysql-check user master', 'any'],
  ['option httpchk GET /v1/sys/health', 'leader'],
  ['option httpchk GET /v1/sys/health?standbyok=true', 'any'],
  ['option httpchk GET /v1/sys/health\n http-check expect rstatus 200|429', 'any'],
])('a pool with %j needs %s', (lines, needs) => {
  expect(parseHaproxyConfig(`backend a\n ${lines}\n server s x:1`).pools[0]?.needs).toBe(needs)
})

test.each([
  ['', ['db2']],
  ['option allbackups', ['db2', 'db3']],
])('with %j, the backups %j take over', (option, names) => {
  const text = `backend a\n ${option}\n default-server check\n server db1 x:1\n server db2 y:1 backup\n server db3 z:1 backup`
  const [pool] = parseHaproxyConfig(text).pools
  expect(pool && listChosen(pool, ({ name }) => name === 'db1').map(({ name }) => name)).toEqual(names)
})

test.each([
  [
    'defaults\n default-server check\nlisten a\n server s x:1',
    { link: { checkSeconds: 2 }, isUnchecked: undefined },
  ],
  [
    'defaults\n default-server check\nlisten a\n server s x:1 no-check',
    { link: { checkSeconds: undefined }, isUnchecked: true },
  ],
  ['defaults d\n option redispatch\ndefaults e\nbackend a from d\n server s x:1', { isUnchecked: undefined }],
  [
    'backend a\n server s ipv6@2001:db8::0:1:80 weight 0',
    { address: '[2001:db8::1]:80', whyUnused: 'draining' },
  ],
  ['backend a\n use-server s if x\n server s x:1 weight 0', { inUse: 'unknown' }],
  [
    'backend a\n server "s" unix@/run/a.sock send-proxy-v2 #disabled',
    { name: 's', address: '/run/a.sock', inUse: 'unknown', link: { proxyProtocol: 2 } },
  ],
])('the server of %j', (text, expected) => {
  expect(parseHaproxyConfig(text).pools[0]?.servers[0]).toMatchObject(expected)
})

test.each(['stats auth a:b', 'http-request deny if x'])('a stats page with %s is not asked', line => {
  expect(parseHaproxyConfig(`listen s\n bind :8404\n stats uri /\n ${line}`).statistics).toEqual([])
})

test('nginx.conf shows the pools behind each port', () => {
  const { entrances, pools, needs, errorLogs } = readNginxConfig(parseNginxFile(read('nginx')) ?? [])
  expect(entrances.map(each => `${each.address ?? '*'}:${each.ports[0]} ${listWebsites(each)}`)).toEqual([
    '*:80 *: itself',
    '*:80 *: itself',
    '192.0.2.10:443 *: web, unix:/run/php.sock, /pay pay.example.com:443',
    '*:5432 *: 192.0.2.31:5432',
  ])
  expect(entrances.flatMap(({ forAcme, gaps }) => [...forAcme, ...gaps.map(({ reason }) => reason)])).toEqual(
    ['127.0.0.1:8888', '127.0.0.1:8888', 'a variable or a script chooses them for each request'],
  )
  expect(pools.flatMap(({ servers }) => servers.map(each => `${each.address} ${each.inUse}`))).toEqual([
    ...['192.0.2.21:8080 yes', '192.0.2.22:80 yes', '192.0.2.23:80 no', '[2001:db8::24]:80 yes'],
    ...['/run/php.sock yes', 'pay.example.com:443 yes', '192.0.2.31:5432 yes', '192.0.2.32:53 yes'],
  ])
  expect([needs, errorLogs?.[0]]).toEqual([['/etc/ssl/shop.pem'], '/var/log/nginx/shop.log'])
  expect(['http {', 'a; }', 'a {'.repeat(100) + '}'.repeat(100)].map(each => parseNginxFile(each))).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})

test('each server block of nginx is a website', () => {
  const text = `http {
    server { listen 80; server_name a.example.com .a.example.org ~^x; location /api/ { proxy_pass http://192.0.2.21:81; } location / { root /srv; } }
    server { listen 80 default_server; server_name _; return 444; location / { proxy_pass http://192.0.2.22; } }
    server { listen 80; server_name acme.example.com; location / { proxy_pass http://192.0.2.23:82$request_uri; } } }`
  const { entrances } = readNginxConfig(parseNginxFile(text) ?? [])
  expect(entrances.flatMap(listWebsites)).toEqual([
    'a.example.com a.example.org: /api 192.0.2.21:81, itself',
    '*: itself',
    'acme.example.com: 192.0.2.23:82',
  ])
  expect(entrances.map(({ websites }) => websites[0]?.isDefault)).toEqual([undefined, true, undefined])
})

test('an error of nginx has its upstream, but nothing of the request', () => {
  const [only, ...others] = parseNginxErrors(read('nginx-errors'))
  expect([only?.upstream, nameError(only?.text ?? ''), others]).toEqual([
    '192.0.2.22:80',
    'upstream timed out (110: Connection timed out) while reading response header from upstream',
    [],
  ])
})

test('an error that only the user of the test has does not count', () => {
  const denied =
    'nginx: [emerg] cannot load certificate key "/etc/ssl/a.key": BIO_new_file() failed (SSL: Permission denied)'
  expect([false, true].map(isRoot => findConfigError(denied, isRoot) !== undefined)).toEqual([false, true])
})

test.each([
  ['default_backend inside', 'abns@web', 'abns@web', ['a.example: a', '*: b']],
  ['default_backend inside', '/run/web.sock', 'unix@/run/web.sock', ['a.example: a', '*: b']],
  ['use_backend inside if { req.ssl_sni a.example }', 'abns@web', 'abns@web', ['a.example: a']],
  ['use_backend inside if { req.ssl_sni c.example }', 'abns@web', 'abns@web', ['c.example: b']],
  ['default_backend inside', 'abns@other', 'abns@web', ['*: inside']],
])('a chain of frontends: %s, to %s', (rule, server, bind, expected) => {
  const text = `frontend outer\n bind :443\n ${rule}\nbackend inside\n server loop ${server}
frontend inner\n bind ${bind}\n use_backend a if { hdr(host) a.example }\n default_backend b
backend a\n server a x:1\nbackend b\n server b y:1`
  expect(parseHaproxyConfig(text).entrances.flatMap(listWebsites)).toEqual(expected)
})

test('a chain of frontends that leads to itself ends with a gap', () => {
  const text = 'listen loop\n bind :80\n bind abns@loop\n server again abns@loop'
  expect(parseHaproxyConfig(text).entrances[0]?.gaps[0]?.reason).toMatch(/chain of frontends .* 3 levels/)
})

test('the errors of an upstream are in the log of its server block', () => {
  const text = `error_log /log/main; http { server { error_log /log/files; root /srv; }
    server { error_log /log/shop warn; location / { error_log stderr; proxy_pass http://192.0.2.21; } } }`
  expect(readNginxConfig(parseNginxFile(text) ?? []).errorLogs).toEqual(['/log/main', '/log/shop'])
})
