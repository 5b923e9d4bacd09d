import { expect } from 'vitest'
import type { DriftFacts } from '../../../lib/checks/ipvs-drift/facts.ts'
import type { DirectorFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { RealServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import type { Check } from '../../../lib/checks/runtime/check.ts'
import type { PingFacts } from '../../../lib/checks/shared/ping/facts.ts'
import type { ServiceAttempt, ServiceFacts } from '../../../lib/checks/shared/requests/facts.ts'
import type { ConflictFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { parsePerfdata } from '../../support/perfdata.ts'
import type { JsonResult } from '../../support/scenario.ts'

type Run = JsonResult & { readonly title: string; readonly argv: readonly string[] }

const repeat = (option: string, values: readonly string[]): string[] => values.flatMap(each => [option, each])

/** For each check, the options that lead to these facts. Many scenarios omit them, because the judge does not need them. */
const impliedOptions: Readonly<Record<string, (facts: never, argv: readonly string[]) => string[]>> = {
  check_lvs_realserver: ({ local, remote }: RealServerFacts, argv) => {
    if (argv.includes('-p') || argv.includes('--config')) return []
    if (remote === undefined) return local?.expected.ok ? ['--config', 'keepalived.conf'] : []
    const attempts = [remote.page ?? [], ...remote.ports].flat()
    return repeat(
      '-p',
      attempts.map(({ endpoint }) => `${endpoint.split(':').at(-1)}`),
    )
  },
  check_vip_conflict: ({ vips, routed = [] }: ConflictFacts, argv) =>
    argv.includes('--config')
      ? []
      : repeat(
          '-H',
          [...vips, ...routed].map(({ vip }) => vip),
        ),
  check_vip_ping: ({ targets }: PingFacts) =>
    repeat(
      '-H',
      targets.map(({ target }) => target),
    ),
  check_vip_service: ({ vip, realServers }: ServiceFacts<ServiceAttempt>, argv) => [
    ...(argv.includes('--connections') || vip.length < 2 ? [] : ['--connections', `${vip.length}`]),
    ...(argv.includes('--realserver')
      ? []
      : repeat(
          '--realserver',
          realServers.map(each => each.endpoint),
        )),
  ],
}

/** The call of a scenario, with the options that its facts imply. */
export function completeCall({ name }: Check, argv: readonly string[], facts: unknown): string[] {
  return [...argv, ...(impliedOptions[name]?.(facts as never, argv) ?? [])]
}

/** For each check, the part of the configuration that may change the labels. undefined if it is unreadable. */
const configurations: Readonly<Record<string, (facts: never, argv: readonly string[]) => unknown>> = {
  check_ipvs_drift: ({ expected, table }: DriftFacts, argv) => [
    argv.includes('--table') && table.ok && table.value.source === 'save',
    argv.some(word => /^--(?:per|up|connections|server)-/.test(word)) &&
      !argv.includes('--remote') &&
      expected.ok &&
      expected.value.virtualServers.map(({ targets, realServers, sorryServer }) => [
        targets,
        [...realServers, sorryServer].map(each => [each?.address, each?.port]),
      ]),
  ],
  check_lvs_director: ({ local }: DirectorFacts) =>
    local?.expected.ok === true &&
    local.expected.value.virtualServers + (local.expected.value.otherServers ?? 0) === 0,
  check_lvs_realserver: ({ local }: RealServerFacts, argv) =>
    argv.includes('--config') &&
    local?.expected.ok &&
    [...new Set(local.expected.value.targets.map(({ method }) => method))].sort(),
  check_vip_conflict: ({ instances, vips }: ConflictFacts, argv) =>
    argv.includes('--config') &&
    (instances.length > 0 ? instances.map(each => each.vips) : vips.map(({ vip }) => vip)),
  check_vip_ping: ({ targets }: PingFacts, argv) =>
    argv.includes('--config') && targets.map(({ target }) => target),
}

function labelsOf({ perfdata }: Pick<JsonResult, 'perfdata'>): string[] {
  return parsePerfdata(perfdata.join(' ')).map(({ label }) => label)
}

/**
 * Groups the scenarios of a check by their call and their configuration. In a group, each result with perfdata must have the
 * same labels in the same order, and each measured value must be in it.
 */
export function expectStableLabels({ name }: Check, runs: readonly Run[]): void {
  const complete = runs.filter(({ perfdata, omitted }) => perfdata.length > 0 && omitted === undefined)
  const groups = Map.groupBy(complete, ({ argv, facts }) =>
    JSON.stringify([argv, configurations[name]?.(facts as never, argv)]),
  )
  const hasSeveralStates = (group: readonly Run[]) =>
    new Set(group.map(({ finding }) => finding.state)).size > 1
  expect([...groups.values()].some(hasSeveralStates), 'a call in several states').toBe(true)
  for (const { title, finding, perfdata } of complete) {
    const measured = metricsOf(finding).filter(({ value }) => typeof value === 'number')
    const printed = parsePerfdata(perfdata.join(' ')).flatMap(({ label, value }) =>
      value === undefined ? [] : label,
    )
    // A call may measure a 0 that it has no label for, such as vips_not_on_lo with NAT.
    const missing = measured.filter(({ label, value }) => value !== 0 && !printed.includes(label))
    expect.soft(missing, title).toEqual([])
  }
  for (const [first, ...others] of groups.values())
    for (const other of others)
      expect.soft(labelsOf(other), `"${other.title}" and "${first?.title}"`).toEqual(first && labelsOf(first))
}
