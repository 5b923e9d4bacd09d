import type { State } from '../../lib/plugin/result/state.ts'
import { type Item, parsePerfdata } from './perfdata.ts'

/** The parts of plugin output, as a monitoring daemon reads them. */
export interface Output {
  readonly service: string
  readonly state: State
  /** The text between the state and the perfdata. */
  readonly sentence: string
  readonly perfdata: readonly Item[]
  /** The lines after the first. */
  readonly more: readonly string[]
}

/** Characters that no line may contain: control, format and bidi characters, line separators, and markup. */
export const harmful = /[<>\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u

/**
 * Reads plugin output. Throws an error if Nagios, Icinga, NRPE or NSCA would misread it: more than one `|`, perfdata
 * after the first line, control characters, more than 60 KB.
 */
export function parseOutput(stdout: string): Output {
  if (!stdout.endsWith('\n')) throw new Error('the output does not end with a newline')
  if (Buffer.byteLength(stdout) > 61_440) throw new Error('the output is longer than 60 KB')
  const [first = '', ...more] = stdout.slice(0, -1).split('\n')
  for (const line of [first, ...more]) {
    const found = harmful.exec(line)
    if (found !== null) throw new Error(`${JSON.stringify(found[0])} is in the line ${JSON.stringify(line)}`)
    if (line.trim() === '') throw new Error('a line is empty')
  }
  if (more.some(line => line.includes('|'))) throw new Error('a line after the first one contains a |')
  const [head = '', perfdata, ...others] = first.split(' | ')
  if (others.length > 0 || /\|/.test(head + perfdata)) throw new Error(`a second | is in ${first}`)
  const [, service = '', state = '', sentence = ''] =
    /^([A-Z][A-Z0-9 ]*?) (OK|WARNING|CRITICAL|UNKNOWN) - (\S.*)$/.exec(head) ?? []
  if (sentence === '') throw new Error(`the first line does not begin with SERVICE STATE: ${first}`)
  const items = perfdata === undefined ? [] : parsePerfdata(perfdata)
  return { service, state: state as State, sentence, perfdata: items, more }
}
