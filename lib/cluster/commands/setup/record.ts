/** What the setup has made on the monitoring host. Each file is written before its change, so an undo finds half-done work too. */

import * as z from 'zod'
import { monitoringSystems } from '#site/options/monitored.ts'
import { quotePath, Refusal } from '#site/options/refusal.ts'
import { listFolder, readText } from '../objects/publish/survey.ts'

export const recordFolder: string = '/var/lib/lvs-checks-monitoring'

/** All clusters share these. */
export const sharedRecords = {
  /** The unit that the setup has switched on. */
  serve: `${recordFolder}/serve`,
  /** From now on, only the user switches serve on. */
  serveSettled: `${recordFolder}/serve-settled`,
  /** The setup has made the CA of Icinga 2. */
  authority: `${recordFolder}/authority`,
} as const

const startEnding: string = '.json'

export interface Records {
  /** It exists as soon as the setup has begun. */
  readonly start: string
  /** It is as old as the last reload. */
  readonly reload: string
  /** A copy of the site file, if the setup has written it. */
  readonly site: string
  /** The addresses of the hosts that an incomplete undo has finished, one a line. */
  readonly undone: string
}

export function locateRecords(cluster: string): Records {
  const path = `${recordFolder}/${cluster}`
  return {
    start: `${path}${startEnding}`,
    reload: `${path}.reload`,
    site: `${path}.site`,
    undone: `${path}.undone`,
  }
}

export function hasOtherCluster(cluster: string): boolean {
  return listFolder(recordFolder).some(
    ({ name }) => name.endsWith(startEnding) && name !== `${cluster}${startEnding}`,
  )
}

const startSchema = z.object({
  format: z.enum(monitoringSystems),
  folder: z.string(),
  opensDoor: z.boolean(),
  /** Somebody has made these by hand, before the first setup. */
  hadObjects: z.boolean(),
  hadAgents: z.boolean(),
})

export type Start = z.output<typeof startSchema>

/**
 * undefined if no setup of this cluster has begun.
 * @throws Refusal
 */
export function readStart(cluster: string): Start | undefined {
  const path: string = locateRecords(cluster).start
  const text: string = readText(path)
  try {
    return text === '' ? undefined : startSchema.parse(JSON.parse(text))
  } catch {
    throw new Refusal(`${quotePath(path)} is damaged: remove it, and run the setup again`)
  }
}
