/** A monitored cluster that plays one scene after the other. */
import { setTimeout as sleep } from 'node:timers/promises'
import { diagnose } from '../../cluster/diagnose.ts'
import { openLook } from '../../lab/status/look-files.ts'
import { Clients } from './clients.ts'
import { Cluster } from './cluster.ts'
import { listBootedProblems } from './expect.ts'
import { forgetEvents, makeFailure } from './failures.ts'
import { setUpMonitoring, takeLook } from './monitoring.ts'
import { findGap, findSubject, listFailures, type Predicted } from './predictions.ts'
import type { Scene, Setup, Stop } from './scene.ts'
import { type BootedShape, type Event, monitor } from './shape.ts'
import { followStop } from './stop.ts'

/** What happens in a scene. */
interface Plot extends Partial<Event> {
  readonly stop?: { readonly host: string; readonly subject: string }
  /** Present if something breaks: the seconds until the cluster should have reacted. */
  readonly reaction?: number
  readonly hurtsClients?: boolean
}

/** Seconds until a usual health check or tracked script has noticed a failure. */
const usualReaction: number = 8
/** The consequences of a fault need a moment to appear, or to end. */
const mostLooks: number = 4

export class Stage implements AsyncDisposable {
  readonly cluster: Cluster
  /** The last look at the complete cluster. */
  look: string
  private readonly setup: Setup
  private readonly firstRules: readonly string[]
  private last: Plot = {}

  private constructor(cluster: Cluster, setup: Setup, look: string) {
    this.cluster = cluster
    this.setup = setup
    this.look = look
    this.firstRules = listRules(look)
  }

  static async open(name: string, shape: BootedShape): Promise<Stage> {
    await using stack = new AsyncDisposableStack()
    const cluster: Cluster = stack.use(new Cluster(name, shape))
    await cluster.start()
    await requireService(cluster)
    const stage = new Stage(cluster, await setUpMonitoring(cluster), await takeLook(cluster))
    stack.move()
    return stage
  }

  async play(name: string): Promise<Scene> {
    const { cluster, look: before } = this
    const plot: Plot = await this.findPlot(name)
    const { cause, stop: stopped, reaction, hurtsClients } = plot
    this.last = plot
    using clients = new Clients(cluster)
    await clients.listFailing()
    await cluster.perform(cause)
    const stop: Stop | undefined =
      stopped && (await followStop(cluster, clients, stopped.host, stopped.subject))
    if (reaction === undefined) await cluster.untilReady()
    else await sleep(reaction * 1000)
    const failing: string[] = await clients.waitForService(hurtsClients ? 10 : undefined)
    const traffic: Scene['traffic'] = clients.summarize()
    const setup: Setup | undefined = name === 'healthy' ? this.setup : undefined
    for (let count = 1; ; count++) {
      const [holders, after] = [await cluster.listHolders(), await takeLook(cluster)]
      const scene: Scene = { before, after, traffic, failing, holders, setup, stop }
      // Without a fault, the first alarm counts.
      if (reaction === undefined || count === mostLooks) return scene
      if ((await listBootedProblems(cluster.shape, name, scene)).length === 0) return scene
      await sleep(3000)
    }
  }

  /** Only causes the event of a scene. */
  async begin(name: string): Promise<void> {
    const { cause, reaction = 0 } = await this.findPlot(name)
    await this.cluster.perform(cause)
    await sleep(reaction * 1000)
  }

  /** Repairs the last scene. Returns false if the next one needs a new cluster. */
  async restore(): Promise<boolean> {
    const { cluster } = this
    const { repair, reaction, stop } = this.last
    if (reaction !== undefined && repair === undefined) return false
    await cluster.perform(repair)
    if (reaction !== undefined || cluster.directors.includes(stop?.host ?? '')) await forgetEvents(cluster)
    for (let count = 1; count <= mostLooks; count++) {
      this.look = await takeLook(cluster)
      if (listRules(this.look).every(rule => this.firstRules.includes(rule))) return true
      await sleep(3000)
    }
    return false
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster[Symbol.asyncDispose]()
  }

  private async findPlot(name: string): Promise<Plot> {
    const { shape } = this.cluster
    if (name === 'healthy') return {}
    const [task, fault] = [shape.tasks[name], shape.faults[name]]
    if (task !== undefined) return { cause: task.work }
    if (fault !== undefined)
      return { ...fault, reaction: usualReaction, hurtsClients: fault.clients === 'fail' }
    const failures: Map<string, Predicted> = await listFailures(this.look)
    const predicted: Predicted | undefined = failures.get(name)
    if (predicted !== undefined) {
      const reaction: number = Math.max(usualReaction, findGap(predicted))
      return {
        ...makeFailure(shape, name, predicted),
        reaction,
        hurtsClients: predicted.verdict === 'not safe',
      }
    }
    const host: string = name.replace(/^stop-/, '')
    const subject: string | undefined =
      host === name ? undefined : findSubject(shape, failures.values(), host)
    if (subject === undefined)
      throw new Error(`unknown scene ${name}. what-if lists ${[...failures.keys()].join(', ')}`)
    return { stop: { host, subject } }
  }
}

function listRules(look: string): string[] {
  return diagnose(openLook(look)).causes.map(({ cause }) => cause.rule)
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
