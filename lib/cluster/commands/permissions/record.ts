/** Records which files and programs the checks use, so that `lvs-checks permissions` can test them as another user. */

import { dirname, resolve } from 'node:path'
import { nameOnHost } from '@lvs/host/files'
import type { ConfigFiles } from '@lvs/host/keepalived-conf'
import type { Outcome, Probes } from '@lvs/host/probes'
import { makeReadOnly } from '@lvs/host/state'

/** The files and programs that the checks have used on this host. */
export interface AccessRecord {
  /** The files and directories that exist, with the kind of access. */
  readonly paths: Map<string, AccessKind>
  /** Whether each program is installed. */
  readonly programs: Map<string, boolean>
}

/** A kind of access to a path. `see` is stat(), which only needs access to the parent directories. */
export type AccessKind = 'read' | 'list' | 'see'

export function emptyAccessRecord(): AccessRecord {
  return { paths: new Map(), programs: new Map() }
}

/** Wraps the probes so that they record each file and program in `asked`. */
export function recordProbes(probes: Probes, asked: AccessRecord): Probes {
  const note = (given: string, use: AccessKind): void => {
    const path: string = resolve(nameOnHost(given))
    if (!/^\/(?:proc|sys)\//.test(path) && (asked.paths.get(path) ?? 'see') === 'see')
      asked.paths.set(path, use)
  }
  const notePath = <Answer extends Outcome<unknown>>(
    path: string,
    use: AccessKind,
    answer: Answer,
  ): Answer => {
    if (answer.ok || answer.kind === 'denied') note(path, use)
    return answer
  }
  const noteProgram = <Answer extends Outcome<unknown>>(program: string, answer: Answer): Answer => {
    asked.programs.set(program, answer.ok || answer.kind !== 'missing')
    return answer
  }
  return {
    ...probes,
    // The checks run as root here, and would leave their cache behind.
    store: makeReadOnly(probes.store),
    ping: async (...rest) => noteProgram('ping', await probes.ping(...rest)),
    command: async (program, ...rest) => noteProgram(program, await probes.command(program, ...rest)),
    findProgram: async program => noteProgram(program, await probes.findProgram(program)),
    readFile: async (path, ...rest) => notePath(path, 'read', await probes.readFile(path, ...rest)),
    readFileStart: async (path, ...rest) => notePath(path, 'read', await probes.readFileStart(path, ...rest)),
    readFileEnd: async (path, ...rest) => notePath(path, 'read', await probes.readFileEnd(path, ...rest)),
    listDirectory: async (path, ...rest) => notePath(path, 'list', await probes.listDirectory(path, ...rest)),
    describeFile: async path => notePath(path, 'see', await probes.describeFile(path)),
    configFiles: async (path, ...rest) => {
      const answer = await probes.configFiles(path, ...rest)
      if (!answer.ok) return notePath(path, 'read', answer)
      noteConfig(answer.value, note)
      return answer
    },
  }
}

/**
 * Records keepalived.conf and its includes. Their keys are `DIRECTORY\0PATTERN`, and a wildcard needs a listing of the directory.
 */
function noteConfig({ sources }: ConfigFiles, note: (path: string, use: AccessKind) => void): void {
  for (const { path } of sources.main) note(path, 'read')
  for (const [key, files] of sources.includes) {
    for (const { path, status } of files) {
      if (status === 'read' || status === 'unreadable') note(path, 'read')
      if (/\0.*[*?[]/.test(key)) note(dirname(path), 'list')
    }
  }
}
