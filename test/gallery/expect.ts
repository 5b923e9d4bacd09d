/** Compares a scene with what its shape declares. A live scene and a replayed one must pass the same test. */
import type { Problem } from '../../lib/cluster/model/problem.ts'
import type { Snapshot } from '../../lib/cluster/wire/look.ts'
import type { PublishedFinding } from '../../lib/core/render.ts'
import { diagnoseFaults } from '../cluster/diagnose.ts'
import { openLook } from '../lab/status/look-files.ts'
import { problemsOf } from '../support/verdict.ts'
import { askWhatIf, showStatus } from './answers.ts'
import type { Call, Scene, User } from './recording.ts'
import { type Alarm, type Fault, findAddress, listHosts, type Shape } from './shape.ts'

/** Returns all differences. */
export async function listProblems(shape: Shape, name: string, scene: Scene): Promise<string[]> {
  const fault: Fault | undefined = shape.faults[name]
  if (fault !== undefined) return compareFault(shape, fault, scene)
  return [...compareHealthy(shape, scene), ...(await compareFailover(shape, scene))]
}

export function countAnswering(shape: Shape): number {
  return shape.answering ?? listHosts(shape, 'real server').length
}

/** If only root can find the fault, any answer of an ordinary user passes. output.txt shows it. */
export function isRaised({ state, rule, needsRoot }: Alarm, user: User, finding: PublishedFinding): boolean {
  if (needsRoot !== undefined && user !== 'root') return true
  return finding.state === state && problemsOf(finding).some(each => each.rule === rule)
}

export function isNamed(shape: Shape, { named, alarms }: Fault, look: Snapshot): boolean {
  const { rule, on } = named ?? alarms[0] ?? {}
  const [first] = diagnoseFaults(look).causes
  // Without a site file, a real server has its address as its name.
  const isThere = ({ host }: Problem): boolean =>
    on === undefined || host === on || host === findAddress(shape, on)
  const isIt = (each: Problem): boolean => each.rule === rule && isThere(each)
  return first?.alike.some(isIt) ?? false
}

function compareHealthy(shape: Shape, { clients, calls, looks, failedAgents = [] }: Scene): string[] {
  const problems: string[] = [...failedAgents, ...listAlarms(calls, [])]
  if (clients.failed > 0 || clients.servers.length !== countAnswering(shape))
    problems.push(`the clients got ${JSON.stringify(clients)}`)
  for (const [way, text] of Object.entries(looks)) {
    const look: Snapshot = openLook(text)
    if (diagnoseFaults(look).state !== 'OK') problems.push(`status by ${way}: ${showStatus(look)}`)
    if (/^not safe:/m.test(showStatus(look))) problems.push(`status by ${way} warns of a failover`)
  }
  return problems
}

function listAlarms(calls: readonly Call[], allowed: readonly string[]): string[] {
  return calls.flatMap(({ host, user, call, finding }) =>
    problemsOf(finding)
      .filter(({ rule = '' }) => !allowed.includes(rule))
      .map(({ state, rule, text }) => `${call} as ${user} on ${host}: ${state} ${rule}: ${text}`),
  )
}

/** The part of `what-if --output json` that a failover can prove wrong. */
interface Predicted {
  readonly verdict: string
  readonly vips: readonly { readonly vips: readonly string[]; readonly after?: readonly string[] }[]
}

async function compareFailover(shape: Shape, { looks, afterFailover }: Scene): Promise<string[]> {
  if (afterFailover === undefined) return []
  const { clients, calls, addresses } = afterFailover
  const { reported = [], verdict = 'safe' } = shape.failover ?? {}
  const problems: string[] = listAlarms(calls, ['recent-failover', ...reported])
  if (clients.failed > 0) problems.push(`the clients got ${JSON.stringify(clients)}`)
  const status: string = showStatus(openLook(afterFailover.looks.nrpe ?? ''))
  const [dead = ''] = listHosts(shape, 'director')
  const [firstLine = ''] = status.split('\n')
  if (!firstLine.includes(dead) || /clients (?:may )?get no|overloaded/i.test(firstLine))
    problems.push(`status: ${status}`)
  for (const [way, look] of Object.entries(looks)) {
    const { predictions } = JSON.parse(await askWhatIf(look, ['--fail', dead, '--output', 'json']))
    const predicted: Predicted | undefined = predictions[0]
    if (predicted?.verdict !== verdict)
      problems.push(`what-if by ${way}: ${predicted?.verdict}, expected ${verdict}`)
    for (const { vips, after } of predicted?.vips ?? []) {
      const holders: string[] = Object.keys(addresses).filter(host =>
        vips.every(vip => addresses[host]?.includes(vip)),
      )
      if (after !== undefined && `${after}` !== `${holders}`)
        problems.push(`what-if by ${way} gives ${vips} to "${after}", but "${holders}" got it`)
    }
  }
  return problems.map(each => `after the failover: ${each}`)
}

function compareFault(shape: Shape, fault: Fault, { clients, calls, looks, followed }: Scene): string[] {
  const problems: string[] = []
  if (clients.failed > 0 !== (fault.clients === 'fail'))
    problems.push(`the clients got ${JSON.stringify(clients)}`)
  for (const alarm of fault.alarms) {
    const own: Call[] = calls.filter(({ host, call }) => host === alarm.on && call === alarm.call)
    if (own.length === 0) problems.push(`${alarm.call} on ${alarm.on} was not recorded`)
    for (const { user, finding } of own.filter(({ user, finding }) => !isRaised(alarm, user, finding)))
      problems.push(
        `${alarm.call} as ${user} on ${alarm.on}: ${finding.state}, expected ${alarm.state} ${alarm.rule}`,
      )
  }
  for (const [way, text] of Object.entries(looks)) {
    const look: Snapshot = openLook(text)
    const causes: string[] = diagnoseFaults(look).causes.map(({ cause }) => `${cause.rule} on ${cause.host}`)
    if (!isNamed(shape, fault, look))
      problems.push(`status by ${way} names other causes: ${causes.join(', ') || 'none'}`)
  }
  if (followed?.outcome === 'failed') problems.push(`the printed steps: ${followed.note}`)
  return problems
}
