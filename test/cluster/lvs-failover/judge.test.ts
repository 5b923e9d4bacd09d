import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { check } from '../../../lib/cluster/checks/lvs-failover.ts'
import { failoverRules } from '../../../lib/cluster/rules/failover.ts'
import type { SimulatedIpvsState } from '../../../lib/host/simulation/kernel.ts'
import { judge, type Scenario, testScenarios } from '../../support/scenario.ts'
import { reportOf } from '../support.ts'
import {
  balancing,
  type Director,
  deafTrio,
  instance,
  pair,
  probesOf,
  script,
  siteFile,
  stopped,
  synced,
  tracking,
  vip,
} from './cluster.ts'

const on = (directors: readonly Director[], site = '', ...argv: readonly string[]) => ({
  argv: ['--site', siteFile, '-t', '600', ...argv],
  probes: probesOf(directors, site),
})
const expecting =
  (state: Scenario['state']) =>
  (
    directors: readonly Director[],
    rules: string | readonly string[],
    ...names: readonly string[]
  ): Scenario => ({
    ...on(directors),
    state,
    rules: [rules].flat(),
    names,
  })
const [warning, advice, unknown] = [expecting('WARNING'), expecting('OK'), expecting('UNKNOWN')]

const [web1, web2] = ['192.0.2.21', '192.0.2.22']
const program = `services: { "${vip}:80": { check: tcp } }`
const settings = (all: SimulatedIpvsState['settings']) => ({ view: { kernel: { settings: all } } })
const api = (priority: number, lines = '') =>
  instance(priority, lines, { name: 'API', id: 52, address: '192.0.2.11' })
const track = 'track_script {\nchk_haproxy\n}'
const gateway = (priority: number) =>
  instance(priority, '', { name: 'GATEWAY', id: 52, address: '192.0.2.20' }).replace('eth0', 'eth1')
const unready = reportOf(
  { host: '', check: 'check_lvs_director' },
  'ip-forward-off',
  'net.ipv4.ip_forward is 0',
  {
    state: 'WARNING',
  },
)

const findsItself = reportOf(
  { host: '', check: 'check_keepalived_config' },
  'script-finds-itself',
  'it finds itself',
  {
    state: 'WARNING',
    values: { script: '/usr/bin/true' },
  },
)

testScenarios(check, import.meta.dirname, {
  'a healthy pair': { ...on(pair(tracking(-60))), state: 'OK', names: ['each of 6 single failures'] },
  'a healthy pair with real servers': { ...on(pair(balancing())), state: 'OK' },
  'a weight that is too small': {
    ...warning(pair(tracking(-20)), 'vip-would-stay', 'chk_haproxy fails on lvs1', vip, '130'),
    hints: ['-60', 'lvs1:'],
  },
  'the same weight is too small on both directors': warning(
    [
      { config: script('chk_haproxy', 'weight -20') + instance(150, track) + api(100, track) },
      { config: script('chk_haproxy', 'weight -20') + instance(100, track) + api(150, track) },
    ].map((each, at) => ({ ...each, masterOf: [at === 0 ? 'WEB' : 'API'] })),
    'vip-would-stay',
    '1 more failure',
  ),
  'nopreempt with a weight': warning(pair(tracking(-60, 'nopreempt')), 'vip-would-stay', 'nopreempt'),
  'a preference in the site file': { ...on(pair(tracking(-20)), 'preferences: [chk_haproxy]'), state: 'OK' },
  'a preference on the command line': {
    ...on(pair(tracking(-20)), '', '--preference', 'chk_haproxy'),
    state: 'OK',
  },
  'a mistyped preference': {
    ...on(pair(tracking(-20)), '', '--preference', 'chk_haprox'),
    state: 'UNKNOWN',
    rules: ['cluster-unreadable'],
    names: ['did you mean chk_haproxy?'],
  },
  'a long preempt_delay': warning(pair(tracking(-60, 'preempt_delay 300')), 'failover-slow', 'preempt_delay'),
  'the second director does not hear the third': warning(deafTrio, 'vip-would-split', 'lvs2 and lvs3'),
  'a stopped standby spoils three failures': warning(
    pair(tracking(-60), {}, stopped),
    'vip-would-vanish',
    '2 more failures',
    'not running on lvs2',
  ),
  'a standby in maintenance': {
    ...on(pair(tracking(-60), {}, stopped), '', '--planned', 'lvs2'),
    state: 'OK',
  },
  'a silent standby in a downtime': {
    ...on(pair(tracking(-60), {}, { isSilent: true }), '', '--downtimes', '0,1 lvs1,lvs2'),
    state: 'OK',
  },
  'a failover risk lasts during maintenance': {
    ...on(pair(tracking(-20), {}, stopped), '', '--planned', 'lvs2'),
    state: 'WARNING',
    rules: ['vip-would-stay'],
    hints: ['-60'],
  },
  'a real server in maintenance': {
    ...on(
      pair(balancing(), { weights: { [web2]: null } }, { weights: { [web2]: null } }),
      '',
      '--planned',
      'web2',
    ),
    state: 'OK',
  },
  'a real server in maintenance does not excuse a stopped standby': {
    ...on(pair(balancing(), { weights: { [web2]: null } }, stopped), '', '--planned', 'web2'),
    state: 'WARNING',
    rules: ['vip-would-vanish'],
  },
  'a silent standby': unknown(pair(tracking(-60), {}, { isSilent: true }), 'cannot-predict', 'lvs2'),
  'a script that finds itself': warning(
    pair(tracking(-60), { reports: [findsItself] }),
    'vip-would-stay',
    'finds itself',
  ),
  'a program that nothing tracks': {
    ...on(pair(instance), program),
    state: 'OK',
    rules: ['service-untracked'],
  },
  'a standby that does not forward': warning(
    pair(balancing({ method: 'NAT' }), {}, { reports: [unready] }),
    'service-would-fail',
    'ip_forward',
  ),
  'a standby with an empty table': warning(
    pair(balancing(), {}, { view: { table: [] } }),
    'service-would-be-missing',
  ),
  'a standby without a table': unknown(
    pair(balancing(), {}, { view: { table: undefined } }),
    'table-unknown',
  ),
  'a standby that lacks a real server': warning(
    pair(balancing(), {}, { weights: { [web2]: null } }),
    'fewer-servers-would-remain',
    'web2',
  ),
  'a real server that only the active director drains': warning(
    pair(balancing({ servers: 3 }), { weights: { [web2]: 0 } }),
    'drained-server-would-be-used',
  ),
  'one of two real servers is gone': warning(
    pair(balancing(), { weights: { [web2]: null } }, { weights: { [web2]: null } }),
    'no-server-would-remain',
    'web1 dies',
  ),
  'a service with one real server': advice(pair(balancing({ servers: 1 })), 'no-server-would-remain'),
  'a quorum that needs all real servers': warning(
    pair(balancing({ lines: 'quorum 2\nsorry_server 192.0.2.29 80' })),
    'sorry-server-would-answer',
    '1 more failure',
  ),
  'the same without a sorry server': warning(pair(balancing({ lines: 'quorum 2' })), 'quorum-would-be-lost'),
  'real servers without health checks': warning(pair(balancing({ each: '' })), 'failure-would-go-unnoticed'),
  'sh with inhibit_on_failure': warning(
    pair(balancing({ scheduler: 'sh', lines: 'inhibit_on_failure' })),
    'clients-would-be-refused',
  ),
  'persistence with inhibit_on_failure': warning(
    pair(
      balancing({ lines: 'inhibit_on_failure\npersistence_timeout 300' }),
      settings({ expire_quiescent_template: 0 }),
    ),
    'clients-would-stay',
  ),
  'NAT without a sync group': warning(
    pair(
      priority =>
        balancing({ method: 'NAT' })(priority).replace(`${vip}/24`, `${vip}/32`) + gateway(priority),
    ),
    'gateway-would-part',
  ),
  'ha_suspend and a dead real server': warning(
    pair(balancing({ servers: 3, lines: 'ha_suspend' }), { weights: { [web1]: null } }),
    'dead-server-would-be-used',
  ),
  'ha_suspend and alpha': warning(
    pair(balancing({ lines: 'ha_suspend\nalpha' }), {}, { weights: { [web1]: null, [web2]: null } }),
    'servers-would-come-late',
  ),
  'a sync daemon whose copies do not arrive': warning(synced(20, 0), 'sync-would-not-help'),
  'a sync daemon that works': { ...on(synced(20, 20)), state: 'OK' },
  'a site file that does not exist': {
    argv: ['--site', '/etc/none.yaml'],
    probes: probesOf([]),
    state: 'UNKNOWN',
    rules: ['cluster-unreadable'],
  },
})

test('the performance data count failover risks and failures', async () => {
  const { metrics } = await judge(check, on(pair(tracking(-60), {}, stopped)))
  expect(Object.fromEntries(metrics.map(({ label, value }) => [label, value]))).toEqual({
    weaknesses: 1,
    failures: 4,
    unsafe: 3,
    unknown: 0,
  })
})

test('a source that the standby has not read is not checked, although it has reported its roles', async () => {
  const unread = reportOf(
    { host: '', check: 'check_lvs_director' },
    'log-unreadable',
    'cannot read the log',
    {
      state: 'UNKNOWN',
    },
  )
  const unchecked = [{ subject: 'traffic control', reason: 'tc has failed', actions: [] }]
  const result = await judge(check, on(pair(tracking(-60), {}, { reports: [{ ...unread, unchecked }] })))
  expect(result.unchecked).toMatchObject([
    { subject: 'the services behind the VIPs' },
    {
      subject: 'a part of check_lvs_director on lvs2',
      reason: expect.stringContaining('cannot read the log'),
    },
    { subject: 'traffic control on lvs2', reason: 'tc has failed' },
  ])
})

test('each concern of a failure has a rule, and each rule a concern', () => {
  const folder = join(import.meta.dirname, '../../../lib/cluster/predict')
  const files = new Set([join(folder, 'failures.ts')])
  const ids = new Set<string>()
  for (const file of files) {
    const text = readFileSync(file, 'utf8')
    for (const [line] of text.matchAll(/\brule:\s.*/g))
      for (const [, id = ''] of line.matchAll(/'([a-z]+(?:-[a-z]+)+)'/g)) ids.add(id)
    for (const [, path = ''] of text.matchAll(/from '(\..*)'/g)) {
      const next = join(dirname(file), path)
      if (next.startsWith(folder) && !next.includes('/stop/')) files.add(next)
    }
  }
  const ofPlannedWork = ['connections-would-break', 'connections-may-break', 'connections-unknown']
  expect([...ids, 'cluster-unreadable'].filter(id => !ofPlannedWork.includes(id)).sort()).toEqual(
    Object.keys(failoverRules).sort(),
  )
})

test('the health check that it advises fits the protocol', async () => {
  const udp = pair(priority => balancing({ each: '' })(priority).replace('protocol TCP', 'protocol UDP'))
  const text: string = JSON.stringify(await judge(check, warning(udp, 'failure-would-go-unnoticed')))
  expect(text).toContain('UDP_CHECK')
  expect(text).not.toContain('TCP_CHECK')
})

test('the summary does not count the only failure', async () => {
  const text: string = JSON.stringify(await judge(check, advice([{ config: 'global_defs {\n}\n' }], [])))
  expect(text).toContain('after the only single failure')
})
