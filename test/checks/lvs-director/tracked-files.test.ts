import { expect, test } from 'vitest'
import { summarizeDirectorLog } from '../../../lib/checks/lvs-director/log/summarize.ts'
import { addTrackedFiles } from '../../../lib/checks/lvs-director/log/tracked-files.ts'
import type { Tracker } from '../../../lib/host/keepalived-conf/election-settings.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { clock, timed } from '../../host/log/parse/support.ts'
import { makeDirectory } from '../../support/temporary.ts'

async function complete(content: string, about: Partial<Tracker>, ...texts: readonly string[]) {
  using folder = makeDirectory()
  const tracker: Tracker = {
    kind: 'file',
    name: 'maint',
    weight: 0,
    path: folder.write('maint', content),
    ...about,
  }
  const began = Date.now() - 60_000
  const lines = timed('0 (VI_1) Entering MASTER STATE', ...texts).map(each => ({
    ...each,
    time: (each.time ?? 0) - clock.now + began,
  }))
  const reading = { from: 'a log', lines, completeSince: 0, knowsKeepalived: true, unread: [] }
  const instance = {
    name: 'VI_1',
    interface: 'eth0',
    vips: [],
    candidate: { priority: 150, trackers: [tracker] },
  }
  return await addTrackedFiles(
    summarizeDirectorLog(reading, began, began, { now: Date.now() }),
    [instance],
    realProbes,
  )
}

const fault = '10 (VI_1) Entering FAULT STATE'

test.each([
  ['1\n', {}, true],
  ['0\n', {}, false],
  ['on\n', {}, false],
  ['0\n', { isReversed: true }, true],
  ['-254\n', { weight: 1 }, true],
  ['1\n', { weight: -60 }, false],
] as const)('a file with %j and %j is the cause of the FAULT state: %s', async (content, about, isCause) => {
  const { lasting, instances } = await complete(content, about, fault)
  expect(lasting).toMatchObject(isCause ? [{ id: 'fault-cause', logged: ['tracked file', 'maint'] }] : [])
  expect(instances[0]?.idle?.last.cause.kind).toBe(isCause ? 'file' : 'unlogged')
})

test('a file that has changed meanwhile is the probable cause of a fault that is over', async () => {
  const { lasting, instances } = await complete('0\n', {}, fault, '20 (VI_1) Entering BACKUP STATE')
  expect(lasting).toEqual([])
  expect(instances[0]?.steps?.[1]?.cause.text).toBe('the tracked file maint probably reported a fault')
})
