import { expect, test } from 'vitest'
import { readBootAnswer } from '../../lib/cluster/wire/boot.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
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
