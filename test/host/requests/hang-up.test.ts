import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { afterAll, describe, expect, test } from 'vitest'
import { hangUp } from '../../../lib/host/requests/hang-up.ts'
import { probeTcp, type TcpRequest } from '../../../lib/host/requests/tcp.ts'
import { runBinary } from '../../support/binary.ts'
import { keepBusy } from '../../support/busy.ts'
import { makeCertificates } from '../../support/certificates.ts'
import { within } from '../../support/deadline.ts'
import { greetings, mysqlAnswers } from '../../support/greetings.ts'
import type { ServerOptions } from '../../support/servers.ts'
import { behaviours, startTcp } from '../../support/tcp-server.ts'

const certificates = makeCertificates()
afterAll(() => certificates.remove())

type Client = (port: number) => Promise<unknown>

const probe =
  (asked: Partial<TcpRequest> = {}, target: Partial<TcpRequest['target']> = {}, seconds = 10): Client =>
  port =>
    within(seconds, deadline =>
      probeTcp({ ...asked, target: { host: '127.0.0.1', port, ...target } }, deadline),
    )

/**
 * The server sends its first text after a pause, and each further one as an answer. Returns each part that it has read.
 * @throws if the client resets the connection
 */
async function overhear(
  texts: readonly string[],
  client: Client = probe(),
  { pauseMs = 0, ...options }: ServerOptions & { pauseMs?: number } = {},
): Promise<string[]> {
  const [heard, left]: [string[], string[]] = [[], [...texts]]
  const { promise: ended, resolve } = Promise.withResolvers<unknown>()
  await using server = await startTcp((socket: Socket) => {
    const speak = () => socket.writable && socket.write(left.shift() ?? '', 'latin1')
    setTimeout(speak, pauseMs)
    socket.on('data', (part: Buffer) => heard.push(part.toString('latin1')) && speak())
    resolve(once(socket, 'end'))
  }, options)
  await Promise.all([client(server.port), ended])
  return heard
}

const login = expect.stringMatching(/^8\0\0.{33}\0\0mysql_native_password\0$/s)

describe('a probe that sends nothing says goodbye in the protocol of the greeting', () => {
  test.each<[keyof typeof greetings, ...unknown[]]>([
    ['ssh', 'SSH-2.0-Probe-lvs-checks\r\n'],
    ['smtp', 'QUIT\r\n'],
    ['pop3', 'QUIT\r\n'],
    ['imap', 'a LOGOUT\r\n'],
    ['mysqlBlocked'],
    ['vnc'],
  ])('%s', async (name, ...words) => {
    expect(await overhear([greetings[name]])).toEqual(words)
  })

  test.each<[keyof typeof mysqlAnswers, ...unknown[]]>([
    ['denied'],
    ['accepted', '\x01\0\0\0\x01'],
    ['otherPlugin', `@\0\0\x03${'\0'.repeat(64)}`],
  ])('MariaDB answers the login: %s', async (name, ...words) => {
    const texts = [greetings.mysql, mysqlAnswers[name], name === 'otherPlugin' ? mysqlAnswers.denied : '']
    expect(await overhear(texts)).toEqual([login, ...words])
  })

  test('only after the last line of the greeting', async () => {
    const [first = '', last = ''] = greetings.postscreen.split(/(?<=\n)/)
    const { promise: heard, resolve } = Promise.withResolvers<string>()
    await using server = await startTcp(socket => {
      let stage = 'too early'
      socket.write(first)
      setTimeout(() => {
        stage = 'in turn'
        socket.write(last)
      }, 100)
      socket.once('data', part => resolve(`${stage}: ${part}`))
    })
    await probe()(server.port)
    expect(await heard).toBe('in turn: QUIT\r\n')
  })

  test.each<Partial<TcpRequest>>([{ expect: ['MariaDB'] }, { expect: ['x'], maxBytes: 3 }, { delay: 0.05 }])(
    'also after %j',
    async asked => {
      expect(await overhear([greetings.mysql, mysqlAnswers.denied], probe(asked))).toEqual([login])
    },
  )

  test('also if the greeting comes after the deadline of the probe', async () => {
    const client: Client = probe({ expect: ['220'] }, {}, 0.2)
    expect(await overhear([greetings.smtp], client, { pauseMs: 400 })).toEqual(['QUIT\r\n'])
  })

  test('also if this process is busy from the greeting until the end of its wait', async () => {
    const { promise: heard, resolve } = Promise.withResolvers<string>()
    const { promise: accepted, resolve: accept } = Promise.withResolvers<Socket>()
    await using server = await startTcp(accept)
    const client: Socket = connect(server.port, server.host)
    const [socket] = await Promise.all([accepted, once(client, 'connect')])
    socket.once('data', part => resolve(`${part}`)).once('end', () => resolve('nothing'))
    await nextTurn()
    hangUp(client, { host: server.host, port: server.port })
    socket.write(greetings.smtp)
    keepBusy(1_005)
    expect(await heard).toBe('QUIT\r\n')
  })

  test('also to a server whose certificate is not trusted', async () => {
    const tls = { serverName: 'localhost', verify: true, ca: certificates.authority.cert }
    const options = { tls: { identity: certificates.expired } }
    expect(await overhear([greetings.smtp], probe({}, { tls }), options)).toEqual(['QUIT\r\n'])
  })

  test('before the program exits', async () => {
    const client: Client = port => runBinary('check_vip_service', ['--tcp', `127.0.0.1:${port}`])
    const heard = await overhear([greetings.mysql, mysqlAnswers.denied], client, { pauseMs: 300 })
    expect(heard).toEqual([login])
  })
})

test('a probe adds nothing to the words of the user', async () => {
  const client: Client = probe({ send: 'NOOP\r\n', expect: ['220'] })
  expect(await overhear([greetings.smtp], client)).toEqual(['NOOP\r\n'])
})

test('a goodbye does not keep the program beyond its time limit', async () => {
  let rounds = 0
  await using server = await startTcp(socket => {
    socket.write(greetings.mysql, 'latin1')
    socket.on('data', () => {
      rounds++
      setTimeout(() => socket.write(mysqlAnswers.otherPlugin, 'latin1'), 1_500).unref()
    })
  })
  const { exitCode } = await runBinary('check_vip_service', ['--tcp', `127.0.0.1:${server.port}`, '-t', '2'])
  expect(exitCode).toBe(0)
  // The whole goodbye has four rounds. A busy machine only manages fewer.
  expect(rounds).toBeLessThan(4)
})

test('a goodbye reads only a little from a server that never stops', async () => {
  const { promise: sent, resolve } = Promise.withResolvers<number>()
  await using server = await startTcp(socket => {
    behaviours.endless(socket)
    socket.once('close', () => resolve(socket.bytesWritten))
  })
  await probe()(server.port)
  // The buffers of the kernel take some megabytes.
  expect(await sent).toBeLessThan(20_000_000)
})

test('a goodbye at the port of HTTPS completes its handshake, also if this process is slower than the server', async () => {
  const server = `const { parentPort, workerData } = require('node:worker_threads')
    const server = require('node:tls').createServer(workerData, () => parentPort.postMessage('complete'))
    server.on('tlsClientError', error => parentPort.postMessage(error.message))
    server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port))`
  await using worker = new Worker(server, {
    eval: true,
    workerData: { cert: certificates.valid.cert, key: certificates.valid.key },
  })
  const [port] = await once(worker, 'message')
  const socket: Socket = connect(port, '127.0.0.1').resume()
  await Promise.all([once(socket, 'connect'), import('../../../lib/host/requests/tls.ts')])
  setTimeout(() => hangUp(socket, { host: '127.0.0.1', port: 443 }))
  setTimeout(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200))
  expect(await once(worker, 'message')).toEqual(['complete'])
})

test('a probe of a silent database stays until a proxy has had time to reach it', async () => {
  const client: Client = async port => {
    const socket = connect(port, '127.0.0.1')
    await once(socket, 'connect')
    hangUp(socket, { host: '127.0.0.1', port: 5432 })
  }
  const began = performance.now()
  expect(await overhear([], client)).toEqual([])
  expect(performance.now() - began).toBeGreaterThan(400)
})
