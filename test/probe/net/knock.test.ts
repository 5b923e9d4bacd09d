import { expect, test } from 'vitest'
import { knock } from '../../../lib/probe/net/knock.ts'
import { within } from '../../support/deadline.ts'
import { countResources, leftBehind } from '../../support/process.ts'
import { behaviours, findRefusingPort, startTcp } from '../../support/tcp-server.ts'

test('nothing stays open, whether the server accepts or refuses', async () => {
  await using server = await startTcp(behaviours.silent)
  const ports = [server.port, await findRefusingPort()]
  const before = countResources()
  const outcomes = await within(5, deadline =>
    Promise.all(ports.map(port => knock({ host: '127.0.0.1', port }, deadline))),
  )
  expect(outcomes).toMatchObject([{ ok: true }, { ok: false, kind: 'refused' }])
  await expect.poll(() => leftBehind(before)).toEqual({})
})
