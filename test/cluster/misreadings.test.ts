import { expect, test } from 'vitest'
import type { SentProblem } from '../../lib/cluster/wire/report.ts'
import { diagnose } from './diagnose.ts'
import { healthy, reportOf, withReports } from './support.ts'

const check = 'check_keepalived_config'
const mistake = (host: string, rule: string, more: Partial<SentProblem>) =>
  reportOf({ host, check }, rule, rule, more)
const difference = (rule: string, more: Partial<SentProblem>) => ({
  ...mistake('d1', rule, more),
  peer: 'd2',
})

const web = { about: { services: ['TCP 192.0.2.10:80'] }, state: 'WARNING' } as const
const other = { about: { services: ['TCP 192.0.2.10:8080'] }, state: 'WARNING' } as const
const instance = { instances: ['VI_WEB'], vips: ['192.0.2.10'] }
const typo = (host: string, more: Partial<SentProblem> = web) => mistake(host, 'unknown-keyword', more)
const setting = difference('pair-setting', web)
const lostOnD1 = difference('pair-real-server', { ...web, values: { missingFrom: 'own' } })

test.each([
  ['a typo in the block', [typo('d1'), setting], 1],
  ['a typo in the block of the other director', [typo('d2'), setting], 1],
  ['a lost brace where the server is missing', [mistake('d1', 'missing-brace', {}), lostOnD1], 1],
  ['a lost brace where the server is there', [mistake('d2', 'missing-brace', {}), lostOnD1], 2],
  ['the same typo on both directors', [typo('d1'), typo('d2'), setting], 2],
  ['a typo in another virtual server', [typo('d1', other), setting], 2],
  ['a typo in the instance of the VIP', [typo('d1', { ...web, about: instance }), setting], 2],
  ['a typo in global_defs', [typo('d1', { ...web, about: {} }), setting], 2],
  [
    'a typo that is less severe',
    [typo('d1', { ...web, about: instance }), difference('pair-vrid', { about: instance })],
    2,
  ],
])('a difference between the directors and %s', (_, reports, faults) => {
  const { causes } = diagnose(withReports(healthy, ...reports))
  expect(causes).toHaveLength(faults)
  expect(causes.map(({ cause }) => cause.rule)).toContain(reports[0]?.problems[0]?.rule)
})
