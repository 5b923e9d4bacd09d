/**
 * Both ends of the connections in the scene with all schedulers. `serve VIP PLAN` answers on the ports of the plan.
 * `ask VIP PLAN ROUND` prints the ports of the plan on which a client has got no answer. Each client has a fixed source port,
 * so a hash always gives the same result. Those of UDP are the same in each round.
 */
import { createSocket } from 'node:dgram'
import { writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'

export type Plan = readonly (readonly [port: number, protocol: 'TCP' | 'UDP', clients: number])[]

/** A refusal comes at once. A busy guest needs some seconds for an answer. */
const patience = { TCP: 20_000, UDP: 4_000 }
const [mode, vip = '', written = '', round = ''] = process.argv.slice(2)

function askOverTcp(port: number, localPort: number): Promise<boolean> {
  return new Promise(resolve => {
    const socket = connect({ host: vip, port, localPort }).setTimeout(patience.TCP, () => socket.destroy())
    socket
      .on('data', () => resolve(true))
      .on('error', () => undefined)
      .on('close', () => resolve(false))
  })
}

/** The first datagram may only end an old entry, so it repeats them. */
function askOverUdp(port: number, localPort: number): Promise<boolean> {
  return new Promise(resolve => {
    const socket = createSocket('udp4')
      .on('message', () => resolve(true))
      .bind(localPort)
    setInterval(() => socket.send('ping', port, vip), 500)
    setTimeout(resolve, patience.UDP, false)
  })
}

if (mode === 'serve') {
  for (const [port, protocol] of JSON.parse(written) as Plan) {
    if (protocol === 'TCP')
      createServer(socket => socket.on('error', () => undefined).end('page')).listen(port)
    else {
      const socket = createSocket('udp4').on('message', (text, from) =>
        socket.send(text, from.port, from.address),
      )
      socket.bind(port, vip)
    }
  }
  setImmediate(() => writeFileSync('/run/ends.ready', ''))
} else {
  const failed = new Set<number>()
  const plan = JSON.parse(written) as Plan
  const ask = async ([port, protocol, clients]: Plan[number]) => {
    const source = 10_000 + (port % 100) * 100
    const answers = Array.from({ length: clients }, (_, at) =>
      protocol === 'TCP' ? askOverTcp(port, source + Number(round) * 20 + at) : askOverUdp(port, source + at),
    )
    if ((await Promise.all(answers)).includes(false)) failed.add(port)
  }
  for (const each of plan) if (each[1] === 'TCP') await ask(each)
  await Promise.all(plan.filter(([, protocol]) => protocol === 'UDP').map(ask))
  process.stdout.write(JSON.stringify([...failed]), () => process.exit())
}
