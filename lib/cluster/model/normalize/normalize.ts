/** Turns the responses of the agents into facts and evidence. This is the first stage of the cluster model. */

import { findNamed } from '@lvs/host/data'
import { AddressIndex } from '#load/plan/address-index.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { collectEvidence } from '../evidence/collect.ts'
import type { Evidence } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import { listHosts } from '../hosts.ts'
import { findLeaderships } from '../leaderships.ts'
import type { ClusterParts } from '../parts.ts'
import { listGateways, makeServices } from '../services.ts'
import { indexVips } from '../vips.ts'
import { readCollectionErrors } from './collection-errors.ts'
import { readFindings } from './findings.ts'
import { applyRoles, type FloatingRole, listFloatingRoles } from './floating-roles.ts'
import { findDuplicateHost, makeFailedSnapshot, readLayout } from './layout.ts'
import { replaceUnreachableReports } from './out-of-reach.ts'

export function normalize(taken: Snapshot): Facts {
  const roles: FloatingRole[] = listFloatingRoles(taken)
  const snapshot: Snapshot = readSnapshot(taken, roles)
  const parts: ClusterParts = makeParts(snapshot)
  const evidence: Evidence = collectEvidence(snapshot, parts)
  return { ...parts, snapshot, roles, evidence, findings: readFindings(snapshot, parts) }
}

/** Returns only the hosts, VIPs and services of a snapshot. */
export function readParts(taken: Snapshot): ClusterParts {
  return makeParts(readSnapshot(taken, listFloatingRoles(taken)))
}

function readSnapshot(taken: Snapshot, roles: readonly FloatingRole[]): Snapshot {
  const duplicate: Snapshot['problem'] = findDuplicateHost(taken)
  if (duplicate !== undefined)
    return makeFailedSnapshot(taken.layout.name, duplicate, taken.began, taken.ended)
  const answering = new Set(taken.views.map(({ host }) => host))
  // A name that does not resolve is no fault if its agent answers: it is an alias that only the ssh configuration knows.
  const isOfAlias = ({ host, observed }: Report): boolean =>
    answering.has(host) && observed?.isUnresolved === true
  const snapshot: Snapshot = {
    ...taken,
    layout: readLayout(taken),
    views: taken.views.map(view => applyRoles(view, roles)),
    reports: [...taken.reports.filter(report => !isOfAlias(report)), ...readCollectionErrors(taken)],
  }
  return { ...snapshot, reports: replaceUnreachableReports(snapshot) }
}

function makeParts(snapshot: Snapshot): ClusterParts {
  const { layout } = snapshot
  const findVip = indexVips(snapshot)
  const { directors, realServers } = listHosts(snapshot, findVip)
  const findDirector: ClusterParts['findDirector'] = name => findNamed(directors, name)
  const leaderships = findLeaderships(snapshot, directors)
  const finders = { directors, realServers, findDirector, findVip, leaderships }
  const { services, trees } = makeServices(snapshot, finders)
  return {
    ...finders,
    name: layout.name,
    isOneHost: layout.isOneHost === true,
    planned: snapshot.planned ?? [],
    trees,
    vips: layout.vips.map(findVip),
    services,
    gateways: listGateways({ directors, services }),
    instances: layout.instances ?? [],
    index: new AddressIndex({ ...layout, services }),
  }
}
