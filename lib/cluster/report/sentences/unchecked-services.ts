/** Sentences for a run that knows VIPs, but no service behind them. */

import { formatEndpoint, shortenKey } from '@lvs/host/addresses'
import { joinWords, plural, quoteWord, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'

function lacksServices({ directors, vips, services, results, isOnlyConfiguration }: Cluster): boolean {
  return (
    isOnlyConfiguration === undefined &&
    directors.length > 0 &&
    vips.length > 0 &&
    services.length === 0 &&
    results.every(({ check }) => check !== 'check_vip_service')
  )
}

/** Returns the suffix of an OK sentence, which says that services were not checked. Returns undefined if the run knows services. */
export function mentionUncheckedServices(cluster: Cluster): string | undefined {
  if (!lacksServices(cluster)) return undefined
  const asked = new Set(cluster.websites?.visits.flatMap(({ service, answer }) => (answer ? service : [])))
  const seen = cluster.directors
    .flatMap(({ sockets }) => sockets)
    .filter(({ key }) => !asked.has(key))
    .flatMap(({ key, socket }) => (socket === 'open' || socket === 'VIP only' ? shortenKey(key) : []))
  if (seen.length === 0) return asked.size > 0 ? '' : ', but no service was checked'
  if (asked.size > 0) return `, but no request was sent to ${joinWords(uniq(seen), 3)}`
  return `, and ${withVerb(uniq(seen), 'is', 'are', 3)} open, but no request was sent`
}

/** Returns sentences on how to add a service to the check. */
export function adviseOnServices(cluster: Cluster): string[] {
  const { directors, isOneHost, findDirector } = cluster
  const vip = cluster.vips[0]?.address ?? ''
  if (!lacksServices(cluster)) return []
  if (isOneHost) {
    const example = quoteWord(formatEndpoint(vip, 80))
    return directors.some(({ sockets }) => sockets.length > 0)
      ? []
      : [
          `to check a service on this host, name its port: lvs-checks check_lvs_realserver --local-service ${example}`,
        ]
  }
  const known = directors.flatMap(({ origin }) => (origin?.from === 'director' ? origin : []))
  const ports = uniq(known.flatMap(({ ports = [] }) => ports))
  const [holder, ...others] = known.filter(({ host }) => findDirector(host)?.isActive)
  // The ports on which only a standby listens. That is only a remark, because only the user knows whether clients need them.
  const missing =
    others.length > 0 ? [] : ports.filter(port => holder !== undefined && !holder.ports?.includes(port))
  const offering = known.flatMap(({ host, ports = [] }) =>
    ports.some(port => missing.includes(port)) ? host : [],
  )
  const example = formatEndpoint(vip, missing[0] ?? ports[0] ?? 80)
  const names = `${plural(missing.length, 'port', 'ports')} ${joinWords(missing.map(String))}`
  return [
    ...(missing.length === 0
      ? []
      : [
          `${withVerb(offering, 'listens', 'listen', 3)} on ${names}, but ${holder?.host} has the VIP and does not`,
        ]),
    `to check a service, name it in a site file: services: { "${example}": {} }. lvs-checks init writes such a file`,
  ]
}
