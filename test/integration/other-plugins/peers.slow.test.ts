import { afterAll, test } from 'vitest'
import { need } from '../../support/need.ts'
import { calls, rows } from './calls.ts'
import { idOf } from './case.ts'
import { openRunner } from './run.ts'

// Users replace a peer by one of our checks, and keep the arguments of the command definition. The state must then stay
// the same, or docs/reference/peers.md must contain the reason.

need(
  'peers',
  'binaries',
  'ping',
  'ipv6',
  'netns',
  'busybox',
)('compared with the peer', () => {
  const runner = openRunner()
  afterAll(() => runner[Symbol.asyncDispose]())

  test.concurrent.for(calls)('%s', async ([, peer, each], { expect }) => {
    const theirs = await runner.runPeer(peer, each)
    const ours = await runner.runOurs(peer, each)
    const row = rows.find(([id, exits]) => id === idOf(each) && exits[peer] !== undefined)
    if (peer === 'check_icmp' && each.words.includes('-w 0.0001,')) {
      // Its state depends on whether the loopback answers within 0.1 ms. The threshold that it uses does not.
      expect(theirs.stdout).toMatch(/\|rta=[\d.]+ms;0\.100;/)
      expect(ours.exitCode, ours.stdout).toBe(row?.[2])
    } else {
      const expected = row === undefined ? [theirs.exitCode, theirs.exitCode] : [row[1][peer], row[2]]
      expect([theirs.exitCode, ours.exitCode], `${theirs.stdout}\n${ours.stdout}`).toEqual(expected)
    }
    expect(ours.stderr).toBe('')
  })
})
