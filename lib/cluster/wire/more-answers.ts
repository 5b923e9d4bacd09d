import { outputLimits } from '../../core/limits.ts'
import { nrpeBytes } from './description/description.ts'

/** The answers for lvs_describe and lvs_services, within that for lvs_status. Each is a line of JSON. */
export type MoreAnswers = { readonly describe?: string; readonly services?: string }

/** Adds those that fit. Older monitoring hosts ignore their keys. */
export function addAnswers(answer: string, more: MoreAnswers, isNrpe: boolean): string {
  return Object.entries(more).reduce((sent, [key, line]) => {
    const longer = `${sent.trimEnd().slice(0, -1)},"${key}":${line.trimEnd()}}\n`
    return Buffer.byteLength(longer) < (isNrpe ? nrpeBytes : outputLimits.other / 2) ? longer : sent
  }, answer)
}

/** Each still needs its own reader. */
export function splitAnswers(output: string): MoreAnswers {
  const line: string = output.trimEnd().split('\n').at(-1) ?? ''
  try {
    const { describe, services } = JSON.parse(line.slice(line.indexOf('{"')))
    return { describe: JSON.stringify(describe), services: JSON.stringify(services) }
  } catch {
    return {}
  }
}
