/**
 * The directory that records what the setup has changed on the monitoring host.
 * Each file is written before its change, so an undo finds half-done work too.
 */

import { quotePath, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import * as z from 'zod'
import { monitoringSystems } from '#load/options/generated-option.ts'
import { listDirectory, readText } from '../objects/publish/read-output.ts'

export const recordDirectory: string = '/var/lib/lvs-checks-monitoring'

/** The record files that all clusters share. */
export const sharedRecords = {
  /** Names the systemd unit that the setup has enabled. */
  serve: `${recordDirectory}/serve`,
  /** If this file exists, only the user enables `lvs-checks serve`, not a later setup. */
  serveSettled: `${recordDirectory}/serve-settled`,
  /** Exists if the setup has created the CA of Icinga 2. */
  authority: `${recordDirectory}/authority`,
} as const

/** The extension of the main record of a cluster, whose content is a `SetupRecord`. */
const startEnding: string = '.json'

/** The paths of the record files of one cluster. */
export interface SetupRecordPaths {
  /** The `SetupRecord`. It exists as soon as the setup has begun. */
  readonly start: string
  /** Its mtime is the time of the last reload. */
  readonly reload: string
  /** A copy of the site file, if the setup has written it. */
  readonly site: string
  /** The addresses of the hosts that an incomplete undo has finished, one a line. Those with the six checks follow `classic`. */
  readonly undone: string
}

export function locateRecords(cluster: string): SetupRecordPaths {
  const path = `${recordDirectory}/${cluster}`
  return {
    start: `${path}${startEnding}`,
    reload: `${path}.reload`,
    site: `${path}.site`,
    undone: `${path}.undone`,
  }
}

export function hasOtherCluster(cluster: string): boolean {
  return listDirectory(recordDirectory).some(
    ({ name }) => name.endsWith(startEnding) && name !== `${cluster}${startEnding}`,
  )
}

const agentSchema = z.object({
  name: z.string(),
  /** The first one is for the login. */
  addresses: z.array(z.string()),
  isDirector: z.boolean(),
  /** The port of NRPE, if it is not the usual one. */
  port: z.number().optional(),
  /** False until a run has finished its work on this host. */
  isReady: z.boolean(),
})

/** A host on which `setup --classic` has begun to work. */
export type RecordedAgent = z.output<typeof agentSchema>

const startSchema = z.object({
  format: z.enum(monitoringSystems),
  folder: z.string(),
  /** True if the setup enables the privileged helper on the hosts. */
  opensDoor: z.boolean(),
  /** True if the objects existed before the first setup, made by hand. */
  hadObjects: z.boolean(),
  /** True if agents existed before the first setup, made by hand. */
  hadAgents: z.boolean(),
  /** The hosts with the six checks. */
  classicAgents: z.array(agentSchema).optional(),
  /** The files of --package, which a later run with --classic uses for a new host. */
  packages: z.array(z.object({ path: z.string(), version: z.string(), sha256: z.string() })).optional(),
})

export type SetupRecord = z.output<typeof startSchema>

/** Loads the record of the setup of a cluster; undefined if none has begun. Throws `UserError` if the file is damaged. */
export function readSetupRecord(cluster: string): SetupRecord | undefined {
  const path: string = locateRecords(cluster).start
  const text: string = readText(path)
  try {
    return text === '' ? undefined : startSchema.parse(JSON.parse(text))
  } catch {
    throw new UserError(`${quotePath(path)} is damaged: remove it, and run the setup again`)
  }
}

/**
 * Returns the shell lines that save the record of a cluster. The shell function `write` leaves a file with the same text alone,
 * so the keys are sorted. Its stderr is dropped, so that the setup does not report the record as a change.
 */
export function renderRecordSaving(cluster: string, record: SetupRecord): string {
  const sorted = Object.entries(record).toSorted(([one], [other]) => (one < other ? -1 : 1))
  return `mkdir -p ${recordDirectory}
write ${locateRecords(cluster).start} ${quoteWord(JSON.stringify(Object.fromEntries(sorted)))} 2>/dev/null`
}
