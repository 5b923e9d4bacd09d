import { readFileSync } from 'node:fs'

/** The result of `work`, or undefined if it throws. */
export function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}

/**
 * Returns the text of a system file, or undefined if it is unreadable.
 * There is no size limit, so the path must not come from a user.
 */
export function readSystemFile(path: string): string | undefined {
  return attempt(() => readFileSync(path, 'utf8'))
}
