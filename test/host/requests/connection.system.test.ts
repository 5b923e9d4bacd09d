import { expect, test } from 'vitest'
import { connect } from '../../../lib/host/requests/connection.ts'
import { within } from '../../support/deadline.ts'
import { need } from '../../support/need.ts'
import { behaviours, startTcp } from '../../support/tcp-server.ts'

need('ipv6')('over IPv6', () => {
  test('an address', async () => {
    await using server = await startTcp(behaviours.silent, { host: '::1' })
    const outcome = await within(5, deadline => connect({ host: '::1', port: server.port }, deadline))
    expect(outcome).toMatchObject({ ok: true, value: { facts: { address: '::1' } } })
    if (outcome.ok) outcome.value.socket.destroy()
  })
})
