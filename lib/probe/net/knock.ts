import type { Deadline } from '../deadline.ts'
import type { Outcome } from '../outcome.ts'
import type { Target } from './connection.ts'
import type { ConnectionFacts } from './connection-facts.ts'
import { awaitHandshake, tryAddresses } from './handshake.ts'

/** The layer below node:net. Each status is 0, or the negative number of an error. */
interface TcpBinding {
  readonly TCP: new (
    type: number,
  ) => Record<'connect' | 'connect6', (request: object, address: string, port: number) => number> & {
    close(): void
  }
  readonly TCPConnectWrap: new () => { oncomplete?: (status: number) => void }
  readonly constants: { readonly SOCKET: number }
}

/**
 * Opens a connection and closes it at once. That needs no streams, and loading them for node:net takes longer than the rest of
 * the check. The binary contains its version of Node, and a test compares both ways (ADR 0001).
 */
export function knock(target: Target, deadline: Deadline): Promise<Outcome<ConnectionFacts>> {
  return tryAddresses(target, deadline, address => knockAt(address, target.port, deadline))
}

async function knockAt(address: string, port: number, deadline: Deadline): Promise<Outcome<ConnectionFacts>> {
  const { TCP, TCPConnectWrap, constants }: TcpBinding = Object(process).binding('tcp_wrap')
  const handle = new TCP(constants.SOCKET)
  const outcome = await awaitHandshake(address, port, deadline, end =>
    // As a socket does: the other checks of this process finish their step first.
    process.nextTick(() => {
      if (deadline.signal.aborted) return
      const request = new TCPConnectWrap()
      request.oncomplete = status =>
        end(status === 0 ? undefined : { error: errorOf(status), isLocal: false })
      const status = handle[address.includes(':') ? 'connect6' : 'connect'](request, address, port)
      if (status !== 0) end({ error: errorOf(status), isLocal: true })
    }),
  )
  handle.close()
  return outcome
}

function errorOf(status: number): Error {
  const code = process.getBuiltinModule('node:util').getSystemErrorName(status)
  return Object.assign(new Error(`connect ${code}`), { code })
}
