import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { handlerTables } from '../lib/cluster/model/evaluate/handler-index.ts'
import { tables } from '../lib/cluster/rules/findings.ts'
import { listRuleIdUses } from './support/rule-ids.ts'

const root: string = fileURLToPath(new URL('..', import.meta.url))
const read = (file: string): string => readFileSync(join(root, file), 'utf8')

/** How often the cluster package may test for a rule by its id. Lower it when the count falls, and never raise it. */
const maxUses: number = 95

/** The ids of predictions are only a type. */
const concernIds: string[] =
  /type ConcernId =.*?\n\n/s.exec(read('lib/cluster/rules/concerns.ts'))?.[0].match(/(?<=')[a-z-]+/g) ?? []
const ids = new Set([...Object.values(tables).flatMap(Object.keys), ...concernIds])

test.each([
  ["if (rule === 'service-down') stop()", ['service-down']],
  ["const isOther = 'vip-would-be-removed' !== concern.rule", ['vip-would-be-removed']],
  ["switch (problem.rule) { case 'flapping': case 'split-brain': stop() }", ['flapping', 'split-brain']],
  ["const known = new Set(['no-answer', 'status'])", ['no-answer', 'status']],
  ["const effects = ['commits-hang:replica']", ['commits-hang']],
  ["rules.has('no-back-end')", ['no-back-end']],
  ['/^(?:no-reply|unreachable)$/.test(id)', ['no-reply', 'unreachable']],
  ["values.reason === 'slow'", ['slow']],
  ["clients === 'slow'", []],
  ["// rule === 'service-down'", []],
  ["report('service-down', text)", []],
  ["const rules = { 'host-down': { explains: ['no-reply'] } } as const satisfies Rules", []],
])('%s names the rules %j', (source, expected) => {
  expect(listRuleIdUses(source, ids).map(({ id }) => id)).toEqual(expected)
})

test('the cluster package rarely tests for a rule by its id', () => {
  const exclude: string[] = ['**/node_modules', 'lib/cluster/migrate']
  const counts = globSync('lib/cluster/**/*.ts', { cwd: root, exclude })
    .map(file => ({ file, count: listRuleIdUses(read(file), ids).length }))
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.count - one.count)
  const total: number = counts.reduce((sum, { count }) => sum + count, 0)
  const message: string = [
    'Put the knowledge beside the rule, as a field or a trait. The uses of rule ids are in:',
    ...counts.map(({ file, count }) => `${count} ${file}`),
  ].join('\n')
  expect(total, message).toBeLessThanOrEqual(maxUses)
  expect(total, 'Lower maxUses to the new count').toBe(maxUses)
})

test('no rule has handlers in two topics, because one would replace the other', () => {
  const handled: string[] = handlerTables.flatMap(Object.keys)
  expect(handled).toEqual([...new Set(handled)])
})
