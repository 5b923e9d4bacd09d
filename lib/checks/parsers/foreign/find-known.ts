/** Finds the parts of a line that known.ts lists. One expression for them all would take as long to compile as Node.js to start. */

import { httpReasons, phrases, shapes, splitList } from './known.ts'

export interface Piece {
  readonly piece: string
  readonly index: number
}

let anyShape: RegExp | undefined
let allPhrases: readonly string[] | undefined
/** In lower case, and the longest first. */
const phrasesByLetter = new Map<string, readonly string[]>()

/** From left to right, and without overlaps. A shape wins against a phrase at the same place. */
export function findKnown(line: string): Piece[] {
  const pieces: Piece[] = []
  let shape: Piece | undefined = findShape(line, 0)
  for (let index = 0; index < line.length; ) {
    if (shape !== undefined && shape.index < index) shape = findShape(line, index)
    const piece: string | undefined = shape?.index === index ? shape.piece : readPhrase(line, index)
    if (piece !== undefined) pieces.push({ piece, index })
    index += piece?.length ?? 1
  }
  return pieces
}

function findShape(line: string, from: number): Piece | undefined {
  anyShape ??= new RegExp(`(?<!\\w)(?:${shapes.map(({ source }) => source).join('|')})(?!\\w)`, 'g')
  anyShape.lastIndex = from
  const found: RegExpExecArray | null = anyShape.exec(line)
  return found === null ? undefined : { piece: found[0], index: found.index }
}

function readPhrase(line: string, index: number): string | undefined {
  if (isInWord(line, index - 1) || !isInWord(line, index)) return undefined
  const cut = ({ length }: string): string => line.slice(index, index + length)
  const phrase: string | undefined = phrasesByLetter
    .getOrInsertComputed(line.charAt(index).toLowerCase(), listPhrases)
    .find(each => !isInWord(line, index + each.length) && cut(each).toLowerCase() === each)
  return phrase && cut(phrase)
}

function listPhrases(letter: string): string[] {
  allPhrases ??= splitList(`${phrases}${httpReasons}`.toLowerCase())
  return allPhrases.filter(each => each[0] === letter).sort((one, other) => other.length - one.length)
}

function isInWord(line: string, index: number): boolean {
  return /\w/.test(line.charAt(index))
}
