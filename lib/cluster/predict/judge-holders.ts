/** Can the directors that have the VIPs afterwards serve their clients? services/ judges their IPVS tables. */

import { isUntested } from '../../checks/lvs-realserver/on-director/readiness.ts'
import { elsewhere, fix, look } from '../../core/action.ts'
import type { Gap } from '../../core/gap.ts'
import type { Part } from '../../core/part.ts'
import { joinWords, withVerb } from '../../core/text.ts'
import { findRule } from '../rules/rule-index.ts'
import { nameService } from '../tell/words/consequences.ts'
import type { VirtualService } from '../wire/layout.ts'
import type { Cluster } from './cluster.ts'
import { hasMoved, type Move } from './moves.ts'
import type { Concern } from './prediction.ts'
import { isOutageAt, listTroubles, type Trouble } from './troubles.ts'

/** The packets of clients need these parts of a director. */
const onTheWay: ReadonlySet<Part> = new Set(['arrival', 'forwarding', 'NAT', 'way', 'holder'])

/** The VIPs that arrive at each director. */
function groupArrivals(moves: readonly Move[]): Map<string, ReadonlySet<string>> {
  const arrived = moves.filter(each => hasMoved(each) && each.after.length === 1 && !each.doubt)
  return new Map(
    [...Map.groupBy(arrived, ({ after }) => after.join())].map(([name, own]) => [
      name,
      new Set(own.flatMap(({ vips }) => vips)),
    ]),
  )
}

export function judgeHolders(moves: readonly Move[], cluster: Cluster): Concern[] {
  const troubles = listTroubles(cluster.facts)
  if (troubles.length === 0) return []
  const arrivals = groupArrivals(moves)
  const staying = new Set(moves.flatMap(each => (hasMoved(each) || each.after.length !== 1 ? [] : each.vips)))
  return [
    ...troubles.flatMap(each => judgeHandicap(each, arrivals.get(each.host), cluster)),
    ...judgeOutages(troubles, staying),
  ]
}

function isHandicap({ rule, check, place, state, breaks = [] }: Trouble): boolean {
  if (place !== 'director' || state === 'UNKNOWN') return false
  if (rule === 'standby-unready' || rule === 'standby-failed') return true
  // The election knows about interfaces and sync groups.
  return (
    check === 'check_lvs_director' &&
    !breaks.includes('interface') &&
    !breaks.includes('keepalived') &&
    rule !== 'sync-group-torn' &&
    breaks.some(each => onTheWay.has(each))
  )
}

function judgeHandicap(
  trouble: Trouble,
  arrived: ReadonlySet<string> | undefined,
  { facts }: Cluster,
): Concern[] {
  if (arrived === undefined || !isHandicap(trouble)) return []
  const { host, rule, check, services, values, sentence } = trouble
  const concerned = [...(services ?? [])].filter(({ vip }) => vip === undefined || arrived.has(vip))
  const vips = [...(trouble.vips ?? arrived)].filter(each => arrived.has(each))
  if (vips.length === 0 || (services?.size && concerned.length === 0)) return []
  const isHarmful =
    rule === 'standby-failed'
      ? facts.direct?.some(
          each =>
            each.host === host && each.problem?.doesHurt && concerned.some(({ key }) => key === each.key),
        )
      : rule === 'standby-unready' || findRule(check, rule)?.state === 'CRITICAL'
  const names = joinWords(concerned.length > 0 ? concerned.map(nameService) : vips, 3)
  return [
    {
      id: 'service-would-fail',
      state: isHarmful ? 'CRITICAL' : 'WARNING',
      text: `${host} takes over, but ${isHarmful ? `cannot serve ${names}` : `serves ${names} with a problem`}`,
      because: rule === 'standby-unready' && values.symptom ? `on ${host}, ${values.symptom}` : sentence,
      actions: trouble.actions.map(each =>
        each.isElsewhere
          ? each
          : elsewhere({
              ...each,
              isSelfEvident: undefined,
              text: `On ${host}, ${each.text.charAt(0).toLowerCase()}${each.text.slice(1)}`,
            }),
      ),
      about: { host, vips, services: concerned.map(({ key }) => key) },
      values: { reason: rule, director: host },
    },
  ]
}

/** "Clients are served" would be false for a service that fails already, and whose VIP stays. */
function judgeOutages(troubles: readonly Trouble[], staying: ReadonlySet<string>): Concern[] {
  const failing = troubles.filter(each => isOutageAt(each, staying))
  const services = [...new Set(failing.flatMap(each => [...(each.services ?? [])]))]
  return failing.slice(0, 1).map(({ sentence, rule }) => ({
    id: 'service-would-fail',
    state: 'CRITICAL',
    text: `${withVerb(services.map(nameService), 'still fails', 'still fail', 3)}, as now`,
    because: sentence,
    actions: [elsewhere(look('Find the cause', 'lvs-checks status'))],
    about: { services: services.map(({ key }) => key) },
    values: { reason: rule, isPresent: true },
  }))
}

/** The services that a program on the directors offers at these VIPs. */
export function listPrograms({ facts }: Cluster, vips: ReadonlySet<string>): VirtualService[] {
  return facts.layout.services.filter(({ scheduler, vip = '' }) => scheduler === undefined && vips.has(vip))
}

/** What only happens at a failover has never been tested. */
export function listUntested(moves: readonly Move[], cluster: Cluster): Gap[] {
  return [...groupArrivals(moves)].flatMap(([host, vips]) => {
    const { services = [] } = cluster.facts.views.find(each => each.host === host) ?? {}
    const untested = listPrograms(cluster, vips).filter(({ key }) =>
      services.some(each => each.key === key && isUntested(each)),
    )
    const { instances = [] } = cluster.situation.directors.find(({ name }) => name === host)?.model ?? {}
    const names = new Set(
      moves.flatMap(each => (hasMoved(each) && each.after.includes(host) ? each.instance : [])),
    )
    const scripts = instances.flatMap(each =>
      names.has(each.name) || each.vips.some(({ address }) => vips.has(address))
        ? (each.candidate?.notify ?? [])
        : [],
    )
    const reason = 'that only shows when it becomes MASTER'
    const actions = [fix('Test a failover at a quiet time')]
    return [
      ...scripts.slice(0, 1).map(({ keyword, program }) => ({
        subject: `what ${keyword} ${program} does on ${host}`,
        reason,
        actions,
      })),
      ...(untested.length === 0
        ? []
        : [
            { subject: `whether ${host} serves ${joinWords(untested.map(nameService), 3)}`, reason, actions },
          ]),
    ]
  })
}
