/** Plays a scenario on real hosts, and records what happens. judge/ compares the recording with the scenario. */
import type { Listed } from './catalog.ts'
import { type Followed, follow, type Reader } from './follow.ts'
import { listProblems } from './judge/judge.ts'
import { compareStatus } from './judge/status.ts'
import { workUnderChecks, workUnderStatus } from './planned-work.ts'
import type { Done, Pool } from './pool.ts'
import type { Recording, Snapshots } from './recordings.ts'
import { listChoices, type Scenario } from './scenario.ts'
import { openSnapshot } from './snapshot-files.ts'
import type { Playing, Stage } from './topology.ts'
import { runTrial } from './trial/trial.ts'
import { watchFault } from './watch.ts'
import { ignoreErrors, pause, perform, type Shell } from './work.ts'

export interface Played extends Done {
  readonly recording: Recording
}

export async function play(pool: Pool, scenario: Listed, playing: Playing): Promise<Played> {
  const { topology, name, expect } = scenario
  const playOnce = (only: Playing['only']): Promise<Played> =>
    // The setup for `status` changes a cluster.
    pool.use({ ...topology, key: topology.key && `${topology.key} ${only}` }, name, hosts =>
      playOn(hosts, scenario, { ...playing, only }),
    )
  // Beside another fault, a single check may say anything.
  if (expect.second !== undefined) return playOnce('status')
  if (!topology.asksApart || playing.only !== undefined) return playOnce(playing.only)
  const [checks, status] = [await playOnce('checks'), await playOnce('status')]
  return {
    recording: { ...status.recording, remarks: checks.recording.remarks },
    problems: [...checks.problems, ...status.problems],
  }
}

/** Runs scripts after the cause, to look around. Each is `HOST: SCRIPT`. */
export async function runByHand(
  scenario: Scenario,
  scripts: readonly string[],
  say: (text: string) => void,
): Promise<void> {
  await using hosts = await scenario.topology.start()
  await perform(hosts, scenario.prepare)
  using stage = await enterStage(hosts, scenario, { only: 'status' })
  await perform(hosts, scenario.cause)
  await stage.settle?.()
  for (const each of scripts) {
    const [, host = '', script = ''] = /^([\w-]+): *(.*)/s.exec(each) ?? []
    say(`${host}# ${script}\n${await hosts.shell(host, `exec 2>&1; set +e\n${script}\ntrue`)}`)
  }
}

async function enterStage(hosts: Shell, scenario: Scenario, playing: Playing): Promise<Stage & Disposable> {
  return { [Symbol.dispose]: () => undefined, ...(await scenario.topology.enter(hosts, scenario, playing)) }
}

async function playOn(hosts: Shell, scenario: Scenario, playing: Playing): Promise<Played> {
  await perform(hosts, scenario.prepare)
  using stage = await enterStage(hosts, scenario, playing)
  const seen: Recording = await causeAndWatch(hosts, scenario, stage, playing)
  const followed: Followed | undefined = await followAndRepair(hosts, scenario, stage, seen, playing)
  const problems: string[] = [...(seen.problems ?? [])]
  const isRepaired: boolean =
    scenario.repair !== undefined || listChoices(scenario.expect.state).every(state => state === 'OK')
  let isReusable: boolean = false
  try {
    isReusable = isRepaired && !endsCluster(stage, playing) && ((await stage.recover?.(seen)) ?? false)
  } catch (error) {
    problems.push(String(error))
  }
  const recording: Recording = { ...seen, followed, problems }
  return { recording, isReusable, problems: await listProblems(scenario, recording) }
}

async function causeAndWatch(
  hosts: Shell,
  scenario: Scenario,
  stage: Stage,
  playing: Playing,
): Promise<Recording> {
  const { watches, before } = stage
  if (playing.only === 'checks' && watches === undefined)
    throw new Error('this topology has no single checks: remove --only checks')
  const problems: string[] = []
  if (scenario.expect.transients === undefined) await perform(hosts, scenario.cause)
  else if (watches !== undefined && playing.only !== 'status')
    problems.push(...(await workUnderChecks(hosts, scenario, watches)))
  else problems.push(...(await workUnderStatus(hosts, scenario, stage)))
  if (typeof scenario.clients === 'function') await scenario.clients(hosts)
  await stage.settle?.()
  const answers = watches && (await watchFault(watches, scenario, playing))
  const [looks] = await Promise.all([
    playing.only === 'checks' ? {} : awaitStatus(stage, scenario),
    perform(hosts, scenario.meanwhile),
  ])
  const observed: Partial<Recording> = (await stage.observe?.()) ?? {}
  return { before, looks, answers, ...observed, problems: [...problems, ...(observed.problems ?? [])] }
}

/** The consequences of a fault need a moment to begin, or to end. Without a fault, the first alarm counts. */
async function awaitStatus(stage: Stage, scenario: Scenario): Promise<Snapshots> {
  const maxRuns: number = listChoices(scenario.expect.state).includes('OK') ? 1 : scenario.topology.maxRuns
  for (let run = 1; ; run++) {
    const looks: Snapshots = await stage.askStatus()
    const isRight = (text: string): boolean => compareStatus(scenario, openSnapshot(text)).length === 0
    if (run === maxRuns || Object.values(looks).every(isRight)) return looks
    await pause(3)
  }
}

/** True for a single fault that `status` must report. */
export function hasFault({ expect }: Pick<Scenario, 'expect'>): boolean {
  return !listChoices(expect.state).includes('OK') && !expect.second && !expect.prediction
}

/** The next scenario would find the changes of the fix. */
function endsCluster({ console }: Stage, { isTrial }: Playing): boolean {
  return isTrial === true && console?.cleanUp === undefined
}

/** Follows the printed steps: outside a trial, only for a single fault that `status` names. Afterwards it undoes the fault, whatever they have done. */
async function followAndRepair(
  hosts: Shell,
  { expect, reader = {}, repair, knownMiss, topology }: Scenario,
  stage: Stage,
  { looks }: Recording,
  playing: Playing,
): Promise<Followed | undefined> {
  const { console } = stage
  const [look] = Object.values(looks)
  const isFollowed: boolean =
    playing.isTrial || (hasFault({ expect }) && !playing.isQuick && knownMiss === undefined)
  if (console === undefined || look === undefined || !isFollowed) {
    await perform(hosts, repair)
    return undefined
  }
  const { byHand, undo = repair && ignoreErrors(repair) } = reader
  let isUndone: boolean = false
  const work = async (): Promise<void> => {
    await perform(hosts, byHand === 'repair' ? repair : byHand)
    isUndone = byHand === 'repair'
  }
  const user: Reader<typeof work> = { ...reader, byHand: byHand && work }
  const followed: Followed = await (playing.isTrial
    ? runTrial(openSnapshot(look), console, user, topology.questions)
    : follow(openSnapshot(look), console, user))
  if (endsCluster(stage, playing)) return followed
  if (followed.outcome === 'next step' || followed.outcome === 'in words') await perform(hosts, repair)
  else await perform(hosts, [isUndone ? [] : (undo ?? []), console.cleanUp ?? []])
  return followed
}
