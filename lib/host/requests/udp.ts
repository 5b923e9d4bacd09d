import { createSocket } from 'node:dgram'
import { type Deadline, raceDeadline } from '@lvs/plugin'
import { familyOf } from '#addresses/address.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import { explainSocketError, noAnswer } from './socket-error.ts'

/** A single UDP datagram to send, and how to recognize the response. */
export interface UdpRequest {
  /** An address, not a name. */
  readonly address: string
  readonly port: number
  readonly payload: Buffer
  /** The address of this host that the datagram comes from. Absent: the kernel chooses. */
  readonly source?: string
  /** Selects the response to the request. Other datagrams are ignored. Absent: any datagram counts. */
  readonly isAnswer?: (answer: Buffer) => boolean
}

/**
 * Sends a datagram and waits for the response. The socket is connected, so an ICMP error is a failure:
 * `refused` if no service listens on the port.
 */
export async function probeUdp(request: UdpRequest, deadline: Deadline): Promise<Outcome<Buffer>> {
  const { address, port, payload, source, isAnswer = () => true } = request
  const socket = createSocket(`udp${familyOf(address)}`)
  const expire = () => noAnswer(deadline)
  const outcome = await raceDeadline<Outcome<Buffer>>(deadline, expire, settle => {
    const fail = (error: Error) => settle(explainSocketError(error, deadline))
    socket.on('error', fail)
    socket.on('message', answer => {
      if (isAnswer(answer)) settle(success(answer))
    })
    socket.bind({ address: source }, () => {
      socket.connect(port, address, (error?: Error) => {
        if (error !== undefined) return fail(error)
        socket.send(payload, problem => {
          if (problem !== null) fail(problem)
        })
      })
    })
  })
  socket.close()
  return outcome
}
