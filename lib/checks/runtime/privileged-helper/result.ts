/** Adds a failure of the privileged helper to the result of a check. */

import { thisHost } from '@lvs/host/findings'
import { locateConfig } from '@lvs/host/keepalived-conf'
import type { Failure, Probes } from '@lvs/host/probes'
import { group, statementsOf, worst } from '@lvs/plugin'
import { applyStates, listGiven } from '@lvs/plugin/runner'
import { say } from '@lvs/plugin/text'
import { type FindingOf, makeReporter } from '#core/finding.ts'
import type { Call } from '../check.ts'
import { listUnallowed } from './options.ts'
import { helperRules, lackingRights } from './rules.ts'

const report = makeReporter(helperRules)

/**
 * The checks that read the firewall or run ipvsadm at each run.
 * The others need the privileged helper only on a host that restricts access to their data sources.
 */
const alwaysNeedHelper: readonly string[] = ['check_lvs_director', 'check_lvs_realserver', 'check_ipvs_drift']

export function reportHelper({ text, hint }: Failure): FindingOf {
  return report('door-failed', say`the privileged helper on ${thisHost} fails: ${text}`, {
    values: { reason: text },
    explanation: [
      'Without the privileged helper, the check does not see what only root sees. It may miss a fault.',
    ],
    actions: hint,
  })
}

/**
 * Adds the failure of the privileged helper to the result of a check that needs the helper.
 * A `denied` problem means that the helper is not meant for this call, and only gives a note.
 * `forCluster` is what an agent sends instead of `finding`, if that only lists the failure as "not checked".
 */
export async function addHelperFailure(
  call: Call,
  finding: FindingOf,
  problem: Failure,
  probes: Probes,
): Promise<{ readonly finding: FindingOf; readonly forCluster?: FindingOf }> {
  if (!needsHelper(call, finding)) return { finding }
  if (problem.kind === 'denied') {
    const note: string = `the check has only the rights of its user, because ${problem.text}`
    return { finding: { ...finding, notes: [...(finding.notes ?? []), note] } }
  }
  if (probes.helper === undefined && !(await isAllowed(call, probes))) return { finding }
  const helper: FindingOf = applyStates(call, reportHelper(problem))
  const complete: FindingOf = putFirst(helper, finding)
  // UNKNOWN would replace the state of a WARNING that the check has still found.
  if (finding.state !== 'WARNING' || helper.state !== 'UNKNOWN') return { finding: complete }
  const gap = {
    subject: 'what only root sees',
    reason: `the privileged helper fails: ${problem.text}`,
    actions: helper.actions ?? [],
  }
  return { finding: { ...finding, unchecked: [gap, ...(finding.unchecked ?? [])] }, forCluster: complete }
}

function putFirst(helper: FindingOf, { unchecked, notes, ...root }: FindingOf): FindingOf {
  const joined: FindingOf =
    root.kind === 'group'
      ? { ...root, state: worst([helper.state, root.state]), children: [helper, ...root.children] }
      : group(root.text, [helper, root])
  return { ...joined, unchecked, notes }
}

function needsHelper({ check, mode, values }: Call, finding: FindingOf): boolean {
  if (!Object.hasOwn(check.rules, 'door-failed')) return false
  if (alwaysNeedHelper.includes(check.name) && mode.isAboutItsHost?.(values)) return true
  return statementsOf(finding).some(({ rule = '' }) => lackingRights.includes(rule))
}

/** True if a working privileged helper would run this call. */
async function isAllowed(call: Call, probes: Probes): Promise<boolean> {
  const options: string[] = listUnallowed(call.check.name, listGiven({ ...call, fileWords: [] }))
  const used = options.length === 0 ? undefined : await locateConfig({}, probes)
  return options.every(option => used?.ok && option === `config=${used.value.path}`)
}
