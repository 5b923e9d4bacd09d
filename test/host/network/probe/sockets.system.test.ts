import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Socket } from '../../../../lib/host/network/parse/socket.ts'
import { countConnections } from '../../../../lib/host/network/probe/connections.ts'
import {
  readProcNet,
  readSocketsWithNetstat,
  readSocketsWithSs,
} from '../../../../lib/host/network/probe/sockets.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { within } from '../../../support/deadline.ts'
import { need } from '../../../support/need.ts'

need('netstat', 'ipv6')('ss, netstat and /proc/net', () => {
  const servers = [createServer(), createServer(), createServer(), createServer({})]
  const datagrams = [createSocket('udp4'), createSocket('udp6')]
  const ports: number[] = []

  beforeAll(async () => {
    const hosts = ['127.0.0.1', '0.0.0.0', '::', '::1']
    for (const [at, server] of servers.entries()) {
      await new Promise<void>(done => server.listen({ host: hosts[at], port: 0 }, done))
      const address = server.address()
      if (address !== null && typeof address !== 'string') ports.push(address.port)
    }
    for (const socket of datagrams) {
      await new Promise<void>(done => socket.bind(0, done))
      ports.push(socket.address().port)
    }
  })
  afterAll(() => {
    for (const server of servers) server.close()
    for (const socket of datagrams) socket.close()
  })

  test('show the same sockets', async () => {
    const notified = (await within(10, deadline => readSocketsWithNetstat(realProbes, deadline))) ?? []
    const read = await readProcNet(realProbes)
    const mine = (sockets: readonly Socket[]) =>
      sockets
        .filter(({ port }) => ports.includes(port))
        .map(({ ipv6Only: _, ...each }) => JSON.stringify(each))
        .toSorted()
    expect(mine(notified)).toHaveLength(6)
    expect(mine(read.ok ? read.value : [])).toEqual(mine(notified))
    const shown = await within(10, deadline => readSocketsWithSs(realProbes, deadline))
    expect(mine(shown.ok ? shown.value : [])).toEqual(mine(notified))
  })

  test('ss counts only the connections of the given ports', async () => {
    const clients = [0, 0, 1, 2].map(at => connect(ports[at] ?? 0, '127.0.0.1'))
    await Promise.all(clients.map(client => once(client, 'connect')))
    const [first = 0, , third = 0] = ports
    const counts = await within(10, deadline => countConnections([first, third], realProbes, deadline))
    for (const client of clients) client.destroy()
    expect(Object.fromEntries(counts ?? [])).toEqual({
      [`TCP 127.0.0.1:${first}`]: 2,
      [`TCP 127.0.0.1:${third}`]: 1,
    })
  })
})
