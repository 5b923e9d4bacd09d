import { describe, expect, test } from 'vitest'
import { exchangeUdp } from '../../../../lib/host/requests/udp-exchange.ts'
import { within } from '../../../support/deadline.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { startUdp, type UdpBehaviour } from '../../../support/udp-server.ts'
import { runAt, type Seen, writeConfig } from './run.ts'

const echo: UdpBehaviour = (datagram, reply) => reply(datagram)
const silent: UdpBehaviour = () => undefined

async function ask(behaviour: UdpBehaviour, words: string, host = '127.0.0.1'): Promise<Seen> {
  using server = await startUdp(behaviour, host)
  return await runAt(host, server.port, `--udp ${words}`)
}

test.each([
  ['-s ping', 'OK'],
  ['-s ping -e x -e in', 'OK'],
  ['-s ping -e x -e in -A', 'WARNING mismatch'],
  ['-E -s a\\r\\n --expect-hex 610d0a --size 3:3', 'OK'],
  ['--send-hex 00:FF:10 --expect-hex fx10', 'OK'],
  ['--send-hex 00ff10 --expect-hex 0ff1', 'WARNING mismatch'],
  ['-s ping --size 5: -M crit', 'CRITICAL mismatch'],
])('an echo: %s', async (words, verdict) => {
  expect(await ask(echo, words)).toMatchObject({ verdict })
})

test.each([
  ['', 'the datagram is missing'],
  ['-s a --send-hex 61', 'only one of'],
  ['--send-hex 616', 'two hexadecimal digits'],
  ['--send-hex 0x61', 'remove the 0x'],
  ['--send-hex 61 -E', '-E requires'],
  ['-s a -A', '-A requires'],
  ['-s a -M crit', '-M requires'],
  ['-s a -e b --no-reply-needed', 'excludes'],
  ['-s a -q b', 'no connection to close'],
  ['-s a -w 5 -c 1', 'looser'],
])('a wrong call: %s', async (words, text) => {
  expect((await ask(echo, words)).text).toContain(text)
})

test('the largest datagram', async () => {
  expect((await ask(echo, `-s ${'a'.repeat(65_507)} --size 65507:`)).verdict).toBe('OK')
  expect((await ask(echo, `-s ${'a'.repeat(65_508)}`)).text).toContain('too long')
})

test('-j shows nothing of the answer', async () => {
  const { stdout } = await ask((_, reply) => reply('hunter2'), '-s ping -e pong -j')
  expect(stdout).toContain('7 bytes')
  expect(stdout).not.toMatch(/hunter2|68756e746572/)
})

test('each connection has its own source port', async () => {
  using server = await startUdp(echo)
  expect((await runAt('127.0.0.1', server.port, '--udp -s ping --connections 100')).text).toContain(
    '100 connections',
  )
  expect(new Set(server.senders).size).toBe(100)
})

describe.concurrent('datagrams that get lost or go astray', () => {
  test('a lost datagram is sent again from the same port', async () => {
    using server = await startUdp((datagram, reply, number) => number === 2 && reply(datagram))
    const { verdict, values } = await runAt('127.0.0.1', server.port, '--udp -s ping')
    expect(verdict).toBe('OK')
    expect(values.lost).toBeGreaterThan(0)
    expect(new Set(server.senders).size).toBe(1)
  })

  test('a slow server is not excused as a loss', async () => {
    const late: UdpBehaviour = (datagram, reply, number) => number === 2 && [datagram, datagram].map(reply)
    expect((await ask(late, '-s ping -c 0.9')).verdict).toBe('CRITICAL slow')
  })

  test('silence', async () => {
    expect((await ask(silent, '-s ping -t 0.3')).verdict).toBe('CRITICAL no-answer')
  })

  test('in a hurry, silence ends before the time limit', async () => {
    using server = await startUdp(silent)
    const request = { target: { host: '127.0.0.1', port: server.port }, compose: () => Buffer.from('ping') }
    const outcome = await within(60, deadline => exchangeUdp(request, { ...deadline, isHurried: true }))
    expect(outcome).toMatchObject({ kind: 'timeout', text: 'no answer within 4 s' })
  })

  test('a service that need not answer gets one datagram', async () => {
    using server = await startUdp(silent)
    const { verdict } = await runAt('127.0.0.1', server.port, '--udp -s ping --no-reply-needed -t 60')
    expect([verdict, server.senders.length]).toEqual(['OK unconfirmed', 1])
  })

  test.each(['', '--no-reply-needed'])('a closed port %s', async words => {
    // The port stays ours, but only on 127.0.0.1.
    using server = await startUdp(echo)
    expect((await runAt('127.0.0.2', server.port, `--udp -s ping ${words}`)).verdict).toBe('CRITICAL refused')
  })

  test('the answer comes from another address', async () => {
    using other = await startUdp(silent, '127.0.0.11')
    const astray: UdpBehaviour = (datagram, _, __, { address, port }) =>
      other.socket.send(datagram, port, address)
    expect(await ask(astray, '-s ping')).toMatchObject({
      verdict: 'CRITICAL wrong-source',
      values: { answeredFrom: `127.0.0.11:${other.port}` },
    })
  })

  test('with one-packet scheduling, only the first answer comes from another address', async () => {
    using other = await startUdp(silent, '127.0.0.11')
    const spread: UdpBehaviour = (datagram, reply, number, { address, port }) =>
      number === 1 ? other.socket.send(datagram, port, address) : number === 2 && reply(datagram)
    expect((await ask(spread, '-s ping')).verdict).toBe('CRITICAL wrong-source')
  })

  test('a stray datagram before the answer is ignored', async () => {
    using other = await startUdp(silent, '127.0.0.11')
    const stray: UdpBehaviour = (datagram, reply, number, { address, port }) =>
      number === 1 ? other.socket.send('noise', port, address) : [datagram, datagram].map(reply)
    expect((await ask(stray, '-s ping -e ping')).verdict).toBe('OK')
  })
})

describe.concurrent('the UDP_CHECK of keepalived.conf', () => {
  const secret: string = Buffer.from('hunter2').toString('hex')

  test.each<[string, string, string, UdpBehaviour?]>([
    [`UDP_CHECK {; payload ${secret}; require_reply 68 xx 6e; }`, '', 'OK'],
    [`UDP_CHECK {; payload ${secret}; require_reply 75 6e; }`, '', 'WARNING vip-failed'],
    [`UDP_CHECK {; payload ${secret}; require_reply 68; max_reply_length 6; }`, '', 'WARNING vip-failed'],
    [`UDP_CHECK {; payload ${secret}; require_reply 00; }`, '-e unt', 'OK'],
    [`UDP_CHECK {; payload ${secret}; require_reply 00; }`, '-s ping', 'OK'],
    ['UDP_CHECK {; }', '-e keepalived --size 32:32', 'OK'],
    ['UDP_CHECK {; }', '', 'OK unconfirmed', silent],
    ['UDP_CHECK {; connect_port 1; }', '', 'UNKNOWN cannot-ask'],
    ['PING_CHECK {; }', '', 'UNKNOWN cannot-ask'],
  ])('%s %s', async (checker, words, verdict, behaviour = echo) => {
    using server = await startUdp(behaviour)
    using folder = makeDirectory()
    const file: string = folder.write('keepalived.conf', writeConfig(server.port, checker))
    const seen: Seen = await runAt('127.0.0.1', server.port, `--udp --config ${file} ${words}`)
    expect(seen.verdict, seen.text).toBe(verdict)
    expect(seen.stdout).not.toMatch(new RegExp(`hunter2|${secret}`))
  })
})
