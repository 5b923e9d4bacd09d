import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import { afterAll, describe, expect, test } from 'vitest'
import { makeCertificates } from '../../../support/certificates.ts'
import { pgMessage, redisAnswers } from '../../../support/exchanges.ts'
import { greetings } from '../../../support/greetings.ts'
import { type Behaviour, startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { startVipService } from '../../../support/vip-service.ts'

// Each server asks for the password itself. database-passwords.slow.test.ts has the real servers.

const password: string = 's3cret-word'
const folder = makeDirectory()
const login: string = folder.write('login', `monitor:${password}\n`)
const certificates = makeCertificates()
afterAll(() => {
  folder[Symbol.dispose]()
  certificates.remove()
})

type Listener = (part: Buffer) => void

/** Starts TLS, and sends one answer for each request. Then it closes. */
function answerByTls(socket: Socket, answers: readonly string[], hear: Listener): void {
  const left: string[] = [...answers]
  const secured = new TLSSocket(socket, { isServer: true, ...certificates.valid })
  secured.on('error', () => undefined).on('data', hear)
  secured.on('data', () => (left.length > 0 ? secured.write(left.shift() ?? '', 'latin1') : secured.end()))
}

function postgresql(...requests: readonly string[]): (hear: Listener) => Behaviour {
  const answers: string[] = requests.map(request => pgMessage('R', request))
  return hear => socket =>
    socket.once('data', () => socket.write('S', () => answerByTls(socket, answers, hear)))
}

/** The greeting names `plugin`, and `requests` follow the first response of the client. */
function mysql(plugin: string, ...requests: readonly string[]): (hear: Listener) => Behaviour {
  const greeting: string = greetings.mysql
    .slice(4)
    .replace('\xfe\xf7', '\xfe\xff')
    .replace('mysql_native_password', plugin)
  const toPacket = (body: string, number: number): string =>
    String.fromCharCode(body.length, 0, 0, number) + body
  const answers: string[] = requests.map((request, at) => toPacket(request, 3 + 2 * at))
  return hear => socket => {
    socket.write(toPacket(greeting, 0), 'latin1')
    socket.once('readable', () => {
      socket.read(36)
      answerByTls(socket, answers, hear)
    })
  }
}

const switchTo = (plugin: string): string => `\xfe${plugin}\0${'n'.repeat(20)}\0`
const [cleartext, md5] = ['\0\0\0\x03', '\0\0\0\x05salt']

async function logIn(protocol: string, serve: (hear: Listener) => Behaviour, ...argv: readonly string[]) {
  let heard: string = ''
  await using server = await startTcp(
    serve(part => {
      heard += part.toString('latin1')
    }),
  )
  const words: string[] = ['--tcp', `127.0.0.1:${server.port}`, '--protocol', protocol, '--auth-file', login]
  const { stdout } = await startVipService([...words, '-t', '60', ...argv])
  return { stdout, heard }
}

const refusal: RegExp = /^VIP SERVICE UNKNOWN .*is not verified.*--cleartext-password/s

describe.each([
  ['postgresql', 'at once', postgresql(cleartext)],
  ['postgresql', 'after a challenge', postgresql(md5, cleartext)],
  ['mysql', 'with sha256_password', mysql('sha256_password', switchTo('sha256_password'))],
  ['mysql', 'with the clear plugin', mysql('mysql_clear_password', switchTo('mysql_clear_password'))],
  [
    'mysql',
    'with an empty cache',
    mysql('mysql_native_password', switchTo('caching_sha2_password'), '\x01\x04'),
  ],
])('%s asks for the password %s', (protocol, _, serve) => {
  test.each([[[]], [['-S', '--no-verify']]])('and does not get it with %j', async argv => {
    const { stdout, heard } = await logIn(protocol, serve, ...argv)
    expect(stdout).toMatch(refusal)
    expect(heard).not.toContain(password)
  })

  test('and does not get it with an untrusted certificate', async () => {
    const { stdout, heard } = await logIn(protocol, serve, '-S', '--cleartext-password')
    expect(stdout).toMatch(/^VIP SERVICE CRITICAL /)
    expect(heard).not.toContain(password)
  })

  test.each([
    ['the option', ['--cleartext-password']],
    ['a verified certificate', ['-S', '--ca-cert', certificates.authority.certFile]],
  ])('and gets it with %s', async (_, argv) => {
    expect((await logIn(protocol, serve, ...argv)).heard).toContain(password)
  })
})

function redis(answer: string): (hear: Listener) => Behaviour {
  return hear => socket => socket.on('data', hear).once('data', () => socket.end(answer))
}

test.each([
  ['needs a password', redisAnswers.password, refusal],
  ['needs none', redisAnswers.pong, refusal],
  ['is loading', redisAnswers.loading, /^VIP SERVICE CRITICAL .*LOADING/],
])('Redis gets no password if it %s', async (_, answer, expected) => {
  const { stdout, heard } = await logIn('redis', redis(answer))
  expect(stdout).toMatch(expected)
  expect(heard).not.toContain(password)
})

test('a real server gets no password either', async () => {
  let heard: string = ''
  await using server = await startTcp(
    redis(redisAnswers.password)(part => {
      heard += part
    }),
  )
  await logIn('redis', redis(redisAnswers.password), '--realserver', `127.0.0.1:${server.port}`)
  expect(heard).toBe('*1\r\n$4\r\nPING\r\n')
})
