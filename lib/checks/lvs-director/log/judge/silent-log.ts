import type { Finding } from '../../../../core/finding.ts'
import type { LogFacts } from '../facts.ts'
import { report } from '../rules.ts'

/** Reports a log that nobody writes any more. `no errors` would then contradict it. */
export function allowForSilence(found: readonly Finding[], { silence }: LogFacts): readonly Finding[] {
  if (silence === undefined) return found
  const good = found.filter(each => each.state === 'OK' && each.advice !== true)
  const metrics = good.flatMap(each => each.metrics).map(each => ({ ...each, value: undefined }))
  const text = `new messages of keepalived do not reach the log: ${silence.text}`
  return [
    ...found.filter(each => !good.includes(each)),
    report('log-silent', text, { values: { cause: silence.cause }, actions: silence.hint, metrics }),
  ]
}
