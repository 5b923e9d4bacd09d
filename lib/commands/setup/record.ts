/** What the setup has made on the monitoring host. Each file is written before its change, so an undo finds half-done work too. */

import { readText } from '../objects/publish/survey.ts'

export const recordFolder: string = '/var/lib/lvs-checks-monitoring'

/** All clusters share these. Each exists if the setup has made that thing. */
export const sharedRecords = {
  serve: `${recordFolder}/serve`,
  authority: `${recordFolder}/authority`,
} as const

export interface Records {
  /** The monitoring system and the folder of the objects, each in one line. It exists as soon as the setup has begun. */
  readonly objects: string
  /** It is as old as the last reload. */
  readonly reload: string
  /** A copy of the site file, if the setup has written it. */
  readonly site: string
}

export function locateRecords(cluster: string): Records {
  const start = `${recordFolder}/${cluster}`
  return { objects: `${start}.objects`, reload: `${start}.reload`, site: `${start}.site` }
}

/** undefined if no setup of this cluster has begun. */
export function readObjectsRecord(cluster: string): { format: string; folder: string } | undefined {
  const [format, folder] = readText(locateRecords(cluster).objects).split('\n')
  return format && folder ? { format, folder } : undefined
}
