/** Compares a generated file with the installed one, for the plan and the last lines of `setup --classic`. */

import type { Checks } from '@lvs/objects/plan'
import { joinWords, shorten } from '@lvs/plugin/text'
import { describeEdits } from '../../objects/classic/edits.ts'
import type { Format, GeneratedFile } from '../../objects/files.ts'
import { readHeader } from '../../objects/publish/header.ts'
import type { SetupSession } from '../session.ts'

const maxLines: number = 12

/** True if an installed file lacks our header, or does not fit the checksum in it. */
export function isEdited(installed: string | undefined): installed is string {
  return installed !== undefined && readHeader(installed)?.isIntact !== true
}

/** Returns the first lines of a list, and the number of the others. */
export function limitLines(lines: readonly string[]): string[] {
  const left: number = lines.length - maxLines
  return left > 1 ? [...lines.slice(0, maxLines), `… and ${left} more`] : [...lines]
}

/** Lists the settings that only one of two files has. */
export function listChangedLines(before: string, after: string): string[] {
  const [old, now] = [before, after].map(
    text => new Set(text.split('\n').flatMap(line => (/^\s*(?:#|\/\/|$)/.test(line) ? [] : line.trim()))),
  ) as [Set<string>, Set<string>]
  const mark = (sign: string, lines: Set<string>): string[] =>
    [...lines].map(line => shorten(`${sign} ${line.replace(/\s+/g, ' ')}`, 200))
  return limitLines([...mark('-', old.difference(now)), ...mark('+', now.difference(old))])
}

/** Reports an edited file that stays: as a warning if that leaves something unmonitored, otherwise as a note. */
export function reportKept(
  session: SetupSession,
  place: string,
  edited: string,
  file: GeneratedFile,
  format: Format,
  checks: Checks,
): void {
  const { unmonitored, lines } = describeEdits(edited, file, format, checks)
  const [first, ...details] = [...lines, 'To replace this file, add --replace to this command.']
  if (unmonitored.length === 0) session.notes.push([`${place}: ${first}`, ...details].join('\n'))
  else
    session.warnings.push([
      `nothing monitors ${joinWords(unmonitored, maxLines)}, because ${place} was changed by hand`,
      `${first}`,
      ...details,
    ])
}
