/** The figure for one seed. */
import { showStatus } from '../runner/answers.ts'
import { countShown, findHarmful, findNamingLine } from '../runner/judge/changes.ts'
import { listRecordings, readRecording } from '../runner/recordings.ts'
import { openSnapshot } from '../runner/snapshot-files.ts'
import { shapes } from './change.ts'
import { listEntries } from './scenarios.ts'

export function scoreSeed(seed: number): string {
  const faults = shapes.flatMap(shape =>
    Object.entries(listEntries(shape)).flatMap(([name, entry]) => {
      const whole: string = `random-changes/${shape}/${name}`
      if (entry.seed !== seed || !listRecordings(`random-changes/${shape}`).includes(whole)) return []
      const { looks, clients } = readRecording(whole)
      if (entry.clients !== 'fail' || clients?.result !== 'fail') return []
      const output: string = showStatus(openSnapshot(looks.status ?? ''))
      const harmful = findHarmful(entry.changes)
      const isNamed: boolean = harmful !== undefined && findNamingLine(output, harmful) !== undefined
      return [{ harmful, isNamed, shown: countShown(output, harmful) }]
    }),
  )
  const { changed = [], unchanged = [] } = Object.groupBy(faults, each =>
    each.harmful ? 'changed' : 'unchanged',
  )
  const sum = (key: 'harmful' | 'others'): number =>
    faults.reduce((total, { shown }) => total + shown[key], 0)
  return `${changed.filter(each => each.isNamed).length} of ${changed.length} harmful changes are named in the first five lines.
${sum('harmful')} of ${sum('harmful') + sum('others')} lines with a change show the harmful one.
${unchanged.filter(each => each.shown.others > 0).length} of ${unchanged.length} failures of the application show a change.`
}
