import { groupAlike, type NonEmpty } from '@lvs/host/data'
import { judgeMetric, measure, worst } from '@lvs/plugin'
import { count, formatNumber, listSome, type Phrase, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { countUp, type ServerInService, type ServerPair, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableDifference } from '#shared/drift/differences.ts'
import { adviseDown } from '../../health/judge/actions.ts'
import { blameCheck } from '../../health/judge/blame.ts'
import { describeReason, findCommonReason, isPassing, valuesOf } from '../../health/judge/reasons.ts'
import { measureHealthyShare, type Thresholds } from '../../metrics.ts'
import { aboutServers, describeUp, hostOf, nameServers, nameServices, serversWithVerb } from '../../names.ts'
import { report } from '../../rules.ts'
import { adviseUndo, restoreServer } from '../../undo.ts'
import { ifTooFewRemain } from '../rules.ts'

interface DifferingServer extends ServerInService {
  readonly difference: TableDifference
}

/**
 * Judges the configured real servers. One host with the same problem in several virtual servers is one finding, and so are
 * several real servers with the same problem in one virtual server.
 * A difference without `setting` is a missing real server. One without `expected` is missing or has weight 0.
 * @param canRepair hints may change the table: it is that of this host, and no error hides what belongs there
 */
export function judgeServers(
  servers: readonly ServerInService[],
  thresholds: Thresholds,
  canRepair: boolean,
): Finding[] {
  const problems = servers.flatMap(server =>
    server.pair.differences.map(difference => ({ ...server, difference })),
  )
  return groupAlike(problems, ({ difference }) => JSON.stringify(difference)).flatMap(group => {
    const spread = findSpread(group)
    const places = groupAlike(group, ({ pair, drift }) => (spread.has(hostOf(pair)) ? hostOf(pair) : drift))
    return places.map(same => reportServers(same, thresholds, canRepair))
  })
}

/** The hosts that have a problem in more than one virtual server. */
function findSpread(problems: readonly DifferingServer[]): ReadonlySet<string> {
  const lastOf = new Map(problems.map(({ pair, drift }) => [hostOf(pair), drift]))
  return new Set(
    problems.flatMap(({ pair, drift }) => (lastOf.get(hostOf(pair)) === drift ? [] : [hostOf(pair)])),
  )
}

function reportServers(
  problems: NonEmpty<DifferingServer>,
  thresholds: Thresholds,
  canRepair: boolean,
): Finding {
  const [first] = problems
  const { rule, setting, found, expected } = first.difference
  const pairs = problems.map(({ pair }) => pair)
  const services = nameServices(problems.map(({ drift }) => drift))
  const isSpread = services.length > 1
  const names = nameServers(pairs, isSpread)
  const head =
    setting === undefined
      ? say`${serversWithVerb(names)} missing from`
      : say`${serversWithVerb(names, 'has', 'have')} ${found === undefined ? `the wrong ${setting}` : `${setting} ${found}`} in`
  const place = isSpread ? count(services.length, 'virtual server') : services.join()
  const expectation = expected === undefined ? '' : `, expected ${expected}`
  const more = isSpread
    ? `: ${listSome(services)}`
    : isDown(first)
      ? explainDown(first.drift, pairs, thresholds)
      : ''
  const text = say`${head} ${place}${expectation}${more}${isDown(first) ? blameCheck(pairs) : ''}`
  const about = aboutServers(problems)
  if (!isDown(first)) {
    const actions = canRepair ? adviseUndo(...problems.flatMap(restoreServer)) : undefined
    const values = { setting, found: found ?? first.pair.found?.port, expected }
    return report(rule, text, { about, values, actions })
  }
  const share: { readonly up?: number; readonly configured?: number } = isSpread
    ? {}
    : { up: countUp(first.drift), configured: first.drift.expected.servers.length }
  const facts = { about, values: { ...valuesOf(pairs), ...share }, actions: adviseDown(problems, canRepair) }
  const state = worst(problems.map(({ drift }) => judgeMetric(measureHealthyShare(drift, thresholds))))
  if (rule === 'real-server-missing' || rule === 'real-server-inhibited')
    return report(rule, text, { ...facts, state })
  const name = state === 'CRITICAL' ? ifTooFewRemain : undefined
  return report('weight-differs', text, { ...facts, case: name })
}

/** `: /health answers 404, expected 200 (3 of 4 real servers up)`, or only the share if the cause is unknown. */
function explainDown(drift: ServiceDrift, pairs: readonly ServerPair[], thresholds: Thresholds): Phrase {
  const reason = findCommonReason(pairs)
  if (reason !== undefined) return say`: ${describeReason(reason)} (${describeUp(drift)})`
  const contrast = pairs.every(isPassing) ? ' although the health check passes' : ''
  return say`${contrast}: ${describeShare(drift, thresholds)}`
}

/** True if the real server is missing or has weight 0, and so counts for the thresholds. */
function isDown({ difference }: DifferingServer): boolean {
  return difference.expected === undefined
}

/** `3 of 4 real servers up (75 %), expected at least 100 %` */
function describeShare(drift: ServiceDrift, thresholds: Thresholds): Phrase {
  const share = measureHealthyShare(drift, thresholds)
  return measure(`${describeUp(drift)} (${formatNumber(share.value ?? 0)} %)`, share).text
}
