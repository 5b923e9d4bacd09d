import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { readingRules } from '../../../lib/checks/keepalived-config/file/rules.ts'
import { hostRules } from '../../../lib/checks/keepalived-config/host/rules.ts'
import { testRules } from '../../../lib/checks/keepalived-config/keepalived-test/rules.ts'
import { differenceRules, peerRules } from '../../../lib/checks/keepalived-config/pair/rules.ts'
import { configRules } from '../../../lib/checks/keepalived-config/rules.ts'
import { helperRules } from '../../../lib/checks/runtime/privileged-helper/rules.ts'
import { backupRules } from '../../../lib/checks/shared/backup/rules.ts'

const folder = fileURLToPath(new URL('../../../lib/host/keepalived-conf/rules', import.meta.url))

test('the check has the rules of every table, and no two rules have one name', async () => {
  const tables: Readonly<Record<string, unknown>>[] = [
    readingRules,
    hostRules,
    peerRules,
    differenceRules,
    backupRules,
    testRules,
    helperRules,
  ]
  for (const file of readdirSync(folder))
    tables.push(...(Object.values(await import(`${folder}/${file}`)) as typeof tables))
  const ids = tables.flatMap(table => Object.keys(table))
  expect(ids.length).toBeGreaterThan(100)
  expect(ids.toSorted()).toEqual([...new Set(ids)].toSorted())
  expect(Object.keys(configRules).toSorted()).toEqual(ids.toSorted())
})
