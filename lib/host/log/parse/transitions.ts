import type { LogLine, Transition, VrrpState } from './event.ts'
import { instanceLinePattern } from './instance-line.ts'
import { reloadOf } from './reloads.ts'

const entering = instanceLinePattern(
  String.raw`(?:Entering|(entering)|Now in) (MASTER|BACKUP|FAULT) (?:STATE|state)( \(init\))?`,
)

/** All changes of role. The first BACKUP after a start is `initial`: it is not a sign of flapping. */
export function findTransitions(lines: readonly LogLine[]): readonly Transition[] {
  const read = followTransitions()
  return lines.flatMap(line => read(line) ?? [])
}

/** Returns a stateful parser for changes of role. Call it with each line of a log, in order. */
export function followTransitions(): (line: LogLine) => Transition | undefined {
  /** Instances with a role since the last start; undefined if the log contains no start. */
  let begun: Set<string> | undefined
  return line => {
    if (reloadOf(line) === 'start') begun = new Set()
    // Only a start and a reload log `entering FAULT state` in lower case.
    const [, instance, faultAtLoad, to, init] =
      line.source === 'keepalived' ? (entering.exec(line.text) ?? []) : []
    if (instance === undefined) return undefined
    // Before keepalived 2, and after a tracked script, the line does not contain (init).
    const isFirst = begun !== undefined && !begun.has(instance) && to === 'BACKUP'
    if (faultAtLoad === undefined) begun?.add(instance)
    const initial = init !== undefined || faultAtLoad !== undefined || isFirst
    return { time: line.time, instance, to: to as VrrpState, initial }
  }
}
