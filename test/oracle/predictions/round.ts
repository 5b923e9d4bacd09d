/** One event for each cluster of a stage: predict, let it happen, compare. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Event, SimulatedCluster } from '../../../lib/host/simulation/cluster-state.ts'
import type { VipFailoverResult } from '../../../lib/host/simulation/vrrp/failover-result.ts'
import { simulateEvent } from '../../../lib/host/simulation/vrrp/simulate-event.ts'
import type { Cluster } from './cluster.ts'
import { compare, type Observed, observe } from './compare.ts'
import type { Case } from './events.ts'
import type { Random } from './random.ts'
import { locateVip, renderPart } from './render.ts'
import { findReach, happen, readSituation, type Stage } from './stage.ts'
import { longStall, type Stall } from './stalls.ts'

export interface Result {
  readonly kind: Event['kind']
  readonly verdict: 'right' | 'wrong' | 'cannot tell'
  /** The kind of the doubt. */
  readonly reason?: string
  readonly hasMoved: boolean
  /** The holders of each VIP at the end, according to the model and in reality. */
  readonly predicted: Readonly<Record<string, readonly string[]>>
  readonly holders: Readonly<Record<string, readonly string[]>>
  /** In advert intervals. */
  readonly deviation: number
  /** A stall that can explain a wrong prediction. */
  readonly stall?: Stall
  /** All that is needed to understand it. */
  readonly report: string
}

/** @param loaded the clusters before the edits of a reload */
export async function playRound(
  stage: Stage,
  cases: readonly Case[],
  loaded: readonly Cluster[],
  random: Random,
  stalls: readonly Stall[],
): Promise<Result[]> {
  const events = [...new Set(cases.map(({ event }) => event))]
  const situation = await readSituation(stage, random, events)
  const courses = events.map(event => simulateEvent(situation, event))
  const reachBefore = findReach(stage)
  const times = await happen(stage, events)
  const reachAfter = findReach(stage)
  const isReachable = (director: string, vip: string, isAfter: boolean) =>
    (isAfter ? reachAfter : reachBefore)(director, vip)
  const watched = cases.map(each => {
    const at = events.indexOf(each.event)
    const own =
      courses[at]?.vips.filter(({ vips: [vip = ''] }) => locateVip(vip)?.cluster === each.cluster.id) ?? []
    const { interval, round, notice } = measure([each.cluster, loaded[each.cluster.id] as Cluster])
    // It watches for a whole round of the timers after the last change that anybody expects.
    const quiet = Math.max(notice + round, ...own.map(({ settled }) => (settled?.most ?? 0) + interval))
    return {
      ...each,
      own,
      interval,
      quiet,
      start: times[at] as number,
      end: (times[at] as number) + quiet + round,
    }
  })
  const end = Math.max(0, ...watched.map(each => each.end))
  await sleep(end * 1000 - Date.now() + 200)
  return watched.map(({ cluster, event, text, own, interval, quiet, start }): Result => {
    const seen = own.flatMap(course =>
      course.vips.map(vip => ({
        vip,
        course,
        observed: observe(vip, stage.testbed.bindings, { start, end, isReachable }),
      })),
    )
    const judged = seen.flatMap(({ vip, course, observed }) =>
      course.doubt ? [] : { vip, ...compare(course, observed, interval, quiet) },
    )
    const mistakes = judged.flatMap(({ vip, mistakes }) => mistakes.map(each => `${vip}: ${each}`))
    const doubt = own.find(each => each.doubt)?.doubt
    // A short stall can only decide a race, so a second director must have competed for the VIP when a timer expired.
    const hasRivals = situation.directors.length > 2
    const moments = (hasRivals ? seen : []).flatMap(({ observed }) =>
      observed.changes.flatMap(({ time }) => (time > longStall ? start + time : [])),
    )
    const explains = ({ time, seconds }: Stall): boolean =>
      seconds > longStall
        ? time > start && time - seconds < end
        : moments.some(each => each > time - seconds - 0.05 && each < time + 0.05)
    return {
      kind: event.kind,
      verdict: mistakes.length > 0 ? 'wrong' : doubt === undefined ? 'right' : 'cannot tell',
      reason: doubt?.kind === 'not modelled' ? doubt.subject : doubt?.kind,
      predicted: Object.fromEntries(seen.map(({ vip, course }) => [vip, course.after])),
      holders: Object.fromEntries(
        seen.map(({ vip, observed: { before, changes } }) => [vip, changes.at(-1)?.holders ?? before]),
      ),
      hasMoved: seen.some(({ observed }) => observed.changes.length > 0),
      deviation: mistakes.length > 0 ? 0 : Math.max(0, ...judged.map(({ deviation }) => deviation)),
      stall: mistakes.length > 0 ? stalls.find(explains) : undefined,
      report: [
        text,
        ...mistakes,
        ...seen.map(describeVip),
        ...describeStart(stage, situation, loaded[cluster.id] as Cluster, cluster),
      ].join('\n'),
    }
  })
}

/** The longest advert interval, the longest wait of a BACKUP, and the longest time until keepalived acts on an event. */
export function measure(clusters: readonly Cluster[]): { interval: number; round: number; notice: number } {
  const parts = clusters.flatMap(each => each.parts)
  const instances = parts.flatMap(each => each.instances)
  const interval = Math.max(0.3, ...instances.map(each => each.interval))
  const adverts = instances.some(({ options }) => options.includes('down_timer_adverts 4')) ? 4 : 3
  const runs = parts.flatMap(({ trackers }) =>
    trackers.map(({ kind, options }) => (kind !== 'script' ? 0 : options.includes('interval 2') ? 4 : 2)),
  )
  return {
    interval,
    round: adverts * interval + 1 + Math.max(0, ...instances.map(each => each.preemptDelay)),
    notice: Math.max(0.5, ...runs),
  }
}

function describeVip({
  vip,
  course,
  observed,
}: {
  vip: string
  course: VipFailoverResult
  observed: Observed
}): string {
  const { vips, obstacles, ...predicted } = course
  const changes = observed.changes
    .slice(0, 12)
    .map(({ time, holders }) => `${time.toFixed(3)} s [${holders}]`)
  return `${vip}: predicted ${JSON.stringify(predicted)}\n  seen [${observed.before}] ${changes.join(', ')}`
}

function describeStart(
  { actors }: Stage,
  { directors }: SimulatedCluster,
  loaded: Cluster,
  edited: Cluster,
): string[] {
  const places = actors.map(({ real }) => real.place)
  const isOwn = (name: string): boolean =>
    name.startsWith(`VI_${loaded.id}_`) || name.slice(1).startsWith(`${loaded.id}x`) || !/\dx|^VI/.test(name)
  return directors.flatMap(({ name, keepalived, instances, failing, unseen, deafTo }, at) => {
    const [old, next] = [loaded, edited].map(each => renderPart(each, at, places).replaceAll(/\n */g, ' '))
    const [fails, hidden] = [failing, unseen].map(list => list.map(each => each.name).filter(isOwn))
    const states = Object.entries(instances).flatMap(([instance, { role, priority }]) =>
      isOwn(instance) ? `${instance} ${role} ${priority}` : [],
    )
    return [
      `${name} (address ${places[at]?.number}, ${keepalived}): ${states.join(', ')}; failing [${fails}], unseen [${hidden}], deaf to [${deafTo}] ${places[at]?.globals}`,
      `  ${old}`,
      ...(next === old ? [] : [`  new: ${next}`]),
    ]
  })
}
