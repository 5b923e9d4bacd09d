import { expect, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { parseNginxFile, readNginxConfig } from '../../lib/balancers/nginx/config.ts'
import { listWithoutDefault } from '../../lib/balancers/proxy/defaults.ts'

const pools = 'backend shop\n server a 192.0.2.21:80\nbackend api\n server b 192.0.2.22:80\n'

test.each([
  ['a default backend', 'use_backend api if { hdr(host) -i api.example }\n default_backend shop', []],
  ['a redirect', 'http-request redirect scheme https', []],
  ['an unreadable map', 'use_backend %[req.hdr(host),map(/etc/haproxy/hosts.map)]', []],
  ['only a wildcard', 'use_backend shop if { hdr_end(host) -i .example }', []],
  ['statistics', 'stats enable\n stats uri /stats', [{ port: 80 }]],
  ['an exporter for Prometheus', 'http-request use-service prometheus-exporter', [{ port: 80 }]],
  [
    'an exporter on one path',
    'http-request use-service prometheus-exporter if { path /metrics }',
    [{ port: 80 }],
  ],
  ['a backend for statistics', 'default_backend stats\nbackend stats\n stats uri /stats', [{ port: 80 }]],
  ['statistics beside a website', 'stats uri /stats\n default_backend shop', []],
  ['only a path', 'use_backend api if { path_beg /api }', [{ port: 80, path: '/api' }]],
  [
    'only names',
    'use_backend api if { hdr(host) -i api.example } { path_beg /v1 }\n use_backend shop if { hdr(host) -i shop.example }',
    [{ port: 80, name: 'shop.example' }],
  ],
])('a frontend with %s', (_, rules, expected) => {
  const { entrances } = parseHaproxyConfig(`frontend in\n mode http\n bind :80\n ${rules}\n${pools}`)
  expect(listWithoutDefault(entrances)).toEqual(expected)
})

test('nginx with a default server that rejects strangers', () => {
  const text = `http {
    server { listen 80 default_server; return 444; }
    server { listen 80; server_name shop.example; location / { proxy_pass http://192.0.2.21; } }
  }`
  expect(listWithoutDefault(readNginxConfig(parseNginxFile(text) ?? []).entrances)).toEqual([
    { port: 80, name: 'shop.example' },
  ])
})

test.each([
  ['', [{ port: 8080 }]],
  ['location / { return 404; }', [{ port: 8080 }]],
  ['root /srv;', []],
  ['location / { return 301 https://shop.example; }', []],
  ['location / { proxy_pass http://192.0.2.21; }', []],
])('nginx with stub_status and %j', (more, expected) => {
  const text = `http { server { listen 8080; location /status { stub_status; } ${more} } }`
  expect(listWithoutDefault(readNginxConfig(parseNginxFile(text) ?? []).entrances)).toEqual(expected)
})
