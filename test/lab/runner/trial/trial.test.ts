import { expect, test } from 'vitest'
import { vips } from '../../topologies/lvs/network.ts'
import type { Console } from '../follow.ts'
import { recorded } from '../recorded.ts'
import { runTrial } from './trial.ts'

const addresses: string = Object.values(vips)
  .map(vip => `2: eth0    inet ${vip}/32\n`)
  .join('')

const healed: Console = {
  names: { all: ['d1', 'd2', 'r1', 'm'], directors: ['d1', 'd2'], monitor: 'm' },
  standIns: '',
  run: async host => ({ exitCode: 0, signal: null, stdout: host === 'd2' ? addresses : '', stderr: '' }),
  askClient: async () => undefined,
  askStatus: async () => recorded('reload'),
}

test.each<[string, Partial<Console>, RegExp]>([
  ['all is well', {}, /^fixed: survives a failover from d1/],
  ['the standby does not serve', { askAfterFailover: async () => 'timeout' }, /^failed: after a failover/],
  [
    'the fault remains',
    { askStatus: async () => recorded('tunnel-down'), maxRuns: 1 },
    /^failed: after the fix/,
  ],
])('a trial in which %s', async (_, console, expected) => {
  const { outcome, note } = await runTrial(recorded('tunnel-down'), { ...healed, ...console }, {})
  expect(`${outcome}: ${note}`).toMatch(expected)
})
