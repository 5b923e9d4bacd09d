/**
 * Stops the privileged helper from following a file that an ordinary user can change.
 * Such a user must not be able to lead a check to a protected source, neither by a process nor by a file.
 */

import { quoteWord } from '@lvs/plugin/text'
import { isWorldReadable } from '#files/link-guard.ts'
import { fix, type Hint } from '#findings/action.ts'
import { type Failure, failure } from './outcome.ts'
import type { Probes } from './probes.ts'

/** Why the privileged helper withholds a source. `fault` is set if the reason is a file that other users than root can change. */
export type UntrustedSourceFailure = Failure & { readonly fault?: Failure }

/** Returns the failure with which the privileged helper refuses a source. */
export function denyPrivilegedAccess(reason: string, hint?: Hint): Failure {
  return failure('denied', `the privileged helper is not used, because ${reason}`, hint)
}

/** Returns the failure for a file that the privileged helper distrusts, with its fix. */
export function explainChangeable(path: string): Failure {
  const word: string = quoteWord(path)
  return failure('refused', `another user than root may change ${path}`, [
    fix('Give it to root', `chown root ${word} && chmod go-w ${word}`),
  ])
}

/**
 * In the privileged helper, returns a failure unless only root can change the path.
 * Call it after reading a file or directory that names other sources.
 */
export async function checkPathTrust(
  path: string,
  probes: Probes,
): Promise<UntrustedSourceFailure | undefined> {
  if (probes.helper === undefined) return undefined
  // describeFile() removes `..` before it follows links, and so would describe another file.
  const about = path.split('/').includes('..') ? undefined : await probes.describeFile(path)
  if (!about?.ok) return denyPrivilegedAccess(`the owner of ${path} is unknown`)
  const [changeable] = about.value.changeable
  if (changeable === undefined) return undefined
  const fault: Failure = explainChangeable(changeable.path)
  return { ...denyPrivilegedAccess(fault.text, fault.hint), fault }
}

/**
 * Restricts the probes of the privileged helper if `distrust` is set.
 * They then read only what every user can read, and run only journalctl and systemctl.
 */
export function restrictProbes(probes: Probes, distrust: Failure | undefined): Probes {
  if (probes.helper === undefined || distrust === undefined) return probes
  return {
    ...probes,
    readFile: async (path, ...rest) => (isWorldReadable(path) ? probes.readFile(path, ...rest) : distrust),
    readFileStart: async (path, ...rest) =>
      isWorldReadable(path) ? probes.readFileStart(path, ...rest) : distrust,
    readFileEnd: async (path, ...rest) =>
      isWorldReadable(path) ? probes.readFileEnd(path, ...rest) : distrust,
    listDirectory: async (path, ...rest) =>
      isWorldReadable(path) ? probes.listDirectory(path, ...rest) : distrust,
    statistics: async (place, ...rest) =>
      place.address.startsWith('/') ? distrust : probes.statistics(place, ...rest),
    command: async (program, ...rest) =>
      program === 'journalctl' || program === 'systemctl' ? probes.command(program, ...rest) : distrust,
  }
}
