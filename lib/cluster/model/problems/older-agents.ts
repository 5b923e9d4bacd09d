import { findRule } from '../../rules/rule-index.ts'
import type { ProblemData, SentProblem } from '../../wire/answer.ts'
import { splitOlderHint } from '../../wire/older-hint.ts'
import type { Parts } from '../parts.ts'

/** Agents before 0.4.0 send sentences, and the addresses in them. Only this file reads such sentences. */
export function adaptOlder(
  { rule, state, text, hint, mentions }: SentProblem,
  check: string,
  cluster: Parts,
): ProblemData {
  const about = cluster.index.readMentions(mentions)
  return {
    about: { ...about, vips: completeVips(about.vips ?? [], text, cluster) },
    clients: state === 'UNKNOWN' ? 'unknown' : (findRule(check, rule)?.clients ?? 'nothing yet'),
    // Nothing else shows whether two hosts report the same.
    values: { symptom: text },
    actions: splitOlderHint(hint),
  }
}

/** "and 2 more" are the other VIPs with the same wrong holders. Any other list stays incomplete, so that it hides no fault. */
function completeVips(named: readonly string[], text: string, { vips, findVip }: Parts): readonly string[] {
  const holdersOf = (vip: string) => {
    const { instances, holders } = findVip(vip)
    return instances.size > 0 && holders.length !== 1 ? holders.join() : undefined
  }
  const [wrong, ...others] = new Set(named.map(holdersOf))
  if (wrong === undefined || others.length > 0 || !/ and \d+ more/.test(text)) return named
  return vips.map(({ address }) => address).filter(vip => holdersOf(vip) === wrong)
}
