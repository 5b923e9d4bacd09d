import type { LogLine } from './event.ts'
import type { Bundle } from './group-lines.ts'
import { ofInstance, sender } from './instance-line.ts'

/** With --log-detail a BACKUP logs who sends adverts, even if it rejects them. */
const received = ofInstance(
  String.raw`(?:Master received advert from|master set to|master changed from \S{1,60} to) ${sender}`,
)

/** A trouble with the adverts of a host lasts as long as they arrive. */
export function refresh(bundles: Map<string, Bundle>, { source, text, time }: LogLine): void {
  const found = bundles.size === 0 || source !== 'keepalived' ? null : received.exec(text)
  if (found === null || time === undefined) return
  for (const [key, bundle] of bundles) {
    const isMeant = bundle.kind.lasts === 'rejected' && bundle.subject.split(' ')[0] === found[1]
    if (isMeant && bundle.sender === found.groups?.sender) bundles.set(key, { ...bundle, time })
  }
}

/** Lines about the same advert have nearly the same time. */
const atOnce = 3_000

/**
 * The last host that sent adverts to an instance. undefined if the log does not name it: an older line may be about another
 * MASTER.
 */
export function findMaster(
  lines: readonly LogLine[],
  { subject, since }: Pick<Bundle, 'subject' | 'since'>,
): string | undefined {
  for (const { source, text, time } of lines.toReversed()) {
    if (since !== undefined && time !== undefined && time < since - atOnce) return undefined
    const found = source === 'keepalived' ? received.exec(text) : null
    if (found?.[1] === subject) return found.groups?.sender
  }
  return undefined
}
