import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { parts } from '../../../../lib/checks/registry.ts'
import { runStatus } from '../../../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../../../lib/cluster/commands/what-if/command.ts'
import { type RecordOptions, recordSnapshot } from '../../../../lib/cluster/save/history.ts'
import { historyLimits } from '../../../../lib/cluster/wire/history.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { makeStateDirectory, probesThatAnswer } from '../../../support/probes.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { type Director, pair, probesOf, siteFile, stopped, tracking } from '../../lvs-failover/cluster.ts'

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())

function run(command: typeof runStatus, probes: Probes, ...words: string[]) {
  const program = { checks: parts, probes, colour: false, siteDirectory: '/etc/lvs-checks' }
  return command(words, new AbortController().signal, program)
}

const config = tracking(-60, 'authentication {\nauth_type PASS\nauth_pass s3cr3t\n}')

async function takeSnapshot(
  first: Partial<Director>,
  second: Partial<Director>,
  ...words: string[]
): Promise<Snapshot> {
  const hosts = probesOf(pair(config, first, second))
  return JSON.parse((await run(runStatus, hosts, '--site', siteFile, '--output', 'json', ...words)).stdout)
    .facts
}

/** One letter for each look of a night. */
const snapshots: Record<string, Snapshot> = {
  o: await takeSnapshot({}, {}),
  s: await takeSnapshot({}, stopped),
  u: await takeSnapshot({}, { isSilent: true }),
  p: await takeSnapshot({}, stopped, '--planned', 'lvs2'),
  m: await takeSnapshot({ role: 'BACKUP' }, { role: 'MASTER' }),
}

const minute = 60_000
const day = '2024-03-05'
/** 03:00:10 in the local zone. */
const night = new Date(`${day}T03:00:10`).getTime()
const nothing = probesThatAnswer(failure('missing', 'it does not exist'))

/** A monitoring host. Its checks record, and root asks. */
function makeHost(files: Map<string, string> = new Map()) {
  const store = makeStateDirectory(files)
  const root: Probes = { ...nothing, monitoringStateDirectories: async () => [store] }
  const add = (snapshot: Snapshot, time: number, site = siteFile, recording?: RecordOptions) =>
    recordSnapshot(
      { snapshot: { ...snapshot, began: time - 1000, ended: time } },
      { site, config: [], 'ssh-option': [] },
      { ...nothing, store },
      recording,
    )
  return {
    files,
    root,
    add,
    /** One look a minute. A space is a minute without one. */
    async play(letters: string, start = night) {
      for (const [at, letter] of [...letters].entries()) {
        const snapshot = snapshots[letter]
        if (snapshot) await add(snapshot, start + at * minute)
      }
      return this
    },
    ask: (...words: string[]) => run(runStatus, root, ...words),
    at: (time: string, ...words: string[]) => run(runStatus, root, '--at', day, time, ...words),
    list: async () =>
      JSON.parse((await run(runStatus, root, '--history', '--output', 'json')).stdout).histories,
  }
}

describe('recording', () => {
  test('keeps only the snapshots around each change, without secrets', async () => {
    const { files } = await makeHost().play('oooossssoooo')
    const texts = [...files.values()]
    const minutes = texts.map(each => (JSON.parse(each).snapshot.ended - night) / minute)
    expect(minutes).toEqual([0, 3, 4, 7, 8, 11])
    expect(texts.join()).not.toContain('s3cr3t')
  })

  test('two runs at once give one incident, and leave no files behind', async () => {
    const host = await makeHost().play('oo')
    for (const [at, letter] of [...'ssssooo'].entries())
      await Promise.all(
        [0, 5].map(ms => host.add(snapshots[letter] as Snapshot, night + (2 + at) * minute + ms)),
      )
    expect(await host.list()).toMatchObject([{ incidents: [{ outcome: 'ended' }] }])
    await host.play('o', night + 9 * minute)
    expect(host.files.size).toBe(8)
  })

  test('reports an error as a gap, instead of throwing it', async () => {
    const store = { ...nothing.store, list: () => Promise.reject(new Error('broken')) }
    const naming = { site: siteFile, config: [], 'ssh-option': [] }
    const gaps: unknown[] = []
    await recordSnapshot({ snapshot: snapshots.o as Snapshot }, naming, {
      ...nothing,
      store,
      noteGap: gap => gaps.push(gap.reason),
    })
    expect(gaps).toEqual(['the history lacks this run: Error: broken'])
  })

  test('a flapping cluster keeps an older incident, its own start, and its newest looks', async () => {
    const host = await makeHost().play('oouuoo', night - 1440 * minute)
    await host.play('os'.repeat(130))
    expect(host.files.size).toBe(historyLimits.snapshots)
    const [{ incidents, gaps }] = await host.list()
    expect(incidents.slice(0, 2)).toMatchObject([
      { state: 'UNKNOWN', outcome: 'ended', mayBeOlder: false },
      { start: new Date(night + minute).toISOString(), outcome: 'ended', mayBeOlder: false },
    ])
    expect(incidents.at(-1).start).toBe(new Date(night + 259 * minute).toISOString())
    expect(gaps).toContainEqual(expect.objectContaining({ reason: 'removed' }))
    expect((await host.at('03:20')).stdout).toMatch(/UNKNOWN: no snapshot covers .* were removed/)
  })

  test('large looks stay within the limit of bytes', async () => {
    const host = makeHost()
    const text = 'x'.repeat(historyLimits.bytesOfOne)
    for (const [at, letter] of [...'ososos'].entries())
      await host.add(snapshots[letter] as Snapshot, night + at * minute, siteFile, { text })
    await host.add(snapshots.o as Snapshot, night + 6 * minute, siteFile, { text: `${text}x` })
    expect(host.files.size).toBe(historyLimits.bytes / historyLimits.bytesOfOne)
    expect([...host.files.keys()].at(-1)).toContain(`${night + 5 * minute}.json`)
  })

  test('the metrics record, but a person who asks once does not', async () => {
    const files = new Map<string, string>()
    const probes = { ...probesOf(pair(config, {}, stopped)), store: makeStateDirectory(files) }
    const count = () => [...files.keys()].filter(name => name.startsWith('history.')).length
    await run(runStatus, probes, '--site', siteFile)
    expect(count()).toBe(0)
    await run(runStatus, probes, '--site', siteFile, '--output', 'prometheus')
    expect((await run(runStatus, probes, '--history')).stdout).toMatch(/or earlier, and it still lasts/)
  })
})

describe('--at', () => {
  test.each([
    ['03:01', 'OK', '03:00:10'],
    ['03:03:10', 'OK', '03:03:10'],
    // The fault may have begun at any time after the last good look.
    ['03:03', 'CRITICAL', '03:04:10'],
    ['03:06:40', 'CRITICAL', '03:06:10'],
    ['03:07', 'CRITICAL', '03:06:10'],
    ['03:08', 'OK', '03:07:10'],
  ])('%s is %s, from the snapshot of %s', async (time, state, look) => {
    const host = await makeHost().play('oooosssoooo')
    const [first, second] = (await host.at(time)).stdout.split('\n')
    expect(first).toBe(
      `This is the status at ${day} ${time}, from the snapshot of ${look}. No host was contacted.`,
    )
    expect(second).toContain(`shop is ${state}:`)
  })

  test('a healthy cluster points to a fault nearby', async () => {
    const host = await makeHost().play('oooosssoooo')
    expect((await host.at('03:09')).stdout).toContain(`at 03:04:10: lvs-checks status --at ${day}T03:04:10`)
  })

  test('shows who had the VIPs', async () => {
    const host = await makeHost().play('ooommmooo')
    expect((await host.at('03:04')).stdout).toContain('lvs2 holds 1 VIP')
  })

  test.each([
    ['02:50', /begins later.*--at \S+03:00:10/s],
    ['03:04', /did not run.*--at \S+03:01:10.*--at \S+03:08:10/s],
    ['03:11', /ends earlier.*--at \S+03:09:10/s],
  ])('no snapshot covers %s', async (time, text) => {
    const host = await makeHost().play('oo      oo')
    expect(await host.at(time)).toMatchObject({ exitCode: 3, stdout: expect.stringMatching(text) })
  })

  test('a slow pace leaves no gap', async () => {
    const host = makeHost()
    for (const at of [0, 10, 20])
      await host.add(snapshots.o as Snapshot, night + at * minute, siteFile, { interval: 600 })
    expect((await host.at('03:05')).exitCode).toBe(0)
  })

  test('a clock that was set back hides no fault', async () => {
    const host = await makeHost().play('oooooooooo')
    await host.play('ssoooooooooo', night + 2 * minute)
    expect((await host.at('03:03')).stdout).toMatch(/keepalived.*has occurred twice/s)
    expect(await host.list()).toMatchObject([{ gaps: [{ reason: 'clock' }, { reason: 'pause' }] }])
  })

  test('gives a page, JSON, a saved snapshot and predictions', async () => {
    const host = await makeHost().play('ooosso')
    const [file, page] = ['look.json', 'page.html'].map(name => join(folder.path, name)) as [string, string]
    const { stdout } = await host.at('03:03', '--save', file, '--html', page, '--output', 'json')
    expect(JSON.parse(stdout)).toMatchObject({
      time: new Date(night + 3 * minute).toISOString(),
      causes: [{ rule: 'keepalived-not-running' }],
    })
    expect(readFileSync(file, 'utf8')).toContain(`snapshot is from ${day} 03:03:10`)
    expect(readFileSync(page, 'utf8')).toContain(`Its time is ${day} 03:03:10`)
    const predict = async (time: string) =>
      (await run(runWhatIf, host.root, '--at', day, time, '--stop', 'lvs1')).exitCode
    expect([await predict('03:01'), await predict('03:03')]).toEqual([0, 2])
  })

  test('answers for each cluster, or for the chosen one', async () => {
    const host = await makeHost().play('ooosso')
    const { layout } = snapshots.o as Snapshot
    await host.add(
      { ...(snapshots.o as Snapshot), layout: { ...layout, name: 'mail' } },
      night,
      '/srv/post.yaml',
    )
    expect((await host.at('03:03')).stdout).toMatch(/^mail is UNKNOWN: no snapshot covers/m)
    for (const words of [
      ['--cluster', 'mail'],
      ['--site', '/srv/post.yaml'],
    ]) {
      const { stdout } = await host.at('03:00', ...words)
      expect(stdout.match(/^\w+ is [A-Z]+/gm)).toEqual(['mail is OK'])
    }
    expect((await host.list())[1].incidents[0].command).toContain('--cluster shop --at')
    expect((await host.at('03:00', '--site', '/post.yaml')).stdout).toContain('only for mail and shop')
    const withFiles = { ...host.root, listDirectory: async () => success(['shop.yaml', 'dns.yaml']) }
    expect((await run(runStatus, withFiles, '--history')).stdout.match(/no history.*/g)).toEqual([
      'no history was found for /etc/lvs-checks/dns.yaml',
    ])
  })
})

describe('--history', () => {
  test('lists incidents, downtimes and gaps', async () => {
    const host = await makeHost().play('osossuuoppos     sso')
    expect((await host.ask('--history')).stdout).toMatchInlineSnapshot(`
      "shop: 4 incidents, besides planned work, in the snapshots from 2024-03-05 03:00:10 to 2024-03-05 03:19:10

      2024-03-05 03:01:10 to 03:02:10 (seen in one snapshot)
        CRITICAL: keepalived on lvs2 is not running
        lvs-checks status --at 2024-03-05T03:01:10

      2024-03-05 03:03:10 to 03:07:10 (4 min)
        CRITICAL: keepalived on lvs2 is not running
        lvs-checks status --at 2024-03-05T03:03:10

      2024-03-05 03:08:10 to 03:10:10 (2 min)
        planned: lvs2 is in maintenance
        lvs-checks status --at 2024-03-05T03:08:10

      2024-03-05 03:08:10 to 03:10:10 (2 min)
        planned: keepalived on lvs2 is not running
        lvs-checks status --at 2024-03-05T03:08:10

      2024-03-05 03:11:10 to 03:11:10 or later: no snapshot shows its end
        CRITICAL: keepalived on lvs2 is not running
        lvs-checks status --at 2024-03-05T03:11:10

      2024-03-05 03:11:10 to 03:17:10
        unknown: the monitoring did not run, or could not store its snapshots

      2024-03-05 03:17:10 or earlier to 03:19:10 (at least 2 min)
        CRITICAL: keepalived on lvs2 is not running
        lvs-checks status --at 2024-03-05T03:17:10

      2024-03-05 03:19:10 to now
        unknown: the monitoring did not run, or could not store its snapshots
      "
    `)
  })

  test('the steps of a shutdown are one incident', async () => {
    const [{ incidents }] = await (await makeHost().play('osuo')).list()
    expect(incidents).toMatchObject([{ state: 'CRITICAL', outcome: 'ended' }])
  })

  test('the command of each incident shows it', async () => {
    const host = await makeHost().play('osouo')
    const [{ incidents }] = await host.list()
    expect(incidents).toHaveLength(2)
    for (const { command, sentence } of incidents)
      expect((await host.ask(...command.split(' ').slice(2))).stdout).toContain(sentence)
  })

  test('a damaged look keeps its incident, and foreign files are ignored', async () => {
    const host = await makeHost().play('osoo')
    const [first = '', second = '', third = ''] = host.files.keys()
    host.files.set(second, '{"\x1b[2J')
    host.files.set(third, host.files.get(first) ?? '')
    host.files.set('history.\x1b[2J.json', '{}')
    const { stdout } = await host.ask('--history')
    expect(stdout).toMatch(/1 incident.*its snapshot is damaged/s)
    expect(stdout).not.toContain('\x1b')
    expect(await host.at('03:01')).toMatchObject({ exitCode: 3, stdout: expect.stringContaining('damaged') })
    expect((await host.at('03:02:10')).stdout).toContain('from the snapshot of 03:03:10')
  })
})

test.each([
  [['--history'], 'no history was found on this host. Run this on the monitoring host'],
  [['--at', '3:12'], 'lvs-checks status --every 1m'],
  [['--at', '2200-01-01 03:12'], 'is in the future'],
  [['--at', 'noon'], 'a time such as 03:12'],
  [['--at', '3:12', '--from', 'look.json'], 'use only one of --from and --at'],
  [['--at', '3:12', '--every', '1m'], 'use only one of --at and --every'],
  [['--history', '--html', 'page.html'], 'use only one of --history and --html'],
])('refuses %j', async (words, text) => {
  expect(await makeHost().ask(...words)).toMatchObject({ exitCode: 3, stdout: expect.stringContaining(text) })
})
