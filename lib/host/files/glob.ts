import { lstatSync, opendirSync, statSync } from 'node:fs'
import { codeOf } from '@lvs/plugin/text'
import { expandBraces } from '#data/brace-list.ts'
import { statOf } from './file-changes.ts'
import { resolveForSyscall, resolveInRoot } from './process-root.ts'

/** How many more names in directories may be compared. Several patterns share one budget. */
export interface GlobBudget {
  /** Set if a pattern had more alternatives than `expandBraces` makes. */
  hasTooManyBraces?: true
  names: number
  /** Collects the directories that this user may not list. keepalived may find files there, because it runs as root. */
  readonly closed?: Set<string>
}

/**
 * Returns the paths that match a pattern, like glob(3) of glibc with GLOB_BRACE and GLOB_MARK, which keepalived uses.
 * Directories end with `/`. `*` does not match a dot at the beginning of a name.
 * The paths are sorted by bytes for each alternative in braces. Relative patterns give relative paths.
 * The search ends when the budget is used up.
 */
export function glob(directory: string, pattern: string, budget: GlobBudget): string[] {
  const patterns = expandBraces(pattern)
  if (patterns === undefined) budget.hasTooManyBraces = true
  return (patterns ?? []).flatMap(pattern => {
    if (--budget.names <= 0) return []
    return walk(directory, pattern, budget)
      .map(path => Buffer.from(path))
      .sort(Buffer.compare)
      .map(String)
  })
}

function walk(directory: string, pattern: string, budget: GlobBudget): string[] {
  const names = pattern.split('/')
  let found = ['']
  for (const [at, name] of names.entries()) {
    const last = at === names.length - 1
    found = found
      .flatMap(before => step(directory, before, name, budget))
      .map(each => (last ? each : `${each}/`))
  }
  // A stat() of a file costs as much as several names.
  budget.names -= 4 * found.length
  return budget.names <= 0 ? [] : found.flatMap(path => mark(directory, path))
}

/** Adds one part to a path. A part without pattern characters is added unchecked: mark() removes missing files. */
function step(directory: string, before: string, name: string, budget: GlobBudget): string[] {
  if (!/[*?[]/.test(name)) return [before + name.replace(/\\(.)/g, '$1')]
  return listNames(resolveInRoot(directory, before), budget)
    .filter(each => matches(name, each))
    .map(name => before + name)
}

function listNames(path: string, budget: GlobBudget): string[] {
  if (budget.names <= 0) return []
  try {
    const names: string[] = []
    using directory = opendirSync(resolveForSyscall(path), { bufferSize: 1024 })
    for (let entry = directory.readSync(); entry !== null; entry = directory.readSync()) {
      // The order of a directory is random, so a part of it is useless.
      if (--budget.names <= 0) return []
      names.push(entry.name)
    }
    return names
  } catch (error) {
    // Like glob(3) without GLOB_ERR: in a directory that cannot be read, nothing matches.
    if (codeOf(error) === 'EACCES') budget.closed?.add(path)
    return []
  }
}

/** Returns the path, with `/` after a directory, or nothing if it does not exist. A dangling link exists. */
function mark(directory: string, path: string): string[] {
  const absolute = resolveInRoot(directory, path)
  try {
    if (path.endsWith('/') && !statSync(resolveForSyscall(absolute)).isDirectory()) return []
    lstatSync(resolveForSyscall(absolute, 'link'))
    const about = statOf(absolute)
    if (about instanceof Error && codeOf(about) !== 'ENOENT') throw about
    const isDirectory = !(about instanceof Error) && about.isDirectory()
    return [isDirectory && !path.endsWith('/') ? `${path}/` : path]
  } catch (error) {
    // The file may exist in a directory that this user may not enter: reading it will explain the problem.
    const code = codeOf(error)
    return code === 'EACCES' || code === 'ELOOP' ? [path] : []
  }
}

/** fnmatch(3) with FNM_PERIOD. It goes back only to the last `*`, so its time is limited by the product of both lengths. */
export function matches(pattern: string, name: string): boolean {
  if (name.startsWith('.') && !/^\\?\./.test(pattern)) return false
  let [at, from] = [0, 0]
  let [star, resume] = [-1, 0]
  while (from < name.length) {
    if (pattern[at] === '*') {
      star = at++
      resume = from
      continue
    }
    const width = matchOne(pattern, at, name[from] ?? '')
    if (width > 0) {
      at += width
      from++
    } else if (star >= 0) {
      at = star + 1
      from = ++resume
    } else return false
  }
  while (pattern[at] === '*') at++
  return at === pattern.length
}

/** How many characters of the pattern match this one character; 0 if they do not match. */
function matchOne(pattern: string, at: number, character: string): number {
  const here = pattern[at]
  if (here === undefined) return 0
  if (here === '?') return 1
  if (here === '\\' && at + 1 < pattern.length) return pattern[at + 1] === character ? 2 : 0
  if (here !== '[') return here === character ? 1 : 0
  const set = readSet(pattern, at)
  if (set === undefined) return character === '[' ? 1 : 0
  return set.has(character) ? set.width : 0
}

const classes: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  digit: /[0-9]/,
  lower: /[a-z]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /\s/,
  upper: /[A-Z]/,
  xdigit: /[0-9A-Fa-f]/,
}

/** Parses a set such as `[a-z]`, `[!0-9]` or `[[:digit:]_]`. Returns undefined without `]`: then `[` is an ordinary character. */
function readSet(
  pattern: string,
  start: number,
): { readonly width: number; has(character: string): boolean } | undefined {
  const not = /[!^]/.test(pattern[start + 1] ?? '')
  const first = start + (not ? 2 : 1)
  const tests: ((character: string) => boolean)[] = []
  for (let at = first; at < pattern.length; at++) {
    const character = pattern[at] ?? ''
    if (character === ']' && at > first) {
      return { width: at - start + 1, has: each => tests.some(test => test(each)) !== not }
    }
    const [named, name = ''] =
      character === '[' ? (/^\[:(\w+):\]/.exec(pattern.slice(at, at + 12)) ?? []) : []
    if (named !== undefined) {
      tests.push(test => classes[name]?.test(test) === true)
      at += named.length - 1
      continue
    }
    const low = character === '\\' ? (pattern[++at] ?? '') : character
    if (pattern[at + 1] === '-' && pattern[at + 2] !== ']' && pattern[at + 2] !== undefined) {
      const high = pattern[at + 2] ?? ''
      tests.push(test => test >= low && test <= high)
      at += 2
    } else tests.push(test => test === low)
  }
  return undefined
}
