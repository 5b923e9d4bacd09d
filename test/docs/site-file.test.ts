import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { validatePlan } from '../../lib/cluster/commands/objects/validate-plan.ts'
import { type BySystem, systems } from '../../lib/host/system/systems.ts'
import { checks, pair, planOf, siteOf } from '../support/plan.ts'

const read = (name: string): string => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8')

test('the examples in docs/site-file.md are valid for the cluster of the lab', () => {
  const yaml: string =
    read('site-file')
      .match(/(?<=^```yaml\n)[^`]+/gm)
      ?.join('') ?? ''
  const plan = planOf(pair, yaml)
  expect(() => validatePlan(plan, siteOf(yaml), checks)).not.toThrow()
  expect(plan.hosts.map(({ name }) => name)).toEqual(expect.arrayContaining(['web1', 'mail']))
})

test.each<[string, BySystem]>([
  ['installer', ({ installer }) => installer],
  ['plugin directory', ({ plugins }) => plugins],
  ['package and unit of NRPE', ({ nrpe }) => nrpe.unit],
  ['directory of NRPE', ({ nrpe }) => nrpe.folder],
  ['user of NRPE', ({ nrpe }) => nrpe.user],
  ['package of check_nrpe', ({ packages }) => packages.check_nrpe],
  ['package and unit of Nagios', ({ nagios }) => nagios.unit],
  ['directory for objects of Nagios', ({ nagios }) => nagios.folder],
])('the table of systems has the %s of the program', (title, pick) => {
  expect(read('install')).toContain(
    `| ${title} | \`${pick(systems.debian)}\` | \`${pick(systems.redhat)}\` |`,
  )
})
