/** Predicts the failure of a tracked script. It may do more than return an exit code: some scripts stop keepalived. */

import { elsewhere, fix, orElse } from '@lvs/host/findings'
import type { DetailedTracker } from '@lvs/host/keepalived-conf'
import { type Event, isSameTracker, keyOfTracker, listWatches } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated } from './moves.ts'
import type { SimulatedPrediction } from './prediction.ts'
import { describeUnknownVipOwner, unpredictable } from './sentences.ts'

/**
 * Predicts the events with `play`, and again if the failure of a script must be simulated as a stop of keepalived.
 * That needs a script with a command that stops keepalived and moves the VIPs (`yes` in `stoppers`). The command may fail.
 * So if the exit code alone would leave a VIP in place, the stop only counts with a proof for each such VIP.
 */
export function playScripts(
  events: readonly Event[],
  cluster: Cluster,
  play: (events: readonly Event[]) => SimulatedPrediction,
): SimulatedPrediction {
  const withoutStops: SimulatedPrediction = play(events)
  const eventsWithStops: Event[] = events.map(event => {
    const script: DetailedTracker | undefined = findFailedScript(event, cluster)
    const { director } = event
    if (!script || cluster.findDirector(director)?.stoppers.get(script.name) !== 'yes') return event
    const stayingVips: string[] = withoutStops.concerns.flatMap(
      each => (isAboutStayingVip(each, script) && each.about.vips) || [],
    )
    return stayingVips.every(vip => hasProvenMove(vip, director, script, cluster))
      ? { kind: 'stops', director, delay: { least: 0, most: script.interval ?? 1 } }
      : event
  })
  // An event that has not become a stop is still the same object.
  const played: SimulatedPrediction = eventsWithStops.every((event, at) => event === events[at])
    ? withoutStops
    : play(eventsWithStops)
  return events.reduce(
    (earlier, event, at) => qualifyScript(earlier, event, eventsWithStops[at] !== event, cluster),
    played,
  )
}

/** True if the concern says that a VIP stays although this script fails. */
function isAboutStayingVip({ rule, about }: Concern, { name }: DetailedTracker): boolean {
  return rule === 'vip-would-stay' && about.trackers?.includes(name) === true
}

/**
 * True if the site file lists the VIP or one of its services under failover-tested (`isVouched`), or if a run has recorded
 * a failover by this script. A recorded failover with a `flaw`, such as its age, does not count.
 */
function hasProvenMove(vip: string, from: string, script: DetailedTracker, cluster: Cluster): boolean {
  const { services, directors, evidence, isVouched, findVip } = cluster
  const vips = new Set(
    cluster.vips.flatMap(({ address }) => (findVip(address).holders.includes(from) ? address : [])),
  )
  const failovers = directors.map(({ name: to }) => ({ from, to, event: keyOfTracker(script), vips }))
  return (
    isVouched(vip) ||
    services.some(
      service =>
        service.vip === vip &&
        (isVouched(service) ||
          failovers.flatMap(each => evidence.ofFailover(service, each) ?? []).some(({ flaw }) => !flaw)),
    )
  )
}

/** Returns the tracked script that fails in this event. keepalived does not run a script that every instance ignores. */
function findFailedScript(event: Event, { situation }: Cluster): DetailedTracker | undefined {
  if (event.kind !== 'fails' || event.tracker.kind !== 'script') return undefined
  return findSimulated(situation, event.director)
    ?.model.instances.flatMap(listWatches)
    .find(tracker => isSameTracker(tracker, event.tracker) && !tracker.ignoredFor)
}

/** Adds to a prediction what it has assumed about a failed script. `hasStopped`: it was simulated as a stop of keepalived. */
function qualifyScript(
  played: SimulatedPrediction,
  event: Event,
  hasStopped: boolean,
  cluster: Cluster,
): SimulatedPrediction {
  const script: DetailedTracker | undefined = findFailedScript(event, cluster)
  if (script === undefined) return played
  const { name, looksFor } = script
  const assume = (subject: string, reason: string): Gap[] => [
    ...played.unseen,
    { subject, reason, actions: [] },
  ]
  if (hasStopped)
    return {
      ...played,
      outcome: `the script stops keepalived: ${played.outcome}`,
      unseen: assume(
        `whether ${name} stops keepalived at each failure`,
        'it has such a command, so the prediction assumes that',
      ),
    }
  // `stoppers` says whether the stop command of a script moves the VIPs. It has no entry if no such command is known.
  switch (cluster.findDirector(event.director)?.stoppers.get(name)) {
    case 'yes':
    case 'maybe':
      return {
        ...played,
        concerns: played.concerns.map(concern =>
          isAboutStayingVip(concern, script) ? doubtStay(concern, name) : concern,
        ),
      }
    case 'no':
      return played
    default:
      // A script with `looksFor` only tests whether a process runs, so it stops nothing.
      if (looksFor !== undefined || !played.concerns.some(each => isAboutStayingVip(each, script)))
        return played
      return {
        ...played,
        unseen: assume(
          `whether ${name} stops keepalived itself`,
          'the prediction assumes that it only returns an exit code',
        ),
      }
  }
}

/** Turns the concern that a VIP stays into a doubt, because the script may stop keepalived. */
function doubtStay(concern: Concern, script: string): Concern {
  return {
    ...concern,
    ...unpredictable,
    text: describeUnknownVipOwner(joinWords(concern.about.vips ?? [], 3) || 'the role MASTER'),
    because: `${script} tries to stop keepalived, but that may fail or leave the VIPs there`,
    actions: [
      fix('Use exit 1 instead, and track the script without weight'),
      orElse(fix('If you have seen it move the VIP, list that under failover-tested in the site file')),
    ].map(elsewhere),
    isByDesign: true,
  }
}
