import { afterAll, test } from 'vitest'
import { need } from '../support/need.ts'
import { calls, rows } from './calls.ts'
import { idOf } from './case.ts'
import { openRunner } from './run.ts'

// Users replace a peer by one of our checks, and keep the arguments of the command definition. The state must then stay
// the same, or docs/peers.md must contain the reason.

need(
  'peers',
  'binaries',
  'ping',
  'ipv6',
)('compared with the peer', () => {
  const runner = openRunner()
  afterAll(() => runner[Symbol.asyncDispose]())

  test.concurrent.for(calls)('%s', async ([, peer, each], { expect }) => {
    let theirs = await runner.runPeer(peer, each)
    const ours = await runner.runOurs(peer, each)
    const row = rows.find(([id, exits]) => id === idOf(each) && exits[peer] !== undefined)
    // On a busy machine, a ping of check_icmp to the loopback may exceed its lowest threshold of 0.1 ms.
    if (row !== undefined && theirs.exitCode !== row[1][peer]) theirs = await runner.runPeer(peer, each)
    const expected = row === undefined ? [theirs.exitCode, theirs.exitCode] : [row[1][peer], row[2]]
    expect([theirs.exitCode, ours.exitCode], `${theirs.stdout}\n${ours.stdout}`).toEqual(expected)
    expect(ours.stderr).toBe('')
  })
})
