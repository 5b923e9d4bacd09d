/**
 * Translates POSIX extended regular expressions, which check_http takes, to JavaScript. Both `[[:digit:]]` and `\d` are
 * allowed.
 */

const classes: Readonly<Record<string, string>> = {
  alnum: 'A-Za-z0-9',
  alpha: 'A-Za-z',
  blank: ' \\t',
  cntrl: '\\x00-\\x1f\\x7f',
  digit: '0-9',
  graph: '\\x21-\\x7e',
  lower: 'a-z',
  print: '\\x20-\\x7e',
  punct: '!-\\/:-@\\[-`{-~',
  space: '\\s',
  upper: 'A-Z',
  xdigit: 'A-Fa-f0-9',
}

/** An escaped character, or `[…]` as in POSIX: a `]` at its beginning is an ordinary character. */
const brackets = /\\[\s\S]|\[(\^?)(\]?(?:\[:\w+:\]|\\[\s\S]|[^\]\\])*)\]/g

/**
 * Compiles a POSIX expression. Returns undefined if it is invalid. Without `linespan`, it works as with REG_NEWLINE: the dot
 * and `[^…]` match no line end, and `^` and `$` match at every line.
 */
export function compilePattern(
  text: string,
  { linespan = false, anyCase = false }: { readonly linespan?: boolean; readonly anyCase?: boolean },
): RegExp | undefined {
  let isKnown = true
  const classOf = (name: string) => {
    isKnown &&= Object.hasOwn(classes, name)
    return classes[name] ?? ''
  }
  const source = text.replace(brackets, (whole, not?: string, inside?: string) => {
    if (inside === undefined) return whole === '\\<' || whole === '\\>' ? '\\b' : whole
    const expanded = inside.replace(/^\]/, '\\]').replace(/\[:(\w+):\]/g, (_, name: string) => classOf(name))
    return `[${not}${expanded}${not === '^' && !linespan ? '\\n' : ''}]`
  })
  if (!isKnown) return undefined
  try {
    return new RegExp(source, (linespan ? 's' : 'm') + (anyCase ? 'i' : ''))
  } catch {
    return undefined
  }
}

// The next two functions only read the form of an expression, because running it can take exponential time. If in doubt,
// they return false.

/** True if an expression needs no character of the text: `.*`, `^`, `(ok)?`, `up|`. */
export function matchesEverything(text: string): boolean {
  if (text.includes('(?')) return false
  // In `form`, x stands for anything that a text must have. The loop reduces each group to `x` or `x?`, the innermost first.
  let form: string = text.replace(brackets, 'x').replace(/\{0,\d*\}/g, '?')
  const isOptional = (alternatives: string, rest: RegExp): boolean =>
    alternatives.split('|').some(part => rest.test(part.replace(/[^*?+][*?][*?+]*/g, '')))
  for (let before = ''; before !== form; ) {
    before = form
    form = form.replace(/\(([^()]*)\)/g, (_, inside: string) => (isOptional(inside, /^$/) ? 'x?' : 'x'))
  }
  return text === '^.*$' || isOptional(form, /^[$^]?$/)
}

/** True if an expression needs a letter or a digit after the end of a line, or before its start: `costs $5`. */
export function matchesNothing(text: string): boolean {
  return /^[^(|]*(?:\$\w(?![*?{])|\w\^)[^(|]*$/.test(text.replace(brackets, '.'))
}
