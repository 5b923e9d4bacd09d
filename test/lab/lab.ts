/** npm run lab: plays scenarios on real hosts. */
import { writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { readOptions } from '../../scripts/options.ts'
import { stayOffline } from '../support/offline.ts'
import { describeMissing } from '../support/requirements.ts'
import { buildGuest } from './machine/build.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { replay } from './runner/answers.ts'
import { chooseScenarios, type Listed, loadScenarios, recordedVersion } from './runner/catalog.ts'
import { listProblems } from './runner/judge/judge.ts'
import { type Played, play, runByHand } from './runner/play.ts'
import { Pool } from './runner/pool.ts'
import {
  listRecordings,
  type Recording,
  readRecording,
  scenarioRoot,
  writeRecordings,
} from './runner/recordings.ts'
import type { Playing } from './runner/topology.ts'
import { renderFolder, renderScenario } from './runner/transcript.ts'
import { openShell } from './shell.ts'

const usage: string = `npm run lab -- [OPTION]... NAME...

Plays the scenarios of test/scenarios/ on real hosts, and compares the answers with what each expects.
NAME is a scenario, a file or a directory: keepalived-killed, dr-handbook/vip-off, pairs/websites, lvs.

  --list               lists the scenarios, and plays nothing
  --replay             judges the recordings with today's code, and plays nothing
  --record             also keeps the new recordings for npm test
  --missing            only the scenarios without a recording
  --only checks|status asks only the single checks, or only lvs-checks status
  --quick              does not follow the printed steps, and omits other slow extras
  --thorough           runs all checks with the built program, and also check_ping, check_tcp and check_http
  --run 'HOST: SCRIPT' runs a script after the cause, in place of the checks; repeatable
  --shell [HOST]       opens a shell in the healthy cluster of test/scenarios/lvs/

LAB_GUESTS=N plays N scenarios at the same time. LAB_KEEPALIVED=/path/to/keepalived plays another keepalived in the guests.`

/** With more scenarios, only the problems are printed. */
const maxShown: number = 12

const say = (text: string): void => void process.stdout.write(`${text}\n`)

// A reader such as `head` may stop early. The clusters must still end properly.
process.stdout.on('error', () => undefined)

try {
  process.exitCode = await main()
} catch (error) {
  process.stderr.write(`lab: ${error instanceof Error ? error.message : String(error)}\n`)
  process.exitCode = 3
}

async function main(): Promise<number> {
  const { values, positionals } = readOptions(
    usage,
    {
      list: 'flag',
      replay: 'flag',
      record: 'flag',
      missing: 'flag',
      quick: 'flag',
      thorough: 'flag',
      shell: 'flag',
      only: 'string',
      run: 'list',
    },
    Infinity,
  )
  const { only, quick: isQuick, thorough: isThorough } = values
  if (only !== undefined && only !== 'checks' && only !== 'status')
    throw new Error('--only: expected checks or status')
  if (only === 'checks' && values.record) throw new Error('--record needs the answer of status')
  if (positionals.length === 0 && !values.list && !values.shell) {
    say(usage)
    return 0
  }
  if (values.shell) {
    await buildGuest(say)
    stayOffline()
    await openShell(positionals[0], say)
    return 0
  }
  const choose = (all: Listed[]): Listed[] =>
    (positionals.length === 0 ? all : chooseScenarios(all, positionals)).filter(
      ({ name }) => !values.missing || !listRecordings(posix.dirname(name)).includes(name),
    )
  const recorded: Listed[] = await loadScenarios('.')
  if (values.list) {
    for (const { name, title } of choose(recorded)) say(`${name}: ${title.split('\n')[0]}`)
    return 0
  }
  if (values.replay) return report(choose(recorded), replayScenario)

  const version: string = await prepareMachine(process.env.LAB_KEEPALIVED ? [] : choose(recorded))
  if (values.record && version !== recordedVersion)
    throw new Error(`the recordings are of keepalived ${recordedVersion}, but the lab has ${version}`)
  const chosen: Listed[] = choose(await loadScenarios('.', version))
  if (values.run !== undefined) {
    for (const scenario of chosen) await runByHand(scenario, values.run, say)
    return 0
  }
  const recordings = new Map<string, Recording>()
  const exitCode: number = await playAll(chosen, { only, isQuick, isThorough }, recordings)
  if (values.record) await keep(recordings, recorded)
  return exitCode
}

/** Downloads the guest if necessary, and leaves the network. Returns the version of keepalived. */
async function prepareMachine(chosen: readonly Listed[]): Promise<string> {
  const needs = new Set(chosen.flatMap(({ topology }) => topology.needs))
  const hasGuest: boolean = needs.has('lab') || process.env.LAB_KEEPALIVED !== undefined
  if (hasGuest) await buildGuest(say)
  const missing: string | undefined = describeMissing([...needs])
  if (missing !== undefined) throw new Error(missing)
  stayOffline()
  return hasGuest ? (await playedKeepalived()).version : recordedVersion
}

async function replayScenario(scenario: Listed): Promise<Played> {
  const recording: Recording = await replay(readRecording(scenario.name))
  return { recording, problems: await listProblems(scenario, recording) }
}

async function playAll(
  chosen: readonly Listed[],
  playing: Playing,
  recordings: Map<string, Recording>,
): Promise<number> {
  await using pool = new Pool()
  return await report(chosen, async scenario => {
    const played: Played = await play(pool, scenario, playing)
    recordings.set(scenario.name, played.recording)
    return played
  })
}

/** Returns the exit code. */
async function report(
  chosen: readonly Listed[],
  run: (scenario: Listed) => Promise<Played>,
): Promise<number> {
  const began: number = Date.now()
  let right: number = 0
  const reportOne = async (scenario: Listed): Promise<void> => {
    const { recording, problems } = await run(scenario).catch(error => ({
      recording: undefined,
      problems: [String(error)],
    }))
    if (recording !== undefined && chosen.length <= maxShown) say(await renderScenario(scenario, recording))
    const result: string = problems.length > 0 ? 'FAIL ' : scenario.knownMiss ? 'known' : 'ok   '
    const line: string = [`${result} ${scenario.name}`, ...(recording ? summarize(recording) : [])].join('; ')
    say([line, ...problems].join('\nPROBLEM: '))
    if (problems.length === 0) right++
  }
  // Topologies that need more of a processor must not run beside the others.
  for (const same of Map.groupBy(chosen, ({ topology }) => topology.perProcessor).values())
    await Promise.all(same.map(reportOne))
  say(
    `${right} of ${chosen.length} scenarios are as expected, after ${Math.round((Date.now() - began) / 1000)} s`,
  )
  return right === chosen.length ? 0 : 2
}

function summarize({ answers = [], clients, followed, remarks = [] }: Recording): string[] {
  const seconds: number | undefined = answers[0]?.seconds
  return [
    ...(seconds === undefined ? [] : [`first alarm after ${seconds} s`]),
    ...(clients === undefined ? [] : [`clients ${clients.result}`]),
    ...(followed === undefined ? [] : [`printed steps: ${followed.outcome}`]),
    ...remarks,
  ]
}

/** It also keeps a recording with problems: then the replay shows whether a change of the code fixes them. */
async function keep(recordings: ReadonlyMap<string, Recording>, all: readonly Listed[]): Promise<void> {
  for (const [folder, entries] of Map.groupBy(recordings, ([name]) => posix.dirname(name))) {
    const scenarios: Listed[] = all.filter(({ name }) => posix.dirname(name) === folder)
    writeRecordings(
      folder,
      new Map(entries),
      scenarios.map(({ name }) => name),
    )
    const recorded: Listed[] = scenarios.filter(({ name }) => listRecordings(folder).includes(name))
    if (scenarios[0]?.topology.questions !== undefined)
      writeFileSync(new URL(`${folder}/output.txt`, scenarioRoot), await renderFolder(recorded))
    say(`recorded in test/scenarios/${folder}/`)
  }
}
