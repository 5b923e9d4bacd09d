import { expect, test } from 'vitest'
import { knowledge } from '../../lib/cluster/diagnose/rule-index.ts'
import { troubleKinds } from '../../lib/parsers/log/troubles.ts'
import { checks } from '../support/contract.ts'

const variants = new Set([
  'vip-failed:real-servers',
  'cannot-ask:own-network',
  ...troubleKinds.map(({ id }) => `log-errors:${id}`),
])
const exists = (id: string, among: typeof checks) =>
  among.some(({ rules }) => Object.hasOwn(rules, id.split(':')[0] ?? '')) &&
  (!id.includes(':') || variants.has(id))

test.each(Object.entries(knowledge))('the effects of %s name only rules that exist', (name, effects) => {
  const own = checks.filter(check => check.name === name)
  expect(effects.flatMap(({ causes }) => causes.filter(id => !exists(id, own)))).toEqual([])
  const explained = effects.flatMap(({ explain }) => explain.flatMap(({ rules }) => rules))
  expect(explained.filter(id => !exists(id, checks))).toEqual([])
})
