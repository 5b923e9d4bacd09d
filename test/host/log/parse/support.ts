import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { findLogErrors as find } from '../../../../lib/host/log/parse/errors.ts'
import type { LogLine } from '../../../../lib/host/log/parse/event.ts'
import { parseText } from '../../../../lib/host/log/parse/parse-text.ts'
import { formatHint } from '../../../../lib/plugin/result/action.ts'
import { formatPhrase } from '../../../../lib/plugin/result/phrase.ts'

export const clock = { now: Date.parse('2026-11-30T00:00:00Z'), offsets: [0] }

/** The lines of `test/fixtures/log/SCENARIO/DIRECTOR.log`. */
export function linesOf(scenario: string, director = 'd1'): readonly LogLine[] {
  const path = new URL(`../../../fixtures/log/${scenario}/${director}.log`, import.meta.url)
  return parseText(readFileSync(fileURLToPath(path), 'utf8'), clock).lines
}

/** The troubles as the check prints them. */
export function findLogErrors(...given: Parameters<typeof find>) {
  return find(...given).map(each => ({ ...each, text: formatPhrase(each.text), hint: formatHint(each.hint) }))
}

/** A log line with this text. */
export function line(text: string, more: Partial<LogLine> = {}): LogLine {
  return { time: clock.now, source: 'keepalived', pid: undefined, priority: undefined, text, ...more }
}

/** Lines of keepalived. Each text begins with its second after `clock.now`: `60 Reloading ...`. */
export function timed(...texts: readonly string[]): LogLine[] {
  return texts.map(text =>
    line(text.replace(/^\d+ /, ''), { time: clock.now + Number.parseInt(text, 10) * 1000 }),
  )
}
