/** Turns the predictions of many failures into a short list of their reasons. */
import { joinAbout } from '../../../core/finding.ts'
import { gapLimit } from '../../../core/gap.ts'
import { severity } from '../../../core/state.ts'
import type { FailoverRule } from '../../rules/failover.ts'
import { findGap } from '../moves.ts'
import type { Concern, Prediction } from '../prediction.ts'
import type { Outlook, Weakness } from './weakness.ts'

const mostConditions = 10

/** These reasons lie in the way in which one tracker is used. They are the same weakness on each director. */
const ofTracker: readonly unknown[] = ['weight', 'nopreempt', 'preempt delay', 'tracker ignored', 'not run']

interface Sighting {
  readonly concern: Concern
  readonly prediction: Prediction
  readonly isPlanned: boolean
}

/** @param isPlanned tells whether a concern only exists because of maintenance */
export function makeOutlook(
  predictions: readonly Prediction[],
  isPlanned: (concern: Concern, prediction: Prediction) => boolean = () => false,
): Outlook {
  const sightings = predictions.flatMap(prediction =>
    prediction.concerns.map(concern => ({ concern, prediction, isPlanned: isPlanned(concern, prediction) })),
  )
  const countFailures = (states: readonly string[]) =>
    new Set(
      sightings.flatMap(({ concern, prediction, isPlanned }) =>
        states.includes(concern.state) && !concern.isByDesign && !isPlanned ? prediction : [],
      ),
    ).size
  const gaps = predictions.flatMap(({ vips }) =>
    vips.flatMap(each => (each.doubt ? [] : (findGap(each)?.most ?? []))),
  )
  const unseen = new Map(predictions.flatMap(each => each.unseen.map(gap => [gap.subject, gap] as const)))
  const worstFirst = sightings.toSorted(
    (one, other) => severity(one.concern.state) - severity(other.concern.state),
  )
  return {
    failures: predictions.length,
    unsafe: countFailures(['WARNING', 'CRITICAL']),
    unknown: countFailures(['UNKNOWN']),
    longestGap: gaps.length === 0 ? undefined : gaps.reduce((most, each) => Math.max(most, each)),
    weaknesses: [...Map.groupBy(worstFirst, identify).values()].flatMap(join),
    unseen: [...unseen.values()].slice(0, gapLimit),
  }
}

/** What a concern is, without the hosts and numbers that change with the roles. */
export function keyOf({ id, about, values = {} }: Concern): string {
  const trackers = ofTracker.includes(values.reason) ? (about.trackers ?? []) : []
  return [id, values.reason ?? values.cause ?? [], trackers].flat().join(' ')
}

/** Sightings with the same result are one weakness. A dead standby spoils several failures, each in another way. */
function identify({ concern, isPlanned }: Sighting): string {
  const { state, isByDesign, because, actions, values = {} } = concern
  const isOfDirector = values.director !== undefined && !ofTracker.includes(values.reason)
  const hasOwnReason = state === 'UNKNOWN' || isOfDirector
  const kind = state === 'OK' || isByDesign ? 'advice' : state === 'UNKNOWN' ? 'doubt' : 'problem'
  // Virtual servers with the same weakness need the same fix.
  const fix = values.reason === undefined ? actions[0]?.text : ''
  return `${kind} ${isPlanned} ${(hasOwnReason ? because : undefined) ?? `${keyOf(concern)} ${fix}`}`
}

function join(sightings: readonly Sighting[]): Weakness[] {
  const [first] = sightings
  if (first === undefined) return []
  const { id, state, text, because, actions, place, values = {}, isByDesign } = first.concern
  const conditions = [...new Set(sightings.map(({ prediction }) => prediction.condition))]
  const about = joinAbout(sightings.map(({ concern }) => concern.about))
  return [
    {
      // A test compares the ids of all concerns with the rules.
      rule: id as FailoverRule,
      forecast: state,
      conditions: conditions.slice(0, mostConditions),
      failures: conditions.length,
      text,
      because,
      actions,
      place,
      about: { ...about, host: about.host ?? first.prediction.question.host },
      values,
      keys: [...new Set(sightings.map(({ concern }) => keyOf(concern)))],
      isByDesign,
      isPlanned: first.isPlanned || undefined,
    },
  ]
}
