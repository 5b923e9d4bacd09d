import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parts } from '../../../lib/checks/registry.ts'
import type { AgentContext } from '../../../lib/cluster/collect/agents.ts'
import { findVerdict } from '../../../lib/cluster/commands/what-if/output/verdict.ts'
import { clusterOptions } from '../../../lib/cluster/load/options/options.ts'
import type { Cluster as Observed } from '../../../lib/cluster/model/cluster.ts'
import { type Prediction, stateOf } from '../../../lib/cluster/predict/prediction.ts'
import { predictServerStop } from '../../../lib/cluster/predict/services/stop/predict.ts'
import { askReload } from '../../../lib/cluster/run/collect-for-reload.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { CommandOutcome } from '../../../lib/host/probes/programs/command.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { defaultsOf } from '../../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import { startDeadline } from '../../../lib/plugin/run/clock.ts'
import { splitWords } from '../../../lib/plugin/text/shell-word.ts'
import { siteOf } from '../../support/plan.ts'
import { findServer, observe, renderForecast } from '../predictions/observe.ts'
import { pause } from '../runner/work.ts'
import type { Change } from '../topologies/lvs/changes.ts'
import type { Cluster } from '../topologies/lvs/cluster.ts'
import { directorConfig } from '../topologies/lvs/config.ts'
import { addressOf, directors, hostNames } from '../topologies/lvs/network.ts'
import { siteYaml } from '../topologies/lvs/site.ts'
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
        : await predictBoth(cluster, observed, question.reload)
    const text = renderForecast(observed, predictions)
    if (isDeclared(predictions, text, question)) return { text }
    if (performance.now() > end)
      return { text, problem: `what-if did not answer ${JSON.stringify(question)}:\n${text}` }
  }
}

function isDeclared(predictions: readonly Prediction[], text: string, question: Question): boolean {
  if (!('stop' in question))
    return findVerdict(predictions) === question.state && text.includes(question.because ?? '')
  return predictions.every(
    each =>
      stateOf(each) === question.state &&
      each.steps?.find(({ status }) => status === 'next')?.action.text.startsWith(question.next),
  )
}

async function predictBoth(cluster: Cluster, observed: Observed, change: Change): Promise<Prediction[]> {
  const folder = mkdtempSync(join(tmpdir(), 'lab-reload-'))
  const deadline = startDeadline(4 * patience, new AbortController().signal)
  try {
    const requests = directors.map(host => ({ host, file: join(folder, `${host}.conf`) }))
    for (const { host, file } of requests) writeFileSync(file, change(directorConfig(host)))
    const asking: AgentContext = {
      checks: parts,
      probes: { ...realProbes, runAsAdmin: (address, line) => runOnHost(cluster, address, line) },
      deadline,
      site: { ...siteOf(siteYaml), transport: 'ssh' },
      options: defaultsOf({ ...commonOptions, ...clusterOptions }),
      once: (_, work) => work(),
    }
    return await askReload(observed, requests, { probes: realProbes, deadline, asking })
  } finally {
    deadline.stop()
    rmSync(folder, { recursive: true })
  }
}

/** The guest has no sshd. So the agent of the lab runs the line that ssh would send. */
async function runOnHost({ hosts }: Cluster, address: string, line: string): Promise<CommandOutcome> {
  const host = hostNames.find(name => addressOf(name) === address)
  if (host === undefined) throw new Error(`the lab has no host ${address}`)
  const words: string[] = splitWords(line)
  const [check = '', ...argv] = words.slice(words.findIndex(word => word.startsWith('check_')))
  const { exitCode, stdout, stderr } = await hosts[host].agent.check(check, argv)
  return success({ exitCode: exitCode ?? undefined, stdout, stderr, signal: undefined, cut: false })
}
