import { listAssignments } from '#system/parse/service-unit.ts'

/** The settings of journald.conf(5) that can drop messages. */
export type JournaldKey = 'Storage' | 'MaxLevelStore' | 'MaxLevelSyslog'

export interface JournaldSetting {
  /** The setting as it was written: `MaxLevelStore=notice`. */
  readonly text: string
  readonly path: string
}

const levels: readonly string[] = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug']

/** Parses a log level from a name or a number into 0 to 7; undefined for any other word. */
function parseLevel(word: string): number | undefined {
  const level = /^[0-7]$/.test(word) ? Number(word) : levels.indexOf(word)
  return level < 0 ? undefined : level
}

/**
 * Returns the name of a maximum level if it drops messages with the level info.
 * keepalived logs its roles and the results of its scripts with that level.
 */
export function nameStrictLevel(word: string): string | undefined {
  return levels.slice(0, levels.indexOf('info'))[parseLevel(word) ?? -1]
}

export const kernelCommandLine = '/proc/cmdline'

const kernelOptions: Readonly<Record<string, JournaldKey>> = {
  'systemd.journald.max_level_store': 'MaxLevelStore',
  'systemd.journald.max_level_syslog': 'MaxLevelSyslog',
}

/**
 * Returns the effective value of this key, if it drops lines of keepalived. journald ignores invalid values.
 * `files` are in the order in which journald reads them, with the kernel's command line last.
 */
export function findDroppingSetting(
  key: JournaldKey,
  files: readonly { readonly path: string; readonly text: string | undefined }[],
): JournaldSetting | undefined {
  const isValid = (value: string): boolean =>
    key === 'Storage' ? /^(?:volatile|persistent|auto|none)$/.test(value) : parseLevel(value) !== undefined
  const settings = files.flatMap(({ path, text = '' }) => {
    const isKernel = path === kernelCommandLine
    return listAssignments(isKernel ? text.replaceAll(' ', '\n') : selectSection(text))
      .filter(([name, value]) => (isKernel ? kernelOptions[name] : name) === key && isValid(value))
      .map(([name, value]) => ({ path, text: `${name}=${value}`, value }))
  })
  const last = settings.at(-1)
  if (last === undefined || (last.value !== 'none' && nameStrictLevel(last.value) === undefined))
    return undefined
  return { text: last.text, path: last.path }
}

/** Returns the [Journal] sections of a file. journald ignores the lines of a drop-in file that lacks this title. */
function selectSection(text: string): string {
  const sections = text.split(/^[ \t]*\[/m).slice(1)
  return sections.filter(section => section.startsWith('Journal]')).join('\n')
}
