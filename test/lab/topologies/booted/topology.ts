/** A shape on booted hosts, with our package and `lvs-checks setup`. One cluster plays scenario after scenario. */
import { diagnoseFaults } from '../../../cluster/diagnose.ts'
import { findGap, listFailures, type Predicted } from '../../runner/predictions.ts'
import type { Clients as Result, Setup, Stop } from '../../runner/recordings.ts'
import { listChoices, type Scenario } from '../../runner/scenario.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import type { Playing, Stage, Topology } from '../../runner/topology.ts'
import { pause } from '../../runner/work.ts'
import { Clients, pauseOf } from './clients.ts'
import { Cluster, listNeeds } from './cluster.ts'
import { makeConsole } from './console.ts'
import { forgetEvents } from './failures.ts'
import { setUpMonitoring, takeSnapshot } from './monitoring.ts'
import { type BootedShape, monitor } from './shape.ts'

export class Monitored extends Cluster {
  setup: Setup | undefined
  /** The last look at the complete cluster, and the causes of the first one. */
  look: string = ''
  firstRules: readonly string[] = []
  /** Those of the current scenario. */
  clients: Clients | undefined
  stop: Stop | undefined
}

/** Seconds until a usual health check or tracked script has noticed a failure. */
const usualReaction: number = 8
const maxRuns: number = 4

export function booted(shape: BootedShape): Topology<Monitored> {
  return {
    key: shape.folder,
    needs: listNeeds(shape),
    perProcessor: 1,
    maxRuns,
    judging: {
      secrets: shape.secrets,
      asksFor: shape.credentials?.askedBy,
      pauses: Object.fromEntries(Object.entries(shape.clients).map(([name, each]) => [name, pauseOf(each)])),
    },
    questions: [[]],
    async start() {
      await using stack = new AsyncDisposableStack()
      const cluster: Monitored = stack.use(new Monitored(shape))
      await cluster.start()
      await requireService(cluster)
      cluster.setup = await setUpMonitoring(cluster)
      cluster.look = await takeSnapshot(cluster)
      cluster.firstRules = listRules(cluster.look)
      stack.move()
      return cluster
    },
    enter,
  }
}

async function enter(
  cluster: Monitored,
  scenario: Scenario<Monitored>,
  { isTrial }: Playing,
): Promise<Stage> {
  const { prediction, state } = scenario.expect
  const isFault: boolean = !listChoices(state).includes('OK')
  const predicted: Predicted | undefined =
    prediction && 'failure' in prediction
      ? (await listFailures(cluster.look)).get(prediction.failure)
      : undefined
  const clients = new Clients(cluster)
  Object.assign(cluster, { clients, stop: undefined })
  await clients.listFailing()
  let result: Result | undefined
  return {
    before: { restricted: cluster.look },
    console: isTrial ? makeConsole(cluster, clients) : undefined,
    async settle() {
      if (isFault) await pause(Math.max(usualReaction, predicted ? findGap(predicted) : 0))
      else await cluster.untilReady()
      result = clients.summarize(await clients.waitForService(scenario.clients === 'fail' ? 10 : undefined))
    },
    askStatus: async () => ({ restricted: await takeSnapshot(cluster) }),
    observe: async () => ({
      clients: result,
      holders: await cluster.listHolders(),
      setup: scenario.cause === undefined ? cluster.setup : undefined,
      stop: cluster.stop,
    }),
    async recover() {
      clients[Symbol.dispose]()
      const stopped: string = prediction && 'stop' in prediction ? prediction.stop : ''
      if (isFault || cluster.directors.includes(stopped)) await forgetEvents(cluster)
      return isAsAtFirst(cluster)
    },
    [Symbol.dispose]: () => clients[Symbol.dispose](),
  }
}

async function isAsAtFirst(cluster: Monitored): Promise<boolean> {
  for (let run = 1; run <= maxRuns; run++) {
    cluster.look = await takeSnapshot(cluster)
    if (listRules(cluster.look).every(rule => cluster.firstRules.includes(rule))) return true
    await pause(3)
  }
  return false
}

function listRules(look: string): string[] {
  return diagnoseFaults(openSnapshot(look)).causes.map(({ cause }) => cause.rule)
}

/** Real clients prove that the shape is healthy. */
async function requireService(cluster: Cluster): Promise<void> {
  using clients = new Clients(cluster)
  const [failing] = await clients.waitForService(60)
  if (failing === undefined) return
  const request: string = cluster.shape.clients[failing]?.request ?? ''
  const { stdout, stderr } = await cluster.host(monitor).run(['timeout', '10', 'bash', '-xec', request])
  throw new Error(`the healthy shape does not serve the client ${failing}:\n${stdout}${stderr}`)
}
