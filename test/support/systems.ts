/** The releases of Debian that tests run on, whichever system this machine has. */
import { execFileSync } from 'node:child_process'

export const systems = ['debian-12', 'debian-13'] as const
export type System = (typeof systems)[number]

/** The oldest system is the default, because our package must not need anything newer. */
export const defaultSystem: System = 'debian-12'

export const codenames: Readonly<Record<System, string>> = { 'debian-12': 'bookworm', 'debian-13': 'trixie' }

/**
 * The lines of sources.list for a system, with the mirrors that this machine uses.
 * The list is empty if this machine is not Debian. mmdebstrap then uses its own default.
 */
export function listSources(system: System): string[] {
  const codename: string = codenames[system]
  const [mirror, security] = [findMirror('Debian'), findMirror('Debian-Security')]
  if (mirror === undefined) return []
  const sources: string[] = [`deb ${mirror} ${codename} main`, `deb ${mirror} ${codename}-updates main`]
  return security === undefined ? sources : [...sources, `deb ${security} ${codename}-security main`]
}

function findMirror(label: string): string | undefined {
  const words: string[] = ['indextargets', '--format', '$(REPO_URI)', `Label: ${label}`]
  return /^\S+/.exec(execFileSync('apt-get', words, { encoding: 'utf8' }))?.[0]
}
