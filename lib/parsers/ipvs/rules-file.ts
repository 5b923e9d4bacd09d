/** A rules file has the lines that `ipvsadm-save -n` writes. `ipvsadm-restore` loads it. */

import { isCommand } from './parse-save.ts'
import { parseTable, type TableReading } from './parse-table.ts'

/** ipvsadm-restore also accepts its own name before a rule, and people begin a file with `-C` or `--set`. */
const programName: RegExp = /^[ \t]*(?:\S{0,40}\/)?ipvsadm[ \t]+/gm
const setting: RegExp = /^[ \t]*(?:-C|--clear|--set|--start-daemon)\b.*/gm

/** The other lines keep their numbers. */
function keepRules(text: string): string {
  return text.replace(programName, '').replace(setting, '')
}

/** True if the first line that is not a comment adds a virtual server. No keepalived.conf begins like that. */
export function isRulesFile(text: string): boolean {
  const [, word = ''] = /^[ \t]*([^#\s]\S{0,40})/m.exec(keepRules(text.slice(0, 20_000))) ?? []
  // Debian ships a file that has only this comment, with a typo.
  return isCommand(word) || /^# em(?:pt|tp)y rules file for ipvsadm\s*$/.test(text)
}

export function parseRulesFile(text: string): TableReading {
  const rules: string = keepRules(text).replace(/^[ \t]*#.*/gm, '')
  return parseTable(`${rules}\n`, 'save')
}
