/** Lists the files that a restore of keepalived needs: its configuration, and the scripts that this names. */

import { basename, resolve } from 'node:path'
import type { Script } from '@lvs/host/keepalived-conf'
import { failure, noteGap, type Probes } from '@lvs/host/probes'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'

/** A file that needs a backup. */
export interface UsedFile {
  /** The absolute path, perhaps after symbolic links. */
  readonly identity: string
  /** The path by which the configuration names it. */
  readonly path?: string
  /** Its content in latin1. Absent for a script, which is not read yet. */
  readonly text?: string
}

const ofPackages: RegExp = /^\/(?:usr\/)?(?:s?bin|lib\w*|share)\//
const interpreter: RegExp = /^(?:(?:ba|da|k|z)?sh|python[\d.]*|perl|php[\d.]*|ruby|env|sudo|timeout)$/

/**
 * Lists the scripts that need a backup. It leaves out those in the directories of packages, and all of another host or a
 * container, and notes them as "not checked". A missing script has its own rule.
 * @param isHere the paths are those of this host
 */
export async function listScripts(
  scripts: readonly Script[],
  isHere: boolean,
  probes: Probes,
): Promise<UsedFile[]> {
  const files: UsedFile[] = []
  const skipped: string[] = []
  for (const path of uniq(scripts.flatMap(listPrograms))) {
    const about = isHere ? await probes.describeFile(path) : undefined
    if (ofPackages.test(path)) {
      if (about?.ok && about.value.firstLine?.startsWith('#!')) skipped.push(path)
    } else if (about === undefined) skipped.push(path)
    else if (about.ok ? about.value.type === 'file' : about.kind !== 'missing')
      files.push({ identity: resolve(path) })
  }
  const reason: string = isHere
    ? 'a package may have installed them'
    : 'they are on another host, or in a container'
  const text: string = `the check does not compare ${joinWords(skipped, 3)}: ${reason}`
  if (skipped.length > 0) noteGap('the backup of some scripts', failure('missing', text), probes)
  return files
}

/** Returns the program of a script line, and the script that this program runs: `/bin/sh /opt/check.sh`. */
function listPrograms({ words }: Script): string[] {
  const parts: string[] = words.flatMap(word => word.split(' '))
  const isOwn = (word: string): boolean => !interpreter.test(basename(word)) && !/^[-\d]/.test(word)
  return parts.slice(0, parts.findIndex(isOwn) + 1).filter(word => /^\/[^;|&<>]+$/.test(word))
}
