import { expect, test } from 'vitest'
import { stateOf } from '../../../../lib/cluster/predict/prediction.ts'
import { predictRestart } from '../../../../lib/cluster/predict/restart.ts'
import { key, makePair, virtualServer as writeServer } from '../../predict/services/pair.ts'
import { fromFiles, instance, pair, virtualServer } from './support.ts'

const service = virtualServer(['192.0.2.21', '192.0.2.22'])
const healthy = pair(priority => instance({ priority }) + service)
const withBareStandby = (lines = '') =>
  pair((priority, name) => instance({ priority, lines }) + (name === 'lvs1' ? service : ''))

test.for([
  [
    'the MASTER',
    healthy,
    'lvs1',
    /^safe: if you restart lvs1, .* moves to lvs2.*; after the start, .* moves to lvs1/,
  ],
  ['the standby', healthy, 'lvs2', /^safe: if you restart lvs2, no VIP moves [(]/],
  [
    'the only director',
    { 'lvs1.conf': healthy['lvs1.conf'] },
    'lvs1',
    /^degraded: .* no answer for up to 5.\d s/,
  ],
  ['a useless standby that returns the VIP', withBareStandby(), 'lvs1', /^degraded: .* refused for up to/],
  ['one that keeps it', withBareStandby('nopreempt'), 'lvs1', /^not safe: .* are refused\n/],
  ['one that keeps it for long', withBareStandby('preempt_delay 300'), 'lvs1', /^not safe/],
] as const)('--restart: %s', async ([, files, host, expected]) => {
  expect((await fromFiles(files, '--restart', host)).stdout).toMatch(expected)
})

test('a start loses a virtual server whose scheduler does not load', () => {
  const config = writeServer('lb_algo twos')
  const table = [{ key, scheduler: 'rr', servers: [['192.0.2.21', 80, 'DR', 1, 0] as const] }]
  expect(stateOf(predictRestart(makePair(config), 'lvs2'))).toBe('OK')
  expect(predictRestart(makePair(config, {}, { also: { table } }), 'lvs2').concerns).toMatchObject([
    { state: 'UNKNOWN', actions: [{ command: 'modprobe ip_vs_twos' }, {}] },
  ])
})

test.for([
  ['--stop', 'lvs1'],
  ['--stop', '192.0.2.21'],
  ['--restart', 'lvs1'],
])('the steps of %s %s begin with the downtime', async words => {
  expect((await fromFiles(healthy, ...words)).stdout).toMatch(
    /^1\. +unknown +Schedule a downtime for the host /m,
  )
})

test('--re stays ambiguous, and --restart excludes other questions', async () => {
  expect((await fromFiles(healthy, '--re', 'lvs1')).stdout).toContain('ambiguous')
  expect((await fromFiles(healthy, '--stop', 'lvs1', '--restart', 'lvs2')).stdout).toContain(
    'use only one of',
  )
})
