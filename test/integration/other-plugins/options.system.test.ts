import { expect, test } from 'vitest'
import { check as ping } from '../../../lib/checks/vip-ping/check.ts'
import { check as service } from '../../../lib/checks/vip-service/check.ts'
import { findName, listFitting } from '../../../lib/plugin/options/parse.ts'
import { readCall, tableOf } from '../../../lib/plugin/run/call.ts'
import { runProgram } from '../../support/binary.ts'
import { need } from '../../support/need.ts'
import { ourCommand, type Peer, splitWords } from './case.ts'
import { cases } from './cases.ts'
import { newerOptions } from './newer-options.ts'

// Each option of a peer must appear in a case. peers.slow.test.ts then demands the same exit code, or a listed difference.

const letters: readonly string[] = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789']

/** The peers replace these words before getopt_long runs, so they cannot be asked for them. */
const oldSpellings: readonly (readonly [Peer, string])[] = [
  ['check_http', '-to -wt -ct -hn -nohtml'],
  ['check_curl', '-to -wt -ct -hn -nohtml'],
  ['check_tcp', '-to -wt -ct'],
  ['check_ping', '-to -nohtml'],
]

/** These words mean another option here. The value of the peer's option does not fit ours, so the call is refused. */
const otherMeanings: Partial<Record<Peer, readonly string[]>> = {
  check_http: [],
  check_curl: ['http'],
  check_tcp: [],
  check_ping: [],
}

async function readError(peer: Peer, ...argv: readonly string[]): Promise<string> {
  return (await runProgram([`/usr/lib/nagios/plugins/${peer}`, ...argv])).stderr
}

/** An empty name abbreviates every long option, and getopt_long lists them all. */
async function listLongOptions(peer: Peer): Promise<string[]> {
  return (await readError(peer, '--=')).match(/--\w[\w-]*/g) ?? []
}

/** The first -V may become a value. The second one ends the peer before it sends anything. */
async function listShortOptions(peer: Peer): Promise<string[]> {
  const errors = await Promise.all(letters.map(letter => readError(peer, `-${letter}`, '-V', '-V')))
  return letters.filter((_, at) => !errors[at]?.includes('invalid option')).map(letter => `-${letter}`)
}

need('peers')('the option tables of the peers', () => {
  test.each(oldSpellings)('each option of %s is compared', async (peer, old) => {
    const [short, long] = [await listShortOptions(peer), await listLongOptions(peer)]
    expect([short, long]).toEqual([expect.arrayContaining(['-t']), expect.arrayContaining(['--timeout'])])
    const words = cases.filter(({ peers }) => peers.includes(peer)).flatMap(each => splitWords(each.words))
    const newer = newerOptions.map(([, option]) => option)
    const known = new Set([...words.map(word => word.split('=', 1)[0]), ...newer])
    expect([...short, ...long, ...splitWords(old)].filter(option => !known.has(option))).toEqual([])
  })

  test.each(oldSpellings)('no abbreviation of %s means another option here', async peer => {
    const check = peer === 'check_ping' ? ping : service
    const table = tableOf(
      check,
      check.modes.find(({ replaces }) => replaces?.includes(peer)) ?? check.modes[0],
    )
    const names: string[] = (await listLongOptions(peer)).map(option => option.slice(2))
    const confused = names.flatMap(name =>
      Array.from(name, (_, at) => name.slice(0, at + 1))
        .filter(
          prefix => prefix === name || names.every(other => other === name || !other.startsWith(prefix)),
        )
        .filter(prefix => listFitting(table, prefix).length === 1)
        .filter(prefix => listFitting(table, prefix)[0] !== (findName(table, name) ?? name)),
    )
    expect(confused).toEqual(otherMeanings[peer])
  })
})

test.each(newerOptions)('%s %s is refused', (peer, option) => {
  const [, ...mode] = ourCommand(peer)
  expect(readCall(service, [...mode, '192.0.2.10:80', option, 'warning'])).toMatchObject({ exitCode: 3 })
})
