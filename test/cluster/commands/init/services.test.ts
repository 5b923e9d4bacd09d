import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { afterAll, describe, expect, test } from 'vitest'
import type { FoundService } from '../../../../lib/cluster/commands/init/entry.ts'
import { findServices } from '../../../../lib/cluster/commands/init/services.ts'
import { listLocalPorts } from '../../../../lib/cluster/load/plan/listeners.ts'
import { registry as checks } from '../../../../lib/cluster/registry.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import type { HandshakeResult } from '../../../../lib/host/requests/handshake/parse/handshake-result.ts'
import { listVirtualServices } from '../../../../lib/objects/plan/configured-services.ts'
import { nameDirectors } from '../../../../lib/objects/plan/directors.ts'
import { makeCertificates } from '../../../support/certificates.ts'
import { within } from '../../../support/deadline.ts'
import { greetings } from '../../../support/greetings.ts'
import { sourceOf } from '../../../support/plan.ts'
import { listen, type RunningServer, toTlsOptions } from '../../../support/servers.ts'
import { behaviours, findRefusingPort, say, startTcp } from '../../../support/tcp-server.ts'

const certificates = makeCertificates()
afterAll(() => certificates.remove())
const tls = { identity: certificates.selfSigned }
const vip = '127.0.0.1'

/** Only the page /health of vip.example.com answers 200. */
function startWeb(status: number, isSecure = false): Promise<RunningServer> {
  const server = isSecure ? createHttpsServer(toTlsOptions(tls)) : createServer()
  server.on('request', ({ url, headers }, response) => {
    const isHealth: boolean = url === '/health' && headers.host?.startsWith('vip.example.com') === true
    response.writeHead(isHealth ? 200 : status).end()
  })
  return listen(server, {})
}

/** A web server that closes each connection with another beginning. */
function startBehindProxy(beginning: string): Promise<RunningServer> {
  return startTcp(socket => {
    let received = ''
    socket.on('data', chunk => {
      received += chunk
      if (!received.startsWith(beginning)) socket.destroy()
      else if (received.includes('GET /')) socket.end('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n')
    })
  })
}

async function findLocal(port: number, isBound = false): Promise<FoundService | undefined> {
  return (
    await within(30, deadline =>
      findServices([], [{ vip, port, isBound }], { checks, probes: realProbes, deadline }),
    )
  )[0]
}

test('a proxy without a default website gets a request for one that it has, and a port without any gets none', async () => {
  await using server = await startWeb(503)
  const { port } = server
  const find = (way: object) =>
    within(30, deadline =>
      findServices([], [{ vip, port, isBound: false, way: { port, ...way } }], {
        checks,
        probes: realProbes,
        deadline,
      }),
    )
  expect(await find({ name: 'vip.example.com', path: '/health' })).toMatchObject([
    { value: { check: 'http', options: { hostname: 'vip.example.com', url: '/health' } }, answersAt: vip },
  ])
  expect(await find({})).toMatchObject([{ value: undefined, note: expect.stringContaining('no website') }])
})

test.each([
  [503, false, { check: 'tcp' }],
  [503, true, { check: 'tcp', options: { ssl: true, 'no-verify': true } }],
  [500, false, { check: 'http' }],
  [200, false, { check: 'http' }],
])(
  'a router behind the proxy answers %i to a request without a name (TLS: %s)',
  async (status, usesTls, value) => {
    await using server = await startWeb(status, usesTls)
    const local = [{ vip, port: server.port, isBound: false, isPassedOn: true }]
    const [found] = await within(30, deadline =>
      findServices([], local, { checks, probes: realProbes, deadline }),
    )
    expect(found?.value).toEqual(value)
  },
)

async function findVirtual(
  port: number,
  checker: string,
  server = vip,
  protocol = 'TCP',
): Promise<FoundService | undefined> {
  const config = `virtual_server ${vip} ${port} {\n lb_kind DR\n protocol ${protocol}\n real_server ${server} ${port} {\n${checker}\n}\n}\n`
  const balanced = listVirtualServices(nameDirectors([sourceOf(config)], new Set()))
  const local = protocol === 'TCP' ? [{ vip, port, isBound: true }] : []
  const [found, ...others] = await within(30, deadline =>
    findServices(balanced, local, { checks, probes: realProbes, deadline }),
  )
  expect(others).toEqual([])
  return found
}

describe.concurrent('a program on the directors', () => {
  test.each([
    ['200', () => startWeb(200), { check: 'http' }],
    ['a redirect', () => startWeb(302), { check: 'http' }],
    ['401', () => startWeb(401), { check: 'http', options: { expect: '401' } }],
    [
      '404 with its own certificate',
      () => startWeb(404, true),
      { check: 'https', options: { expect: '404' } },
    ],
    ['as a mail server', () => startTcp(behaviours.smtp), { check: 'smtp' }],
    ['as an FTP server', () => startTcp(say('220 ProFTPD Server ready\r\n')), { check: 'tcp' }],
    ['as MariaDB', () => startTcp(say(Buffer.from(greetings.mysql, 'latin1'))), { check: 'mysql' }],
    ['a greeting after TLS', () => startTcp(behaviours.smtp, { tls }), { check: 'tcp' }],
    [
      'only after PROXY 1',
      () => startBehindProxy('PROXY '),
      { check: 'http', options: { 'proxy-protocol': '1' } },
    ],
    [
      'only after PROXY 2',
      () => startBehindProxy('\r\n\r\n'),
      { check: 'http', options: { 'proxy-protocol': '2' } },
    ],
    ['by closing', () => startTcp(behaviours.closesAtOnce), { check: 'tcp' }],
  ])('answers %s', async (_, start, expected) => {
    await using server = await start()
    expect((await findLocal(server.port))?.value).toEqual(expected)
  })

  test('an API server of Kubernetes is asked whether it is ready', async () => {
    const api = createHttpsServer(toTlsOptions(tls), ({ url }, response) =>
      response.writeHead(url === '/readyz' ? 200 : 403, { 'Audit-Id': '1' }).end(),
    )
    await using server = await listen(api, {})
    expect((await findLocal(server.port))?.value).toEqual({ check: 'kubernetes' })
  })

  test('an error of the server is never expected', async () => {
    await using server = await startWeb(503)
    const found = await findLocal(server.port)
    expect([found?.value, found?.note]).toEqual([{ check: 'http' }, expect.stringContaining('503')])
  })

  test('ssh on another port counts only if it listens on the VIP itself', async () => {
    await using server = await startTcp(say('SSH-2.0-OpenSSH_9.2\r\n'))
    expect(await findLocal(server.port)).toBeUndefined()
    expect((await findLocal(server.port, true))?.value).toEqual({ check: 'tcp' })
  })

  test('a port that does not answer is only a comment', async () => {
    expect(await findLocal(await findRefusingPort())).toMatchObject({
      value: undefined,
      note: expect.stringContaining('refused'),
    })
  })
})

describe.concurrent('a virtual server', () => {
  const page = (type: string) => `${type} {\nvirtualhost vip.example.com\nurl {\npath /health\n}\n}`

  test('is asked for the page of its health checks', async () => {
    await using server = await startWeb(404)
    expect((await findVirtual(server.port, page('HTTP_GET')))?.value).toEqual({ check: 'http' })
  })

  test('accepts the untrusted certificate of a virtualhost, with a comment', async () => {
    await using server = await startWeb(404, true)
    const found = await findVirtual(server.port, page('SSL_GET'))
    expect(found?.value).toEqual({ check: 'https', options: { 'no-verify': true } })
    expect(found?.note).toContain('ca-cert')
  })

  test('keeps its default check while it is broken', async () => {
    await using server = await startTcp(behaviours.closesAtOnce)
    for (const port of [server.port, await findRefusingPort()])
      expect((await findVirtual(port, page('HTTP_GET')))?.value).toEqual({})
  })

  test('does not ask real servers that this host cannot reach', async () => {
    await using server = await startWeb(200)
    const found = await findVirtual(server.port, 'TCP_CHECK {\n}', '127.0.0.77')
    expect(found?.value).toEqual({ check: 'http', 'ask-real-servers': false })
  })
})

describe.concurrent('a UDP service', () => {
  /** It answers each DNS query with this response code, and no record. */
  async function startNameServer(code: number): Promise<Disposable & { readonly port: number }> {
    const socket = createSocket('udp4').bind(0, vip)
    socket.on('message', (query, { port, address }) => {
      query.writeUInt16BE(0x8400 + code, 2)
      socket.send(query, port, address)
    })
    await once(socket, 'listening')
    return { port: socket.address().port, [Symbol.dispose]: () => socket.close() }
  }
  const dnsCheck = 'DNS_CHECK {\nname example.com\n}'

  test.each([
    ['works', 0, vip, { value: { check: 'dns' }, answersAt: vip }],
    ['has an error', 2, vip, { value: { check: 'dns' }, note: expect.stringContaining('SERVFAIL') }],
    ['only answers at the VIP', 0, '127.0.0.77', { value: { check: 'dns', 'ask-real-servers': false } }],
  ])('with a DNS_CHECK %s', async (_, code, realServer, expected) => {
    using server = await startNameServer(code)
    expect(await findVirtual(server.port, dnsCheck, realServer, 'UDP')).toMatchObject(expected)
  })

  test('without a question gets a comment', async () => {
    using server = await startNameServer(0)
    const found = await findVirtual(server.port, '', vip, 'UDP')
    expect([found?.value, found?.note]).toEqual([{}, expect.stringContaining('not checked')])
  })
})

const [primary, replica] = [false, true].map(
  (isReadOnly): HandshakeResult => ({ kind: 'serves', isReadOnly }),
)

test.each<[string, number, (HandshakeResult | undefined)[], object, string?]>([
  ['hides its role', 5432, [{ kind: 'serves' }], { check: 'postgresql' }, 'auth-file'],
  ['is writable', 6379, Array(6).fill(primary), { check: 'redis' }],
  ['has no role', 25, [{ kind: 'serves' }], { check: 'smtp' }],
  ['is full', 3306, [{ kind: 'rejects clients', words: 'Too many' }], { check: 'mysql' }, 'Too many'],
  ['would log each run', 5432, [{ kind: 'refuses us', words: 'no entry' }], { check: 'tcp' }, 'pg_hba.conf'],
  [
    'has a replica too',
    6379,
    [primary, replica],
    { check: 'redis', options: { 'read-only': true } },
    'replica',
  ],
])('a database that %s gets no page request', async (_, port, standings, value, note) => {
  const tcp: typeof realProbes.tcp = async ({ exchange, send }) => {
    expect(send).toBeUndefined()
    const [connection, standing] = [{ address: vip, port, connectMs: 1 }, exchange && standings.shift()]
    return {
      ok: true,
      value: { connection, received: '', bytes: 0, found: [], ended: 'not read', totalMs: 1, standing },
    }
  }
  const probes = { ...realProbes, tcp, http: () => expect.unreachable() }
  const local = [{ vip, port, isBound: true }]
  const [found] = await within(30, deadline => findServices([], local, { checks, probes, deadline }))
  expect([found?.value, found?.note]).toEqual([value, note && expect.stringContaining(note)])
})

test('the ports of a VIP are those bound to it, and those on all addresses that are not for the host itself', () => {
  const listeners = [
    ...[22, 80, 5666, 41_234].map(port => ({ address: '0.0.0.0', port })),
    { address: '::', port: 443 },
    { address: '192.0.2.1', port: 8404 },
    { address: '192.0.2.11', port: 22 },
  ]
  const ports = listLocalPorts(
    ['192.0.2.10', '192.0.2.11', '2001:db8::10'],
    new Set(['192.0.2.11']),
    listeners,
  )
  expect(ports.map(each => `${each.vip} ${each.port}`)).toEqual([
    '192.0.2.10 80',
    '192.0.2.10 443',
    '192.0.2.11 22',
    '2001:db8::10 443',
  ])
})
