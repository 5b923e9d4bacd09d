/** The cluster with every kind of virtual server: two directors with IPVS, five real servers and an unknown host, in one guest. */
import { availableParallelism } from 'node:os'
import { findRule } from '../../../../lib/cluster/rules/rule-index.ts'
import { Semaphore } from '../../../../lib/host/probes/semaphore.ts'
import { ask, readVerdict } from '../../../support/verdict.ts'
import { bootGuest } from '../../machine/guest.ts'
import { takePulse } from '../../machine/pulse.ts'
import { showFinding } from '../../runner/answers.ts'
import type { Answer, Recording } from '../../runner/recordings.ts'
import type { Alarm, Expected, Scenario } from '../../runner/scenario.ts'
import type { Playing, Stage, Topology, Watches } from '../../runner/topology.ts'
import { onEach, pause, perform } from '../../runner/work.ts'
import { type Cluster, clearLogs, settle, startCluster } from './cluster.ts'
import { askClients, makeConsole } from './console.ts'
import { servicesByVip } from './failover.ts'
import { directors } from './network.ts'
import { askPeers } from './peers.ts'
import { type As, type Extras, learnCluster, saveSnapshot, setUp } from './site.ts'
import { removedWithin } from './transients.ts'
import { type Watch, watches, watchNames } from './watches.ts'

export interface Options extends Pick<Watches, 'pace' | 'beginsBroken'> {
  /** More watches, by their names. */
  readonly watch?: Readonly<Record<string, Watch>>
  /** The TCP port for the plugins of monitoring-plugins. Default: 80. */
  readonly port?: number
  /** Seconds from the repair until all watches are OK again. Default: 60. */
  readonly recovers?: number
}

export interface LvsTopology extends Topology<Cluster> {
  readonly options: Options
}

export interface LvsScenario extends Scenario<Cluster> {
  readonly topology: LvsTopology
}

export function lvs(options: Options = {}): LvsTopology {
  return {
    options,
    key: 'lvs',
    needs: ['lab', 'binaries'],
    // Each cluster often waits.
    perProcessor: 3,
    maxRuns: 2,
    asksApart: true,
    judging: {
      isExact: true,
      tolerate: ({ expect }) => (doClientsNotice(expect, options) ? ['clients-unanswered'] : []),
    },
    async start() {
      const cluster: Cluster = await startCluster(await bootGuest())
      return Object.assign(cluster, { [Symbol.asyncDispose]: () => cluster.guest[Symbol.asyncDispose]() })
    },
    takePulse: cluster =>
      takePulse(cluster.guest, slowness => {
        cluster.slowness = slowness
      }),
    enter: (cluster, scenario, playing) => enter(cluster, scenario, options, playing),
  }
}

/** One run of `status` keeps a processor busy. */
const turns = new Semaphore(availableParallelism())

async function enter(
  cluster: Cluster,
  { expect, reader }: Scenario<Cluster>,
  options: Options,
  playing: Playing,
): Promise<Stage> {
  const extras: Extras = listExtras(expect, options)
  const as: As = playing.isThorough ? 'binary' : 'agent'
  const checks: Watches = makeWatches(cluster, expect, options, playing)
  if (playing.only === 'status') {
    await setUp(cluster, extras, as)
    await learnCluster(cluster, as)
  }
  await prepareChecks(cluster, expect, checks)
  const askStatus = (): Promise<string> => turns.run(() => saveSnapshot(cluster, extras, as))
  return {
    watches: checks,
    console: makeConsole(cluster, askStatus, reader?.runsOn),
    askStatus: async () => ({ nrpe: await askStatus() }),
    async observe() {
      const hasPeers: boolean = playing.isThorough === true && playing.only === 'checks'
      const remarks: string[] = hasPeers ? await askPeers(cluster, options.port) : []
      return { remarks, clients: playing.isQuick ? undefined : await askClients(cluster) }
    },
    async recover(recording) {
      await awaitRecovery(cluster, expect, options, checks, recording)
      // The files of NRPE then contain the calls of this scenario.
      return !(playing.only === 'status' && as === 'binary')
    },
  }
}

function findWatch({ watch }: Options, name: string): Watch {
  const found: Watch | undefined = { ...watches, ...watch }[name]
  if (found === undefined) throw new Error(`unknown watch ${name}`)
  return found
}

function makeWatches(cluster: Cluster, expect: Expected, options: Options, playing: Playing): Watches {
  const isFault: boolean = expect.transients === undefined
  const isHurried: boolean = isFault && (playing.isQuick === true || playing.only === 'status')
  return {
    all: watchNames,
    pace: options.pace,
    beginsBroken: options.beginsBroken,
    get slowness() {
      return cluster.slowness
    },
    async ask(by, isBuilt = false) {
      const { on, check, argv, root, needsPings } = findWatch(options, by)
      const { root: asRoot, agent, ...binary } = cluster.hosts[on]
      // Five pings in each run would take the tests beyond their time limit.
      const isBrief: boolean = isHurried && check === 'check_lvs_director' && on !== 'm' && !needsPings
      const words: readonly string[] = isBrief ? [...argv, '--no-ping'] : argv
      const { finding, facts } = await ask(root ? asRoot : isBuilt ? binary : agent, check, words)
      return [{ by, host: on, user: root ? 'root' : 'nobody', words: [check, ...words], finding, facts }]
    },
    // If a check should run only once, the built program saves the second run.
    confirms: name => (findWatch(options, name).isOnce ? 'first' : 'last'),
    // Services may fail until the directors have removed a failed real server.
    allowSeconds: name => (isFault && servicesByVip.some(each => each === name) ? removedWithin : 0),
  }
}

/** Without one of these options, no check reports the fault. */
const unusual: readonly string[] = ['--role', '--strict', '--backup', '--owner', '--loaded-within']

function listExtras({ alarms = [], mayAlarm = {}, second }: Expected, options: Options): Extras {
  const detecting: readonly Alarm[] = second === undefined ? alarms.slice(0, 1) : alarms
  const all: string[] = [...alarms.map(({ by }) => by), ...Object.keys(mayAlarm)]
  return {
    watches: detecting.flatMap(({ by, rule }) => {
      const watch: Watch = findWatch(options, by)
      // Only the monitoring host itself sees its own neighbour table.
      const isExtra =
        ['load', 'stale-neighbour'].includes(rule) || watch.argv.some(each => unusual.includes(each))
      return isExtra ? [watch] : []
    }),
    privileged: all.map(name => findWatch(options, name)).flatMap(({ on, root }) => (root ? on : [])),
  }
}

async function prepareChecks(
  cluster: Cluster,
  { alarms = [], transients }: Expected,
  checks: Watches,
): Promise<void> {
  // Older messages do not belong to the planned work.
  if (transients !== undefined) await perform(cluster, clearLogs)
  // A request may still fail if the cluster has just started, or has just been repaired.
  const unsure: string[] = alarms.map(({ by }) => by).filter(name => !cluster.quiet.has(name))
  await requireQuiet(checks, unsure, 20, 'before the cause')
  cluster.quiet.clear()
  // The last repair may have restarted keepalived.
  if (alarms.some(isExcusedAtStart)) await perform(cluster, outlastStart)
}

function isExcusedAtStart({ rule }: Alarm): boolean {
  return 'while keepalived starts' in (findRule('check_lvs_director', rule)?.cases ?? {})
}

const outlastStart = onEach(
  directors,
  'while [ $(($(date +%s) - $(stat -c %Y /run/keepalived.pid))) -le 10 ]; do sleep 0.5; done',
)

/** Waits for all watches that have alarmed, and for those that may still do so. */
async function awaitRecovery(
  cluster: Cluster,
  expect: Expected,
  options: Options,
  checks: Watches,
  { answers = [], clients }: Recording,
): Promise<void> {
  const began: number = performance.now()
  const patience: number = (options.recovers ?? 60) * cluster.slowness
  await settle(cluster, patience)
  await perform(cluster, clearLogs)
  // A director remembers silent connections.
  const wereSilent: boolean = doClientsNotice(expect, options) || clients?.result === 'fail'
  const restless: string[] = [
    ...(expect.alarms ?? []).map(({ by }) => by),
    ...Object.keys(expect.mayAlarm ?? {}),
    ...answers.filter(each => !isOk(each)).map(({ by }) => by),
    ...(wereSilent ? directors.map(name => `director ${name}`) : []),
  ]
  await requireQuiet(checks, restless, patience - (performance.now() - began) / 1000, 'after the repair')
  for (const name of [...answers.map(({ by }) => by), ...restless])
    if (name in watches) cluster.quiet.add(name)
}

const isOk = ({ finding }: Answer): boolean => readVerdict(finding).state === 'OK'

/** @throws an error with the output of each watch that is not OK in time */
async function requireQuiet(
  checks: Watches,
  names: readonly string[],
  seconds: number,
  when: string,
): Promise<void> {
  const end: number = performance.now() + seconds * 1000
  const listAlarms = async (name: string): Promise<string[]> => {
    // Each run costs the guest time that keepalived and the other checks need.
    for (let between = 0.5; ; between = Math.min(2 * between, 4)) {
      const wrong: Answer[] = (await checks.ask(name)).filter(each => !isOk(each))
      if (wrong.length === 0 || performance.now() > end)
        return wrong.map(({ finding }) => `${name} is not OK ${when}: ${showFinding(finding)}`)
      await pause(between)
    }
  }
  const alarms: string[] = (await Promise.all([...new Set(names)].map(listAlarms))).flat()
  if (alarms.length > 0) throw new Error(alarms.join('\n'))
}

/** Then the director may notice it too: its connections show which clients get no answer. */
function doClientsNotice({ alarms = [], mayAlarm = {} }: Expected, options: Options): boolean {
  const names: string[] = [...alarms.map(({ by }) => by), ...Object.keys(mayAlarm)]
  return names.some(name => findWatch(options, name).check === 'check_vip_service')
}
