/** The tables in the text output of `lvs-checks what-if`. */

import { stripVTControlCharacters } from 'node:util'
import { findMax, groupAlike, orderBy } from '@lvs/host/data'
import type { PredictedServiceImpact, VipFailoverResult } from '@lvs/host/simulation'
import { severity } from '@lvs/plugin'
import { paint } from '@lvs/plugin/runner'
import { clean, count, joinWords, listSome } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { nameService } from '#model/names.ts'
import { findOutageSeconds, hasMoved, listNames, nameVipOwners } from '#predict/moves.ts'
import { listPastFailovers, type Prediction, stateOf } from '#predict/prediction.ts'
import { formatSeconds } from '#predict/sentences.ts'
import { verdicts, type WhatIfStyle } from './verdict.ts'

/** Without -v: the maximum number of rows for failures, of rows in another table, and of names in one cell. */
const max = { failures: 20, rows: 10, names: 3 }

/** Renders one line for each failure. If there are too many, the harmless ones are cut. */
export function renderFailures(predictions: readonly Prediction[], style: WhatIfStyle): string[] {
  const isLong = !style.isVerbose && predictions.length > max.failures + 1
  const ordered = isLong ? predictions.toSorted(orderBy(each => severity(stateOf(each)))) : predictions
  const { shown, rest } = cutList(ordered, max.failures, 'failure', style)
  const rows = shown.map(each => {
    const state = stateOf(each)
    return [clean(each.condition), paint(state, style, verdicts[state]), ...summarize(each).map(clean)]
  })
  return [...alignColumns(['if', 'verdict', 'afterwards', 'no answer', 'connections'], rows), ...rest]
}

/**
 * Returns the cells "afterwards", "no answer" and "connections". It names the VIPs that move, that end without exactly one owner,
 * or that stay on the director although something that their instance tracks has failed.
 */
function summarize(prediction: Prediction): string[] {
  const { question, vips, services, broken, concerns } = prediction
  if (stateOf(prediction) === 'UNKNOWN') return ['unknown']
  const concerned = vips.filter(
    vip => hasMoved(vip) || vip.after.length !== 1 || (vip.isTracked && vip.after.includes(question.host)),
  )
  const vipOwners = [...Map.groupBy(concerned, describeVipOwners)].map(
    ([holder, own]) => `${nameSomeVips(own.flatMap(listNames))} on ${holder}`,
  )
  // `after` are the servers that get new clients afterwards. The pools are only described if no VIP is.
  const remainingCounts = services.map(({ after }) => after.length)
  const pools =
    vipOwners.length > 0 || remainingCounts.length === 0 ? [] : [describePools(services, remainingCounts)]
  const outageSeconds = findMax(vips, vip => findOutageSeconds(vip)?.most)
  // Skip the concern about a replica with old data, which does answer. A CRITICAL one without `seconds` counts as lasting.
  const worst = concerns.find(({ values }) => values?.reason !== 'replica-outdated')
  const isLasting = worst?.state === 'CRITICAL' && worst.values?.seconds === undefined
  return [
    [...vipOwners, ...pools].join('; ') || 'no change',
    isLasting ? 'until a fix' : describeSilence(outageSeconds, services),
    broken ? `${broken} break` : '',
  ]
}

/**
 * Describes how long clients get no response. `gap` is the time in seconds in which no client of a VIP gets one.
 * `noticed` is the time in which some fail, until a health check notices. `isTriedAgain`: a proxy keeps retrying a dead server.
 */
function describeSilence(gap: number, services: readonly PredictedServiceImpact[]): string {
  if (services.some(awaitsLeader)) return 'until then'
  const noticed = findMax(services, service => service.noticed?.most)
  const parts = [
    gap > 0 && formatSeconds(gap),
    noticed > gap && `${formatSeconds(noticed)} for some`,
    services.some(({ isTriedAgain }) => isTriedAgain) && 'some wait',
  ]
  return parts.filter(Boolean).join(', ')
}

/** True if the service waits for a new database leader. Only the database knows how long that takes. */
function awaitsLeader({ cause }: PredictedServiceImpact): boolean {
  return cause === 'leader'
}

/** Describes what serves the clients afterwards. `remainingCounts` has the number of servers left in each service. */
function describePools(
  services: readonly PredictedServiceImpact[],
  remainingCounts: readonly number[],
): string {
  if (services.some(awaitsLeader)) return 'a new leader'
  if (services.some(({ outcome }) => outcome === 'sorry server')) return 'the sorry server'
  const min = remainingCounts.reduce((one, other) => Math.min(one, other))
  return `${remainingCounts.some(each => each > min) && min > 0 ? 'at least ' : ''}${count(min, nameServers(services))}`
}

/** Returns the noun for the servers. Only a service behind a proxy has a `pool`. With both kinds, the noun is `server`. */
function nameServers(services: readonly PredictedServiceImpact[]): string {
  const [noun = 'real server', other] = new Set(
    services.map(({ pool }) => (pool === undefined ? 'real server' : 'backend')),
  )
  return other === undefined ? noun : 'server'
}

function nameSomeVips(names: readonly string[]): string {
  return names.length > 2 ? count(names.length, 'VIP') : joinWords(names)
}

function describeVipOwners(result: VipFailoverResult): string {
  return nameVipOwners(result) ?? 'unknown'
}

/** Renders the owner of each VIP, before and afterwards. VIPs with the same outcome share a line. */
export function renderVips({ vips }: Prediction, style: WhatIfStyle): string[] {
  const describe = (result: VipFailoverResult) => {
    const outage = nameVipOwners(result) === undefined ? undefined : findOutageSeconds(result)
    return [
      joinWords(result.before) || 'no director',
      describeVipOwners(result),
      outage ? `up to ${formatSeconds(outage.most)}` : '',
    ]
  }
  const alike = groupAlike(vips, vip => describe(vip).join())
  const { shown, rest } = cutList(alike, max.rows, 'line', style)
  const rows = shown.map(same => {
    const names = listSome(same.flatMap(listNames), style.isVerbose ? Infinity : max.names)
    return [names, ...describe(same[0])].map(clean)
  })
  return [...alignColumns(['VIP', 'now', 'afterwards', 'no answer'], rows), ...rest]
}

/** Renders the real servers that remain for each service. Services with the same ones share a line. */
export function renderServices(
  prediction: Prediction,
  { realServers }: Cluster,
  style: WhatIfStyle,
): string[] {
  const { services } = prediction
  const hosts = new Map(
    realServers.flatMap(({ name, addresses }) => addresses.map(address => [address, name] as const)),
  )
  const limit = style.isVerbose ? Infinity : max.names
  const describe = ({ outcome, before, after }: PredictedServiceImpact) => {
    const names = listSome(uniq(after.map(each => hosts.get(each) ?? each)), limit)
    if (outcome === 'unknown') return 'unknown'
    // `missing`: the table of the new director lacks the service so far. But a real failover has shown that it works.
    if (outcome === 'missing' && listPastFailovers([prediction]).length > 0) return 'as in the last failover'
    if (outcome === 'sorry server') return 'only the sorry server'
    return after.length === 0
      ? 'none'
      : `${names}${before.length > after.length ? ` (${after.length} of ${before.length})` : ''}`
  }
  const { shown, rest } = cutList([...Map.groupBy(services, describe)], max.rows, 'line', style)
  const rows = shown.map(([servers, same]) => {
    const names = same.flatMap(({ key, websites }) => websites ?? nameService({ key, servers: [] }))
    return [listSome(uniq(names), limit), servers].map(clean)
  })
  return [...alignColumns(['service', `${nameServers(services)}s afterwards`], rows), ...rest]
}

/** Formats a table with aligned columns. A column that only has its heading is omitted, and so is a table without rows. */
export function alignColumns(heading: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return []
  const measure = (cell = '') => stripVTControlCharacters(cell).length
  const used = [...heading.keys()].filter(at => rows.some(row => row[at]))
  const all = [heading, ...rows]
  const widths = used.map(at => findMax(all, row => measure(row[at])))
  return all.map(row =>
    used
      .map((at, column) => (row[at] ?? '') + ' '.repeat((widths[column] ?? 0) - measure(row[at])))
      .join('   ')
      .trimEnd(),
  )
}

/**
 * Returns the first items of a long list, and a line that counts the rest. A single further item is shown instead of that line.
 */
export function cutList<Item>(
  items: readonly Item[],
  max: number,
  noun: string,
  { isVerbose }: WhatIfStyle,
): { readonly shown: readonly Item[]; readonly rest: readonly string[] } {
  if (isVerbose || items.length <= max + 1) return { shown: items, rest: [] }
  return { shown: items.slice(0, max), rest: [`${count(items.length - max, `more ${noun}`)}: use -v`] }
}
