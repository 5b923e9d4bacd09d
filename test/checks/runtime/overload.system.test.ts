import { spawn } from 'node:child_process'
import { createServer, type Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { run } from '../../../lib/plugin/run/run.ts'
import { noCache } from '../../support/binary.ts'
import { probesThat } from '../../support/probes.ts'
import { listen } from '../../support/servers.ts'

const program = `${import.meta.dirname}/../../../dist/check_vip_service`
const answer = (status: string) => (socket: Socket) =>
  socket.end(`HTTP/1.1 ${status}\r\nContent-Length: 0\r\n\r\n`)

/** Stops the check when its request arrives, and lets the server act meanwhile. */
async function starve(
  seconds: number,
  act: (socket: Socket) => unknown,
  ...words: readonly string[]
): Promise<string> {
  const asked = Promise.withResolvers<Socket>()
  await using server = await listen(
    createServer(socket => socket.once('data', () => asked.resolve(socket))),
    {},
  )
  const child = spawn(program, ['-I', server.host, '-p', `${server.port}`, '--connections', '1', ...words], {
    env: noCache,
  })
  const output = text(child.stdout)
  const socket = await asked.promise
  child.kill('SIGSTOP')
  await sleep(200)
  act(socket)
  await sleep(seconds * 1000)
  child.kill('SIGCONT')
  return await output
}

describe.concurrent('a check that its host does not run', () => {
  test('does not blame a server that had no time', async () => {
    expect(await starve(4.5, () => undefined, '-t', '4')).toMatch(
      /UNKNOWN - .*the host of the check is overloaded/,
    )
  })

  test('reads the answer that has waited', async () => {
    expect(await starve(4.5, answer('200 OK'), '-t', '4')).toMatch(/^[A-Z ]+ OK - /)
  })

  test('calls an answer neither slow nor fast, if its own delay would decide that', async () => {
    expect(await starve(4.5, answer('200 OK'), '-t', '4', '-c', '3')).toMatch(
      /UNKNOWN - .*answers, but its speed is unknown, because the host of the check is overloaded/,
    )
  })

  test('still alarms for a wrong answer', async () => {
    expect(await starve(4.5, answer('503 Service Unavailable'), '-t', '4')).toMatch(/CRITICAL - .*503/)
  })

  test('still alarms for a server that is silent for long enough', async () => {
    expect(await starve(3, () => undefined, '-t', '12')).toMatch(/CRITICAL - .*no answer/)
  })
})

test('after a start of more than 10 s, a check gives up at once', async () => {
  const { uptime } = process
  process.uptime = () => uptime() + 25
  const probes = probesThat(() => expect.fail('it has asked'))
  const surroundings = { probes, colour: false, isOwnProcess: true }
  const { stdout } = await run(
    check,
    ['-I', '127.0.0.1'],
    new AbortController().signal,
    surroundings,
  ).finally(() => {
    process.uptime = uptime
  })
  expect(stdout).toMatch(
    /UNKNOWN - check_vip_service has needed \d+ s to start: the host of the check is overloaded/,
  )
})
