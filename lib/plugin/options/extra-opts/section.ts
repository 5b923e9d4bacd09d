/** Finds the INI file of --extra-opts, and reads one of its sections. */

import { blameLookalike, toAscii } from '../../text/lookalike.ts'
import { decodeSavedText } from '../../text/saved-text.ts'
import { quote } from '../../text/text.ts'
import type { IniSectionLocator } from '../option-types.ts'
import { failure, type IniFailure, type IniFiles, type IniResult, success } from './files.ts'

export interface FileEntry extends IniEntry {
  readonly file: string
  /** A message about a lookalike character in the syntax of the line, if it has one. */
  readonly pasted: string | undefined
}

const sizeLimit = 1_048_576

/** The Monitoring Plugins search for these names in each directory of NAGIOS_CONFIG_PATH, and then for `usualPaths`. */
const usualNames = ['monitoring-plugins.ini', 'plugins.ini', 'nagios-plugins.ini']
export const usualPaths: readonly string[] = [
  '/usr/local/etc/monitoring-plugins/monitoring-plugins.ini',
  '/usr/local/etc/monitoring-plugins.ini',
  '/etc/monitoring-plugins/monitoring-plugins.ini',
  '/etc/monitoring-plugins.ini',
  '/etc/nagios/plugins.ini',
  '/usr/local/nagios/etc/plugins.ini',
  '/usr/local/etc/nagios/plugins.ini',
  '/etc/opt/nagios/plugins.ini',
  '/etc/nagios-plugins.ini',
  '/usr/local/etc/nagios-plugins.ini',
  '/etc/opt/nagios-plugins.ini',
]

/**
 * Reads the section that a value of --extra-opts names. `defaults` are the sections to try if the value names none.
 * A failure never repeats a part of the file.
 */
export async function readSection(
  locator: IniSectionLocator,
  defaults: readonly string[],
  files: IniFiles,
): Promise<IniResult<readonly FileEntry[]>> {
  const found = locator.file === undefined ? await findFile(files) : success(locator.file)
  if (!found.ok) return found
  const file = found.value
  const bytes = await files.read(file, sizeLimit)
  if (!bytes.ok) return bytes
  const text: string = decodeSavedText(bytes.value)
  const ini = parseIni(text)
  const names = locator.section === undefined ? defaults : [locator.section]
  const expected = quote(`[${names[0]}]`)
  const lines: string[] = text.split('\n')
  const refuse = (line: number, problem?: string): IniFailure =>
    failure(`${quote(file)}, line ${line}: ${explainPastedSyntax(lines[line - 1]) ?? problem}`)
  if (!ini.ok) return refuse(ini.line, `expected a section such as ${expected}`)
  const [name, replaced] = names.filter(name => ini.sections.has(name))
  const entries = name === undefined ? undefined : ini.sections.get(name)
  if (entries === undefined) {
    const at: number = lines.findIndex(line => toAscii(line).trim() === `[${names[0]}]`)
    return at < 0 ? failure(`${quote(file)} has no section ${expected}`) : refuse(at + 1)
  }
  // An empty section is a mistake, unless it hides the next default section: that of the plugin which the check replaces.
  if (entries.length === 0 && replaced === undefined)
    return failure(`the section ${quote(`[${name}]`)} of ${quote(file)} has no option`, [
      { kind: 'fix', text: 'Write its options without # or ;, or remove --extra-opts' },
    ])
  return success(
    entries.map(entry => ({ ...entry, file, pasted: explainPastedSyntax(lines[entry.line - 1]) })),
  )
}

async function findFile(files: IniFiles): Promise<IniResult<string>> {
  const named = files.readVariable('MP_CONFIG_FILE')
  if (named !== '') return success(named)
  const directories = files.readVariable('NAGIOS_CONFIG_PATH').split(':', 100)
  const inDirectories = directories.flatMap(directory =>
    directory ? usualNames.map(name => `${directory}/${name}`) : [],
  )
  let denied: IniFailure | undefined
  for (const path of [...inDirectories, ...usualPaths]) {
    const about = await files.find(path)
    if (about.ok) return success(path)
    if (about.kind === 'denied') denied ??= about
  }
  const text = 'found no INI file: create /etc/monitoring-plugins.ini, or use --extra-opts=SECTION@FILE'
  return denied ?? failure(text)
}

/** A line of a section. Without `=`, its value is empty. */
interface IniEntry {
  readonly line: number
  readonly key: string
  readonly value: string
}

/** The entries by section, or the first line that is outside any section. */
type Ini =
  | { readonly ok: true; readonly sections: ReadonlyMap<string, readonly IniEntry[]> }
  | { readonly ok: false; readonly line: number }

/**
 * Reads an INI file as the Monitoring Plugins do. Sections and keys may repeat. A value ends with its line: quotes, `#`
 * and `;` belong to it, because passwords contain them.
 */
function parseIni(text: string): Ini {
  const sections = new Map<string, IniEntry[]>()
  let entries: IniEntry[] | undefined
  for (const [at, written] of text.split('\n').entries()) {
    const content = written.trim()
    if (content === '' || content.startsWith('#') || content.startsWith(';')) continue
    const name = /^\[([^\]]*)\]\s*(?:[#;]|$)/.exec(content)?.[1]?.trim()
    if (name !== undefined) {
      entries = sections.getOrInsert(name, [])
      continue
    }
    if (entries === undefined) return { ok: false, line: at + 1 }
    const [key = ''] = content.split('=', 1)
    entries.push({ line: at + 1, key: key.trimEnd(), value: content.slice(key.length + 1).trimStart() })
  }
  return { ok: true, sections }
}

/**
 * Names a lookalike character in a section name, in a key with its `=`, or as a comment sign.
 * It ignores the rest of the line, which may be secret.
 */
function explainPastedSyntax(line: string = ''): string | undefined {
  const content: string = line.trim().slice(0, 200)
  const [syntax = ''] = /^(?:[#;]|\[[^\]]*.?|[^=:]*[=:])/.exec(toAscii(content, 'visible')) ?? []
  const cause = blameLookalike(content.slice(0, syntax.length), plain => plain.startsWith('['))
  return cause && `it ${cause}`
}
