import { basename, dirname, join } from 'node:path'

/** No monitoring system reads names like these. If a run was killed, the next one finds its files by them. */
const endings = { new: '.lvs-checks-new', old: '.lvs-checks-old' }

/** Where a new file waits until it is verified, or an old one until all new ones are in place. */
export function besideOf(path: string, kind: keyof typeof endings): string {
  return join(dirname(path), `.${basename(path)}${endings[kind]}`)
}

export function isTemporary(path: string): boolean {
  return basename(path).startsWith('.') && Object.values(endings).some(ending => path.endsWith(ending))
}

/** Replaces the paths of new files that wait by those that they will have. */
export function nameFinalPaths(text: string): string {
  return text.replace(/\.([^/\s'"]+)\.lvs-checks-new/g, '$1')
}
