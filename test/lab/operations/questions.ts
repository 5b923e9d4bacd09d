import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { askReload } from '../../../lib/cluster/ask-reload.ts'
import type { Cluster as Observed } from '../../../lib/cluster/model/cluster.ts'
import { type Prediction, stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { predictServerStop } from '../../../lib/cluster/predict/services/server.ts'
import { findVerdict } from '../../../lib/commands/what-if/output/verdict.ts'
import { startDeadline } from '../../../lib/runtime/clock.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import type { Change } from '../changes.ts'
import type { Cluster } from '../cluster.ts'
import { directorConfig } from '../config.ts'
import { directors } from '../network.ts'
import { pause } from '../play.ts'
import { findServer, observe, renderForecast } from '../predictions/observe.ts'
import type { Question } from './operation.ts'

/** Seconds until the answer must be as declared. This allows for a health check and a busy machine. */
const patience = 30

/** Asks as `lvs-checks what-if` does, until its answer is as declared or the time is over. */
export async function askWhatIf(
  cluster: Cluster,
  question: Question,
): Promise<{ text: string; problem?: string }> {
  for (const end = performance.now() + patience * 1000; ; await pause(1)) {
    const observed = await observe(cluster, 'stop' in question ? [question.stop] : [])
    const predictions =
      'stop' in question
        ? [predictServerStop(observed, findServer(observed, question.stop))]
        : await predictBoth(observed, question.reload)
    const text = renderForecast(observed, predictions)
    if (isDeclared(predictions, question)) return { text }
    if (performance.now() > end)
      return { text, problem: `what-if did not answer ${JSON.stringify(question)}:\n${text}` }
  }
}

function isDeclared(predictions: readonly Prediction[], question: Question): boolean {
  if (!('stop' in question)) return findVerdict(predictions) === question.state
  return predictions.every(
    each =>
      stateOf(each) === question.state &&
      each.steps?.find(({ status }) => status === 'next')?.action.text.startsWith(question.next),
  )
}

/** Without a way to the hosts, the prediction runs no health check. */
async function predictBoth(observed: Observed, change: Change): Promise<Prediction[]> {
  const folder = mkdtempSync(join(tmpdir(), 'lab-reload-'))
  const deadline = startDeadline(patience, new AbortController().signal)
  try {
    const requests = directors.map(host => ({ host, file: join(folder, `${host}.conf`) }))
    for (const { host, file } of requests) writeFileSync(file, change(directorConfig(host)))
    return await askReload(observed, requests, { probes: world, deadline })
  } finally {
    deadline.stop()
    rmSync(folder, { recursive: true })
  }
}
