import { undecodable } from '../../core/saved-text.ts'
import type { IniEntry } from '../../parsers/monitoring/ini.ts'
import type { Option, Table } from '../cli/option.ts'
import { isValid, listFitting } from '../cli/parse.ts'
import { findSynonym } from '../cli/synonyms.ts'

/** An entry as words of a command line, or its mistake. A mistake repeats neither the key nor the value: both may be secret. */
export type ReadEntry =
  | { readonly ok: true; readonly name: string; readonly words: readonly string[] }
  | { readonly ok: false; readonly problem: string }

/** The option that a key names: by its letter, its long name or an abbreviation. */
export function findOption(table: Table, written: string): string | undefined {
  const key = written.replace(/^--?/, '')
  if (key.length === 1) return Object.keys(table).find(name => table[name]?.short === key)
  const [only, second] = listFitting(table, key)
  return second === undefined ? only : undefined
}

export function readEntry(table: Table, { key, value }: IniEntry): ReadEntry {
  const name = findOption(table, key)
  const option = table[name ?? '']
  if (name === undefined || option === undefined) return { ok: false, problem: explainUnknown(table, key) }
  if (option.notInFile !== undefined)
    return { ok: false, problem: `--${name} is not allowed in a file: ${option.notInFile}` }
  const words = writeWords(name, option, value)
  return words === undefined
    ? { ok: false, problem: explainValue(name, option, value) }
    : { ok: true, name, words }
}

function writeWords(name: string, option: Option, value: string): string[] | undefined {
  if (value.includes(undecodable)) return undefined
  if ('kind' in option && isValid(option, value)) return [`--${name}=${value}`]
  if (option.type === 'single' || option.type === 'many') return undefined
  if (option.type === 'count' && /^\d$/.test(value)) return Array<string>(Number(value)).fill(`--${name}`)
  if (/^(?:|1|true|yes|on)$/i.test(value)) return [`--${name}`]
  return isOff(value) ? [] : undefined
}

/** True if this value switches a flag off. */
export function isOff(value: string): boolean {
  return /^(?:0|false|no|off)$/i.test(value)
}

function explainUnknown(table: Table, key: string): string {
  if (key.startsWith('[')) return 'expected only the name of a section, in brackets'
  if (/[\s:]/.test(key)) return 'expected OPTION=VALUE'
  const near = findSynonym(key.slice(0, 100).toLowerCase(), Object.keys(table))
  return `unknown option, ${near === undefined ? 'see --help' : `did you mean ${near}?`}`
}

function explainValue(name: string, option: Option, value: string): string {
  if (value.includes(undecodable)) return `the value of ${name} is not UTF-8, save the file as UTF-8`
  if (!('kind' in option)) return `${name} takes no value, write ${name}=`
  const advice = /^["'\u2018-\u201e]/.test(value)
    ? ', remove the quotes'
    : /\s[#;]/.test(value)
      ? ', move the comment to a line of its own'
      : ''
  return `the value of ${name} is not ${option.kind.expected}${advice}`
}
