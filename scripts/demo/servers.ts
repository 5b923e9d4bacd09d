/** A cluster on the loopback. Its servers run in this process, so none of them outlives the demo. */

import { once } from 'node:events'
import { createServer as createWebServer } from 'node:http'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { pipeline } from 'node:stream'

/** Linux answers for all of 127.0.0.0/8 without any setup. */
export const addresses = {
  director: '127.0.0.2',
  vip: '127.0.0.10',
  web1: '127.0.0.21',
  web2: '127.0.0.22',
} as const

export interface DemoCluster extends Disposable {
  /** All servers have the same port. */
  readonly port: number
  stopWeb1(): void
}

export async function startCluster(): Promise<DemoCluster> {
  for (let port = 8080; ; port++) {
    try {
      return await listen(port)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || port === 9080) throw error
    }
  }
}

async function listen(port: number): Promise<DemoCluster> {
  const serve = (name: string): Server => createWebServer((_, response) => response.end(`${name}\n`))
  const servers: Record<keyof typeof addresses, Server> = {
    director: createServer(client => client.on('error', () => undefined).end()),
    vip: createServer(balance),
    web1: serve('web1'),
    web2: serve('web2'),
  }
  let turn = 0
  /** Like a director, it takes the real servers in turn, and skips one that is down. */
  function balance(client: Socket): void {
    const working = (['web1', 'web2'] as const).filter(name => servers[name].listening)
    const host: string = addresses[working[turn++ % working.length] ?? 'web2']
    pipeline(client, connect(port, host), client, () => undefined)
  }
  const stopAll = (): void => {
    for (const server of Object.values(servers)) server.close()
  }
  try {
    for (const name of Object.keys(servers) as (keyof typeof addresses)[])
      await once(servers[name].listen(port, addresses[name]), 'listening')
  } catch (error) {
    stopAll()
    throw error
  }
  return { port, stopWeb1: () => void servers.web1.close(), [Symbol.dispose]: stopAll }
}
