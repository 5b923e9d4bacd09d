/**
 * Reports database replicas that do not follow their leader.
 * A replica with old data passes each health check, and no client is affected until a failover.
 */

import { adviseGrant, adviseOnReplication } from '@lvs/checks/rules'
import { groupAlike, keysOf, type NonEmpty, namesOf } from '@lvs/host/data'
import { type Action, elsewhere, fix, thisHost } from '@lvs/host/findings'
import { describePause, describeReplication, isReplicationBroken } from '@lvs/host/requests'
import type { Gap } from '@lvs/plugin'
import { joinWords, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { clusterRules } from '#rules/cluster.ts'
import type { Replica } from '#wire/replication.ts'
import type { ClusterParts, Service } from '../parts.ts'
import { listVipsOf, type Problem } from '../problem.ts'

const rule = 'replica-outdated'

export function judgeReplicas(parts: ClusterParts): Problem[] {
  const broken: Replica[] = listKnown(parts).filter(isReplicationBroken)
  return groupAlike(broken, ({ name }) => name).map(same => reportReplica(same, parts))
}

function listKnown({ services }: ClusterParts): Replica[] {
  return services.flatMap(({ replicas }) => replicas.filter(({ state }) => state !== 'unknown'))
}

/** True if this run knows the replication state of a replica of this service, or of a server in its pools. */
export function hasKnownReplicas({ replicas, pools }: Service, parts: ClusterParts): boolean {
  const names = new Set(namesOf(listKnown(parts)))
  return (
    replicas.some(({ state }) => state !== 'unknown') ||
    pools.some(({ servers }) => servers.some(({ name }) => names.has(name)))
  )
}

function reportReplica(same: NonEmpty<Replica>, { index }: ClusterParts): Problem {
  const [replica] = same
  const { name, protocol, isOnDirector, seconds } = replica
  const services: Service[] = same.flatMap(({ service }) => index.findServices(service))
  const vips: string[] = listVipsOf(services)
  // Only a service of IPVS has a `scheduler`.
  const isBehindProxy: boolean = !isOnDirector && services.every(({ scheduler }) => scheduler === undefined)
  const words: string = describeReplication(replica)
  return {
    rule,
    state: clusterRules[rule].state,
    text: isOnDirector
      ? say`the database on the standby ${thisHost} ${words}`
      : `the replica ${name} ${words}`,
    check: 'check_lvs_cluster',
    ...(isOnDirector
      ? { host: name, place: 'director' }
      : { host: vips[0] ?? name, place: 'service', servers: new Set([name]) }),
    about: { vips, services: keysOf(services), ...(isBehindProxy && { backEnds: [name] }) },
    vips: new Set(vips),
    services: new Set(services),
    clients: 'nothing yet',
    values: { seconds, symptom: `${name} ${words}`, ...describePause(replica) },
    actions: [elsewhere(adviseOnReplication(protocol, replica, name))],
    // No component fails because of it, so it is not traced as the cause of a failing service.
    breaks: [],
  }
}

/** Returns a gap for the replicas that are not proven to follow, but not broken either. */
export function listReplicaGaps(replicas: readonly Replica[]): Gap[] {
  const open: Replica[] = replicas.filter(
    replica => replica.state !== 'follows' && !isReplicationBroken(replica),
  )
  return groupAlike(open, ({ state, reason }) => `${state} ${reason}`).map(same => ({
    subject: `the replication of ${joinWords(uniq(namesOf(same)), 3)}`,
    ...explainGap(same[0]),
  }))
}

/**
 * Says why a replica is not proven to follow, and how to find out. With the state `unknown`, `reason` is what the check lacks.
 */
function explainGap(replica: Replica): Omit<Gap, 'subject'> {
  const { state, reason, protocol, isOnDirector } = replica
  const advise = (because: string, action: Action) => ({ reason: because, actions: [elsewhere(action)] })
  if (state !== 'unknown')
    return {
      reason: `it ${describeReplication(replica)}. That is usual after a restart or a switchover`,
      actions: [],
    }
  if (reason === 'no login')
    return advise(
      'the check has no login',
      fix('Give the service the option auth-file, a file with USER:PASSWORD'),
    )
  if (reason === 'no privilege')
    return advise('the account of the check lacks a privilege', adviseGrant(protocol))
  if (reason === 'no source') return { reason: 'it is writable, and shows no primary', actions: [] }
  if (isOnDirector) return { reason: 'the database does not show it', actions: [] }
  return advise(
    'the leader does not show it',
    fix('Name each database in the option realserver of the service'),
  )
}
