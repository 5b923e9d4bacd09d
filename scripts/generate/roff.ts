import { wrap } from '../../lib/plugin/options/help.ts'

/** Text and macros of man(7). */

/** A text in which the formatter finds no macros, escapes or typographic hyphens. */
export function roffText(text: string): string {
  return text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replace(/^([.'])/gm, '\\&$1')
    .replace(
      /[^\0-\x7f]/gu,
      character => `\\[u${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}]`,
    )
}

export function bold(text: string): string {
  return `\\fB${roffText(text)}\\fR`
}

export function italic(text: string): string {
  return `\\fI${roffText(text)}\\fR`
}

/** A word in the line of a macro. */
export function roffWord(text: string): string {
  return `"${roffText(text).replaceAll('"', '\\(dq')}"`
}

/** A paragraph, in lines of at most 78 characters. */
export function roffLines(text: string): string[] {
  // A line that begins with a dot or an apostrophe would be a macro.
  return wrap(roffText(text), 78).map(line => line.replace(/^[.']/, '\\&$&'))
}

/** A term, and a text below it. Only the term may use bold() and italic(). */
export function tagged(term: string, text: string): string[] {
  return ['.TP', term, ...roffLines(text)]
}

/** Lines that keep their breaks. */
export function verbatim(lines: readonly string[]): string[] {
  return ['.PP', '.nf', '.RS', ...lines.map(roffText), '.RE', '.fi']
}
