/** Reads and searches the content of a response. */

import type { Probes } from '@lvs/host/probes'
import { type Decoded, findCharset, type HttpReply, isAscii } from '@lvs/host/requests'
import { mayHoldSecret } from '@lvs/plugin/text'
import type { ResponseSearchResults, SoughtPattern } from '../../facts.ts'
import type { HttpGiven } from '../options.ts'
import { compilePattern } from '../posix-pattern.ts'
import { findRedirect } from './hop.ts'

/**
 * Decompresses the page if an option searches or shows it.
 * The decoders are native code, so no other call and no redirect lets a server reach them.
 */
export async function decodeIfNeeded(
  reply: HttpReply,
  options: HttpGiven,
  limit: number,
): Promise<HttpReply & Decoded> {
  const { body, bodyCut, encoding } = reply
  // `found` lists the texts that the probe has found while reading, but it only searches for UTF-8. With another charset, a
  // text outside ASCII can only be found in the part that is in memory, so the page counts as cut.
  const hasOtherText = ![...options.string, ...options['not-string']].every(isAscii)
  if (reply.found && hasOtherText && body.length < reply.bodyBytes && findCharset(reply))
    return { ...reply, found: undefined, bodyCut: true }
  const isNeeded = (searchesPage(options) || options['show-body']) && !findRedirect(reply, options)
  if (!isNeeded || encoding === undefined || body.length === 0) return reply
  const { decode } = await import('@lvs/host/requests')
  return { ...reply, encoding: undefined, ...(await decode(body, encoding, limit, bodyCut)) }
}

export function readExcerpt(reply: HttpReply): string {
  const text = reply.body.toString('utf8', 0, 1_000)
  const isUtf8 = !text.slice(0, -1).includes('\ufffd')
  return isUtf8 ? text : (findCharset(reply)?.decode(reply.body.subarray(0, 1_000)) ?? text)
}

/** Reads the bytes of a header as UTF-8, or else as Latin-1. */
export function readHeaderValue(value: string): string {
  const text = isAscii(value) ? value : Buffer.from(value, 'latin1').toString()
  return text.includes('\ufffd') ? value : text
}

export function searchesPage(options: HttpGiven): boolean {
  return (
    options.string.length + options['not-string'].length > 0 || (options.regex ?? options.eregi) !== undefined
  )
}

/**
 * Searches a response. `ms` is the time limit for each pattern.
 * The page counts as UTF-8, and also in the charset that it declares, because many servers declare a wrong default.
 */
export async function search(
  reply: Pick<HttpReply, 'headers' | 'body' | 'found'>,
  options: HttpGiven,
  probes: Pick<Probes, 'match'>,
  ms: number,
): Promise<ResponseSearchResults> {
  let declared: string | undefined
  const readDeclared = (sought: string): string | undefined => {
    if (isAscii(sought)) return undefined
    declared ??= findCharset(reply)?.decode(reply.body)
    return declared
  }
  const inPage = (text: string) => ({
    text,
    found:
      (reply.found?.includes(text) ?? reply.body.includes(text)) ||
      (readDeclared(text)?.includes(text) ?? false),
  })
  const inHead = (text: string) => ({
    // With curl, -d is the body of a POST. A value that looks like one may be a secret given by mistake, so it is hidden.
    text: /^(?:\{|\w+=)/.test(text) && mayHoldSecret(text) ? '***' : text,
    found: reply.headers.some(([name, value]) =>
      `${name}: ${readHeaderValue(value)}`.toLowerCase().includes(text.toLowerCase()),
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
    let matched = await probes.match(expression, reply.body.toString('utf8'), ms)
    const other = matched.ok && !matched.value ? readDeclared(text) : undefined
    if (other !== undefined) matched = await probes.match(expression, other, ms)
    patterns.push(matched.ok ? { text, found: matched.value } : { text, found: false, problem: matched.text })
  }
  const [pattern, secondPattern] = patterns
  return { ...searched, pattern, secondPattern }
}
