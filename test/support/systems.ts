/** The releases of Debian that tests run on, whichever system this machine has. */
import { execFileSync } from 'node:child_process'

/** These play each role, also the monitoring host. */
export const systems = ['debian-12', 'debian-13'] as const
/** Debian 11 only plays agents, and only in the slow tier. */
export type System = (typeof systems)[number] | 'debian-11'

/** The oldest system of the gate is the default, because our package must not need anything newer. */
export const defaultSystem: System = 'debian-12'

export const codenames: Readonly<Record<System, string>> = {
  'debian-11': 'bullseye',
  'debian-12': 'bookworm',
  'debian-13': 'trixie',
}

/**
 * The lines of sources.list for a system, with the mirrors that this machine uses.
 * The list is empty if this machine is not Debian. mmdebstrap then uses its own default.
 */
export function listSources(system: System): string[] {
  const codename: string = codenames[system]
  const [mirror, security] = [findMirror('Debian'), findMirror('Debian-Security')]
  if (mirror === undefined) return []
  // The security archive of Debian 11 lists files that it does not deliver. Its last point release is complete.
  if (system === 'debian-11') return [`deb ${mirror} ${codename} main`]
  const sources: string[] = [`deb ${mirror} ${codename} main`, `deb ${mirror} ${codename}-updates main`]
  return security === undefined ? sources : [...sources, `deb ${security} ${codename}-security main`]
}

function findMirror(label: string): string | undefined {
  const words: string[] = ['indextargets', '--format', '$(REPO_URI)', `Label: ${label}`]
  return /^\S+/.exec(execFileSync('apt-get', words, { encoding: 'utf8' }))?.[0]
}
