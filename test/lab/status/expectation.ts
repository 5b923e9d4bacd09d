import type { Fault as FoundFault } from '../../../lib/cluster/model/fault.ts'
import type { Problem } from '../../../lib/cluster/model/problem.ts'
import type { Summary } from '../../../lib/cluster/tell/summary.ts'
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { makeStatus } from '../../../lib/commands/status/output/status.ts'
import { renderStatus } from '../../../lib/commands/status/output/text.ts'
import { diagnoseFaults } from '../../cluster/diagnose.ts'
import type { Fault } from '../fault.ts'
import { addressOf, hostNames } from '../network.ts'
import { type Watch, watches } from '../watches.ts'

export function watchOf({ watch }: Fault, name: string): Watch {
  const found = { ...watches, ...watch }[name]
  if (found === undefined) throw new Error(`unknown watch ${name}`)
  return found
}

/** The rules and the host that the sentence about a fault must name. */
export function expectationOf(fault: Fault): {
  readonly rules: readonly string[]
  readonly on: string | undefined
} {
  const { named, seen } = fault
  if (named !== undefined) return { rules: [named.rule], on: named.on }
  const [{ by = '', rule = '', or = [] } = {}] = seen
  const { on, check, argv } = watchOf(fault, by)
  // A watch on the monitoring host is about the host that it asks, about the directors, or about a VIP.
  const asked = check.startsWith('check_lvs')
    ? hostNames.find(name => argv.includes(addressOf(name)))
    : undefined
  return { rules: [rule, ...or], on: on === 'm' ? asked : on }
}

/** True if the sentence of a cause names the rule and the host of a fault, as the cause or as its main consequence. */
function names(cause: FoundFault, fault: Fault, { explain }: Summary): boolean {
  const { headline } = explain(cause)
  const { rules, on } = expectationOf(fault)
  const isIt = ({ rule, host }: Problem) => rules.includes(rule) && (on === undefined || host === on)
  return [...cause.alike, ...(fault.named === undefined ? (headline?.problems ?? []) : [])].some(isIt)
}

/** Each fault must have one sentence, and there must be no other one. Returns the difference. */
export function findMismatch(faults: readonly Fault[], facts: Snapshot): string | undefined {
  const others = faults.flatMap(({ besides = [] }) => besides)
  const summary: Summary = diagnoseFaults(facts)
  const isOwn = (cause: FoundFault) => faults.some(fault => names(cause, fault, summary))
  const causes = summary.causes.filter(each => isOwn(each) || !others.includes(each.cause.rule))
  const found = new Set(faults.flatMap(fault => causes.find(cause => names(cause, fault, summary)) ?? []))
  if (found.size === faults.length && causes.length === faults.length) return undefined
  const expected = faults
    .map(expectationOf)
    .map(({ rules, on }) => `${rules.join(' or ')}${on ? ` on ${on}` : ''}`)
  return `expected ${expected.join(' and ') || 'no fault'}:\n${renderStatus(makeStatus(facts), { colour: false, isVerbose: true })}`
}
