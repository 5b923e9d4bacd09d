/** The trial of one scenario: on real hosts, or as far as its recording shows it. */
import { diagnoseFaults } from '../../cluster/diagnose.ts'
import type { Listed } from '../runner/catalog.ts'
import type { Names, Task } from '../runner/follow.ts'
import { type Played, play } from '../runner/play.ts'
import type { Pool } from '../runner/pool.ts'
import { readRecording } from '../runner/recordings.ts'
import { openSnapshot } from '../runner/snapshot-files.ts'
import { listAdvice } from '../runner/trial/advice.ts'
import { planFixes } from '../runner/trial/plan.ts'
import { readers } from './chosen.ts'
import { listKindsOfFixes } from './kinds.ts'

export function playTrial(pool: Pool, scenario: Listed): Promise<Played> {
  return play(pool, addReader(scenario), { only: 'status', isQuick: true, isTrial: true })
}

function addReader(scenario: Listed): Listed {
  return { ...scenario, reader: { ...scenario.reader, ...readers[scenario.name] } }
}

/** The kind of a command does not depend on its host. */
const noNames: Names = { all: [], directors: [], monitor: '' }

/** The kinds of commands that the trial of a scenario runs, according to its recording. */
export async function listTriedKinds(scenario: Listed): Promise<string[]> {
  const { name, reader = {}, topology } = addReader(scenario)
  const [text = ''] = Object.values(readRecording(name).looks)
  const snapshot = openSnapshot(text)
  const tasks: readonly Task[] =
    diagnoseFaults(snapshot).causes.length === 0
      ? await listAdvice(snapshot, noNames, topology.questions)
      : planFixes(snapshot, noNames, reader).tasks
  return listKindsOfFixes(tasks)
}
