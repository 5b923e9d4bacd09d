/** The first line of each alarm: who is affected, then the cause and its host. */

import type { NonEmpty } from '@lvs/checks/core'
import {
  type Folded,
  fold,
  maxFirstLineLength,
  separateBrackets,
  splitSentences,
  upperFirst,
} from '@lvs/plugin/text'

/** The characters that remain after the longest beginning of a line. */
export const usualFreeLength: number = maxFirstLineLength - 'LVS CLUSTER CRITICAL - '.length

/** With less room, a part of a cause would only confuse. */
const minFreeLength: number = 35

/**
 * @param who the sentence about clients, then a shorter one. Empty if nothing is known about them
 * @param cause the same for the cause
 * @param ends the same for the end of the line
 */
export function writeFirstLine(
  who: readonly string[],
  cause: NonEmpty<string>,
  ends: readonly string[] = [],
  room = usualFreeLength,
): Folded {
  const [whole, ...shorter] = cause
  const { length } = splitSentences(whole)[0] ?? ''
  const shortest: number = (who.at(-1)?.length ?? -2) + 2 + length
  const end: string = ends.find(each => shortest + each.length <= room) ?? ends.at(-1) ?? ''
  const start: string | undefined =
    who.find(each => each.length + 2 + length + end.length <= room) ?? who.at(-1)
  const left: number = room - end.length - (start === undefined ? 0 : start.length + 2)
  if (start !== undefined && left < Math.min(minFreeLength, length)) {
    const { line, rest } = fold([start], room - end.length)
    return { line: line + end, rest: [...rest, ...splitSentences(whole)].map(beginSentence) }
  }
  const { line, rest } = fold([whole, ...shorter], left)
  return {
    line: separateBrackets((start === undefined ? line : `${start}. ${beginSentence(line)}`) + end),
    rest: rest.map(beginSentence),
  }
}

/** The names of hosts and programs keep their small letter. */
export function beginSentence(words: string): string {
  return words.replace(
    /^(?:on|our|if|the|this|no|an?|unknown|cannot|planned|nothing|only|interface|certificate|persistence|requests|answers|packets|backends?|(?:real|virtual) servers?)(?=[ :])/,
    upperFirst,
  )
}
