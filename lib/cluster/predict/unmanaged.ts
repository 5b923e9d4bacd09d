import { elsewhere, fix } from '../../core/action.ts'
import { joinWords, plural } from '../../core/text.ts'
import type { Event } from '../../simulation/situation.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Problem } from '../model/problem.ts'
import type { Move } from './moves.ts'
import type { Prediction } from './prediction.ts'
import { cannotPredict, makeGap } from './words.ts'

/** The addresses of services that no instance moves, if a director leaves. A router or another program decides about them. */
export function judgeUnmanaged(
  events: readonly Event[],
  moves: readonly Move[],
  { services, situation }: Cluster,
): Pick<Prediction, 'concerns' | 'unseen'> {
  const leaving = events.find(({ kind }) => kind === 'dies' || kind === 'stops')
  if (leaving === undefined) return { concerns: [], unseen: [] }
  const managed = new Set(moves.flatMap(({ vips }) => vips))
  const vips = [...new Set(services.flatMap(({ vip }) => vip ?? [])).difference(managed)]
  if (vips.length === 0) return { concerns: [], unseen: [] }
  const names = joinWords(vips, 3)
  const reason = `no VRRP instance moves ${plural(vips.length, 'it', 'them')}`
  const declare = fix(
    'If the address follows an instance, declare it in the site file',
    'lvs-checks docs site-file',
  )
  // A router often reaches such addresses through the VIP of an instance.
  if (moves.length > 0)
    return { concerns: [], unseen: [makeGap(`where the clients of ${names} go`, reason, elsewhere(declare))] }
  const shared = { about: { vips }, isByDesign: true, actions: [] } as const
  const concern: Problem =
    situation.directors.length === 1
      ? {
          rule: 'vip-would-vanish',
          state: 'CRITICAL',
          text: `clients of ${names} get no answer`,
          because: `${leaving.director} is the only director`,
          ...shared,
        }
      : cannotPredict(reason, [], { text: `the next holder of ${names} is unknown`, ...shared })
  return { concerns: [concern], unseen: [] }
}
