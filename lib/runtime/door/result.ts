/** What the result of a check says about a door that has not helped it. */
import { type Finding, group, makeReporter, statementsOf } from '../../core/finding.ts'
import { say, thisHost } from '../../core/phrase.ts'
import { locateConfig } from '../../probe/host/keepalived-config.ts'
import type { Failure } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { applyStates, type Call, type Examined } from '../run.ts'
import { listUnallowed } from './options.ts'
import { doorRules, lackingRights } from './rules.ts'

const report = makeReporter(doorRules)

/** These checks read the packet filter or ipvsadm at each run. The others only need the door on a host that closes their sources. */
const alwaysNeedDoor: readonly string[] = ['check_lvs_director', 'check_lvs_realserver', 'check_ipvs_drift']

export function reportDoor({ text, hint }: Failure): Finding {
  return report('door-failed', say`the door on ${thisHost} fails: ${text}`, {
    values: { reason: text },
    explanation: ['Without the door, the check does not see what only root sees. It may miss a fault.'],
    actions: hint,
  })
}

/** Adds the failure of the door to the result of a check that needs it. */
export async function addDoorFailure(
  call: Call,
  finding: Finding,
  problem: Failure,
  probes: Probes,
): Promise<Omit<Examined, 'facts'>> {
  if (!needsDoor(call, finding)) return { finding }
  if (problem.kind === 'denied') {
    const note: string = `the check has only the rights of its user, because ${problem.text}`
    return { finding: { ...finding, notes: [...(finding.notes ?? []), note] } }
  }
  if (probes.door === undefined && !(await isAllowed(call, probes))) return { finding }
  const door: Finding = applyStates(call, reportDoor(problem))
  const parts: readonly Finding[] =
    finding.kind === 'group' ? finding.children : [{ ...finding, unchecked: undefined, notes: undefined }]
  const { text, unchecked = [], notes } = finding
  const joined: Finding = group(text, [door, ...parts])
  const complete: Finding =
    finding.kind === 'group'
      ? { ...finding, state: joined.state, children: joined.children }
      : { ...joined, unchecked: finding.unchecked, notes }
  // UNKNOWN would replace the state of a WARNING that the check has still found.
  if (finding.state !== 'WARNING' || door.state !== 'UNKNOWN') return { finding: complete }
  const gap = {
    subject: 'what only root sees',
    reason: `the door fails: ${problem.text}`,
    actions: door.actions ?? [],
  }
  return { finding: { ...finding, unchecked: [gap, ...unchecked] }, forCluster: complete }
}

function needsDoor({ check, mode, values }: Call, finding: Finding): boolean {
  if (!Object.hasOwn(check.rules, 'door-failed')) return false
  if (alwaysNeedDoor.includes(check.name) && mode.isAboutItsHost?.(values)) return true
  return statementsOf(finding).some(({ rule = '' }) => lackingRights.includes(rule))
}

/** Whether a working door would run this call. */
async function isAllowed(call: Call, probes: Probes): Promise<boolean> {
  const options: string[] = listUnallowed(call)
  const used = options.length === 0 ? undefined : await locateConfig({}, probes)
  return options.every(option => used?.ok && option === `config=${used.value.path}`)
}
