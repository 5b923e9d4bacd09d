import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { deflateSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { addOccurrences } from '../../lib/cluster/migrate/occurrences.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { judgeFailover } from '../../lib/cluster/report/failover-check.ts'
import { readBootAnswer } from '../../lib/cluster/wire/boot.ts'
import { unpackHandover } from '../../lib/cluster/wire/handover-content.ts'
import { explainRefusal, readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { healthy } from '../cluster/support.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { siteOf } from '../support/plan.ts'

test.each([
  ['', 'ssh'],
  ['transport: nrpe', 'nrpe'],
])('a site file with the option ssh of check_lvs_cluster and %j uses %s', (line, transport) => {
  expect(siteOf(`${line}\noptions: { check_lvs_cluster: { ssh: true } }`).transport).toBe(transport)
})

test('a site file with the former id of a rule sets the state of that rule, and only in its check', () => {
  const { options } = siteOf(`options:
  check_keepalived_config: { state: "backup-age=ok,instance-fault=warning" }
  check_vip_conflict: { state: [interface-down=ok] }
  check_lvs_director: { state: interface-down=ok }`)
  expect(
    Object.values(options)
      .map(({ state }) => `${state}`)
      .sort(),
  ).toEqual(['backup-age=ok,ipvlan-without-source=warning', 'interface-down=ok', 'no-link-to-vip=ok'])
})

test('the response of an agent of 0.14.0 keeps its commands and the subjects of its gaps', () => {
  const command = 'echo ip_vs > /etc/modules-load.d/ip_vs.conf'
  const actions = [{ kind: 'fix', text: 'Load it', terminalCommand: command }]
  const report = {
    check: 'check_lvs_director',
    target: '',
    state: 'CRITICAL',
    problems: [{ rule: 'ip-vs-missing', state: 'CRITICAL', text: 'x', mentions: [], actions }],
    metrics: [],
    unchecked: [
      { kind: 'firewall', subject: 'the packet filter', title: 'the firewall', reason: 'x', actions: [] },
    ],
  }
  const read = readAnswer(JSON.stringify({ version: '0.14.0', began: 1, ended: 2, reports: [report] }))
  expect(read?.reports).toMatchObject([
    { problems: [{ actions: [{ command }] }], unchecked: [{ subject: 'the firewall' }] },
  ])
})

test('its response about the next boot keeps the facts about the firewall', () => {
  const [module, filter] = [
    { kind: 'module', name: 'ip_vs', effect: 'restored' },
    { kind: 'filter', name: 'TCP 80', effect: 'lost' },
  ]
  const sent = { boot: 1, facts: [module], filter: [filter], gaps: [], hasSystemd: true, entries: [] }
  expect(readBootAnswer(JSON.stringify(sent))).toMatchObject({ value: { facts: [module, filter] } })
})

test('a response of a later format is refused, with the next step', () => {
  const sent = JSON.stringify({ format: 3, began: 1, ended: 2, reports: [] })
  expect(readAnswer(sent)).toBeUndefined()
  expect(explainRefusal(sent)).toMatchObject({
    text: 'its answer has the unknown format 3',
    hint: [{ text: expect.stringContaining('on the monitoring host') }],
  })
})

/** Opens a snapshot of format 1 with these reports. */
function openWith(reports: readonly object[]) {
  return openSnapshot(JSON.stringify({ format: 1, version: '0.11.0', look: { ...healthy, reports } }))
}

test('a saved problem of an agent of 0.2.0 keeps its subjects and its steps', () => {
  const problem = {
    rule: 'virtual-server-missing',
    state: 'CRITICAL',
    text: '192.0.2.10:8080 TCP is missing',
    mentions: ['192.0.2.10 8080', '198.51.100.7'],
    hint: 'Reload keepalived. On the other director, run: ipvsadm -Ln',
  }
  const report = { host: 'd1', check: 'check_ipvs_drift', target: '', state: 'CRITICAL', metrics: [] }
  expect(makeCluster(openWith([{ ...report, problems: [problem] }])).problems).toContainEqual(
    expect.objectContaining({
      about: { vips: ['192.0.2.10'], services: ['TCP 192.0.2.10:8080'], realServers: [] },
      clients: 'all fail',
      actions: [expect.objectContaining({ kind: 'fix' }), expect.objectContaining({ isElsewhere: true })],
    }),
  )
})

test.each([
  [{ kind: 'firewall', subject: 'other words' }, 'UNKNOWN'],
  [{ subject: 'a part of the packet filter' }, 'UNKNOWN'],
  [{ subject: 'traffic control' }, 'UNKNOWN'],
  [{ subject: 'the routes' }, 'OK'],
  [{ subject: 'changes since earlier runs' }, 'OK'],
  [{ kind: 'other', subject: 'the pool image-filter' }, 'OK'],
])('with the saved gap %j, a failover is %s', (topic, state) => {
  const unchecked = [{ ...topic, reason: 'permission denied', actions: [] }]
  const reports = healthy.reports.map(each =>
    each.check === 'check_lvs_director' ? { ...each, unchecked } : each,
  )
  expect(judgeFailover(makeCluster(openWith(reports))).state).toBe(state)
})

test('a node with 0.14.0 hands its occurrences over', () => {
  const problem = { kind: 'unused page', subject: 'harm 5b83439c 404', first: 1, last: 2 }
  const packed = deflateSync(JSON.stringify({ sightings: [problem], answers: [], usedPools: [] }))
  expect(unpackHandover(packed.toString('base64url')).occurrences).toEqual([
    { ...problem, subject: 'impact 5b83439c 404' },
  ])
})

test('only the migrations and the undo of old setups name a release', () => {
  const root = join(import.meta.dirname, '../../lib')
  const release = /(?<![\d.])0\.(?:[12]|1\d)\.0(?![.\d/])/
  const naming = globSync('**/*.ts', { cwd: root, exclude: ['**/node_modules', '**/migrate{,.ts}'] }).filter(
    path => release.test(readFileSync(join(root, path), 'utf8')),
  )
  expect(naming.toSorted()).toEqual(
    ['host-start', 'undo-steps'].map(name => `cluster/commands/ssh/${name}.ts`),
  )
})

test('the outages in a snapshot of 0.12.0 become occurrences', () => {
  const snapshot = { ended: 9_000, outages: [{ service: '192.0.2.10:80', seconds: 4 }] }
  addOccurrences(snapshot)
  const outage = { kind: 'outage', subject: '192.0.2.10:80', first: 5_000, last: 5_000 }
  expect(snapshot).toEqual({ ended: 9_000, occurrences: { list: [outage], hasThisRun: true } })
})
