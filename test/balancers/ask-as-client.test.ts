/** HAProxy reports a failed health check, and the agent asks a real server on the loopback. */
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { parseHaproxyConfig } from '../../lib/balancers/haproxy/config.ts'
import { testAsClient } from '../../lib/balancers/haproxy/test-as-client.ts'
import type { Defect } from '../../lib/balancers/pools/defect.ts'
import type { ProxyObservationRequest } from '../../lib/balancers/proxy/proxy.ts'
import { adviseOnDefect } from '../../lib/checks/lvs-realserver/proxy/judge/sentences.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { within } from '../support/deadline.ts'

function answer({ url, method, headers, httpVersion }: IncomingMessage): number {
  const statuses: Record<string, number> = {
    '/': 200,
    '/empty': 204,
    '/get': method === 'GET' ? 200 : 405,
    '/named': headers.host === 'shop.example.com' ? 200 : 400,
    '/modern': httpVersion === '1.1' ? 200 : 426,
  }
  return statuses[url ?? ''] ?? 404
}

/** @param code 0 for a refused connection */
async function advise(check: string, code: number): Promise<{ text: string; requests: number }> {
  let requests: number = 0
  const listener = createServer((request, response) => {
    requests++
    response.writeHead(answer(request)).end()
  })
  await new Promise<void>(done => listener.listen(0, '127.0.0.1', done))
  onTestFinished(() => void listener.close())
  const { entrances, pools } = parseHaproxyConfig(`defaults
    mode http
    frontend in
    bind :80
    use_backend shop if { hdr(host) -i shop.example.com }
    backend shop
    option httpchk ${check}
    server web1 127.0.0.1:${(listener.address() as AddressInfo).port} check`)
  const defect: Defect = code === 0 ? { kind: 'refused' } : { kind: 'status', code }
  const failing = pools.map(pool => ({ ...pool, servers: pool.servers.map(each => ({ ...each, defect })) }))
  const request = { entrances, pools: failing } as unknown as ProxyObservationRequest
  const [pool] = await within(30, deadline => {
    // A busy machine may need more than the two seconds of the agent.
    const probes: Probes = { ...realProbes, http: each => realProbes.http(each, deadline) }
    return testAsClient(request, probes, deadline)
  })
  const server = pool?.servers[0] ?? expect.fail()
  return { text: adviseOnDefect(server, [server], []).text, requests }
}

test.each([
  ['/get', 405, '405 to its OPTIONS /get HTTP/1.0 without Host, but 200 to GET /get HTTP/1.1'],
  ['GET /named', 400, 'without Host, but 200 to GET /named HTTP/1.1 with Host shop.example.com'],
  ['GET /named HTTP/1.1\\r\\nHost:\\ old', 400, 'its GET /named with Host old, but'],
  ['\nhttp-check send meth GET uri /named hdr Host old', 400, 'its GET /named HTTP/1.0 with Host old, but'],
  ['GET /modern', 426, 'but 200 to GET /modern HTTP/1.1'],
  [
    'GET /gone?token=secret',
    404,
    'correct the health check. web1 answers 404 to its GET /gone?…, but 200 to GET /',
  ],
  ['GET /empty', 204, '204, which http-check expect does not allow'],
  ['GET /\ndefault-server port 81', 0, 'but the health check uses port 81'],
  ['GET /', 403, 'Read the log'],
])('the health check %j gets %i: %s', async (check, code, expected) => {
  const { text, requests } = await advise(check, code)
  expect(text).toContain(expected)
  expect(requests).toBeLessThanOrEqual(2)
})

test.each([
  ['the server reports a fault', 'GET /health', 503],
  ['the health check asks for a role', 'GET /primary', 404],
  ['the status is good, but unexpected', 'GET /empty', 204],
  ['it may change something', 'POST /health', 404],
  ['it has a login', '\nhttp-check send uri /health hdr Authorization secret', 401],
  ['the server is a database', 'GET /\nmode tcp\ndefault-server port 9200', 0],
])('the agent sends nothing if %s', async (_, check, code) => {
  expect((await advise(check, code)).requests).toBe(0)
})
