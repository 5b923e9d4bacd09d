import { ask, type Verdict } from '../../support/verdict.ts'
import { showFinding } from '../runner/answers.ts'
import { pause, perform } from '../runner/work.ts'
import { type Cluster, clearLogs, settle } from '../topologies/lvs/cluster.ts'
import { type Asked, countRequests, endClients, startClients } from './clients.ts'
import { mistakes } from './mistakes.ts'
import type { Ask, Mistake, Operation, OperationStep } from './operation.ts'
import { askWhatIf } from './questions.ts'
import { addRealServer, removeRealServer } from './real-server.ts'
import { addService, removeService } from './service.ts'
import { asked } from './watches.ts'

/** In the order of docs/reference/operations.md. */
export const operations: readonly Operation[] = [addRealServer, removeRealServer, addService, removeService]

/** The work on one cluster. A real server must be removed before it can be added. */
export interface Plan {
  readonly operations: readonly Operation[]
  readonly mistakes: readonly Mistake[]
}
export const withRealServer: Plan = { operations: [removeRealServer, addRealServer], mistakes: [] }
export const withService: Plan = { operations: [addService, removeService], mistakes: [] }
export const everything: Plan = {
  operations: [...withRealServer.operations, ...withService.operations],
  mistakes,
}

export interface Requests {
  readonly count: number
  /** Milliseconds. */
  readonly slowest: number
  readonly failed: readonly Asked[]
}

/** The results of all operations and mistakes. */
export interface Walk {
  readonly requests: ReadonlyMap<Operation | Mistake, Requests>
  /** All differences from the declaration, and each failed request, except during mistakes. */
  readonly problems: readonly string[]
}

/** Shows the progress to a person. */
export interface Onlooker {
  step(title: string): void
  answer(by: string, verdict: Verdict): void
  prediction(text: string): void
}

/** Seconds until a watch must report what is declared. This allows for a reload, a failing health check and a busy machine. */
const patience = 30

/** Runs the operations on a healthy cluster with clients, and then the mistakes. */
export async function walk(cluster: Cluster, plan: Plan, onlooker?: Onlooker): Promise<Walk> {
  await perform(cluster, clearLogs)
  await startClients(cluster)
  const problems: string[] = []
  const spans: { of: Operation | Mistake; from: number; to: number }[] = []
  const look = async (step: OperationStep | Mistake) => {
    const answers = await Promise.all(step.expects.map(each => untilReported(cluster, each, onlooker)))
    problems.push(...answers.flat())
  }
  const foresee = async ({ question }: OperationStep) => {
    if (question === undefined) return
    const { text, problem } = await askWhatIf(cluster, question)
    onlooker?.prediction(text)
    if (problem !== undefined) problems.push(problem)
  }
  const within = async (of: Operation | Mistake, work: () => Promise<void>) => {
    onlooker?.step(`== ${of.title}`)
    const from = await countRequests(cluster)
    // Earlier requests have ended then.
    await pause(1)
    await work()
    spans.push({ of, from, to: await countRequests(cluster) })
  }
  for (const operation of plan.operations) {
    await within(operation, async () => {
      for (const step of operation.steps) {
        await foresee(step)
        onlooker?.step(step.text)
        await perform(cluster, step.inLab)
        await look(step)
      }
    })
  }
  if (plan.mistakes.length > 0) await settle(cluster)
  for (const mistake of plan.mistakes) {
    await within(mistake, async () => {
      await perform(cluster, mistake.inLab)
      await look(mistake)
      await perform(cluster, mistake.fixes)
      await settle(cluster, 60)
    })
  }
  const all = await endClients(cluster)
  const requests = new Map(spans.map(({ of, from, to }) => [of, requestsOf(all.slice(from, to))]))
  for (const operation of plan.operations) problems.push(...unserved(operation, requests.get(operation)))
  return { requests, problems }
}

/** Runs a check until it reports what is declared, or the time is over. Returns the problem. */
async function untilReported(
  { hosts }: Cluster,
  { by, state, rule }: Ask,
  onlooker: Onlooker | undefined,
): Promise<string[]> {
  const watch = asked[by]
  if (watch === undefined) throw new Error(`unknown watch ${by}`)
  const began = performance.now()
  for (;;) {
    const verdict = await ask(hosts[watch.on].agent, watch.check, watch.argv)
    const isIt = verdict.state === state && verdict.rules[0] === rule
    const isOver = performance.now() - began > patience * 1000
    if (isIt || isOver) {
      onlooker?.answer(by, verdict)
      const expected = `${by} did not report ${state} ${rule ?? ''} within ${patience} s`
      return isIt ? [] : [`${expected}: ${showFinding(verdict.finding)}`]
    }
    await pause()
  }
}

function requestsOf(all: readonly Asked[]): Requests {
  return {
    count: all.length,
    slowest: Math.max(0, ...all.map(({ took = 0 }) => took)),
    failed: all.filter(({ failure }) => failure !== undefined),
  }
}

function unserved({ title }: Operation, requests: Requests | undefined): string[] {
  if (requests === undefined || requests.count === 0) return [`no client sent a request: ${title}`]
  return requests.failed.map(({ url, failure }) => `a request failed: ${title}: ${url} ${failure}`)
}

/** One line for `Onlooker.answer`. */
export function describeAnswer(by: string, verdict: Verdict): string {
  const rules = verdict.rules.length === 0 ? '' : `  [${verdict.rules.join(', ')}]`
  return `${by.padEnd(26)} ${verdict.state} - ${verdict.text}${rules}`
}
