import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { startTcp } from '../../support/tcp-server.ts'

const answer = '554 login app:sesame failed'

async function expectOnlyWithV(protocol: string, port: number, ...words: string[]) {
  const call = [protocol, '-H', '127.0.0.1', '-p', `${port}`, '-t', '60', ...words]
  expect((await runBinary('check_vip_service', call)).stdout).toContain("answers '554 …'")
  expect((await runBinary('check_vip_service', [...call, '-v'])).stdout).toContain(
    `the whole answer: '${answer}'`,
  )
}

test.each(['220', '554'])('-v shows the whole answer over TCP, with -e %s', async expected => {
  await using server = await startTcp(socket => socket.resume().end(`${answer}\r\n`))
  await expectOnlyWithV('--tcp', server.port, '-e', expected)
})

test('-v shows the whole unexpected answer over UDP', async () => {
  await using server = createSocket('udp4')
  server.on('message', (_, { port, address }) => server.send(answer, port, address))
  await once(server.bind(0, '127.0.0.1'), 'listening')
  await expectOnlyWithV('--udp', server.address().port, '--send', 'hello', '-e', '220')
})
