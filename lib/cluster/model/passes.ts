/** All passes from a look to the problems of its cluster, in their order. Each comment gives the reason for a place. */

import type { State } from '../../core/state.ts'
import type { Report } from '../wire/answer.ts'
import type { Snapshot } from '../wire/look.ts'
import { upgradeLook } from '../wire/older-facts.ts'
import { judgeAnnouncements } from './evaluate/announcements.ts'
import { addStoppers, blameLostLeader, blameOwnService, blameRefusedProxy } from './evaluate/blame.ts'
import { joinFlapping } from './evaluate/flapping.ts'
import { correctRoles } from './evaluate/floating-roles.ts'
import { isAnswerToDirector, judgeGateways } from './evaluate/gateways.ts'
import { reportLapses } from './evaluate/lapses.ts'
import { isOfFollower, judgeLeaderships } from './evaluate/leaders.ts'
import { addLocalServices } from './evaluate/local-services.ts'
import { judgeMovedAddresses } from './evaluate/moved-addresses.ts'
import { addReplicas } from './evaluate/replicas.ts'
import { listStatements, toReport } from './evaluate/statements.ts'
import { isLeftToScript } from './evaluate/table-scripts.ts'
import { addLosses } from './evaluate/traffic/segments.ts'
import { addTraffic } from './evaluate/traffic/traffic.ts'
import { judgeTrees } from './evaluate/trees.ts'
import { compareTunnels } from './evaluate/tunnels.ts'
import { addOwnership } from './evaluate/vip-ownership.ts'
import { addWebsites } from './evaluate/websites.ts'
import { addWitnesses } from './evaluate/witnesses.ts'
import { listDrops } from './filtered-adverts.ts'
import { followOwnServers, joinTwinMarks, refuseTwins } from './layout.ts'
import { excuseUnreached, trustAgents } from './out-of-reach.ts'
import type { Parts } from './parts.ts'
import type { Problem } from './problem.ts'

/** One check sees one host. These passes correct what it could not know. */
export function correctLook(taken: Snapshot, makeParts: (look: Snapshot) => Parts): Snapshot {
  const passes: readonly ((look: Snapshot) => Snapshot)[] = [
    // Nothing else can be trusted if two directors are one host.
    refuseTwins,
    // All later passes read facts, also about old agents and silent ones.
    upgradeLook,
    reportLapses,
    trustAgents,
    // These three change the layout, or who holds an address.
    correctRoles,
    followOwnServers,
    joinTwinMarks,
    // It needs the parts, and so all of the above.
    snapshot => excuseUnreached(snapshot, makeParts),
  ]
  return passes.reduce((snapshot, pass) => pass(snapshot), taken)
}

/**
 * The problems of the checks, and those that only the whole cluster shows.
 * @param states from --state
 */
export function listProblems(
  snapshot: Snapshot,
  parts: Parts,
  states: ReadonlyMap<string, State>,
): readonly Problem[] {
  if (snapshot.problem !== undefined) return [reportUnreadable(snapshot.problem)]
  const judges: readonly ((reports: readonly Report[]) => readonly Report[])[] = [
    // These two replace what agents have judged alone.
    reports => compareTunnels({ ...snapshot, reports }, parts),
    reports => judgeTrees({ ...snapshot, reports }, parts),
    // These only read facts, so their order does not matter.
    reports => [
      ...reports,
      ...judgeLeaderships(parts),
      ...reportLostAdverts(snapshot),
      ...judgeAnnouncements(snapshot, parts),
      ...judgeGateways(parts),
    ],
    // It only suspects the routers if the director has no problem.
    reports => [...reports, ...judgeMovedAddresses({ ...snapshot, reports }, parts)],
  ]
  const reports = judges.reduce((known, judge) => judge(known), snapshot.reports)
  const passes: readonly ((statements: readonly Problem[]) => readonly Problem[])[] = [
    // No later pass may take these for a cause.
    all => all.filter(each => !isLeftToScript(each, parts) && !isOfFollower(each, each.host, parts)),
    all => all.filter(each => !isAnswerToDirector(each, parts)),
    // These two join what several directors report about one thing.
    all => addOwnership(all, parts),
    all => joinFlapping(all, parts),
    // Both add a step to the same problem, and the second one copies its first step.
    all => addStoppers(all, snapshot.reports),
    all => blameOwnService(all, parts),
    // The comparison of the directors needs the corrected rule.
    all => all.map(each => blameRefusedProxy(each, parts)),
    all => addLocalServices(all, snapshot, parts, states),
    // It removes problems that explain the failure of a standby, so it comes after that search.
    all => addWitnesses(all, parts),
    // A replica with old data still answers, so no pass above may take it for a failing server.
    all => addReplicas(all, parts, states),
    blameLostLeader,
    // No other pass may take a website for its whole service.
    all => addWebsites(all, snapshot, parts, states),
    // A loss may explain the harm that the next pass finds.
    all => addLosses(all, snapshot, parts, states),
    // It replaces what single requests have shown, also those for websites.
    all => addTraffic(all, snapshot, parts, states),
  ]
  return passes.reduce<readonly Problem[]>(
    (known, pass) => pass(known),
    listStatements({ ...snapshot, reports }, parts, states),
  )
}

function reportUnreadable({ text, actions = [], isCutOff }: NonNullable<Snapshot['problem']>): Problem {
  const place = { host: '', check: 'check_lvs_cluster', place: 'monitoring host' } as const
  const data = { about: {}, clients: 'unknown', values: {}, actions } as const
  return {
    rule: isCutOff ? 'monitoring-host-cut-off' : 'cluster-unreadable',
    state: 'UNKNOWN',
    text,
    ...data,
    ...place,
  }
}

function reportLostAdverts({ views }: Snapshot): Report[] {
  return views.flatMap(view =>
    listDrops(view, views).map(problem => toReport(view.host, 'check_lvs_director', problem)),
  )
}
