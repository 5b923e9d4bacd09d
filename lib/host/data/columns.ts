import { eastAsianWidth } from 'get-east-asian-width'

/** The columns that a text takes in a terminal: full-width characters take two, combining ones none. */
export function countColumns(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length
  const visible: string[] = [...text.replace(/\p{M}/gu, '')]
  return visible.reduce((sum, character) => sum + eastAsianWidth(character.codePointAt(0) ?? 0), 0)
}
