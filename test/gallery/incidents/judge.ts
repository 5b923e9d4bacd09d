/** Judges what `status` has printed, as a reader of its first four lines would. */
import type { Incident } from './incident.ts'
import { failsOften, isHurt, isUnhurt, type Sample } from './traffic.ts'

/** For each kind of incident, from the best to the worst. */
export const results = ['named', 'noticed', 'honest', 'missed', 'quiet', 'false alarm'] as const
export type Result = (typeof results)[number]

export const isOk = (output: string): boolean => /^\S+ is OK\b/.test(output)

/** The picture after the first empty line has the names of all hosts, so it never counts. */
function readFirstLines(output: string): string {
  const [text = ''] = output.split('\n\n')
  return text.split('\n').slice(0, 4).join('\n')
}

export function judgeRun(incident: Incident, output: string, clients: Sample): Result {
  if (incident.kind === 'harmless') return isOk(output) ? 'quiet' : 'false alarm'
  const lines: string = readFirstLines(output)
  // A remark about one port among others is not enough.
  if (isOk(output)) return /^ *Only our own requests?\b/m.test(lines) ? 'honest' : 'missed'
  if (/\b(?:is|are) (?:still )?served\b|own requests (?:still )?work/.test(lines) && failsOften(clients))
    return 'missed'
  return incident.namedBy.some(pattern => pattern.test(lines)) ? 'named' : 'noticed'
}

export function findWorst(judged: readonly Result[]): Result | undefined {
  return results.findLast(result => judged.includes(result))
}

/** Why a played incident proves nothing about the monitoring. */
export function findFlaw({ kind }: Incident, clients: Sample, outputBefore?: string): string | undefined {
  if (outputBefore !== undefined && !isOk(outputBefore)) return 'status was not OK before'
  if (kind === 'fault') return isHurt(clients) ? undefined : 'the clients were not hurt'
  return isUnhurt(clients) ? undefined : 'the clients were hurt'
}
