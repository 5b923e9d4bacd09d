import { describe, expect, test } from 'vitest'
import type { KernelLosses } from '../../../../lib/checks/shared/kernel/facts.ts'
import { findLosses } from '../../../../lib/checks/shared/kernel/losses.ts'
import type { FileFacts } from '../../../../lib/host/files/file-facts.ts'
import { type BondedLink, listBonded } from '../../../../lib/host/network/parse/interface.ts'
import { parseInterfaces } from '../../../../lib/host/network/parse/parse-interfaces.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import type { StoredText } from '../../../../lib/host/state/state-directory.ts'
import { makeManualDeadline } from '../../../support/deadline.ts'
import { makeTimedStateDirectory, probesThatAnswer } from '../../../support/probes.ts'
import { decode, readRecordings } from '../../readers/recording.ts'

/** What the kernel shows in one run. */
interface Run {
  readonly minute: number
  readonly drop?: number
  readonly early?: number
  readonly clashes?: number
  readonly limit?: number
  readonly links?: readonly BondedLink[]
  /** The minute of the last boot. */
  readonly boot?: number
  readonly namespace?: number
}

const missing = failure('missing', 'it does not exist')

/** The result of the last run. */
async function play(
  runs: readonly Run[],
  files = new Map<string, StoredText>(),
): Promise<KernelLosses | undefined> {
  let losses: KernelLosses | undefined
  for (const {
    minute,
    drop = 0,
    early = 0,
    clashes = 0,
    limit = 4096,
    links,
    boot = -9999,
    namespace = 1,
  } of runs) {
    const time: number = minute * 60_000
    const row: string = [0, clashes, drop, early].map(each => each.toString(16).padStart(8, '0')).join(' ')
    const [counters, uptime] = [
      `entries insert_failed drop early_drop\n${row}\n`,
      `${(minute - boot) * 60}.00 0.00\n`,
    ]
    const probes: Probes = {
      ...probesThatAnswer(missing),
      readFile: async path => success(Buffer.from(path === '/proc/uptime' ? uptime : counters)),
      describeFile: async () => success({ inode: namespace } as FileFacts),
      store: makeTimedStateDirectory(files, () => time),
    }
    losses = await findLosses(links, success(limit), probes, { ...makeManualDeadline(), today: () => time })
  }
  return losses
}

describe('drops of connection tracking', () => {
  const peak: readonly Run[] = [
    { minute: 0, drop: 900 },
    { minute: 1, drop: 1000, early: 20 },
  ]
  const later = (minute: number, more?: Partial<Run>): Run[] => [
    ...peak,
    { minute, drop: 1000, early: 20, ...more },
  ]

  test('count if they rise, also for the checks that run later', async () => {
    expect((await play(peak))?.conntrack).toEqual({ by: 120, seconds: 60, ago: 0, lasted: 0, limit: 4096 })
    expect((await play(later(10)))?.conntrack).toMatchObject({ by: 120, seconds: 600, ago: 540, lasted: 0 })
  })

  test('have only lasted if a whole pause between two runs lies between them', async () => {
    const second: Run[] = later(2, { drop: 1100 })
    expect((await play(second))?.conntrack?.lasted).toBe(0)
    expect((await play([...second, { minute: 3, drop: 1200, early: 20 }]))?.conntrack?.lasted).toBe(60)
  })

  test.each<[string, readonly Run[]]>([
    ['in the first run', peak.slice(1)],
    ['if they are only high', [0, 1].map(minute => ({ minute, drop: 90_000 }))],
    ['after 15 minutes', later(17)],
    ['if a reboot has reset them', later(5, { drop: 0, early: 0, boot: 3 })],
    ['if they are from another boot', [{ minute: 0 }, { minute: 5, drop: 50, boot: 3 }]],
    ['if the earlier run is old', [{ minute: 0 }, { minute: 600, drop: 50 }]],
    ['if the clock was set back', [{ minute: 30 }, { minute: 0, drop: 50 }]],
    ['in another network namespace', [{ minute: 0 }, { minute: 1, drop: 50, namespace: 2 }]],
    ['if packets have raced for an entry', [{ minute: 0 }, { minute: 1, drop: 52, clashes: 50 }]],
  ])('do not count %s', async (_, runs) => {
    expect(await play(runs)).toBeUndefined()
  })

  test('do not count after the limit was raised', async () => {
    expect(await play(later(2, { limit: 8192 }))).toEqual({ conntrack: undefined, links: [], raisedAgo: 0 })
  })

  test.each(['', '{}', '[1]', '[["conntrack 4096",0,[["x"]]]]', '[["conntrack 4096","a",[]]]'])(
    'ignore the damaged file %j',
    async text => {
      expect(await play(peak.slice(1), new Map([['counters-1', { text, time: 0 }]]))).toBeUndefined()
    },
  )
})

describe("a bond on Debian's kernel", () => {
  const [answer = ''] =
    readRecordings('vm').get('a healthy MASTER with firewalld')?.['command ip -j -d address show'] ?? []
  const { stdout } = (decode(answer) as { value: { stdout: string } }).value
  const read = (status = 'UP', failures = 0): BondedLink[] => {
    const edited = `"mii_status":"${status}","link_failure_count":${failures}`
    return listBonded(
      parseInterfaces(stdout.replace('"mii_status":"UP","link_failure_count":0', edited)) ?? [],
    )
  }
  const compare = async (...all: BondedLink[][]) =>
    (await play(all.map((links, minute) => ({ minute, links }))))?.links

  test('is quiet with old failures', async () => {
    expect(read()).toHaveLength(2)
    expect(await compare(read('UP', 7), read('UP', 7))).toBeUndefined()
  })

  test('shows a link that was down between two runs', async () => {
    expect(await compare(read('UP', 7), read('UP', 9))).toMatchObject([
      { name: 'eth0', bond: 'bond0', rise: { by: 2 } },
    ])
  })

  test('shows a link that is down', async () => {
    expect(await compare(read('DOWN', 1))).toMatchObject([{ name: 'eth0', isDown: true }])
  })
})
