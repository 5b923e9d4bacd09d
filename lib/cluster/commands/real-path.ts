import { realpathSync } from 'node:fs'

/** The path without symbolic links, or the given one if it cannot be followed. */
export function findRealPath(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}
