import { expect, test } from 'vitest'
import { keepVips } from '../../lib/checks/advice/persistent-fixes.ts'
import type { RuleId } from '../../lib/cluster/rules/findings.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { addLastingSteps, fix, rollOut, runCommand } from '../../lib/host/findings/action.ts'
import { pairRecordings } from '../lab/runner/recorded.ts'
import { diagnose, explainAll } from './diagnose.ts'
import { section } from './settings/support.ts'
import { healthy, recorded, reportOf, withReports } from './support.ts'

const listSteps = (snapshot: Snapshot) =>
  explainAll(snapshot)[0]?.steps.map(({ label, text }) => `${label}: ${text}`)

function reportLost(host: string, vip: string) {
  const actions = [...addLastingSteps([keepVips(runCommand(`add ${vip}`))])]
  const report = reportOf({ host, check: 'check_lvs_realserver' }, 'vip-not-bound', 'lost', { actions })
  return { ...report, target: vip }
}

test('each host gets the fixes of all its findings', () => {
  const lost = [reportLost('r1', 'a'), reportLost('r1', 'b'), reportLost('r2', 'b'), reportLost('r3', 'b')]
  const keep = expect.stringMatching(/^to keep it: /)
  expect(listSteps(withReports(healthy, ...lost))).toEqual([
    'fix it on r1: add a; add b',
    keep,
    'fix it on r2 and r3: add b',
    keep,
  ])
})

test('a corrected file must be loaded', () => {
  expect(listSteps(recorded('pair-vrid'))?.at(-1)).toMatch(
    /^then: .* d1 and d2: systemctl reload keepalived$/,
  )
})

test('the order for a value on which the directors must agree replaces the reload of both', () => {
  const reports = ['d1', 'd2'].map(host =>
    reportOf({ host, check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
      state: 'WARNING',
      actions: [fix('Did you mean advert_int?'), rollOut],
    }),
  )
  expect(listSteps(withReports(healthy, ...reports))).toEqual([
    `fix it on d1 and d2: Did you mean advert_int? ${rollOut.text}`,
  ])
})

test('directors that disagree already need no order', () => {
  const typo = reportOf({ host: 'd2', check: 'check_keepalived_config' }, 'missing-brace', 'a lost brace', {
    actions: [fix('Add }'), rollOut],
  })
  const steps = explainAll(withReports(recorded('split-brain'), typo)).flatMap(each => each.steps)
  expect(steps.map(({ text }) => text)).toContain('Add }')
  expect(steps.filter(({ isRollout }) => isRollout)).toEqual([])
})

test('a split brain that has ended does not remove the order', () => {
  const about = { vips: ['192.0.2.10'] }
  const logged = reportOf({ host: 'd1', check: 'check_lvs_director' }, 'log-errors', 'two masters', {
    state: 'WARNING',
    variant: 'two-masters',
    about,
  })
  const password = reportOf({ host: 'd2', check: 'check_keepalived_config' }, 'unknown-keyword', 'a typo', {
    state: 'WARNING',
    about,
    actions: [fix('Did you mean auth_pass?'), rollOut],
  })
  const steps = explainAll(withReports(healthy, logged, password)).flatMap(each => each.steps)
  expect(steps.map(({ text }) => text)).toContain(`Did you mean auth_pass? ${rollOut.text}`)
})

test('a standby whose service listens on another address gets no advice about ip_nonlocal_bind', () => {
  const snapshot = pairRecordings.open('nonlocal-bind')
  const settings = [section('sysctl', { 'net.ipv4.ip_nonlocal_bind': '0' })]
  const views = snapshot.views.map(view => ({ ...view, settings }))
  const adviseOn = (values: { reason: RuleId; listensOn?: string }) => {
    const report = reportOf({ host: 'd2', check: 'check_lvs_realserver' }, 'standby-unready', 'closed', {
      state: 'WARNING',
      about: { services: ['TCP 192.0.2.10:80'] },
      values: { role: 'standby', ...values },
      actions: [fix('Correct the service')],
    })
    return listSteps(withReports({ ...snapshot, views }, report))
  }
  expect(adviseOn({ reason: 'service-down' })?.[0]).toContain('ip_nonlocal_bind')
  expect(adviseOn({ reason: 'service-not-on-vip', listensOn: '127.0.0.1' })).toEqual([
    'fix it on d2: Correct the service',
  ])
})

test('the rule that keepalived writes for strict mode is not a fault of its own', () => {
  const about = { vips: ['192.0.2.10'] }
  const strict = reportOf({ host: 'd1', check: 'check_keepalived_config' }, 'vip-not-reachable', 'strict', {
    about,
    actions: [fix('Remove it')],
  })
  const drop = reportOf({ host: 'd1', check: 'check_lvs_director' }, 'firewall-refuses', 'drop', {
    about,
    variant: 'keepalived',
  })
  const { causes } = diagnose(withReports(healthy, strict, drop))
  expect(causes.map(({ cause }) => cause.rule)).toEqual(['vip-not-reachable'])
})
