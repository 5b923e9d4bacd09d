/** How the files of a proxy show the request for each website. */
import { expect, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { listNameFiles } from '../../lib/balancers/haproxy/websites.ts'
import { parseNginxFile, readNginxConfig } from '../../lib/balancers/nginx/config.ts'
import type { ProxyConfig } from '../../lib/balancers/proxy/proxy.ts'

/** `a.example https /:a`, and then the regular expressions. */
function describeAccess({ entrances }: ProxyConfig): string[] {
  return entrances.flatMap(({ websites, namePatterns = [] }) => [
    ...websites.flatMap(({ names, access }) => {
      if (access === undefined || names.length === 0) return []
      const pages: string[] = access.pages.map(({ path, pool = '?' }) => `${path}:${pool}`)
      const header: string[] = access.usesProxyHeader ? ['PROXY'] : []
      return [names, access.protocol, header, access.obstacle ?? pages].flat().join(' ')
    }),
    ...namePatterns,
  ])
}

const toA = 'use_backend a if { hdr(host) a.example }'
const list = '# all\n/a.pem\n/b.pem b.example !c.example\n/d.pem [verify required] d.example\n'

test.each([
  [`bind :80\n${toA}`, ['a.example http /:a']],
  [`bind :443 ssl crt /a accept-proxy\n${toA}`, ['a.example https PROXY /:a']],
  [`bind :443 ssl crt /a verify required\n${toA}`, ['a.example https client certificate']],
  ['bind :443 ssl crt-list /list', ['b.example https', 'd.example https client certificate']],
  [`bind :80\n${toA} { src 192.0.2.1 }`, ['a.example http']],
  [`bind :80\n${toA} { path_beg /api/ }\ndefault_backend b`, ['a.example http /:b /api/:a']],
  ['bind :80\nacl www hdr(host) b.example\ndefault_backend b', ['b.example http /:?']],
  ['bind :80\nuse_backend a if { ssl_fc_sni a.example }', []],
  ['bind :80\nhttp-request tarpit if { hdr(host) a.example }', ['a.example http no answer']],
  ['bind :80\nuse_backend a if { hdr_reg(host) -i ^pr-.* }', ['^pr-.*']],
  ['mode tcp\nbind :443\nuse_backend a if { req.ssl_sni a.example }', ['a.example tls']],
])('HAProxy with %j', (lines, expected) => {
  const text = `frontend in\nmode http\n${lines}\nbackend a\nserver s x:1\nbackend b\nserver s x:2`
  const lists = new Map(listNameFiles(text).map(path => [path, list]))
  expect(describeAccess(parseHaproxyConfig(text, lists))).toEqual(expected)
})

const server = (lines: string): string => `server { server_name a.example; ${lines} }`
const pass = 'location / { proxy_pass http://a; }'

test.each([
  [`http { ${server(`${pass} location /api/ { proxy_pass http://b; }`)} }`, ['a.example http /:a /api/:b']],
  [
    `http { server { listen 443 ssl proxy_protocol; } ${server(`listen 443; ${pass}`)} }`,
    ['a.example https PROXY /:a'],
  ],
  [`http { ssl_verify_client on; ${server('listen 443 ssl;')} }`, ['a.example https client certificate']],
  [`http { ${server('location / { return 444; }')} }`, ['a.example http no answer']],
  [`http { ${server('listen 80 http2;')} }`, ['a.example http HTTP/2']],
  ['http { server { server_name ~^pr-.*; return 503; } }', ['~^pr-.*']],
  [
    `stream { map $ssl_preread_server_name $pool { hostnames; a.example a; default b; }
      server { listen 443; ssl_preread on; proxy_pass $pool; } }`,
    ['a.example tls'],
  ],
])('nginx with %j', (text, expected) => {
  expect(describeAccess(readNginxConfig(parseNginxFile(text) ?? []))).toEqual(expected)
})

test('a name whose backend is missing from HAProxy still gets a request, without a pool', () => {
  const text =
    'frontend f\n mode http\n bind :80\n use_backend %[req.hdr(host),map(/a.map)]\nbackend a\n server a1 192.0.2.21:80'
  const [entrance] = parseHaproxyConfig(text, new Map([['/a.map', 'a.example a\nb.example b\n']])).entrances
  expect(entrance?.websites.map(({ names, access }) => [names, access?.pages])).toEqual([
    [['a.example'], [{ path: '/', pool: 'a' }]],
    [['b.example'], [{ path: '/' }]],
  ])
})
