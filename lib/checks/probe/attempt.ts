import { readFileSync } from 'node:fs'

/** The result of `work`, or undefined if it throws. */
export function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}

/** The text of a file of the system, or undefined if it is unreadable. It has no size limit, so no user may choose the path. */
export function readSystemFile(path: string): string | undefined {
  return attempt(() => readFileSync(path, 'utf8'))
}
