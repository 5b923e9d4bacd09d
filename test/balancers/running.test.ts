/** A director on which a proxy runs, or cannot run. Its files and answers are given. */

import { expect, test, vi } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { reader } from '../../lib/balancers/haproxy/reader.ts'
import { readErrors } from '../../lib/balancers/nginx/logs/errors.ts'
import { reader as nginxReader } from '../../lib/balancers/nginx/reader.ts'
import type { Pool, Server } from '../../lib/balancers/pools/tree.ts'
import { findAbsentVips } from '../../lib/balancers/proxy/absent-vips.ts'
import { examineCertificates } from '../../lib/balancers/proxy/certificates.ts'
import { testChange } from '../../lib/balancers/proxy/change.ts'
import type { RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { joinRoles } from '../../lib/balancers/proxy/roles.ts'
import { findProxies } from '../../lib/balancers/proxy/running.ts'
import { readServedTraffic } from '../../lib/balancers/proxy/served.ts'
import { hasOtherRole } from '../../lib/checks/shared/drift/facts.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { within } from '../support/deadline.ts'
import { probesThatAnswer } from '../support/probes.ts'
import { simulateClock } from '../support/simulated-clock.ts'
import { follower, leader, makePool } from './trees.ts'

simulateClock()

const missing = failure('missing', 'it does not exist')

function probesWith(files: Readonly<Record<string, string>>): Probes {
  const read = async (path: string) => (path in files ? success(Buffer.from(files[path] ?? '')) : missing)
  const listDirectory: Probes['listDirectory'] = async folder => {
    const below: string[] = Object.keys(files).filter(path => path.startsWith(`${folder}/`))
    return success([...new Set(below.map(path => path.slice(folder.length + 1).replace(/\/.*/, '')))])
  }
  return { ...probesThatAnswer(missing), readFile: read, readFileStart: read, listDirectory }
}

const [haproxyFile, nginxFile] = ['/etc/haproxy/haproxy.cfg', '/etc/nginx/sites-enabled/shop']
const [vip, vip6] = ['192.0.2.10', '2001:db8::10']

test.each([
  [haproxyFile, `bind ${vip}:80`, 0, [`HAProxy ${vip}`]],
  [haproxyFile, `bind :80\n bind ${vip}:443 ssl`, 0, [`HAProxy ${vip}`]],
  [nginxFile, `listen ${vip}:80;`, 0, [`nginx ${vip}`]],
  [nginxFile, `listen [${vip6}]:80;`, 0, [`nginx ${vip6}`]],
  [nginxFile, `server { listen 81; listen ${vip}:80; }`, 0, [`nginx ${vip}`]],
  [`${nginxFile}.example.com`, `listen ${vip};`, 0, [`nginx ${vip}`]],
  ['/etc/nginx/conf.d/ssl.conf', 'listen [2001:DB8:0::10]:80;', 0, [`nginx ${vip6}`]],
  [haproxyFile, `bind ${vip6}:80`, 0, [`HAProxy ${vip6}`]],
  [nginxFile, `# server { listen ${vip}:80; }`, 0, []],
  [nginxFile, `listen 80; allow ${vip};`, 0, []],
  [haproxyFile, `bind ${vip}:80`, 1, []],
  [haproxyFile, `bind ${vip}:80 transparent`, 0, []],
  [haproxyFile, `bind ${vip}0:80`, 0, []],
  [haproxyFile, `bind ${vip}:81`, 0, []],
  [haproxyFile, `bind :80 # ${vip}:80`, 0, []],
])('%s with %j and ip_nonlocal_bind=%i lacks %j', async (path, line, setting, expected) => {
  const probes: Probes = probesWith({
    [path]: ` ${line}\n`,
    '/proc/sys/net/ipv4/ip_nonlocal_bind': `${setting}\n`,
    '/proc/sys/net/ipv6/ip_nonlocal_bind': `${setting}\n`,
  })
  const found = await findAbsentVips([80], [vip, vip6], probes)
  expect(found.map(({ program, vips }) => `${program} ${vips}`)).toEqual(expected)
})

const stat = (pid: number, parent: number): string => `${pid} (openresty) S ${parent} ${'1 '.repeat(48)}\n`
const openresty: Probes = probesWith({
  '/proc/uptime': '100.00 100.00\n',
  '/proc/10/stat': stat(10, 1),
  '/proc/11/stat': stat(11, 10),
  '/proc/10/status': 'Uid:\t0\t0\t0\t0\n',
  '/proc/10/cmdline': 'nginx: master process /usr/bin/openresty -c /etc/web.conf\0',
  '/etc/openresty': '',
  '/etc/web.conf': 'http { server { location / { proxy_pass http://192.0.2.21; } } }',
})

test('an nginx under another name has its pools', async () => {
  expect(await within(30, deadline => findProxies(openresty, deadline))).toMatchObject([
    { name: 'nginx', alias: 'openresty', config: { value: { pools: [{ name: '192.0.2.21' }] } } },
  ])
})

test('each failure behind the proxy of a real server is an error status, also in the history', async () => {
  const fail = (kind: 'no connection' | 'status') => {
    const buckets = [{ age: 0, seconds: 60, requests: 9, failed: 9, failure: { kind, code: 502 } }]
    return [{ keys: ['80'], traffic: [{ source: 'log' as const, buckets, past: buckets }] }]
  }
  using _ = vi.spyOn(nginxReader, 'readTraffic').mockResolvedValue(fail('no connection'))
  const ports = [{ key: '80', address: undefined, port: 80 }]
  expect(await within(30, deadline => readServedTraffic(ports, () => {}, openresty, deadline))).toEqual(
    fail('status'),
  )
})

const running = { name: 'HAProxy', process: 'haproxy', reader, words: [], paths: [haproxyFile], loaded: 0 }
const proxy = running as unknown as RunningProxy

test.each([
  ['bind "$ADDRESS"', '[ALERT] invalid address', false, /environment variables/],
  ['bind :80 # "$ADDRESS"', '[ALERT] invalid address', true, /^$/],
  ['bind :80', 'nginx: invalid option: "e"', false, /this version/],
])('a changed file with %j, whose test prints %j', async (line, stderr, isFault, gap) => {
  const reasons: string[] = []
  const probes: Probes = {
    ...probesWith({}),
    command: async () => success({ exitCode: 1, signal: undefined, stdout: '', stderr, cut: false }),
    noteGap: ({ reason }) => void reasons.push(reason),
  }
  const config = parseHaproxyConfig(`listen web\n ${line}`)
  const change = await within(30, deadline => testChange(proxy, config, 1, probes, deadline))
  expect([change !== undefined, reasons.join()]).toEqual([isFault, expect.stringMatching(gap)])
})

test.each([
  [429, true],
  [473, true],
  [503, false],
])('the status %i of Vault means a standby: %s', async (status, isStandby) => {
  const config = parseHaproxyConfig(
    'global\n stats socket /run/a.sock\nlisten vault\n option httpchk GET /v1/sys/health\n server v 192.0.2.21:8200 check',
  )
  const csv = `# pxname,svname,status,check_desc,check_code,\nvault,v,DOWN,Layer7 wrong status,${status},\n`
  const probes: Probes = { ...probesWith({}), statistics: async () => success(csv) }
  const request = { proxy, config, pools: config.pools, services: [], isEdited: false }
  const { pools } = await within(30, deadline => reader.observe(request, probes, deadline))
  expect(pools[0]?.servers[0]?.whyUnused).toBe(isStandby ? 'other role' : 'failed')
  const verdict = { result: 'failed', kind: 'answer', text: '', status } as const
  expect(hasOtherRole({ asksRole: 'of Vault', verdict })).toBe(isStandby)
})

test('the leader is not a standby of its replicas, and a member that fails both checks has no known role', () => {
  const at = (servers: readonly Partial<Server>[]) =>
    servers.map((each, index) => ({ ...each, address: `db${index}:5432` }))
  const refused: Partial<Server> = { ...follower, role: 'unknown' }
  const pools: Pool[] = [
    { ...makePool('primary', [], at([leader, follower, follower])), needs: 'leader' },
    { ...makePool('replica', [], at([refused, { role: 'follower' }, refused])), needs: 'follower' },
  ]
  expect(joinRoles(pools).map(({ servers }) => servers.map(({ role }) => role))).toEqual([
    ['leader', 'follower', 'unknown'],
    ['leader', 'follower', 'unknown'],
  ])
})

const broken = failure('malformed', 'input/output error')

function collectGaps(changes: Partial<Probes>): { probes: Probes; gaps: string[] } {
  const gaps: string[] = []
  return { gaps, probes: { ...probesWith({}), ...changes, noteGap: gap => gaps.push(gap.subject) } }
}

test.each([
  [broken, ['the proxies']],
  [success([]), []],
])('the process list %j leaves the gaps %j', async (list, expected) => {
  const { probes, gaps } = collectGaps({ listDirectory: async () => list })
  await within(30, deadline => findProxies(probes, deadline))
  expect(gaps).toEqual(expected)
})

test.each([
  [broken, 'file', ['the error log of nginx']],
  [broken, 'other', []],
  [missing, 'file', []],
])('an error log with %j and the type %s leaves the gaps %j', async (end, type, expected) => {
  const { probes, gaps } = collectGaps({
    readFileEnd: async () => end,
    describeFile: async () => success({ type }) as never,
  })
  await readErrors(['/var/log/nginx/error.log'], probes)
  expect(gaps).toEqual(expected)
})

test.each([
  [5, ['the queues and limits of HAProxy']],
  [0, []],
])('HAProxy with %i queued requests answers only once, and leaves the gaps %j', async (queued, expected) => {
  const config = parseHaproxyConfig(
    'global\n stats socket /run/a.sock\nlisten web\n server a 192.0.2.21:80 check',
  )
  const answers = [success(`# pxname,svname,status,qcur,\nweb,a,UP,0,\nweb,BACKEND,UP,${queued},\n`)]
  const { probes, gaps } = collectGaps({ statistics: async () => answers.pop() ?? broken })
  const request = { proxy, config, pools: config.pools, services: [], isEdited: false }
  await within(30, deadline => reader.observe(request, probes, deadline))
  expect(gaps).toEqual(expected)
})

test.each([
  ['/certs/shop.pem', '/certs/shop.pem'],
  ['/base/blog.pem', '/base/blog.pem'],
  ['/certs/shop.pem.ocsp', undefined],
  ['/client.pem', undefined],
])('after a change of %s, HAProxy has not loaded the certificate %s', async (changed, expected) => {
  const config = parseHaproxyConfig(
    'global\n crt-base /base\nlisten web\n bind :443 ssl crt /certs/ crt-list /list\n server a 192.0.2.21 crt /client.pem',
    new Map([['/list', 'blog.pem blog.example.com']]),
  )
  const describeFile = async (path: string) =>
    success({
      type: path.endsWith('/') ? 'directory' : 'file',
      modified: 0,
      entered: path === changed ? 9_000 : 0,
    })
  const listDirectory = async () => success(['a.pem', 'shop.pem', 'shop.pem.ocsp'])
  const files = await examineCertificates(proxy, config, { describeFile, listDirectory } as unknown as Probes)
  expect(files?.[0]?.path).toBe(expected)
})
