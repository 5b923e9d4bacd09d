import { describe, expect, test } from 'vitest'
import { connect } from '../../../lib/host/requests/connection.ts'
import { explainSocketError } from '../../../lib/host/requests/socket-error.ts'
import { within } from '../../support/deadline.ts'
import { countResources, leftBehind } from '../../support/process.ts'
import { behaviours, findRefusingPort, startTcp } from '../../support/tcp-server.ts'

describe('opening', () => {
  test('the facts name the address that answered', async () => {
    await using server = await startTcp(behaviours.silent)
    const outcome = await within(5, deadline => connect({ host: '127.0.0.1', port: server.port }, deadline))
    expect(outcome).toMatchObject({ ok: true, value: { facts: { address: '127.0.0.1', port: server.port } } })
    if (outcome.ok) outcome.value.socket.destroy()
  })

  test('a name is connected to by its address', async () => {
    await using server = await startTcp(behaviours.silent)
    const target = { host: 'localhost', port: server.port, family: 4 } as const
    const outcome = await within(5, deadline => connect(target, deadline))
    expect(outcome).toMatchObject({ ok: true, value: { facts: { address: '127.0.0.1' } } })
    if (outcome.ok) outcome.value.socket.destroy()
  })

  test('a refusal leaves nothing open', async () => {
    const port = await findRefusingPort()
    const before = countResources()
    const outcome = await within(5, deadline => connect({ host: '127.0.0.1', port }, deadline))
    expect(outcome).toEqual({ ok: false, kind: 'refused', text: expect.any(String) })
    await expect.poll(() => leftBehind(before)).toEqual({})
  })

  test('a check that was stopped opens nothing', async () => {
    await using server = await startTcp(behaviours.silent)
    const stopped = { signal: AbortSignal.abort(), seconds: 5, elapsed: () => 0, today: () => 0 }
    const outcome = await connect({ host: '127.0.0.1', port: server.port }, stopped)
    expect(outcome).toMatchObject({ ok: false, kind: 'timeout' })
    expect(server.connections).toBe(0)
  })

  test('a broadcast address is not a fault of the server', async () => {
    const outcome = await within(5, deadline => connect({ host: '255.255.255.255', port: 80 }, deadline))
    expect(outcome).toMatchObject({ ok: false })
    expect(outcome.ok ? '' : outcome.kind).toMatch(/^(denied|unreachable)$/)
  })
})

test('each error of a socket has its kind and its sentence, see socket-errors.txt', async () => {
  const codes = [
    ...['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'EHOSTUNREACH', 'ENOPROTOOPT', 'ENETUNREACH', 'EHOSTDOWN'],
    ...['ETIMEDOUT', 'EACCES', 'EPERM', 'EADDRNOTAVAIL', 'EMFILE', 'ENFILE', 'EINVAL', 'ESTRANGE'],
  ]
  const lines = await within(5, async deadline =>
    codes.map(code => {
      const error = Object.assign(new Error(`connect ${code}`), { code })
      const { kind, text } = explainSocketError(error, deadline)
      return `${code}, ${kind}: ${text}\n`
    }),
  )
  await expect(lines.join('')).toMatchFileSnapshot(`${import.meta.dirname}/socket-errors.txt`)
})
