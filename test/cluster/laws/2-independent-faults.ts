/** A fault never hides a problem or a "not safe" about a part that does not depend on it. */

import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { Dice } from './support/dice.ts'
import type { Law, Trial } from './support/law.ts'
import { isAlarm, Output, readMail } from './support/output.ts'
import { addCollectionError, addProblem, findReport, makeProblem } from './support/snapshots.ts'
import { lightenScripts, removeHealthChecks } from './support/weaknesses.ts'

export const independentFaults: Law = {
  title: '2: a fault hides nothing that is independent of it',
  needs: [],
  minTrials: { 'a problem': [10, 1_000], '"not safe"': [2, 300] },
  *tryOn(recorded, { dice }) {
    const isHealthy: boolean = recorded.status.state === 'OK' && listUnsafe(recorded).length === 0
    const before: Output = isHealthy
      ? new Output(lightenScripts(removeHealthChecks(recorded.snapshot)))
      : recorded
    const isUnsafe: boolean = listUnsafe(before).length > 0
    if (!isUnsafe && !before.problems.some(isAlarm)) return
    for (const [fault, snapshot] of dice.choose([...addFaults(before.snapshot, dice)], isHealthy ? 1 : 2))
      yield {
        kind: `${isUnsafe ? '"not safe"' : 'a problem'} beside ${fault}`,
        subject: [...before.status.causes.map(({ rule }) => rule), ...listUnsafe(before)].join(', '),
        demands: compare(before, new Output(snapshot)),
      }
  },
}

function compare(before: Output, after: Output): Trial['demands'] {
  const causes = after.status.causes.flatMap(({ statements }) => statements)
  const mailed: string[] = listUnsafe(before).filter(each => readMail(before.redundancy).includes(each))
  return {
    'each problem stays': before.problems
      .filter(isAlarm)
      .every(({ rule, host }) => after.problems.some(each => each.rule === rule && each.host === host)),
    'each cause stays a cause': before.status.causes
      .filter(isAlarm)
      .every(({ rule }) => causes.some(each => each.rule === rule)),
    'Clients keeps its alarm':
      !isAlarm(before.clients) || [before.clients.state, 'CRITICAL'].includes(after.clients.state),
    'status keeps "not safe"': listUnsafe(before).every(each => listUnsafe(after).includes(each)),
    'Redundancy keeps "not safe"': mailed.every(each => readMail(after.redundancy).includes(each)),
  }
}

/** Returns the events that `status` calls not safe: `web1 dies`. */
function listUnsafe({ views }: Output): string[] {
  return views.text.match(/(?<=not safe: if ).+?(?=,| \()/g) ?? []
}

/** Adds each fault to a copy. No recorded part depends on any of them. */
function* addFaults(snapshot: Snapshot, dice: Dice): Generator<[fault: string, changed: Snapshot]> {
  const { layout, reports } = snapshot
  const command: string = 'lvs-checks objects nagios'
  yield [
    'outdated objects',
    addCollectionError(snapshot, { kind: 'outdated objects', added: [], removed: 1, command }),
  ]
  yield [
    'a full store',
    addCollectionError(snapshot, { kind: 'no store', reason: 'no space left on device' }),
  ]

  const lints: Report[] = layout.directors.flatMap(
    ({ name }) => findReport(snapshot, name, 'check_keepalived_config') ?? [],
  )
  for (const report of dice.choose(
    lints.filter(({ state }) => state !== 'UNKNOWN'),
    1,
  )) {
    const file: string = '/etc/keepalived/keepalived.conf'
    const typo = makeProblem('unknown-keyword', 'WARNING', "unknown keyword 'smtp_conect_timeout'", {
      values: { file, line: 2 },
    })
    // One typo can make keepalived log errors about other lines, so those depend on it.
    if (!JSON.stringify(reports).includes('"config-error"'))
      yield ['a typo', addProblem(snapshot, report, typo)]
    const unused = makeProblem('script-unused', 'WARNING', 'nothing tracks vrrp_script chk_old', {
      about: { trackers: ['chk_old'] },
      values: { file, line: 900 },
    })
    yield ['an unused script', addProblem(snapshot, report, unused)]
  }

  const pings: Report[] = reports.filter(({ check, state }) => check === 'check_vip_ping' && state === 'OK')
  for (const { host } of dice.choose(
    pings.filter(each => !each.host.includes(':')),
    1,
  ))
    yield ['errors of another service', addFailingService(snapshot, host)]
}

function addFailingService(snapshot: Snapshot, vip: string): Snapshot {
  const { layout, reports } = snapshot
  const port: number = 8099
  const key: string = `TCP ${vip}:${port}`
  const problem = makeProblem('status', 'CRITICAL', `${vip}:${port}: 500 Internal Server Error`, {
    about: { vips: [vip], services: [key] },
    clients: 'all fail',
    values: { reason: 'status', symptom: '500 Internal Server Error' },
  })
  const report: Report = {
    host: vip,
    port,
    check: 'check_vip_service',
    target: `${vip} ${port}`,
    state: 'CRITICAL',
    problems: [problem],
    observed: { requests: [{ answers: false, servers: [] }] },
    metrics: [],
  }
  const services = [...layout.services, { key, vip, port, servers: [] }]
  return { ...snapshot, layout: { ...layout, services }, reports: [...reports, report] }
}
