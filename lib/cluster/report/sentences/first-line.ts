/** Writes the first line of each alarm: which clients are affected, then the cause and its host. */

import type { NonEmpty } from '@lvs/host/data'
import {
  type Folded,
  fold,
  maxFirstLineLength,
  separateBrackets,
  splitSentences,
  upperFirst,
} from '@lvs/plugin/text'

/** The number of characters that remain after the longest prefix of a first line. */
export const usualFreeLength: number = maxFirstLineLength - 'LVS CLUSTER CRITICAL - '.length

/** The minimum room for the cause. With less, a part of a cause would only confuse. */
const minFreeLength: number = 35

/**
 * Fits the client sentence (`who`), the cause and an ending (`ends`) into `capacity` characters, and returns the line and the
 * sentences left over. Each list holds alternatives, the longest first. `who` is empty if nothing is known about clients.
 */
export function writeFirstLine(
  who: readonly string[],
  cause: NonEmpty<string>,
  ends: readonly string[] = [],
  capacity = usualFreeLength,
): Folded {
  const [whole, ...shorter] = cause
  const { length } = splitSentences(whole)[0] ?? ''
  // 2 is the length of the `. ` after the client sentence.
  const shortest: number = (who.at(-1)?.length ?? -2) + 2 + length
  const end: string = ends.find(end => shortest + end.length <= capacity) ?? ends.at(-1) ?? ''
  const start: string | undefined =
    who.find(each => each.length + 2 + length + end.length <= capacity) ?? who.at(-1)
  const left: number = capacity - end.length - (start === undefined ? 0 : start.length + 2)
  if (start !== undefined && left < Math.min(minFreeLength, length)) {
    const { line, rest } = fold([start], capacity - end.length)
    return { line: line + end, rest: [...rest, ...splitSentences(whole)].map(beginSentence) }
  }
  const { line, rest } = fold([whole, ...shorter], left)
  return {
    line: separateBrackets((start === undefined ? line : `${start}. ${beginSentence(line)}`) + end),
    rest: rest.map(beginSentence),
  }
}

/** Capitalizes the first word if it is a known ordinary word. The names of hosts and programs keep their case. */
export function beginSentence(words: string): string {
  return words.replace(
    /^(?:on|our|if|the|this|no|an?|unknown|cannot|planned|nothing|only|most|interface|certificate|persistence|requests|answers|packets|backends?|(?:real|virtual) servers?)(?=[ :])/,
    upperFirst,
  )
}
