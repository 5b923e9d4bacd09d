/** All passes from a look to the problems of its cluster, in their order. Each comment gives the reason for a place. */

import type { State } from '../../core/state.ts'
import type { Report } from '../wire/answer.ts'
import type { Look } from '../wire/look.ts'
import { upgradeLook } from '../wire/older-facts.ts'
import { listDrops } from './filtered-adverts.ts'
import { followOwnServers, joinTwinMarks, refuseTwins } from './layout.ts'
import { excuseUnreached, trustAgents } from './out-of-reach.ts'
import type { Parts } from './parts.ts'
import type { Statement } from './problem.ts'
import { judgeAnnouncements } from './problems/announcements.ts'
import { addStoppers, blameLostLeader, blameOwnService, blameRefusedProxy } from './problems/blame.ts'
import { joinFlapping } from './problems/flapping.ts'
import { correctRoles } from './problems/floating-roles.ts'
import { isAnswerToDirector, judgeGateways } from './problems/gateways.ts'
import { reportLapses } from './problems/lapses.ts'
import { isOfFollower, judgeLeaderships } from './problems/leaders.ts'
import { addLocalServices } from './problems/local-services.ts'
import { judgeMovedAddresses } from './problems/moved-addresses.ts'
import { addReplicas } from './problems/replicas.ts'
import { listStatements, toReport } from './problems/statements.ts'
import { isLeftToScript } from './problems/table-scripts.ts'
import { addLosses } from './problems/traffic/segments.ts'
import { addTraffic } from './problems/traffic/traffic.ts'
import { judgeTrees } from './problems/trees.ts'
import { compareTunnels } from './problems/tunnels.ts'
import { addOwnership } from './problems/vip-ownership.ts'
import { addWebsites } from './problems/websites.ts'
import { addWitnesses } from './problems/witnesses.ts'

/** One check sees one host. These passes correct what it could not know. */
export function correctLook(taken: Look, makeParts: (look: Look) => Parts): Look {
  const passes: readonly ((look: Look) => Look)[] = [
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
    look => excuseUnreached(look, makeParts),
  ]
  return passes.reduce((look, pass) => pass(look), taken)
}

/**
 * The problems of the checks, and those that only the whole cluster shows.
 * @param states from --state
 */
export function listProblems(
  look: Look,
  parts: Parts,
  states: ReadonlyMap<string, State>,
): readonly Statement[] {
  if (look.problem !== undefined) return [reportUnreadable(look.problem)]
  const judges: readonly ((reports: readonly Report[]) => readonly Report[])[] = [
    // These two replace what agents have judged alone.
    reports => compareTunnels({ ...look, reports }, parts),
    reports => judgeTrees({ ...look, reports }, parts),
    // These only read facts, so their order does not matter.
    reports => [
      ...reports,
      ...judgeLeaderships(parts),
      ...reportLostAdverts(look),
      ...judgeAnnouncements(look, parts),
      ...judgeGateways(parts),
    ],
    // It only suspects the routers if the director has no problem.
    reports => [...reports, ...judgeMovedAddresses({ ...look, reports }, parts)],
  ]
  const reports = judges.reduce((known, judge) => judge(known), look.reports)
  const passes: readonly ((statements: readonly Statement[]) => readonly Statement[])[] = [
    // No later pass may take these for a cause.
    all => all.filter(each => !isLeftToScript(each, parts) && !isOfFollower(each, each.host, parts)),
    all => all.filter(each => !isAnswerToDirector(each, parts)),
    // These two join what several directors report about one thing.
    all => addOwnership(all, parts),
    all => joinFlapping(all, parts),
    // Both add a step to the same problem, and the second one copies its first step.
    all => addStoppers(all, look.reports),
    all => blameOwnService(all, parts),
    // The comparison of the directors needs the corrected rule.
    all => all.map(each => blameRefusedProxy(each, parts)),
    all => addLocalServices(all, look, parts, states),
    // It removes problems that explain the failure of a standby, so it comes after that search.
    all => addWitnesses(all, parts),
    // A replica with old data still answers, so no pass above may take it for a failing server.
    all => addReplicas(all, parts, states),
    blameLostLeader,
    // No other pass may take a website for its whole service.
    all => addWebsites(all, look, parts, states),
    // A loss may explain the harm that the next pass finds.
    all => addLosses(all, look, parts, states),
    // It replaces what single requests have shown, also those for websites.
    all => addTraffic(all, look, parts, states),
  ]
  return passes.reduce<readonly Statement[]>(
    (known, pass) => pass(known),
    listStatements({ ...look, reports }, parts, states),
  )
}

function reportUnreadable({ text, actions = [], isCutOff }: NonNullable<Look['problem']>): Statement {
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

function reportLostAdverts({ views }: Look): Report[] {
  return views.flatMap(view =>
    listDrops(view, views).map(problem => toReport(view.host, 'check_lvs_director', problem)),
  )
}
