/** A tracked script may stop keepalived itself. Then all VIPs of its director move, whatever its weight is. */

import { elsewhere, fix } from '@lvs/checks/core'
import type { Watch } from '@lvs/checks/parsers'
import { type Event, isSameTracker, listWatches } from '@lvs/checks/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { findSimulated } from './moves.ts'
import type { Played } from './prediction.ts'
import { describeUnknownHolder, unpredictable } from './words.ts'

/** These programs only test something. */
const plainTest: RegExp = /^(?:(?:\/usr)?\/s?bin\/)?(?:curl|wget|nc|ping|test|true|false|pgrep|pidof)$/

/** keepalived does not run a script that each instance ignores. */
function findFailedScript(event: Event, { situation }: Cluster): Watch | undefined {
  if (event.kind !== 'fails' || event.tracker.kind !== 'script') return undefined
  return findSimulated(situation, event.director)
    ?.model.instances.flatMap(listWatches)
    .find(each => isSameTracker(each, event.tracker) && !each.ignoredFor)
}

/** Returns what a failure means for keepalived. Such a script acts in its first run, so `fall` has no effect. */
export function applyStoppingScript(event: Event, cluster: Cluster): Event {
  const script: Watch | undefined = findFailedScript(event, cluster)
  const { director } = event
  return script && cluster.findDirector(director)?.stoppers.get(script.name) === 'yes'
    ? { kind: 'stops', director, delay: { least: 0, most: script.interval ?? 1 } }
    : event
}

/** Names what a prediction has assumed about each failed script. */
export function qualifyScripts(played: Played, events: readonly Event[], cluster: Cluster): Played {
  return events.reduce((prediction, event) => qualifyScript(prediction, event, cluster), played)
}

function qualifyScript(played: Played, event: Event, cluster: Cluster): Played {
  const script: Watch | undefined = findFailedScript(event, cluster)
  if (script === undefined) return played
  const { name, looksFor, program = '' } = script
  const assume = (subject: string, reason: string): Gap[] => [
    ...played.unseen,
    { subject, reason, actions: [] },
  ]
  const isStay = ({ rule, about }: Concern): boolean =>
    rule === 'vip-would-stay' && about.trackers?.includes(name) === true
  switch (cluster.findDirector(event.director)?.stoppers.get(name)) {
    case 'yes':
      return {
        ...played,
        outcome: `the script stops keepalived: ${played.outcome}`,
        unseen: assume(
          `whether ${name} stops keepalived at each failure`,
          'it has such a command, so the prediction assumes that',
        ),
      }
    case 'maybe':
      return {
        ...played,
        concerns: played.concerns.map(each => (isStay(each) ? doubtStay(each, name) : each)),
      }
    case 'no':
      return played
    default:
      if (looksFor !== undefined || plainTest.test(program) || !played.concerns.some(isStay)) return played
      return {
        ...played,
        unseen: assume(
          `whether ${name} stops keepalived itself`,
          'the prediction assumes that it only returns an exit code',
        ),
      }
  }
}

function doubtStay(concern: Concern, script: string): Concern {
  return {
    ...concern,
    ...unpredictable,
    text: describeUnknownHolder(joinWords(concern.about.vips ?? [], 3) || 'the role MASTER'),
    because: `${script} tries to stop keepalived, but that may fail or leave the VIPs there`,
    actions: [elsewhere(fix('Use exit 1 instead, and track the script without weight'))],
    isByDesign: true,
  }
}
