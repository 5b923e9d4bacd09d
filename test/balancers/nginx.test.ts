import { expect, test } from 'vitest'
import { nginx } from '../../lib/balancers/nginx/balancer.ts'
import { parseNginxFile, readNginxConfig } from '../../lib/balancers/nginx/config.ts'
import { observeNginx } from '../../lib/balancers/nginx/observe.ts'
import type { ProxyObservationRequest } from '../../lib/balancers/proxy/proxy.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { within } from '../support/deadline.ts'
import { probesThatAnswer } from '../support/probes.ts'

const read = (text: string) => readNginxConfig(parseNginxFile(text) ?? [])
const upstreams =
  'upstream a { server 192.0.2.21; } upstream b { server 192.0.2.22; } upstream c { server 192.0.2.23; }'

/** One line for each website, with its pools, and then one for each part that is skipped or unknown. */
function describeWays(text: string): string[] {
  return read(`http { ${upstreams} ${text} }`).entrances.flatMap(({ websites, foreign = [], gaps }) => [
    ...websites.map(
      ({ names, routes }) =>
        `${names.join(' ') || '*'}: ${routes.map(({ pool = 'itself' }) => pool).join(' ')}`,
    ),
    ...foreign.map(name => `foreign ${name}`),
    ...gaps.map(() => 'gap'),
  ])
}

const pass = 'location / { proxy_pass http://$pool$request_uri; }'

test.each([
  ['map $host $pool { x.example a; y.example b; default c; }', '', ['*: c', 'x.example: a', 'y.example: b']],
  ['map $host $pool { x.example a; default ""; }', '', ['*: itself', 'x.example: a']],
  [
    'map $host $pool { hostnames; x.example a; *.y.example b; default c; }',
    'server_name x.example www.y.example z.example w.example;',
    ['x.example: a', 'www.y.example: b', 'z.example w.example: c'],
  ],
  ['map $host $pool { ~^x a; default c; }', 'server_name x.example;', ['x.example: a c']],
  ['map $cookie_canary $pool { yes b; default a; }', 'server_name x.example;', ['x.example: b a']],
  ['map $cookie_canary $pool { yes b; default $arg_to; }', 'server_name x.example;', ['x.example: b', 'gap']],
])('%s leads to its pools', (map, names, expected) => {
  expect(describeWays(`${map} server { ${names} ${pass} }`)).toEqual(expected)
})

test('a page only has a pool if the map leaves no choice', () => {
  const listPages = (map: string) =>
    read(`http { ${upstreams} ${map} server { server_name x.example; ${pass} } }`).entrances[0]?.websites[0]
      ?.access?.pages
  expect(listPages('map $host $pool { x.example a; default b; }')).toEqual([{ path: '/', pool: 'a' }])
  expect(listPages('map $cookie_canary $pool { yes a; default b; }')).toEqual([{ path: '/' }])
})

test.each([
  ['/media/', 'https://bucket.store.example.net', true],
  ['/media/', 'https://media.example.com', false],
  ['/media/', 'http://app.example.net:8080', false],
  ['/media/', 'http://app.corp.internal', false],
  ['/media/', 'http://192.0.2.21', false],
  ['/', 'https://app.example.net', false],
])('location %s with %s belongs to another company: %s', (path, target, isForeign) => {
  const { entrances, pools } = read(
    `http { server { server_name shop.example.com; location ${path} { proxy_pass ${target}; } } }`,
  )
  expect([entrances[0]?.foreign?.length, pools.length]).toEqual(isForeign ? [1, 0] : [0, 1])
})

/** 192.0.2.22 refuses connections, and the error log has timeouts of 192.0.2.23. */
async function observe(
  addresses: Readonly<Record<string, string[]>>,
  problem = failure('refused', 'refused'),
  message = 'upstream timed out',
) {
  const lines = Object.keys(addresses).map(name => `server ${name};`)
  const config = read(
    `http { upstream app { ${lines.join(' ')} } server { location / { proxy_pass http://app; } } }`,
  )
  const time = new Date().toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')
  const error = `${time} [error] 1#1: ${message} while reading response header from upstream, upstream: "http://192.0.2.23:80/"\n`
  const probes = {
    ...probesThatAnswer(failure('missing', 'no file')),
    resolve: async (host: string) => success(addresses[host] ?? []),
    readFileEnd: async () => success({ bytes: Buffer.from(error.repeat(3)) }),
    tcp: async ({ target }: { target: { host: string } }) =>
      target.host === '192.0.2.22' ? problem : success({}),
  } as unknown as Probes
  const proxy = { name: 'nginx' } as ProxyObservationRequest['proxy']
  const request: ProxyObservationRequest = {
    proxy,
    config,
    pools: config.pools,
    services: [],
    isEdited: false,
  }
  const { pools } = await within(30, deadline => observeNginx(request, probes, deadline))
  return pools[0]?.servers ?? []
}

test('with max_fails=0, clients still wait for a server without a route', async () => {
  const servers = await observe(
    { '192.0.2.22:80 max_fails=0': [], '192.0.2.22:81': [] },
    failure('unreachable', 'no route to host'),
  )
  expect(servers.map(({ isUnchecked }) => isUnchecked)).toEqual([true, undefined])
})

test('a name with several addresses gives several servers, and the log is about addresses', async () => {
  const servers = await observe({ 'app.test': ['192.0.2.22', '192.0.2.21'], 'one.test': ['192.0.2.23'] })
  expect(servers.map(({ name, alive, defect }) => `${name} ${defect?.kind ?? alive}`)).toEqual([
    '192.0.2.21:80 yes',
    '192.0.2.22:80 refused',
    'one.test:80 late answers',
  ])
  const step = nginx.switchServers({
    to: 'drain',
    directors: 'lb1',
    subject: '192.0.2.21',
    servers: servers
      .slice(0, 1)
      .map(server => ({ pool: { name: 'app', services: [], servers, needs: 'any' }, server })),
  })
  expect(JSON.stringify(step)).toContain('Remove 192.0.2.21 from the addresses of app.test')
})

test.each([
  ['FastCGI sent in stderr: "PHP message: upstream sent a query that timed out"', 'yes'],
  ['open() "/a" failed (2: No such file or directory), referrer: "', 'yes'],
  ['upstream sent invalid header: "a, b"', 'no'],
  ['upstream prematurely closed FastCGI stdout', 'no'],
])('a server after the errors %s', async (message, expected) => {
  const [, server] = await observe({ '192.0.2.21': [], '192.0.2.23': [] }, undefined, message)
  expect(server?.alive).toBe(expected)
})
