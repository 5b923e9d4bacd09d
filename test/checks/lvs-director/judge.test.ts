import { describe, expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-director/check.ts'
import { inspect } from '../../../lib/host/findings/action.ts'
import type { GlobalModel } from '../../../lib/host/keepalived-conf/model.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { judge, runScenario, type Scenario, savedScenarios, testScenarios } from '../../support/scenario.ts'
import { problemsOf } from '../../support/verdict.ts'
import {
  backup,
  changedLately,
  day,
  type Edit,
  known,
  logged,
  loggedRole,
  master,
  runningFor,
  runningIn,
  seen,
  withChanges,
  withFailedScript,
  withGap,
  withProblems,
  withSecond,
  withSetting,
} from './edits.ts'
import { remote } from './from-outside-problems.ts'
import { problemScenarios } from './problems.ts'
import { quietSituations } from './quiet.ts'

const well = (
  role: 'MASTER' | 'BACKUP',
  facts: unknown,
  argv = ['--role', role.toLowerCase()],
): Scenario => ({
  argv,
  facts,
  state: 'OK',
  names: [`VI_1 ${role}`],
})

test('--leader-script accepts its script on a standby, unless no host answers for the VIP', async () => {
  const stateOf = async (name: string, answerer: 'another host' | 'nobody') => {
    const facts = backup(loggedRole('FAULT', 720), withFailedScript(720, answerer))
    return (await judge(check, { argv: ['--leader-script', name], facts })).state
  }
  expect(await stateOf('chk_haproxy', 'another host')).toBe('OK')
  expect(await stateOf('chk_leader', 'another host')).toBe('WARNING')
  expect(await stateOf('chk_haproxy', 'nobody')).toBe('CRITICAL')
})

/** A director that should be MASTER, some seconds after the start of keepalived and of the host. */
function delayed(delays: GlobalModel['delays'], age: number, uptime = day): Scenario {
  const facts = backup(facts => {
    const expected = known(facts.expected)
    expected.delays = delays
    facts.uptime = success(uptime)
    runningIn(facts).parent.started = uptime - age
  })
  return { argv: ['--role', 'master'], facts, state: 'OK', names: ['VI_1'] }
}

testScenarios(check, import.meta.dirname, {
  'a MASTER': well('MASTER', master()),
  'a BACKUP': well('BACKUP', seen('well-backup')),
  'after the start of keepalived': well('BACKUP', seen('starting')),
  'after a reload': well('MASTER', seen('reloaded')),
  'after a real server was removed as planned': well('MASTER', seen('server-removed')),
  'after a failover': well('MASTER', seen('after-failover')),
  'after a failback': well('BACKUP', seen('after-failback-peer')),
  'while the other director is stopped': well('MASTER', seen('took-over')),
  'after the other director was killed': well('MASTER', seen('killed-peer')),
  'vrrp_startup_delay: no instance is MASTER yet': delayed({ startup: 60 }, 20),
  'vrrp_startup_delay: the election after it': delayed({ startup: 15 }, 20),
  'vrrp_delay_after_boot: the host has just started': delayed({ afterBoot: 90 }, 20, 30),
  'vrrp_startup_delay is over': {
    ...delayed({ startup: 5 }, 20),
    state: 'WARNING',
    rules: ['role-unexpected'],
  },
  'vrrp_delay_after_boot: only keepalived was restarted': {
    ...delayed({ afterBoot: 90 }, 20, 9 * day),
    state: 'WARNING',
    rules: ['role-unexpected'],
  },
  'two instances': {
    argv: ['--role', 'VI_1=master', '--role', 'backup'],
    facts: master(withSecond()),
    state: 'OK',
    names: ['VI_1 MASTER', 'VI_2 BACKUP'],
  },
  'nine instances': {
    facts: master(...Array.from({ length: 8 }, (_, at) => withSecond({ name: `VI_${at + 2}` }))),
    state: 'OK',
    names: ['1 instance MASTER', '8 instances BACKUP'],
  },
  'an instance without VIPs': {
    argv: ['--role', 'backup'],
    facts: master(loggedRole('BACKUP', 60), facts => {
      for (const each of facts.expected.ok ? facts.expected.value.instances : []) each.vips = []
    }),
    state: 'OK',
    names: ['VI_1 BACKUP'],
  },
  'host check that needs no connection': {
    argv: ['-H', '192.0.2.11', '--ping-first'],
    facts: remote({ connection: undefined }).facts,
    state: 'OK',
    names: ['192.0.2.11', '0.09 ms'],
  },
  'host check with -H': { ...remote(), state: 'OK', names: ['192.0.2.11', '0.09 ms', 'port 22'] },
  ...problemScenarios,
  ...savedScenarios(check),
})

test.each<[string, Edit, RegExp, number]>([
  [
    'a log that begins late',
    facts => logged({ completeSince: facts.now - 300_000 })(facts),
    /not checked: .* begins/,
    5,
  ],
  ['a gap before --since', withGap(3_000), /not checked: .* 2 lines/, 15],
])('%s is OK, but only for the time that it covers', async (_, edit, remark, minutes) => {
  const finding = await judge(check, { facts: master(runningFor(day), edit) })
  const texts = finding.children.map(({ text }) => text).join('\n')
  expect(finding.state).toBe('OK')
  expect(texts).toMatch(remark)
  expect(texts.match(/within \d+ min/g)).toEqual(Array(2).fill(`within ${minutes} min`))
})

test('a log that nobody writes: nothing is said about the errors in it', async () => {
  const silence = {
    cause: 'full' as const,
    text: 'the file system of /var/log is full',
    hint: [inspect('Find out what fills it', 'df -h /var/log')],
  }
  const { finding, perfdata } = await runScenario(check, { facts: master(logged({ silence })) })
  const texts = finding.children.map(({ text }) => text).join('\n')
  expect(texts).toContain('/var/log is full')
  expect(texts).not.toMatch(/no errors|changed its role/)
  expect(perfdata).toContain('transitions=U')
})

describe('no problem', () => {
  test.each(Object.entries(quietSituations))('%s', async (_, facts) => {
    expect(problemsOf(await judge(check, { facts }))).toEqual([])
  })

  test.each([
    ['--errors-warning', '5', master(withProblems({ state: 'critical', count: 4 }))],
    ['--transitions-warning', '6', master(withChanges(5))],
    ['--conntrack-warning', '90', master(withSetting('conntrackCount', 3300))],
    ['--loaded-within', '1h', master(...changedLately)],
  ])('with %s %s', async (option, value, facts) => {
    expect(problemsOf(await judge(check, { facts }))).toHaveLength(1)
    expect(problemsOf(await judge(check, { argv: [option, value], facts }))).toEqual([])
  })
})

test('if the log begins after the start of keepalived, -v does not claim that tracked scripts succeed', async () => {
  const tracking: Edit = facts => {
    for (const each of known(facts.expected).instances) each.scripts = ['chk_haproxy']
  }
  const detailsOf = async (...edits: Edit[]) =>
    (await judge(check, { facts: master(...edits) })).details.join()
  expect(await detailsOf(runningFor(day), tracking, logged())).toContain('chk_haproxy')
  expect(await detailsOf(runningFor(60), tracking, logged())).not.toContain('chk_haproxy')
})

describe('performance data', () => {
  const valuesOf = async (scenario: Pick<Scenario, 'argv' | 'facts'>) =>
    new Map(metricsOf(await judge(check, scenario)).map(({ label, value }) => [label, value]))
  const labels = ['vips', 'vips_bound', 'conns', 'inpkts', 'outpkts', 'inbytes', 'outbytes']

  test('of a MASTER', async () => {
    expect([...(await valuesOf({ facts: master() })).keys()]).toEqual([...labels, 'conntrack'])
  })
  test('without connection tracking in the kernel', async () => {
    const facts = master(facts => {
      facts.settings = {}
    })
    expect([...(await valuesOf({ facts })).keys()]).toEqual(labels)
  })
  test('with a log', async () => {
    const facts = master(withChanges(5), withProblems({ count: 4 }), withProblems({}), facts => {
      facts.settings.conntrackCount = success(1024)
    })
    const values = await valuesOf({ facts })
    expect([...values.keys()]).toEqual([...labels, 'log_errors', 'conntrack', 'transitions'])
    expect([...values.values()].slice(-3)).toEqual([5, 25, 5])
  })
  const remoteScenarios = Object.entries(problemScenarios).filter(([, { argv }]) => argv?.[0] === '-H')
  test.each(remoteScenarios)('with -H: %s', async (_, scenario) => {
    expect([...(await valuesOf(scenario)).keys()]).toEqual(['rta', 'pl', 'connect'])
  })
})
