/**
 * Writes the sentence for a cluster without a fault.
 * `isOneHost`: only this host was checked. `.or(x)` gives x for an unknown value.
 */

import { isUsable } from '@lvs/balancers/pools'
import { namesOf } from '@lvs/host/data'
import { count, joinWords, plural, withVerb } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import { listTargets } from '#model/target-names.ts'
import { listVipOwners } from '#model/vips.ts'
import { findClaim, type HealthClaim } from '#model/weigh/claim.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import { mentionUntestedStandbys } from './local-services.ts'
import { describeUnconfirmed } from './served.ts'
import { mentionTrafficDoubt } from './traffic.ts'
import { mentionUncheckedServices } from './unchecked-services.ts'
import { countAnswering } from './websites.ts'

/** Returns the sentence for a cluster without a fault. It counts only what was checked. */
export function describeHealthy(cluster: Cluster): string {
  return cluster.isOnlyConfiguration
    ? describeAgreement(cluster)
    : describeRunning(cluster) + (mentionUncheckedServices(cluster) ?? mentionUntestedStandbys(cluster))
}

/** Returns the sentence for `--configuration`. It only claims agreement if each director was compared with another one. */
function describeAgreement({ directors, vips, services }: Cluster): string {
  const names = joinWords(namesOf(directors))
  const content = `${count(vips.length, 'VIP')} and ${count(services.length, 'service')}`
  return directors.every(({ isCompared }) => isCompared)
    ? `${names} fit together, with ${content}`
    : `${names} ${plural(directors.length, 'has', 'have')} ${content}`
}

/**
 * Describes who has the VIPs and what responds, and then what limits that claim. `test` of a service says whether it got a test
 * request: `asked`, `none`, or `unconfirmed` for a datagram that needs no response.
 */
function describeRunning(cluster: Cluster): string {
  const { directors, vips, services, isOneHost, results } = cluster
  const claim: HealthClaim = findClaim(cluster)
  const vipOwners = listVipOwners(cluster)
  const isStandby =
    isOneHost && vipOwners.length === 0 && directors.some(({ instances }) => instances.or([]).length > 0)
  const held = count(vips.filter(({ holders }) => holders.length > 0).length, 'VIP')
  const { asked = [], none, unconfirmed } = Object.groupBy(services, ({ test }) => test)
  const parts = [
    ...(isStandby ? ['it is BACKUP'] : []),
    ...(vipOwners.length === 0
      ? []
      : [`${isOneHost ? 'it' : joinWords(vipOwners)} ${plural(vipOwners.length, 'holds', 'hold')} ${held}`]),
    ...(isOneHost ? describeOwnServices(cluster) : describeAnswers(asked, cluster, claim)),
    ...[countAnswering(cluster, claim) ?? []].flat(),
  ]
  const rest = none === undefined || isOneHost ? '' : `, but no request was sent to ${listTargets(none)}`
  const doubt = unconfirmed === undefined ? '' : `. ${describeUnconfirmed(unconfirmed)}`
  const down: readonly string[] = claim.inDowntime
  const planned = down.length === 0 ? '' : `, but ${withVerb(down, 'is', 'are', 2)} down as planned`
  const start: string = joinClauses(parts) || `${count(results.length, 'check')} found no problem`
  return start + rest + planned + mentionTrafficDoubt(cluster) + doubt
}

function joinClauses(parts: readonly string[]): string {
  return parts.length < 3 ? parts.join(', and ') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`
}

/**
 * Returns a clause such as `2 services run on 3 real servers`. With the strength `connections`, the test requests have only
 * connected. The first branch of a service is its part of the balancer on the director with its clients.
 */
function describeAnswers(asked: readonly Service[], cluster: Cluster, { strength }: HealthClaim): string[] {
  const { directors, index } = cluster
  if (asked.length === 0) return []
  const used = new Set(asked.flatMap(({ servers }) => servers.map(({ address }) => index.nameOf(address))))
  const { length } = listAllHosts(cluster).filter(({ name, isPlanned }) => used.has(name) && !isPlanned)
  const backends = new Set(
    asked
      .flatMap(({ branches: [activeBranch] }) =>
        activeBranch?.balancer.noun === 'backend' ? activeBranch.pools : [],
      )
      .flatMap(({ servers }) => namesOf(servers.filter(isUsable))),
  )
  const hosts = [
    length > 0 ? count(length, 'real server') : [],
    backends.size > 0 ? count(backends.size, 'backend') : [],
  ].flat()
  const behind = directors.length > 0 && hosts.length > 0 ? ` on ${hosts.join(' and ')}` : ''
  const verb: string =
    strength === 'connections'
      ? plural(asked.length, 'accepts connections', 'accept connections')
      : plural(asked.length, 'runs', 'run')
  return [`${count(asked.length, 'service')} ${verb}${behind}`]
}

/**
 * Describes the services of a single host, which sends no request through a VIP.
 * A director sees its table, and a real server its sockets.
 * Port 0 stands for any port, and is not counted.
 */
function describeOwnServices({ services, directors: [director] }: Cluster): string[] {
  const { length } = services.filter(({ port }) => port !== 0)
  if (director === undefined) return length === 0 ? [] : [`it listens for ${count(length, 'service')}`]
  const table = director.table.or(undefined)
  return table === undefined || services.length === 0
    ? []
    : [`its IPVS table has ${count(table.size, 'virtual server')}`]
}
