import { chmodSync, mkdirSync, readdirSync, readlinkSync, realpathSync, statSync, symlinkSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isTemporary } from './temporary-files.ts'
import type { Exchange } from './verification.ts'

/**
 * Makes a folder that looks like a configuration folder after the change. It consists of symbolic links, so that no
 * secret is copied and Icinga reads each file with its usual permissions.
 * @param from the configuration folder, absolute and without symbolic links
 */
export function linkConfig(from: string, to: string, { replaced, removed }: Exchange): void {
  const placeOf = (path: string) => join(to, relative(from, path))
  const visit = (folder: string) => {
    mkdirSync(placeOf(folder))
    // Icinga's own user enters it, whatever the umask of this process is.
    chmodSync(placeOf(folder), 0o755)
    for (const entry of entriesOf(folder)) {
      const path = join(folder, entry.name)
      if (entry.isDirectory()) visit(path)
      else if (entry.isSymbolicLink()) symlinkSync(targetOf(path, from, placeOf), placeOf(path))
      else if (!replaced.has(path) && !removed.has(path) && !isTemporary(path))
        symlinkSync(path, placeOf(path))
    }
  }
  visit(from)
  for (const [path, file] of replaced) symlinkSync(file, placeOf(path))
}

/** A link within the configuration folder leads to the new state, any other to where it leads now. */
function targetOf(link: string, from: string, placeOf: (path: string) => string): string {
  if (statSync(link, { throwIfNoEntry: false }) === undefined) return readlinkSync(link)
  const target = realpathSync(link)
  return isBelow(target, from) ? placeOf(target) : target
}

/** True for a path in the folder, and for the folder itself. */
export function isBelow(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`)
}

function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch {
    // Icinga reports what it cannot read. It does not read /etc/icinga2/pki.
    return []
  }
}
