import { readFileSync } from 'node:fs'

/** What the real keepalived did with a file, after a start and a reload. */
export interface Recording {
  /** Without time, host and process id. */
  readonly log: readonly string[]
  /** /proc/net/ip_vs */
  readonly table: string
  readonly hasVip: boolean
}

export const recordingsFile: URL = new URL('../../fixtures/keepalived/habits.json', import.meta.url)

export function readRecordings(): Readonly<Record<string, Recording>> {
  return JSON.parse(readFileSync(recordingsFile, 'utf8'))
}
