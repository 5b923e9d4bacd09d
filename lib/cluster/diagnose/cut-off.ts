/** Tells a network fault from a dead host: a host that does not respond to one peer may show elsewhere that it is running. */

import { locateDefect } from '@lvs/balancers/pools'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { isUnanswered } from '#model/normalize/out-of-reach.ts'
import type { Service } from '#model/parts.ts'
import type { Problem } from '#model/problem.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { CutOff } from './details.ts'

/** More silent hosts than this have a common cause, so no sign of life is searched for. */
const maxSilent = 20

/**
 * Returns the hosts that are running but unreachable from one host. Returns undefined unless the cause of the fault is that
 * hosts do not respond, and each of them shows a sign of life elsewhere.
 */
export function findCutOff({ cause, alike }: Fault, cluster: Cluster): CutOff | undefined {
  const hosts: string[] = uniq(alike.flatMap(listSilent))
  const signs = hosts.length > maxSilent ? [] : hosts.map(name => findSignOfLife(name, cluster))
  const [sign] = signs
  if (sign === undefined || signs.includes(undefined)) return undefined
  return { hosts, from: hasTrait(cause.rule, 'silent host') ? undefined : cause.host, sign }
}

/**
 * Returns the hosts that do not respond according to a problem, unless it shows that they are running.
 * It shows that with an ARP reply, or with another director that reaches them (`witnesses`, `reachedByOtherDirector`).
 */
function listSilent({ rule, variant, place, host, check, servers = new Set(), values }: Problem): string[] {
  if (hasTrait(rule, 'silent host')) {
    const isKnown: boolean = variant === 'up' || rule === 'host-silent' || values.answersArp === true
    return !isKnown && (place === 'director' || place === 'real server') ? [host] : []
  }
  const isSilence: boolean = hasTrait(rule, 'of backend')
    ? values.witnesses === undefined && values.defect !== undefined && locateDefect(values.defect) === 'way'
    : check === 'check_ipvs_drift' &&
      values.reachedByOtherDirector === undefined &&
      isUnanswered(values.failure)
  return isSilence ? [...servers] : []
}

/** Returns what shows that a host is running, as a sentence. */
function findSignOfLife(name: string, cluster: Cluster): string | undefined {
  const { directors, services, vips, index } = cluster
  const hosts = listAllHosts(cluster).filter(server => server.name === name)
  if (hosts.some(({ agent }) => agent.or(false))) return 'its agent answers'
  const answersDirectly = ({ servers, findDirect }: Service): boolean =>
    servers.some(server => index.nameOf(server.address) === name && findDirect(server)?.answers)
  if (services.some(answersDirectly)) return 'it answers a direct request'
  if (hosts.some(({ answersPing }) => answersPing.or(false))) return 'it answers ping'
  const others = directors.filter(director => director.name !== name)
  // A VIP that answers, although all other directors report that they lack it, must be on this director.
  const served = vips.find(
    ({ address, holders, instances, answersPing, floating }) =>
      floating === undefined &&
      holders.length === 0 &&
      others.every(other => instances.has(other.name)) &&
      (answersPing.or(false) || services.some(({ vip, answers }) => vip === address && answers.or(false))),
  )
  return served !== undefined && others.length < directors.length
    ? `its VIP ${served.address} answers`
    : undefined
}
