/** Formats the rates, failures and response times of the current traffic. */

import type { Pool } from '@lvs/balancers/pools'
import { shortenKey } from '@lvs/host/addresses'
import { orderBy } from '@lvs/host/data'
import { count, formatCount, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { ClusterParts, DirectorTree } from '#model/parts.ts'
import { listActiveTrees } from '#model/traffic.ts'
import { describeWait, describeWindow } from '#rules/traffic-sentences.ts'
import { indexSharing, measureTraffic, type Rates } from '../rates.ts'

const maxLines: number = 200

/** Formats a rate: `39 req/s`, or below one a second `6 conn/min`. Returns undefined if the rate is unknown. */
export function formatRate({ unit, perSecond }: Rates): string | undefined {
  if (perSecond === undefined) return undefined
  const [value, time] = perSecond > 0 && perSecond < 1 ? [perSecond * 60, 'min'] : [perSecond, 's']
  return `${value > 0 && value < 1 ? '<1' : formatCount(Math.round(value))} ${unit === 'request' ? 'req' : 'conn'}/${time}`
}

/** Formats the share of failures: `2 % failed`. Returns undefined if none has failed. */
export function formatFailures({ failedShare }: Rates): string | undefined {
  if (!failedShare) return undefined
  return `${failedShare < 0.01 ? '<1' : Math.round(100 * failedShare)} % failed`
}

/** Describes traffic without a failure. `hasRejected`: many requests got a 4xx, which has not counted as one. */
export function describeNoFailure({ hasRejected }: Rates): string {
  return hasRejected ? 'some got a 4xx' : 'none failed'
}

export function formatWait({ ms }: Rates): string | undefined {
  return ms === undefined ? undefined : describeWait(ms)
}

/**
 * Returns `39 req/s, 2 % failed, 4 ms`, and then shorter forms that keep what matters most.
 * `sharedBy` counts the virtual servers that share these numbers, because they share a log.
 */
export function abbreviateRates(rates: Rates | undefined): string[] {
  if (rates === undefined) return []
  const [rate, failures, wait] = [formatRate, formatFailures, formatWait].map(format => format(rates))
  const shared: string | undefined = rate && rates.sharedBy ? `${rate} for ${rates.sharedBy} services` : rate
  const forms = [[shared, failures, wait], [rate, failures, wait], [failures, wait], [failures]]
  return uniq(forms.map(parts => parts.filter(Boolean).join(', '))).filter(Boolean)
}

/** Lists the traffic of each website, pool and server. Pools with failures come first. */
export function listRateLines(cluster: ClusterParts): string[] {
  const trees: readonly DirectorTree[] = listActiveTrees(cluster)
  const findSharing = indexSharing(trees.flatMap(({ pools }) => pools))
  const lines: string[] = trees.flatMap(tree => describeTree(tree, findSharing))
  const rest: number = lines.length - maxLines
  return rest <= 0 ? lines : [...lines.slice(0, maxLines), `${count(rest, 'more line')}: use --output json`]
}

function describeTree(tree: DirectorTree, findSharing: (pool: Pool) => readonly Pool[]): string[] {
  const write = (title: string, rates: Rates | undefined): string[] =>
    rates === undefined ? [] : [`${title}: ${describeRates(rates)}`]
  const ofPools: string[] = tree.pools
    .map(pool => ({ pool, rates: measureTraffic(pool) }))
    .toSorted(orderBy(each => -(each.rates?.failed ?? 0)))
    .flatMap(({ pool, rates }) => {
      const shared: string = findSharing(pool).length > 0 ? ', together with other services' : ''
      return [
        ...write(`  ${namePool(pool)}${shared}`, rates),
        ...pool.servers.flatMap(server => write(`    ${server.name}`, measureTraffic(server))),
      ]
    })
  const ofWebsites: string[] = tree.websites.flatMap(website =>
    write(`  website ${website.names[0] ?? 'without a name'}`, measureTraffic(website)),
  )
  const lines: string[] = [...write('  all', measureTraffic(tree)), ...ofPools, ...new Set(ofWebsites)]
  return lines.length === 0 ? [] : [`traffic of ${tree.balancer.name} on ${tree.director}:`, ...lines]
}

/** Names a pool. One of IPVS has no name, so its virtual server stands for it. */
function namePool({ name, services }: Pool): string {
  return name === '' ? services.map(shortenKey).join(', ') : `pool ${name}`
}

/** `2,340 requests in the last minute, 2 failed, 4 ms` */
function describeRates(rates: Rates): string {
  const { unit, seconds, failed } = rates
  return [
    `${formatCount(rates.count)} ${plural(rates.count, unit, `${unit}s`)} ${describeWindow(seconds)}`,
    failed === undefined || rates.count === 0
      ? []
      : failed === 0
        ? describeNoFailure(rates)
        : `${formatCount(failed)} failed`,
    formatWait(rates) ?? [],
  ]
    .flat()
    .join(', ')
}
