import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { runWhatIf } from '../../lib/cluster/commands/what-if/command.ts'
import { clusterOptions } from '../../lib/cluster/load/options/options.ts'
import { gatherCluster } from '../../lib/cluster/run/gather.ts'
import { writeSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { startDeadline } from '../../lib/plugin/run/clock.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { makeTimedStateDirectory } from '../support/probes.ts'
import { simulateClock } from '../support/simulated-clock.ts'
import { listAllWords } from './agreement/decisions.ts'
import { listMismatches } from './agreement/mismatches.ts'
import { Views } from './agreement/views.ts'
import {
  balancing,
  type Director,
  pair,
  probesOf,
  siteFile,
  stopped,
  tracking,
} from './lvs-failover/cluster.ts'
import { reportOf } from './support.ts'

simulateClock()

// Whole runs, whose agents answer without a packet. TEST_SEED=N tries other clusters.

const signal = new AbortController().signal

/** A monitoring host that stores what its runs remember. */
function makeMonitor(directors: readonly Director[]) {
  const stored = new Map<string, { text: string; time: number }>()
  const probes: Probes = {
    ...probesOf(directors),
    store: makeTimedStateDirectory(stored),
  }
  const run = async (): Promise<Snapshot> => {
    const options = { ...defaultsOf({ ...commonOptions, ...clusterOptions }), site: siteFile, timeout: 600 }
    const deadline = startDeadline(options.timeout, signal)
    return gatherCluster(parts, options, probes, deadline)
      .then(({ snapshot }) => snapshot)
      .finally(() => deadline.stop())
  }
  return { probes, stored, run }
}

/** Two runs differ in their times. */
function stopClock(snapshot: Snapshot): Snapshot {
  const views = snapshot.views.map(({ clock: _, ...view }) => view)
  return { ...snapshot, views, began: 0, ended: 0 }
}

async function expectSameRuns(directors: readonly Director[]): Promise<Views> {
  const { probes, stored, run } = makeMonitor(directors)
  const snapshot = await run()
  expect(stored.size > 0).toBe(directors.some(({ isSilent }) => !isSilent))
  const first = new Views(stopClock(snapshot))
  expect(listMismatches(first)).toEqual([])
  expect(await listAllWords(new Views(stopClock(await run())))).toEqual(await listAllWords(first))

  const text = writeSavedSnapshot({ snapshot })
  expect(await listAllWords(new Views(openSnapshot(text)))).toEqual(await listAllWords(new Views(snapshot)))
  const ask = async (own: Probes, ...words: readonly string[]) =>
    (
      await runWhatIf([...words, '-v', '-t', '600'], signal, {
        checks: parts,
        probes: own,
        siteDirectory: '/none',
        colour: false,
      })
    ).stdout
      // A saved look cannot show later that a file has arrived, so it lacks this step.
      .replace(/^.*Run this command again.*\n/m, '')
      .replace(/ +/g, ' ')
  const withFile = { ...probesOf([]), readFile: async () => success(Buffer.from(text)) }
  // --reboot needs one more answer of the host, which a look does not contain.
  for (const question of [[], ['--stop', 'lvs1'], ['--reload', 'lvs2']])
    expect(await ask(withFile, '--from', 'look.json', ...question)).toBe(
      await ask(probes, '--site', siteFile, ...question),
    )
  return first
}

const anyConfig = fc.constantFrom(
  tracking(0),
  tracking(-10),
  tracking(-60, 'nopreempt'),
  balancing(),
  balancing({ each: '' }),
)
const removed = reportOf({ host: '', check: 'check_ipvs_drift' }, 'real-server-missing', 'web1 is missing', {
  about: { realServers: ['192.0.2.21'] },
})
const anyState = fc.constantFrom<Partial<Director>>(
  {},
  stopped,
  { isSilent: true },
  { role: 'MASTER' },
  { role: 'FAULT', failing: ['chk_haproxy'] },
  { weights: { '192.0.2.21': null }, reports: [removed] },
  { view: { table: undefined } },
  { description: { loaded: 'unknown' } },
  { description: { loaded: 'no', loadedAgo: 600 } },
)

test('a second run with stored data, and a saved snapshot, say the same as the first run', async () => {
  await fc.assert(
    fc.asyncProperty(
      anyConfig,
      anyState,
      anyState,
      async (...given) => void (await expectSameRuns(pair(...given))),
    ),
    { numRuns: process.env.AGREEMENT === 'all' ? 100 : 12 },
  )
})

test.each(['MASTER', 'BACKUP'] as const)('each run refuses one %s under two names', async role => {
  const description = { hostName: 'lvs1', addresses: ['192.0.2.1', '192.0.2.2'] }
  const twin: Director = { config: balancing()(150), role, description }
  const { status } = await expectSameRuns([twin, twin])
  expect([status.state, status.sentence]).toEqual(['UNKNOWN', 'lvs1 and lvs2 are the same host'])
})
