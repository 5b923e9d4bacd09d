import type { HttpReply } from '../../../../probe/http/http.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { Searched, SoughtPattern } from '../../facts.ts'
import type { HttpGiven } from '../options.ts'
import { compilePattern } from '../posix-pattern.ts'

export function isSearched(options: HttpGiven): boolean {
  const texts = options['header-string'].length + options.string.length + options['not-string'].length
  return texts > 0 || (options.regex ?? options.eregi) !== undefined
}

/**
 * Searches an answer. Texts are compared as bytes, so that the encoding of the page does not matter; the pattern is tried
 * on the page as UTF-8.
 * @param ms the time for each pattern
 */
export async function search(
  reply: Pick<HttpReply, 'headers' | 'body' | 'found'>,
  options: HttpGiven,
  probes: Pick<Probes, 'match'>,
  ms: number,
): Promise<Searched> {
  const inPage = (text: string) => ({
    text,
    found: reply.found?.includes(text) ?? reply.body.includes(Buffer.from(text)),
  })
  const inHead = (text: string) => ({
    text,
    found: reply.headers.some(([name, value]) =>
      `${name}: ${value}`.toLowerCase().includes(text.toLowerCase()),
    ),
  })
  const searched = {
    headers: options['header-string'].map(inHead),
    strings: options.string.map(inPage),
    notStrings: options['not-string'].map(inPage),
  }
  const { regex, eregi, linespan } = options
  const patterns: SoughtPattern[] = []
  for (const [text, anyCase] of [
    [regex, false],
    [eregi, true],
  ] as const) {
    const expression = text === undefined ? undefined : compilePattern(text, { linespan, anyCase })
    if (text === undefined || expression === undefined) continue
    const matched = await probes.match(expression, reply.body.toString('utf8'), ms)
    patterns.push(matched.ok ? { text, found: matched.value } : { text, found: false, problem: matched.text })
  }
  const [pattern, secondPattern] = patterns
  return { ...searched, pattern, secondPattern }
}
