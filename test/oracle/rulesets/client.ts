/** The clients, in a network namespace of their own. They answer each question of play.ts with true or false. */
import { createSocket } from 'node:dgram'
import { connect, isIPv6 } from 'node:net'

export interface Question {
  readonly protocol: 'TCP' | 'UDP'
  readonly host: string
  readonly port: number
  readonly sources: readonly string[]
  readonly ms: number
}

/** Connection tracking remembers the ports of earlier questions. */
let asked = 0

/** Whether the service echoes a word to one of the clients. */
async function ask({ protocol, host, port, sources, ms }: Question): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const timer = setTimeout(resolve, ms, false)
  const ends = sources.map(localAddress => {
    const localPort = 33_000 + (asked++ % 27_000)
    if (protocol === 'TCP') {
      const socket = connect({ host, port, localAddress, localPort }, () => socket.write('hello'))
      socket.on('data', () => resolve(true)).on('error', () => undefined)
      return () => (socket.connecting || socket.destroyed ? socket.destroy() : socket.resetAndDestroy())
    }
    const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4', () => resolve(true))
    socket.on('error', () => undefined).bind(localPort, localAddress, () => socket.send('hello', port, host))
    return () => socket.close()
  })
  const isServed = await promise
  clearTimeout(timer)
  for (const end of ends) end()
  return isServed
}

process.on('message', async (questions: Question[]) => process.send?.(await Promise.all(questions.map(ask))))
process.send?.([])
