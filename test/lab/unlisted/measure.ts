import { ask, type Verdict } from '../../support/verdict.ts'
import { type Cluster, settle } from '../cluster.ts'
import { copyToMonitor } from '../edits.ts'
import type { Step } from '../fault.ts'
import { directors, hostNames, roleOf } from '../network.ts'
import { clearLogs, pause, perform } from '../play.ts'
import type { Done } from '../pool.ts'
import { realServer, type Watch, watches } from '../watches.ts'
import type { Unlisted } from './unlisted.ts'

/** `named` by its cause, only `noticed`, or `missed`; `quiet` and `false alarm` if it is not a fault. */
export type Score = 'named' | 'noticed' | 'missed' | 'quiet' | 'false alarm' | 'not played'

interface Alarm {
  readonly by: string
  readonly verdict: Verdict
}

export interface Measured extends Done {
  readonly score: Score
  /** Those that name the fault come first. */
  readonly alarms: readonly Alarm[]
}

type NamedWatch = readonly [name: string, watch: Watch]

/** Causes a fault and looks twice: first like clients, whose connections are evidence, and then with all watches. */
export async function measure(
  cluster: Cluster,
  { names, cause, fix, seconds = 8 }: Unlisted,
): Promise<Measured> {
  const all = [...Object.entries<Watch>(watches), ...chooseRootWatches(cause)]
  const clients = all.filter(([, { check }]) => check === 'check_vip_service')
  // A cluster in production has had clients before.
  await findAlarms(cluster, clients)
  await perform(cluster, [...clearLogs, ...cause, copyToMonitor])
  await pause(seconds)
  await findAlarms(cluster, clients)
  const alarms = await findAlarms(cluster, all)
  const naming = alarms.filter(({ verdict }) => verdict.problems.some(({ text }) => names?.test(text)))
  const alarmed = all.filter(([name]) => alarms.some(({ by }) => by === name))
  return {
    problems: await recover(cluster, fix, alarmed).catch(error => [String(error)]),
    score: scoreOf(names, naming.length > 0, alarms.length > 0),
    alarms: [...new Set([...naming, ...alarms])],
  }
}

/** A check as root needs a new process, which is slow in a guest. So it runs only on directors, and on real servers that the fault mentions. */
function chooseRootWatches(cause: readonly Step[]): NamedWatch[] {
  const scripts = JSON.stringify(cause)
  const mentioned = hostNames.filter(name => roleOf(name) === 'real server' && scripts.includes(name))
  return [
    ...directors.map(name => [`director ${name}`, watches[`director ${name}`]] as const),
    ...mentioned.map(name => [`real server ${name}`, realServer(name)] as const),
  ].map(([name, watch]) => [`${name} as root`, { ...watch, root: true }])
}

async function findAlarms({ hosts }: Cluster, chosen: readonly NamedWatch[]): Promise<Alarm[]> {
  const seen = await Promise.all(
    chosen.map(async ([by, { on, check, argv, root }]) => ({
      by,
      verdict: await ask(root ? hosts[on].root : hosts[on].agent, check, argv),
    })),
  )
  return seen.filter(({ verdict }) => verdict.state !== 'OK')
}

/** Returns what is left of a fault. The next fault then gets a new cluster, so that no old alarm counts for it. */
async function recover(
  cluster: Cluster,
  fix: readonly Step[],
  alarmed: readonly NamedWatch[],
): Promise<string[]> {
  await perform(cluster, [...fix, copyToMonitor])
  await settle(cluster, 20)
  await perform(cluster, clearLogs)
  return (await findAlarms(cluster, alarmed)).map(({ by }) => `${by} still alarms`)
}

function scoreOf(names: RegExp | undefined, isNamed: boolean, isNoticed: boolean): Score {
  if (names === undefined) return isNoticed ? 'false alarm' : 'quiet'
  return isNamed ? 'named' : isNoticed ? 'noticed' : 'missed'
}
