import { formatService } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import type { HealthCheckResult } from '@lvs/host/keepalived'
import { type Probes, pause } from '@lvs/host/probes'
import { compareNetworkNamespace } from '@lvs/host/system'
import { type Deadline, remaining } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { listServers } from '#shared/drift/compare.ts'
import type { HealthFact } from '#shared/drift/facts.ts'
import { compareFacts } from '../../compare-facts.ts'
import type { DriftFacts } from '../../facts.ts'
import { type DriftOptions, isSelected } from '../../options.ts'
import { type AddressOwner, findOwners, type Owners } from './address-owners.ts'
import { type CheckCandidate, chooseChecks, keyOf } from './choose-checks.ts'
import {
  contradictsTable,
  healthCheckTimeoutOf,
  ignoreMissingClientCertificate,
  isTrusted,
  isUnconnected,
  isUnreached,
  possibleDelay,
  type RepeatedCheckResult,
  reactionTime,
} from './contradiction.ts'
import { examineStandby, keyOfClient, requestAsClient } from './request-as-client.ts'
import { findReached, readSyncedConnections } from './synced-connections.ts'

/** Milliseconds that remain for everything after the health checks. */
const reserve = 1_000
/** Milliseconds that keepalived also gets if the deadline allows it: a failover or a busy host delays it. */
const grace = 2_000

/**
 * Repeats health checks of keepalived, and returns the facts with the results in `health`.
 * If a result contradicts the table, keepalived may not have noticed yet. Then the table is read again after keepalived's
 * reaction time, and a contradiction that lasts gets `ignoredFor`. If the deadline is too short, it gets `needs` instead.
 * @param read reads the configuration and the table again
 */
export async function repeatChecks(
  facts: DriftFacts,
  read: () => Promise<DriftFacts>,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<DriftFacts> {
  const { table } = facts
  if (!table.ok || table.value.services.length === 0) return facts
  const { pid } = table.value
  // keepalived reaches the real servers from its network namespace, but this check may not.
  if (pid !== undefined && (await compareNetworkNamespace(pid, probes)) === 'other') return facts
  const services = compareFacts(facts).filter(({ expected }) => isSelected(expected.service, options))
  // The scripts of a keepalived in a container are not run, because the same path on the host is another program.
  const runsScripts = options['run-scripts'] && facts.manager?.isContainer !== true
  const chosen = chooseChecks(services, deadline.today(), runsScripts)
  const clients = await readSyncedConnections(chosen, pid, probes)
  const hasCertificate = facts.expected.ok && facts.expected.value.hasClientCertificate
  const repeat = async (candidates: readonly CheckCandidate[]) =>
    (await runHealthChecks(candidates, probes, deadline)).map(result =>
      hasCertificate ? ignoreMissingClientCertificate(result) : result,
    )
  const repeated = keepWorst(await repeat(chosen))
  if (!isTrusted(repeated)) return facts
  const answers = await Promise.all(repeated.map(result => examineStandby(result, probes, deadline)))
  const reached = await findReached(
    answers,
    clients,
    () => readSyncedConnections(chosen, pid, probes),
    deadline,
  )
  const [owners, served] = await Promise.all([
    findOwners(answers, probes, deadline),
    requestAsClient(answers, probes, deadline),
  ])
  const toFact = (answer: RepeatedCheckResult): HealthFact => ({
    ...makeFact(answer, reached, owners),
    client: served.get(keyOfClient(answer.candidate)),
    lacksOtherRole: (!options['role-checks'] && lacksOtherRole(answer)) || undefined,
  })
  const suspects = answers.filter(contradictsTable)
  const seconds = Math.max(0, ...suspects.map(reactionTime))
  const retestSeconds = suspects.some(isUnreached)
    ? Math.max(...suspects.map(result => healthCheckTimeoutOf(result.candidate)))
    : 1
  const needed = (seconds + retestSeconds) * 1000 + reserve
  if (suspects.length === 0 || needed > remaining(deadline)) {
    // The -t that would be enough, rounded up to a multiple of 5 s.
    const needs = Math.ceil((deadline.elapsed() + needed) / 5000) * 5
    return {
      ...facts,
      health: answers.map(answer => ({ ...toFact(answer), ...(contradictsTable(answer) && { needs }) })),
    }
  }
  await pause(seconds * 1000, deadline)
  let later = await read()
  const delay = Math.max(...suspects.map(possibleDelay)) * 1000
  const spare = Math.min(grace + delay, remaining(deadline) - retestSeconds * 1000 - 2 * reserve)
  const end = deadline.elapsed() + spare
  for (let left = spare; left > 0 && findIgnored(suspects, later).length > 0; ) {
    await pause(Math.min(grace, left), deadline)
    later = await read()
    left = Math.min(left - grace, end - deadline.elapsed())
  }
  const ignored = findIgnored(suspects, later)
  // Each service gets one connection. So only those are tested again that have not accepted one.
  const closed = ignored.filter(isUnconnected).map(({ candidate }) => candidate)
  const open = ignored.filter(result => !isUnconnected(result))
  const again = await repeat(closed)
  const health = [
    ...[...new Set(answers).difference(new Set(ignored))].map(toFact),
    ...again.filter(contradictsTable).map(answer => ({ ...toFact(answer), ignoredFor: seconds })),
    ...open.map(answer => ({ ...toFact(answer), ignoredFor: seconds, isOnce: true as const })),
  ]
  return { ...later, health }
}

/** True if only the path of the health check suggests that the server is a standby. */
function lacksOtherRole({ candidate, verdict }: RepeatedCheckResult): boolean {
  const isRejected: boolean =
    verdict.result === 'failed' && verdict.status !== undefined && !verdict.reportsOtherRole
  return candidate.asksRole === true && isRejected
}

/** Keeps the worst result of each real server, because keepalived removes it if any of its checks fails. */
function keepWorst(answers: readonly RepeatedCheckResult[]): RepeatedCheckResult[] {
  const alike = groupAlike(answers, ({ candidate }) => `${candidate.service} ${candidate.server}`)
  return alike.map(same => {
    const having = (result: HealthCheckResult['result']) =>
      same.find(({ verdict }) => verdict.result === result)
    return having('failed') ?? having('unknown') ?? same[0]
  })
}

/** Returns the results whose real servers keepalived has neither added nor removed since. */
function findIgnored(answers: readonly RepeatedCheckResult[], later: DriftFacts): RepeatedCheckResult[] {
  const used = listServers(compareFacts(later)).filter(({ pair }) => pair.status === 'up')
  const up = new Set(
    used.map(({ drift, pair }) => `${formatService(drift.expected.service)} ${pair.expected.name}`),
  )
  return answers.filter(({ candidate: { service, server, isUp } }) => up.has(`${service} ${server}`) === isUp)
}

async function runHealthChecks(
  candidates: readonly CheckCandidate[],
  probes: Probes,
  deadline: Deadline,
): Promise<RepeatedCheckResult[]> {
  const left = (remaining(deadline) - reserve) / 1000
  if (candidates.length === 0 || left <= 0) return []
  const { repeatCheck } = await import('@lvs/host/keepalived')
  const repeat = async ({ checker, isUp }: CheckCandidate, seconds: number) => {
    const began = deadline.elapsed()
    const verdict = await repeatCheck(checker, seconds, probes, deadline)
    const { timeout = 5, question } = checker
    const isLate = verdict.result === 'passed' && deadline.elapsed() - began > timeout * 1000
    // The first request also loads programs. Only a second one shows whether keepalived waits long enough.
    return isLate && !isUp && question?.kind === 'http'
      ? repeatCheck(checker, timeout, probes, deadline)
      : verdict
  }
  const verdicts = new Map<string, Promise<HealthCheckResult>>()
  return Promise.all(
    candidates.map(async candidate => {
      const seconds = Math.min(healthCheckTimeoutOf(candidate), left)
      const verdict = await verdicts.getOrInsertComputed(keyOf(candidate), () => repeat(candidate, seconds))
      const isCutShort = candidate.isUp && seconds < healthCheckTimeoutOf(candidate)
      if (isCutShort && verdict.result === 'failed' && verdict.kind === 'timeout') {
        return { candidate, verdict: { result: 'unknown', text: 'the time was too short' } as const }
      }
      return { candidate, verdict }
    }),
  )
}

function makeFact(answer: RepeatedCheckResult, reached: ReadonlySet<string>, owners: Owners): HealthFact {
  const { checker, served: _, isUp, isOnly, isTwin: _twin, ...identity } = answer.candidate
  const { address = '' } = checker
  const owner = owners.get(address)
  const verdict = owner === undefined ? answer.verdict : reportOwners(answer.verdict, address, owner)
  // One passed check proves nothing about a removed real server that has further checks.
  const proves = verdict.result !== 'passed' || isUp || isOnly
  return {
    ...identity,
    verdict: proves ? verdict : { result: 'unknown', text: 'it has other checks' },
    ...(isUnreached(answer) && owner?.macs.length === 1 && !owner.isMisdelivered
      ? { answersArp: true, ignoresPing: owner.ignoresPing }
      : {}),
    ...(isUnreached(answer) && reached.has(address) ? { answersOthers: true } : {}),
  }
}

/** Replaces the cause of a failure if not exactly one host has the address. */
function reportOwners(
  verdict: HealthCheckResult,
  address: string,
  { macs, isMisdelivered }: AddressOwner,
): HealthCheckResult {
  if (verdict.result !== 'failed') return verdict
  if (isMisdelivered) {
    const text = `only broadcasts reach ${macs[0]}: another host or switch port may have this MAC address`
    const hint = [inspect(`Look up ${macs[0]} in the switch: a cloned machine may have it, or port security`)]
    return { ...verdict, cause: 'misdelivered', text, hint }
  }
  if (macs.length === 1) return verdict
  if (macs.length === 0) {
    const text = 'no host answers ARP or NDP: switched off, or not in this VLAN'
    const hint = [
      inspect(`Check whether ${address} is switched on, its network settings, and its cable or VLAN`),
    ]
    return { ...verdict, cause: 'no-host', text, hint }
  }
  const text = `${macs.length} hosts have this address: ${joinWords(macs)}`
  const hint = [elsewhere(fix(`Find the host that should not have ${address}, and remove it there`))]
  return { ...verdict, cause: 'several-hosts', text, hint }
}
