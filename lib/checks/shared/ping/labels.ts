import type { PingFacts } from './facts.ts'
import { type PingOptions, withoutRepeats } from './options.ts'

/** The labels of one target. */
export const pingLabels = ['rta', 'pl', 'rtmin', 'rtmax'] as const

/** The perfdata labels of check_vip_ping. */
export function listPingLabels({ hostname, config }: PingOptions, facts?: PingFacts): readonly string[] {
  const targets =
    config === undefined ? withoutRepeats(hostname) : (facts?.targets.map(({ target }) => target) ?? [])
  return targets.length === 1
    ? pingLabels
    : targets.flatMap(target => pingLabels.map(label => `${target}_${label}`))
}
