import { expect, test } from 'vitest'
import { explain } from '../../lib/cluster/commands/explain/explain.ts'
import { state } from '../../lib/plugin/result/finding.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { checks } from '../support/contract.ts'
import { deafProbes } from '../support/probes.ts'

const renamed = [
  ['check_keepalived_config', 'instance-fault', 'ipvlan-without-source', 'keepalived.conf'],
  ['check_vip_conflict', 'interface-down', 'no-link-to-vip', '192.0.2.10'],
] as const

test.each(renamed)('%s --state %s changes the state of %s', async (name, former, rule, target) => {
  const [check] = checks.filter(each => each.name === name)
  if (check === undefined) throw new Error(name)
  const mode = {
    ...check.modes[0],
    gather: async () => ({}),
    judge: () => ({ ...state('CRITICAL', 'x'), rule }),
  }
  const words = [target, '--state', `${former}=warning`]
  const surroundings = { probes: deafProbes, colour: false }
  const result = await run({ ...check, modes: [mode] }, words, new AbortController().signal, surroundings)
  expect(result.exitCode).toBe(1)
})

test.each(renamed)('lvs-checks explain %s %s shows %s', (name, former, rule) => {
  expect(explain([name, former], checks).stdout).toMatch(new RegExp(`^${rule} of ${name}`))
  const { stdout } = explain([former], checks)
  expect(stdout).toContain(`${rule} of ${name}`)
  expect(stdout).toContain(`${former} of check_lvs_director`)
})
