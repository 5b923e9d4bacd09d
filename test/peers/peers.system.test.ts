import { afterAll, describe, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { type Case, idOf, type Peer } from './case.ts'
import { cases } from './cases.ts'
import { differences } from './differences.ts'
import { openRunner } from './run.ts'

// Users replace a peer by one of our checks, and keep the arguments of the command definition. The state must then stay
// the same, or docs/peers.md must contain the reason.

const calls = cases.flatMap(each =>
  each.peers.map(peer => [`${peer} ${idOf(each)}`, peer, each] satisfies [string, Peer, Case]),
)
const rows = differences.flatMap(each => each.cases)

describe('the table of differences', () => {
  test('no case appears twice', () => {
    const titles = calls.map(([title]) => title)
    expect(titles.filter((title, at) => titles.indexOf(title) !== at)).toEqual([])
  })

  test('every difference belongs to a case, and no difference appears twice', () => {
    const named = rows.flatMap(([id, theirs]) => Object.keys(theirs).map(peer => `${peer} ${id}`))
    expect(named.filter(title => !calls.some(call => call[0] === title))).toEqual([])
    expect(named.filter((title, at) => named.indexOf(title) !== at)).toEqual([])
  })

  test('every reason is a sentence', () => {
    for (const { why } of differences) expect(why).toMatch(/^\S.*[^.]\.$/)
  })
})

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
