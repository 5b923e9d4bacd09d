import { expect, test } from 'vitest'
import { findFullServices } from '../../../lib/checks/lvs-director/path/gather/full-services.ts'
import { parseThresholds } from '../../../lib/host/ipvs/parse/limits.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { modelOf } from '../../support/keepalived-config.ts'
import { makeTimedStateDirectory, probesThatAnswer } from '../../support/probes.ts'

interface Director {
  /** What ipvsadm shows to root. An ordinary user only has keepalived.conf, with uthreshold 20. */
  readonly ofKernel?: readonly [upper: number, lower: number]
  readonly scheduler?: string
  readonly flag?: string
  readonly persistence?: string
  readonly weights?: readonly number[]
}

/** Runs the check once a minute, with these connections of two real servers. Returns what each run knows. */
async function play(director: Director, ...runs: (readonly number[])[]): Promise<string[]> {
  const { ofKernel, scheduler = 'rr', flag = '', persistence = '', weights = [1, 1] } = director
  let now: number = 1e12
  const probes: Probes = {
    ...probesThatAnswer(failure('missing', 'not asked')),
    describeFile: async () => success({ inode: 1 } as never),
    readFile: async () => success(Buffer.from('99999.00 0.00\n')),
    store: makeTimedStateDirectory(new Map(), () => now),
  }
  const real = (last: number) => `real_server 192.0.2.${last} 80 {\nuthreshold 20\n}\n`
  const config = `virtual_server 192.0.2.10 80 {\nlb_algo ${scheduler}\n${flag}\nlb_kind DR\nprotocol TCP\n${real(21)}${real(22)}}\n`
  const limits = [21, 22].map(last => `  -> 192.0.2.${last}:80 ${ofKernel?.join(' ')} 0 0\n`)
  const thresholds = ofKernel && parseThresholds(`TCP  192.0.2.10:80 rr\n${limits.join('')}`)
  const states: string[] = []
  for (const counts of runs) {
    now += 60_000
    // The kernel also counts the connections that have ended.
    const rows = counts.map((count, at) => `  -> C00002${15 + at}:0050 Route ${weights[at]} ${count - 1} 1\n`)
    const { table } = parseTable(`IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 ${scheduler} ${persistence}\n${rows.join('')}`)
    if (table === undefined) throw new Error('the table has an unknown format')
    const request = { table, blocks: modelOf(config).virtualServers }
    const found = await findFullServices(request, thresholds, probes, {
      ...makeManualDeadline(),
      today: () => now,
    })
    states.push(found?.[0]?.state ?? 'room')
  }
  return states
}

const both = (...counts: number[]): number[][] => counts.map(count => [count, count])
const root: Director = { ofKernel: [20, 0] }

test.each<[string, Director, number[][], string[]]>([
  ['full until three quarters', root, both(20, 18, 15, 14), ['full', 'full earlier', 'full earlier', 'room']],
  [
    'the same for an ordinary user',
    {},
    both(20, 18, 15, 14),
    ['full', 'full earlier', 'full earlier', 'room'],
  ],
  ['full until lthreshold', { ofKernel: [20, 5] }, both(20, 5, 4), ['full', 'full earlier', 'room']],
  ['never seen full', root, both(14, 18, 16), ['room', 'unknown', 'unknown']],
  ['below the lower threshold in between', root, both(20, 14, 18), ['full', 'room', 'unknown']],
  ['new connections have come', root, both(20, 16, 17, 16), ['full', 'full earlier', 'unknown', 'unknown']],
  ['full again', root, both(20, 16, 20, 19), ['full', 'full earlier', 'full', 'full earlier']],
  ['one has room', root, [[20, 14]], ['room']],
  ['one may have room', root, [[20, 18]], ['unknown']],
  ['the one with room has weight 0', { ...root, weights: [1, 0] }, [[20, 1]], ['full']],
  ['the kernel has no limit', { ofKernel: [0, 0] }, both(20), ['room']],
  ['the kernel has a lower limit', { ofKernel: [2, 0] }, both(3), ['full']],
  ['keepalived may not have loaded the limit', {}, both(30), ['unknown']],
  ['persistent clients pass the limit', { persistence: 'persistent 300 FFFFFFFF' }, both(30), ['full']],
  ['a hash leads to the full one', { scheduler: 'sh' }, [[20, 1]], ['full']],
  ['a hash with fallback', { scheduler: 'sh', flag: 'sh-fallback' }, [[20, 1]], ['room']],
  ['a counter has fallen below zero', { ofKernel: [20, 0] }, both(0), ['room']],
])('%s', async (_, director, runs, expected) => {
  expect(await play(director, ...runs)).toEqual(expected)
})
