import { isUsable } from '@lvs/checks/balancers'
import { unique } from '@lvs/checks/core'
import { count, formatPhrase, joinWords, plural, withVerb } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import { listHolders } from '#model/vips.ts'
import { type Claim, findClaim } from '#model/weigh/claim.ts'
import { describeUnconfirmed, listTargets } from './clients.ts'
import { describeReservation } from './local-services.ts'
import { describeLack } from './unchecked-services.ts'
import { countAnswering } from './websites.ts'

/** The sentence for a cluster without a fault. It counts only what was checked. */
export function describeHealthy(cluster: Cluster): string {
  return cluster.isOnlyConfiguration
    ? describeAgreement(cluster)
    : describeRunning(cluster) + (describeLack(cluster) ?? describeReservation(cluster))
}

/** For `--configuration`. */
function describeAgreement({ directors, vips, services }: Cluster): string {
  const names = joinWords(namesOf(directors))
  const content = `${count(vips.length, 'VIP')} and ${count(services.length, 'service')}`
  return directors.every(({ isCompared }) => isCompared)
    ? `${names} fit together, with ${content}`
    : `${names} ${plural(directors.length, 'has', 'have')} ${content}`
}

function describeRunning(cluster: Cluster): string {
  const { directors, vips, services, isOneHost, results } = cluster
  const claim: Claim = findClaim(cluster)
  const active = listHolders(cluster)
  const isStandby =
    isOneHost && active.length === 0 && directors.some(({ instances }) => instances.or([]).length > 0)
  const held = count(vips.filter(({ holders }) => holders.length > 0).length, 'VIP')
  const { asked = [], none, unconfirmed } = Object.groupBy(services, ({ test }) => test)
  const parts = [
    ...(isStandby ? ['it is BACKUP'] : []),
    ...(active.length === 0
      ? []
      : [`${isOneHost ? 'it' : joinWords(active)} ${plural(active.length, 'holds', 'hold')} ${held}`]),
    ...(isOneHost ? describeOwnServices(cluster) : describeAnswers(asked, cluster, claim)),
    ...[countAnswering(cluster, claim) ?? []].flat(),
  ]
  const rest = none === undefined || isOneHost ? '' : `, but no request was sent to ${listTargets(none)}`
  const doubt = unconfirmed === undefined ? '' : `. ${describeUnconfirmed(unconfirmed)}`
  const down: readonly string[] = claim.inDowntime
  const planned = down.length === 0 ? '' : `, but ${withVerb(down, 'is', 'are', 2)} down as planned`
  return (joinClauses(parts) || `${count(results.length, 'check')} found no problem`) + rest + planned + doubt
}

function joinClauses(parts: readonly string[]): string {
  return parts.length < 3 ? parts.join(', and ') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`
}

function describeAnswers(asked: readonly Service[], cluster: Cluster, { strength }: Claim): string[] {
  const { directors, realServers, index } = cluster
  if (asked.length === 0) return []
  const used = new Set(asked.flatMap(({ servers }) => servers.map(({ address }) => index.nameOf(address))))
  const { length } = [...directors, ...realServers].filter(
    ({ name, isPlanned }) => used.has(name) && !isPlanned,
  )
  const backEnds = new Set(
    asked
      .flatMap(({ branches: [first] }) => (first?.balancer.noun === 'back end' ? first.pools : []))
      .flatMap(({ servers }) => servers.filter(isUsable).map(({ name }) => name)),
  )
  const hosts = [
    length > 0 ? count(length, 'real server') : [],
    backEnds.size > 0 ? count(backEnds.size, 'back end') : [],
  ].flat()
  const behind = directors.length > 0 && hosts.length > 0 ? ` on ${hosts.join(' and ')}` : ''
  const verb: string =
    strength === 'connections'
      ? plural(asked.length, 'accepts connections', 'accept connections')
      : plural(asked.length, 'runs', 'run')
  return [`${count(asked.length, 'service')} ${verb}${behind}`]
}

/** One host sends no request through a VIP. A director sees its table, and a real server its sockets. */
function describeOwnServices({ services, directors: [director] }: Cluster): string[] {
  const { length } = services.filter(({ port }) => port !== 0)
  if (director === undefined) return length === 0 ? [] : [`it listens for ${count(length, 'service')}`]
  const table = director.table.or(undefined)
  return table === undefined || services.length === 0
    ? []
    : [`its IPVS table has ${count(table.size, 'virtual server')}`]
}

const maxRemarks = 3

/** Explains uneven shares in the picture. A standby has only copies of the connections, and maintenance needs no remark. */
export function describeShares({ directors, services, planned, index }: Cluster): string[] {
  const advice = directors.flatMap(({ isActive, shares }) => (isActive ? shares : []))
  // A test request decides whether real servers close to their uthreshold are full.
  const isDecided = (key: string): boolean => services.some(each => each.key === key && each.test === 'asked')
  const texts = advice
    .filter(({ rule, about }) => rule !== 'real-servers-full' || !about?.services?.every(isDecided))
    .filter(({ about }) => !about?.realServers?.every(address => planned.includes(index.nameOf(address))))
    .map(({ text, phrase = text }) =>
      formatPhrase(phrase, ({ text, address = '' }) =>
        index.nameOf(address) === address ? text : `${index.nameOf(address)} at ${text}`,
      ),
    )
  return unique(texts).toSorted().slice(0, maxRemarks)
}
