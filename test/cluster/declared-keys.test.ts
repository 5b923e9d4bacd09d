// An agent does not load the schema of its answer, because zod would slow down each run. These tests hold it to the schema.

import { expect, test } from 'vitest'
import { findOutput } from '../../lib/cluster/wire/outputs.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { splitWords } from '../../lib/plugin/text/shell-word.ts'
import { readRecordings } from '../checks/readers/recording.ts'
import { replay } from '../checks/readers/replay.ts'
import { situations } from '../checks/readers/situations.ts'
import { listBundled } from '../support/bundled.ts'
import { simulateClock } from '../support/simulated-clock.ts'

simulateClock()

const recordings = readRecordings()
const ofAgents = Object.entries(situations).filter(([, { call }]) => !call.startsWith('check_vip_ping'))

test.each(ofAgents)(
  'an agent sends only keys of the schema, and loses no value: %s',
  async (title, { call }) => {
    const words = ['check_lvs_cluster', '--agent', '-t', '600', '--call', call]
    const { stdout } = await replay(words, recordings.get(title) ?? {})
    // The monitoring host knows whom it has asked.
    const { version: _, outputs, results: reports, view, ...rest } = JSON.parse(stdout)
    const withoutHost = ({ host: _, ...each }: { host: string }) => each
    expect(reports[0].check).toBe(call.split(' ')[0])
    expect(findOutput(JSON.stringify(outputs), splitWords(call))?.[2]).toContain(` ${reports[0].state} - `)
    expect(readAnswer(stdout)).toEqual({
      ...rest,
      reports: reports.map(withoutHost),
      view: withoutHost(view),
    })
  },
)

test('the results of an agent do not need zod', async () => {
  const first = ['plugins/check_lvs_cluster.ts', 'lib/cluster/run/gather.ts', 'lib/cluster/agent/answer.ts']
  const loaded = await listBundled(first, 'at the start')
  expect(loaded).toContain('lib/cluster/wire/write-answer.ts')
  expect(loaded.filter(file => file.includes('/zod/'))).toEqual([])
})
