import { fix } from '../../core/action.ts'
import { toAscii } from '../../core/lookalike.ts'
import { decodeSavedText } from '../../core/saved-text.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { quote } from '../../core/text.ts'
import { explainPastedSyntax, type IniEntry, parseIni } from '../../parsers/monitoring/ini.ts'
import { type Failure, failure, type Outcome, success, valueIfOk } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import type { Locator } from '../cli/option-types.ts'

export interface FileEntry extends IniEntry {
  readonly file: string
  /** Names a lookalike in the syntax of the line. */
  readonly pasted: string | undefined
}

const sizeLimit = 1_048_576

/** The Monitoring Plugins search for these names in each folder of NAGIOS_CONFIG_PATH, and then for these paths. */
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
 * Reads the section that a value of --extra-opts names. A failure never repeats a part of the file.
 * @param defaults the sections to try if the value names none
 */
export async function readSection(
  locator: Locator,
  defaults: readonly string[],
  probes: Probes,
): Promise<Outcome<readonly FileEntry[]>> {
  const found = locator.file === undefined ? await findFile(probes) : success(locator.file)
  if (!found.ok) return found
  const file = found.value
  const bytes = await readTrusted(file, probes)
  if (!bytes.ok) return bytes
  const text: string = decodeSavedText(bytes.value)
  const ini = parseIni(text)
  const names = locator.section === undefined ? defaults : [locator.section]
  const expected = quote(`[${names[0]}]`)
  const lines: string[] = text.split('\n')
  const refuse = (line: number, problem?: string): Failure =>
    failure('malformed', `${quote(file)}, line ${line}: ${explainPastedSyntax(lines[line - 1]) ?? problem}`)
  if (!ini.ok) return refuse(ini.line, `expected a section such as ${expected}`)
  const [name, replaced] = names.filter(each => ini.sections.has(each))
  const entries = name === undefined ? undefined : ini.sections.get(name)
  if (entries === undefined) {
    const at: number = lines.findIndex(line => toAscii(line).trim() === `[${names[0]}]`)
    return at < 0 ? failure('missing', `${quote(file)} has no section ${expected}`) : refuse(at + 1)
  }
  // An empty section of the check has one use: it hides that of the plugin which the check replaces.
  if (entries.length === 0 && replaced === undefined)
    return failure('missing', `the section ${quote(`[${name}]`)} of ${quote(file)} has no option`, [
      fix('Write its options without # or ;, or remove --extra-opts'),
    ])
  return success(
    entries.map(entry => ({ ...entry, file, pasted: explainPastedSyntax(lines[entry.line - 1]) })),
  )
}

async function findFile(probes: Probes): Promise<Outcome<string>> {
  const named = readVariable('MP_CONFIG_FILE', probes)
  if (named !== '') return success(named)
  const folders = readVariable('NAGIOS_CONFIG_PATH', probes).split(':', 100)
  const inFolders = folders.flatMap(folder => (folder ? usualNames.map(name => `${folder}/${name}`) : []))
  let denied: Failure | undefined
  for (const path of [...inFolders, ...usualPaths]) {
    const about = await probes.describeFile(path)
    if (about.ok) return success(path)
    if (about.kind === 'denied') denied ??= about
  }
  const text = 'found no INI file: create /etc/monitoring-plugins.ini, or use --extra-opts=SECTION@FILE'
  return denied ?? failure('missing', text)
}

function readVariable(name: string, probes: Probes): string {
  const variable = probes.environment(name)
  return valueIfOk(variable) ?? ''
}

/** A rule of sudo may allow one fixed command line. Its user must not be able to add options through the file. */
async function readTrusted(file: string, probes: Probes): Promise<Outcome<Buffer>> {
  const caller = Number(readVariable('SUDO_UID', probes))
  if (caller === 0 || process.geteuid?.() !== 0) {
    const content = await probes.readFile(file, sizeLimit)
    if (content.ok) probes.door?.demandRoot(file)
    return content
  }
  const { readOpenFile, withFile } = await import('../../probe/files/file.ts')
  return withFile(file, (descriptor, about) => {
    if (about.uid !== caller && (about.mode & 0o022) === 0)
      return readOpenFile(file, descriptor, about, sizeLimit)
    return failure('denied', `the check runs with sudo, but the calling user may change ${quote(file)}`, [
      fix('Give the file to root', `chown root ${quoteWord(file)} && chmod go-w ${quoteWord(file)}`),
    ])
  })
}
