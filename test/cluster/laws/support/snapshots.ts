/** Reads and changes raw snapshots. */

import type { HostView } from '../../../../lib/cluster/wire/answer.ts'
import type { CollectionError } from '../../../../lib/cluster/wire/collection-error.ts'
import type { Report, SentProblem } from '../../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { worst } from '../../../../lib/plugin/result/state.ts'

export function listHolders({ views }: Snapshot): HostView[] {
  return views.filter(({ instances }) => instances?.some(({ held }) => held.length > 0))
}

/** Copies JSON, and changes the value of this key at any depth. */
export function replaceKey<Whole, Value>(
  whole: Whole,
  key: string,
  change: (value: Value) => unknown,
): Whole {
  return JSON.parse(JSON.stringify(whole, (name, value) => (name === key && value ? change(value) : value)))
}

export function changeView(snapshot: Snapshot, host: string, change: Partial<HostView>): Snapshot {
  return {
    ...snapshot,
    views: snapshot.views.map(each => (each.host === host ? { ...each, ...change } : each)),
  }
}

export function addCollectionError(snapshot: Snapshot, collectionError: CollectionError): Snapshot {
  return { ...snapshot, collectionErrors: [...(snapshot.collectionErrors ?? []), collectionError] }
}

/** The monitoring host also checks each host from outside. The target of that report is an address of the host. */
export function isFromOutside({ layout }: Snapshot, { host, target }: Report): boolean {
  return [...layout.directors, ...layout.realServers].some(
    ({ name, addresses }) => name === host && addresses.includes(target.split(' ')[0] ?? ''),
  )
}

export function findReport(snapshot: Snapshot, host: string, check: string): Report | undefined {
  return snapshot.reports.find(
    each => each.host === host && each.check === check && !each.peer && !isFromOutside(snapshot, each),
  )
}

export function changeReport(snapshot: Snapshot, report: Report, change: Partial<Report>): Snapshot {
  return {
    ...snapshot,
    reports: snapshot.reports.map(each => (each === report ? { ...each, ...change } : each)),
  }
}

export function addProblem(snapshot: Snapshot, report: Report, problem: SentProblem): Snapshot {
  return changeReport(snapshot, report, {
    state: worst([report.state, problem.state]),
    problems: [...report.problems, problem],
  })
}

export function makeProblem(
  rule: SentProblem['rule'],
  state: SentProblem['state'],
  text: string,
  more: Partial<SentProblem> = {},
): SentProblem {
  const clients = state === 'UNKNOWN' ? 'unknown' : 'nothing yet'
  return { rule, state, text, clients, about: {}, values: {}, actions: [], ...more }
}
