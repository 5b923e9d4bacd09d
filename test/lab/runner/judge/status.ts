/** Compares the answer of `lvs-checks status` for one look with a scenario. */

import type { FindingOf } from '../../../../lib/checks/core/finding.ts'
import { check } from '../../../../lib/cluster/checks/lvs-cluster.ts'
import { makeStatus, type Status } from '../../../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../../../lib/cluster/commands/status/output/text.ts'
import type { Fault } from '../../../../lib/cluster/model/fault.ts'
import type { Problem } from '../../../../lib/cluster/model/problem.ts'
import type { Summary } from '../../../../lib/cluster/report/summary.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { readCall } from '../../../../lib/plugin/run/call.ts'
import type { Clients } from '../recordings.ts'
import { type Cause, type Expected, listChoices, type Scenario } from '../scenario.ts'
import type { Judging } from '../topology.ts'
import { compareChanges } from './changes.ts'
import type { Flaw } from './flaw.ts'

export function compareStatus({ expect, topology }: Scenario, snapshot: Snapshot, clients?: Clients): Flaw[] {
  const status = makeStatus(snapshot)
  const output: string = renderStatus(status, { colour: false, isVerbose: false })
  const texts: string[] = [
    ...(listChoices(expect.state).includes(status.state) ? [] : [`the state is ${status.state}`]),
    ...compareCauses(expect, status, topology.judging ?? {}),
    ...compareWords(expect, output, clients),
    ...compareChanges(expect, status, output),
    ...(expect.mails === 'none' ? listMails(status) : []),
  ]
  return texts.map(text => ({ text, detail: output }))
}

function* compareCauses(expect: Expected, summary: Summary, judging: Judging): Generator<string> {
  const { rule, on, consequence, second, besides = [] } = expect
  const declared: Cause[] = [...(rule === undefined ? [] : [{ rule, on }]), ...(second ? [second] : [])]
  const has = (problems: readonly Problem[], cause: Cause): boolean =>
    problems.some(each => isCause(each, cause, judging))
  const candidates: readonly Fault[] = judging.isExact ? summary.causes : summary.causes.slice(0, 1)
  const isUnknown = (fault: Fault | undefined): boolean =>
    fault !== undefined && summary.explain(fault).rootCause.certainty === 'unknown'
  const found: Fault[] = []
  for (const cause of declared) {
    const fault = candidates.find(each => !found.includes(each) && has(each.alike, cause))
    if (fault !== undefined) found.push(fault)
    else if (isUnknown(candidates[0])) yield 'the cause is unknown'
    else yield `expected ${describeCause(cause)}, but got ${describeFaults(candidates)}`
  }
  const [first] = found
  if (consequence && first && !has(summary.explain(first).headline?.problems ?? [], consequence))
    yield `the sentence lacks ${describeCause(consequence)}`
  if (!judging.isExact || found.length < declared.length) return
  const others: Fault[] = candidates.filter(
    each => !found.includes(each) && !besides.includes(each.cause.rule),
  )
  if (others.length > 0 && others.every(isUnknown)) yield 'the cause is unknown'
  else if (others.length > 0) yield `another cause: ${describeFaults(others)}`
}

function isCause({ rule, host }: Problem, cause: Cause, { addresses = {} }: Judging): boolean {
  const hosts: readonly string[] = listChoices(cause.on)
  const isThere: boolean =
    hosts.length === 0 ||
    (host !== undefined && hosts.some(each => each === host || addresses[each] === host))
  return isThere && listChoices(cause.rule).includes(rule)
}

function describeCause({ rule, on }: Cause): string {
  return [rule, on].flatMap(each => listChoices(each).join(' or ') || []).join(' on ')
}

function describeFaults(faults: readonly Fault[]): string {
  return (
    faults.map(({ cause }) => describeCause({ rule: cause.rule, on: cause.host })).join(', ') || 'no cause'
  )
}

/** The first line, and the indented lines that continue it. Nobody reads more than five at night. */
function readHead(output: string): string {
  return /^.*(?:\n {2}\S.*){0,4}/.exec(output)?.[0] ?? ''
}

const callsServed: RegExp = /\b(?:is|are) (?:still )?served\b|[Tt]est requests (?:still )?succeed/

export function* compareWords(
  { firstLine, says = [], never = [] }: Partial<Expected>,
  output: string,
  clients?: Clients,
): Generator<string> {
  const lines: string[] = output.split('\n')
  const head: string = readHead(output)
  if (firstLine?.test(lines[0] ?? '') === false) yield 'the first line is wrong'
  if (!says.every(pattern => pattern.test(head))) yield 'the first lines lack the cause'
  for (const line of lines) if (never.some(pattern => pattern.test(line))) yield `a false statement: ${line}`
  const failOften: boolean = clients?.result === 'fail' && clients.failed > 0.05 * clients.requests
  if (failOften && callsServed.test(head)) yield 'it calls the clients served'
}

function listMails({ snapshot, cluster }: Status): string[] {
  return ['clients', 'redundancy'].flatMap(about => {
    const call = readCall(check, ['--site', 'shop.yaml', '--about', about])
    if ('exitCode' in call) throw new Error(call.stdout)
    const { state, rule = 'no rule' } = call.mode.judge({ snapshot, cluster }, call.values) as FindingOf
    return state === 'OK' ? [] : `mail: ${about} is ${state} (${rule})`
  })
}
