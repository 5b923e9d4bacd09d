/** Versions before 0.12.0 have quoted other programs, whose text may contain a password. This removes its unknown parts. */

import { nameError, redactHttpStatus, redactKeepalivedMessage, redactText } from '@lvs/host/secrets'
import type { Json } from '@lvs/host/state'

/**
 * Patterns that capture the words of these versions before a quotation, and the quotation, each with its filter.
 * Released sentences do not change.
 */
const quotations: readonly (readonly [RegExp, (text: string) => string])[] = [
  [
    /(the health check gets error \d+, )(.{1,200}?)(?= for \d|\. \S+ (?:serves?|go)\b|\)(?:$|, and )|$)/g,
    redactText,
  ],
  [/(the health check gets a wrong answer \()(.{1,200})(?=\))/g, redactText],
  [/((?:rejects clients|refuses the check|the answer is not \w+): ')(.{1,110})(?=')/g, redactText],
  [/(answers ')(.{1,80})(?=', expected)/g, redactText],
  [/(answers )(\d{3} (?!on )[^:,]{1,60})(?=, expected)/g, redactHttpStatus],
  [
    /(keepalived reports an error(?: in [^:]{1,200})?: |does not know: )(.{1,200}?)(?= \((?:logged|for) |$)/g,
    redactKeepalivedMessage,
  ],
]

/** The keys to skip: their values are large, and contain no quotations. */
const unquoted: ReadonlySet<string> = new Set([
  'layout',
  'model',
  'metrics',
  'table',
  'kernel',
  'counters',
  'about',
  'observed',
])

/** Filters a response or a saved snapshot in place, if the `version` that has written it is older than 0.12. */
export function removeQuotations(document: Json, version: unknown): void {
  if (!/^(?:0\.(?:1[2-9]|[2-9]\d)|[1-9]\d*)\./.test(String(version)))
    Object.assign(
      document,
      visit(document, text => text),
    )
}

/** Filters the quotations in a value recursively. `replace` removes the quotation of the enclosing problem. */
function visit(value: unknown, replace: (text: string) => string): unknown {
  if (typeof value === 'string' && !value.includes(' ')) return replace(value)
  if (typeof value === 'string')
    return quotations.reduce(
      (text, [pattern, redact]) => text.replace(pattern, (_, before, quoted) => before + redact(quoted)),
      replace(value),
    )
  if (Array.isArray(value)) return value.map(each => visit(each, replace))
  if (typeof value !== 'object' || value === null) return value
  const { rule, values, error, pools } = Object(value)
  // A program, such as HAProxy, with its last logged error.
  if (pools !== undefined && error !== undefined)
    return visitKeys({ ...value, error: { ...error, text: nameError(error.text) } }, replace)
  const raw: unknown = /^(?:service-down|proxy-|standby-unready)/.test(rule) ? values?.error : undefined
  if (typeof raw === 'string' && raw !== '') {
    const shown: string = nameError(raw)
    return visitKeys(value, text => text.replace(raw, () => shown))
  }
  // Drop the quotation in `values.logged`. The sentence has the same words, and is filtered.
  const isRepeated: boolean =
    rule === 'log-repeats' || /^keepalived reports an error/.test(Object(value).text)
  const kept = isRepeated && values ? { ...value, values: { ...values, logged: undefined } } : value
  return visitKeys(kept, replace)
}

function visitKeys(value: object, replace: (text: string) => string): object {
  const copy: Record<string, unknown> = { ...value }
  for (const key in copy) if (!unquoted.has(key)) copy[key] = visit(copy[key], replace)
  return copy
}
