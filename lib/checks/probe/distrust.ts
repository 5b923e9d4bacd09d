/** Behind the door, no ordinary user may lead a check to a closed source: not by a process, and not by a file. */

import { quoteWord } from '@lvs/plugin/text'
import { fix, type Hint } from '#core/action.ts'
import { isOpenToAll } from './files/closed-files.ts'
import { type Failure, failure } from './outcome.ts'
import type { Probes } from './probes.ts'

/** Why the door withholds a source. `fault` is set if root can end that by giving a file to root. */
export type Distrust = Failure & { readonly fault?: Failure }

export function refuseSight(reason: string, hint?: Hint): Failure {
  return failure('denied', `the privileged helper is not used, because ${reason}`, hint)
}

export function explainChangeable(path: string): Failure {
  const word: string = quoteWord(path)
  return failure('refused', `another user than root may change ${path}`, [
    fix('Give it to root', `chown root ${word} && chmod go-w ${word}`),
  ])
}

/** Call it after reading a file or folder that names other sources. */
export async function findDistrust(path: string, probes: Probes): Promise<Distrust | undefined> {
  if (probes.door === undefined) return undefined
  // describeFile() removes `..` before it follows links, and so would describe another file.
  const about = path.split('/').includes('..') ? undefined : await probes.describeFile(path)
  if (!about?.ok) return refuseSight(`the owner of ${path} is unknown`)
  const [changeable] = about.value.changeable
  if (changeable === undefined) return undefined
  const fault: Failure = explainChangeable(changeable.path)
  return { ...refuseSight(fault.text, fault.hint), fault }
}

/** With distrust, these probes only see what each user sees, and they run no program but those of systemd. */
export function limitSight(probes: Probes, distrust: Failure | undefined): Probes {
  if (probes.door === undefined || distrust === undefined) return probes
  return {
    ...probes,
    readFile: async (path, ...rest) => (isOpenToAll(path) ? probes.readFile(path, ...rest) : distrust),
    readFileStart: async (path, ...rest) =>
      isOpenToAll(path) ? probes.readFileStart(path, ...rest) : distrust,
    readFileEnd: async (path, ...rest) => (isOpenToAll(path) ? probes.readFileEnd(path, ...rest) : distrust),
    listFolder: async (path, ...rest) => (isOpenToAll(path) ? probes.listFolder(path, ...rest) : distrust),
    statistics: async (place, ...rest) =>
      place.address.startsWith('/') ? distrust : probes.statistics(place, ...rest),
    command: async (program, ...rest) =>
      program === 'journalctl' || program === 'systemctl' ? probes.command(program, ...rest) : distrust,
  }
}
