/** What a scenario has shown. Each folder of test/scenarios/ keeps that in one file, and `npm test` judges it again. */

import { existsSync } from 'node:fs'
import { posix } from 'node:path'
import type { PublishedFinding } from '../../support/published.ts'
import type { Followed } from './follow.ts'
import { readTexts, writeTexts } from './snapshot-files.ts'

export interface Recording {
  /** The healthy cluster. */
  readonly before?: Snapshots
  /** The JSON of the built `what-if`, if its question needs the running hosts. */
  readonly predicted?: string
  /** After the cause. Each must give the expected answer. */
  readonly looks: Snapshots
  /** From other moments. Nobody judges them, but other tests use them. */
  readonly others?: Snapshots
  readonly clients?: Clients
  readonly answers?: readonly Answer[]
  /** The directors that have each VIP in the end. */
  readonly holders?: Readonly<Record<string, readonly string[]>>
  readonly setup?: Setup
  readonly stop?: Stop
  /** What the printed steps have achieved. */
  readonly followed?: Followed
  /** The flaws that only a running cluster can show, such as an alarm that outlasts the repair. */
  readonly problems?: readonly string[]
  /** What the built `status` has printed, if the topology keeps it. It is not stored. */
  readonly printed?: string
  /** For the person who plays it. They are not stored. */
  readonly remarks?: readonly string[]
}

/** The texts of `status --save`, by the way or the number of their run. */
export type Snapshots = Readonly<Record<string, string>>

export interface Clients {
  /** Each topology has its own limits. Between them, the result is `sometimes fail`. */
  readonly result: 'are served' | 'fail' | 'sometimes fail'
  readonly requests: number
  readonly failed: number
  /** The real servers that have answered. */
  readonly servers?: readonly string[]
  readonly slow?: number
  /** The number of failures for each reason. */
  readonly reasons?: Readonly<Record<string, number>>
  /** The requests of each client since the cause. */
  readonly traffic?: Readonly<Record<string, Traffic>>
  /** The clients that lose requests in the end. */
  readonly failing?: readonly string[]
  /** Those that have lost requests just before the cause. */
  readonly wereFailing?: readonly string[]
  /** The connections that were open before the cause, and got no answer after it. */
  readonly broken?: number
  /** The clients of UDP that keep their port, and get no answer in the end. */
  readonly deadFlows?: number
}

export interface Traffic {
  readonly requests: number
  readonly lost: number
  /** The longest time without service, in seconds. */
  readonly longestWait: number
}

export type User = 'nobody' | 'root'

/** One run of a single check. */
export interface Answer {
  /** The name of its watch. */
  readonly by: string
  readonly host: string
  readonly user: User
  /** The check and its options. */
  readonly words: readonly string[]
  readonly finding: PublishedFinding
  readonly facts: unknown
  /** Since the cause, for an expected alarm. */
  readonly seconds?: number
}

export interface Setup {
  /** Only of `lvs-checks setup`. */
  readonly run?: { readonly exitCode: number | null; readonly output: string }
  /** As it was written. */
  readonly siteFile: string
}

export interface Stop {
  /** The steps of `what-if --stop` that were done, as printed. */
  readonly steps: readonly string[]
  /** The step at which the user had to give up. */
  readonly blockedAt?: string
}

export const scenarioRoot: URL = new URL('../../scenarios/', import.meta.url)
export const recordingsFile: string = 'recordings.txt.zst'

const locate = (folder: string): URL => new URL(`${folder}/${recordingsFile}`, scenarioRoot)

const loaded = new Map<string, Map<string, string>>()

function loadFolder(folder: string): Map<string, string> {
  return loaded.getOrInsertComputed(folder, () =>
    existsSync(locate(folder)) ? readTexts(locate(folder)) : new Map(),
  )
}

/** The whole names of the recorded scenarios of a folder. */
export function listRecordings(folder: string): string[] {
  return [...loadFolder(folder).keys()].map(name => `${folder}/${name}`)
}

/** @param name with its folder: `shapes/dr-handbook/vip-off` */
export function readRecording(name: string): Recording {
  const text: string | undefined = loadFolder(posix.dirname(name)).get(posix.basename(name))
  if (text === undefined) throw new Error(`no recording: npm run lab -- --record ${name}`)
  return JSON.parse(text)
}

/** Adds new recordings to a folder, and removes those without a scenario. All names are whole. */
export function writeRecordings(
  folder: string,
  added: ReadonlyMap<string, Recording>,
  scenarios: readonly string[],
): void {
  const texts: Map<string, string> = loadFolder(folder)
  for (const [name, { printed, remarks, ...stored }] of added)
    texts.set(posix.basename(name), JSON.stringify(stored))
  for (const name of texts.keys()) if (!scenarios.includes(`${folder}/${name}`)) texts.delete(name)
  writeTexts(locate(folder), texts)
}
