import { groupAlike } from '@lvs/host/data'
import { hostAt } from '@lvs/host/findings'
import { judgeMetric, worst } from '@lvs/plugin'
import { count, listSome, say } from '@lvs/plugin/text'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import { isFailed, listServers, type ServerInService, type ServiceDrift } from '#shared/drift/compare.ts'
import { measureHealthyShare, type Thresholds } from '../../metrics.ts'
import { aboutServers, hostOf, nameServices, serversWithVerb } from '../../names.ts'
import { report } from '../../rules.ts'
import { adviseDown } from './actions.ts'
import { blameCheck } from './blame.ts'
import { isPassing, listReasons, valuesOf } from './reasons.ts'

/** A host with a failed health check. */
export interface FailedHost {
  readonly address: string
  readonly failures: readonly ServerInService[]
  /** True if the host has failed in several virtual servers. */
  readonly isSpread: boolean
  /** The number of virtual servers that should use it. */
  readonly expectedIn: number
  /** True if no virtual server uses the host any more. Otherwise one of its services has failed, but not the host. */
  readonly isDown: boolean
}

export type FailedHosts = ReadonlyMap<string, FailedHost>

export function findFailedHosts(services: readonly ServiceDrift[]): FailedHosts {
  const places = Map.groupBy(listServers(services), ({ pair }) => hostOf(pair))
  const hosts = [...places].map(([address, own]): FailedHost => {
    const failures = own.filter(({ pair }) => isFailed(pair))
    return {
      address,
      failures,
      isSpread: countServices(failures) > 1,
      expectedIn: countServices(own),
      isDown: !own.some(mayBeRunning),
    }
  })
  return new Map(hosts.filter(({ failures }) => failures.length > 0).map(host => [host.address, host]))
}

/**
 * Judges the hosts that have failed in several virtual servers. All hosts that are down are one finding: they often have the
 * same cause, or are the IPv4 and IPv6 address of one host. So are those of which the same services have failed.
 * @param outages virtual servers that are out of service. Their findings already name the hosts that are down
 */
export function judgeHosts(
  hosts: FailedHosts,
  outages: ReadonlyMap<ServiceDrift, unknown>,
  thresholds: Thresholds,
  canRepair: boolean,
): Finding[] {
  const reported = new Set([...outages.keys()].flatMap(({ pairs }) => pairs.map(hostOf)))
  const open = [...hosts.values()].filter(({ address, isSpread, isDown, failures }) => {
    const isOpen = isDown ? !reported.has(address) : failures.some(({ drift }) => !outages.has(drift))
    return isSpread && isOpen
  })
  return groupAlike(open, placesOf).map(same => {
    const [first] = same
    const names = same.map(({ address }) => hostAt(address))
    const failures = same.flatMap(host => host.failures)
    const pairs = failures.map(({ pair }) => pair)
    const reasons = listReasons(pairs)
    const reason = reasons === undefined ? '' : say` (${reasons})`
    const text = pairs.every(isPassing)
      ? say`${listPhrases(names)}: ${describeFailures(failures)} although all health checks pass`
      : first.isDown
        ? say`${serversWithVerb(names)} down${reason}: ${describeFailures(failures)}`
        : say`${serversWithVerb(names)} down in ${describePlaces(first)}${reason}`
    const verdict = worst(
      failures.map(({ drift }) =>
        outages.has(drift) ? 'OK' : judgeMetric(measureHealthyShare(drift, thresholds)),
      ),
    )
    const isMissing = failures.some(({ pair }) => pair.status === 'missing')
    const rule = isMissing ? 'real-server-missing' : 'real-server-inhibited'
    return report(rule, say`${text}${blameCheck(pairs)}`, {
      state: verdict,
      about: aboutServers(failures),
      values: valuesOf(pairs),
      actions: adviseDown(failures, canRepair),
      details: servicesOf(failures),
    })
  })
}

/**
 * True if this entry suggests that its host runs.
 * Being up only counts with health checks, because keepalived always uses a real server without them.
 * A lost quorum also withdraws a working real server that is the sorry server too.
 */
function mayBeRunning({ drift, pair }: ServerInService): boolean {
  if (drift.twin === 'sorry server' && drift.sorry?.address === hostOf(pair)) return true
  if (pair.status === 'standby') return true
  return pair.status === 'up' && pair.expected.real.checkers.length > 0
}

/** Returns a key that is equal for hosts that share a finding. */
function placesOf({ failures, expectedIn, isDown }: FailedHost): string {
  return isDown ? 'down' : [expectedIn, ...servicesOf(failures)].join()
}

function servicesOf(servers: readonly ServerInService[]): string[] {
  return nameServices(servers.map(({ drift }) => drift))
}

function countServices(servers: readonly ServerInService[]): number {
  return new Set(servers.map(({ drift }) => drift)).size
}

/** `missing from 6 virtual servers`, `weight 0 in 2 virtual servers`, `missing from 6 virtual servers, weight 0 in 2` */
function describeFailures(failures: readonly ServerInService[]): string {
  const { missing = [], inhibited = [] } = Object.groupBy(failures, ({ pair }) => pair.status)
  const removed = `missing from ${count(countServices(missing), 'virtual server')}`
  if (inhibited.length === 0) return removed
  const number = countServices(inhibited)
  return missing.length === 0
    ? `weight 0 in ${count(number, 'virtual server')}`
    : `${removed}, weight 0 in ${number}`
}

/** `2 of 5 virtual servers: 192.0.2.10:80 TCP, FWM 1` */
function describePlaces({ failures, expectedIn }: FailedHost): string {
  return `${countServices(failures)} of ${count(expectedIn, 'virtual server')}: ${listSome(servicesOf(failures))}`
}
