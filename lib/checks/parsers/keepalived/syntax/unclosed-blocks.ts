import type { Mark } from '#core/mark.ts'
import { getOwn } from '#core/own-value.ts'
import type { Keywords } from '../keyword.ts'
import { textOf } from '../tree.ts'
import { splitWords } from './lex.ts'
import { columnOf, markOf, type TextLine } from './text-line.ts'

/**
 * A block whose closing brace seems to be missing, judged by indentation and by where keywords belong.
 * keepalived only counts braces, so it closes such a block with the brace of another one.
 */
export interface Suspect {
  /** Index of the line that begins the block. */
  readonly at: number
  /**
   * Index of the line that shows that the brace is missing. At the end of the configuration: the number of
   * lines.
   */
  readonly seen: number
  /** `virtual_server 192.0.2.10 80` */
  readonly title: string
  readonly mark: Mark
}

interface Open extends Omit<Suspect, 'seen'> {
  readonly indent: number
  /** undefined for an unknown block, which may contain any word. */
  readonly keywords: Keywords | undefined
}

/** keepalived nests its blocks four deep. These limits bound the work for broken files. */
const depthLimit = 20
const suspectLimit = 50

/** Finds blocks whose closing brace seems to be missing, in the order in which the lines show it. */
export function findUnclosed(lines: readonly TextLine[], root: Keywords): Suspect[] {
  const suspects: Suspect[] = []
  const stack: Open[] = []
  const addSuspects = (from: number, seen: number) => {
    for (const { at, title, mark } of stack.splice(from)) {
      if (suspects.length < suspectLimit) suspects.push({ at, seen, title, mark })
    }
  }
  for (const [at, line] of lines.entries()) {
    if (line.text === '}') close(lines, at, stack, addSuspects)
    else if (line.text !== '{' && lines[at + 1]?.text === '{') {
      const open = readHead(line, at)
      const [home, keywords] = findHome(stack, root, open.name)
      if (home !== undefined) addSuspects(home, at)
      stack.push({ ...open, keywords })
    } else if (line.text !== '{' && stack.length > 0) {
      const home = findHomeOfLine(stack, line)
      if (home !== undefined) addSuspects(home, at)
    }
  }
  addSuspects(0, lines.length)
  return suspects
}

function readHead(line: TextLine, at: number) {
  const { words } = splitWords(line)
  const title = textOf(words)
  return { at, title, mark: markOf(line), indent: columnOf(line, 0), name: words[0]?.text ?? '' }
}

/**
 * Finds where a block belongs by its keyword: how many open blocks enclose it, and which keywords it may
 * contain. Both are undefined for an unknown block, which stays where it is.
 */
function findHome(
  stack: readonly Open[],
  root: Keywords,
  name: string,
): [number | undefined, Keywords | undefined] {
  for (let depth = stack.length; depth >= Math.max(0, stack.length - depthLimit); depth--) {
    const keywords = depth === 0 ? root : stack[depth - 1]?.keywords
    const found = keywords && getOwn(keywords, name)
    if (found?.shape !== undefined) return [depth, found.shape === 'values' ? {} : found.children]
  }
  return [undefined, undefined]
}

/**
 * Returns how many open blocks enclose a line, judged by its keyword. undefined if no open block knows the
 * keyword, or if an unknown block is in between.
 */
function findHomeOfLine(stack: readonly Open[], line: TextLine): number | undefined {
  const name = /^[^ \t"]+/.exec(line.text)?.[0] ?? ''
  for (let depth = stack.length; depth > Math.max(0, stack.length - depthLimit); depth--) {
    const keywords = stack[depth - 1]?.keywords
    if (keywords === undefined) return undefined
    if (Object.hasOwn(keywords, name)) return depth
  }
  return undefined
}

/**
 * A closing brace ends the innermost block. If it is the first character of its line, it ends the outer block
 * with the same indentation.
 */
function close(
  lines: readonly TextLine[],
  at: number,
  stack: Open[],
  addSuspects: (from: number, seen: number) => void,
): void {
  const line = lines[at]
  const top = stack.at(-1)
  if (line === undefined || top === undefined) return
  const before = lines[at - 1]
  const alone = before === undefined || before.line !== line.line || before.file !== line.file
  const column = columnOf(line, 0)
  if (alone && top.indent > column && top.mark.line !== line.line) {
    const near = Math.max(0, stack.length - depthLimit)
    const matching = stack
      .slice(near)
      .findLastIndex(open => open.indent === column && open.mark.file === line.file)
    if (matching >= 0) addSuspects(near + matching + 1, at)
  }
  stack.pop()
}
