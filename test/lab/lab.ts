/** npm run lab */

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isNewer } from '../../lib/parsers/keepalived/version.ts'
import { playChanges } from '../gallery/changes/changes.ts'
import { playGallery } from '../gallery/gallery.ts'
import { playIncidents } from '../gallery/incidents/incidents.ts'
import { stayOffline } from '../support/offline.ts'
import type { Verdict } from '../support/verdict.ts'
import { type Cluster, startCluster } from './cluster.ts'
import { type Day, live } from './day.ts'
import type { Fault } from './fault.ts'
import { buildGuest } from './machine/build.ts'
import { bootGuest } from './machine/guest.ts'
import { playedKeepalived } from './machine/keepalived.ts'
import { planMatrix, problemsOf, runAll } from './matrix.ts'
import { hostNames } from './network.ts'
import { renderOperationsPage } from './operations/page.ts'
import { renderOperationsRecord } from './operations/record.ts'
import { describeAnswer, everything, walk } from './operations.ts'
import { renderFaultsPage } from './page.ts'
import { measurePairs } from './pairs/report.ts'
import { firstLine, type Played, play } from './play.ts'
import { type Done, lanes, makePool } from './pool.ts'
import { proveSchedulers } from './predictions/schedulers.ts'
import { provePredictions } from './predictions.ts'
import { underLoad } from './quiet/under-load.ts'
import { dayNames, faultNames, loadDay, loadFault } from './registry.ts'
import { splitPage } from './status/page.ts'
import { proveStatus } from './status/prove.ts'
import { playTraffic } from './traffic/play.ts'
import { measureUnlisted } from './unlisted/report.ts'
import { addRecord, updateRecord } from './versions.ts'

const help = `npm run lab -- WHAT...

Starts two directors with keepalived and IPVS, five real servers and a monitoring host in a user-mode Linux.

  (nothing)        starts the cluster, shows its table, and lists all faults
  FAULT...         causes a fault, and prints the reports of all checks before, during and after it
  DAY...           runs a quiet day: work that must not cause alarms
  matrix [--write] runs all faults and quiet days; --write updates test/lab/faults.md
  status [--write] [--binary] [NAME...]
                   asks lvs-checks status about each fault, pair of faults and quiet day; --write updates test/lab/faults.md
  operations [--write]
                   adds and removes a real server and a service; --write updates both operations.md
  predictions      compares what-if with real clients: broken connections, and the real servers that remain
  schedulers       compares what-if with real clients of each scheduler, with weight 0 and with UDP
  unlisted [--write] [FILE or WORD...]
                   plays the faults outside the matrix, and counts how many are named; --write updates test/lab/unlisted.md
  pairs [--write] [--recorded] [NAME...]
                   plays faults of pairs with HAProxy or nginx, on booted hosts; --write updates test/lab/pairs/results.md
  gallery [--write] [--quick] [--run 'HOST: SCRIPT']... [SHAPE[/SCENE]...]
                   plays clusters as people build them, healthy and broken; --write renews their recordings
  traffic [--write] [--status] [SHAPE...]
                   plays slow and failing real servers with steady clients; --status also asks the built program
  incidents [--write] [--clients-only] [--recorded] [--shape dr|nat|haproxy|nginx]... first|second|third|healthy|NAME...
                   plays faults and harmless situations from public reports, with steady clients; --write keeps the results
  changes find|play|--recorded [--seed N] [--shape NAME]... [--harmful N] [--harmless N] [--missing] [SCENE...]
                   finds random changes of settings that hurt clients, and counts how many of them status names
  soak [MINUTES]   runs the cluster under load, with a failing health check; default: 30 minutes
  shell [HOST]     opens a shell in the lab or on a host: d1 d2 r1 r2 r3 r4 n1 x m
  build            only downloads and unpacks the packages

The lab runs Debian's keepalived. LAB_KEEPALIVED=/path/to/keepalived runs another one. Then matrix --write only adds a row for this
version to test/lab/faults.md.

status and pairs also follow the printed steps for each fault. With --recorded, they play nothing, and use the last recordings.
LAB_GUESTS=N plays N scenes at the same time.

Faults: ${faultNames.join(', ')}
Quiet days: ${dayNames.join(', ')}
`

const faultsPage = fileURLToPath(new URL('faults.md', import.meta.url))

const say = (text: string) => process.stdout.write(`${text}\n`)

process.exitCode = await main(process.argv.slice(2))

async function main(words: readonly string[]): Promise<number> {
  const [word = '', ...rest] = words
  try {
    if (['--help', '-h', 'help'].includes(word)) {
      say(help)
      return 0
    }
    if (word !== 'pairs') await buildGuest(say)
    if (word === 'build') return 0
    stayOffline()
    if (word === 'pairs') return await measurePairs(rest, say)
    const { version, files } = await playedKeepalived()
    say(`keepalived ${version}${files.length === 0 ? '' : `, from ${files[0]}`}`)
    if (word === 'shell') return await openShell(rest[0])
    if (word === '') return await showHealthy()
    if (word === 'matrix') return await playMatrix(rest)
    if (word === 'status') return await proveStatus(rest, say)
    if (word === 'operations') return await operate(rest)
    if (word === 'predictions') return await predict()
    if (word === 'schedulers')
      return await predict(async cluster => ({ problems: await proveSchedulers(cluster, say) }))
    if (word === 'gallery') return await playGallery(rest, say)
    if (word === 'traffic') return await playTraffic(rest, say)
    if (word === 'incidents') return await playIncidents(rest, say)
    if (word === 'changes') return await playChanges(rest, say)
    if (word === 'soak') return await soak(rest)
    if (word === 'unlisted') return await measureUnlisted(rest, say)
    return await playAll(words)
  } catch (error) {
    process.stderr.write(`lab: ${error instanceof Error ? error.message : String(error)}\n`)
    return 3
  }
}

async function soak([word = '30', ...rest]: readonly string[]): Promise<number> {
  const minutes = Number(word)
  if (!(minutes > 0) || rest.length > 0)
    throw new Error(`soak: expected a number of minutes, not ${[word, ...rest].join(' ')}`)
  await using guest = await bootGuest()
  const { problems } = await liveThrough(await startCluster(guest), underLoad(minutes))
  return problems.length === 0 ? 0 : 2
}

async function operate(words: readonly string[]): Promise<number> {
  const strange = words.find(word => word !== '--write')
  if (strange !== undefined) throw new Error(`operations: unknown option ${strange}, expected --write`)
  await using guest = await bootGuest()
  const seen = await walk(await startCluster(guest), everything, {
    step: title => say(`\n${title}`),
    answer: (by, verdict) => say(describeAnswer(by, verdict)),
    prediction: text => say(`\n${text}`),
  })
  for (const [{ title }, { count, slowest, failed }] of seen.requests) {
    say(`\n${title}: ${count} requests, ${failed.length} failed, at most ${slowest} ms`)
    for (const { url, failure } of failed.slice(0, 5)) say(`${url}: ${failure}`)
  }
  for (const problem of seen.problems) say(`PROBLEM: ${problem}`)
  if (seen.problems.length > 0) return 2
  if (words.includes('--write')) {
    writeFileSync(
      fileURLToPath(new URL('../../docs/reference/operations.md', import.meta.url)),
      renderOperationsPage(seen),
    )
    writeFileSync(fileURLToPath(new URL('operations.md', import.meta.url)), renderOperationsRecord(seen))
    say('wrote docs/reference/operations.md and test/lab/operations.md')
  }
  return 0
}

async function predict(prove = provePredictions): Promise<number> {
  await using guest = await bootGuest()
  const { problems } = await prove(await startCluster(guest), say)
  say(problems.length === 0 ? '\nas predicted' : problems.map(problem => `PROBLEM: ${problem}`).join('\n'))
  return problems.length === 0 ? 0 : 2
}

async function showHealthy(): Promise<number> {
  await using guest = await bootGuest()
  const cluster = await startCluster(guest)
  say(await cluster.hosts.d1.shell('ip -brief address show; ipvsadm -Ln'))
  say(help)
  return 0
}

async function openShell(host?: string): Promise<number> {
  const known = hostNames.find(name => name === host)
  if (host !== undefined && known === undefined) {
    throw new Error(`unknown host ${host}, expected one of ${hostNames.join(', ')}`)
  }
  if (!process.stdin.isTTY) throw new Error('a shell requires a terminal')
  const before = spawnSync('stty', ['-g'], { stdio: ['inherit', 'pipe', 'inherit'] })
    .stdout.toString()
    .trim()
  try {
    await using guest = await bootGuest({ terminal: true })
    await startCluster(guest)
    say(
      known === undefined
        ? 'Type "on d1" for a shell on a host, "on r1 COMMAND" to run a command there, and exit to end the lab.'
        : 'Type exit to end the lab.',
    )
    const shell = `${known === undefined ? '' : `on ${known} `}bash --norc -i`
    const prompt = `PS1='\\h:\\w\\$ ' setsid -c ${shell} </dev/tty2 >/dev/tty2 2>&1`
    await guest.run('lab', `stty sane </dev/tty2\n${prompt} || true\n`, 86_400)
  } finally {
    spawnSync('stty', [before], { stdio: 'inherit' })
  }
  return 0
}

async function playAll(names: readonly string[]): Promise<number> {
  const unknown = names.find(name => !faultNames.includes(name) && !dayNames.includes(name))
  if (unknown !== undefined) throw new Error(`unknown fault ${unknown}, see npm run lab -- help`)
  const { version } = await playedKeepalived()
  await using pool = makePool()
  let worst = 0
  for (const name of names) {
    const { problems } = await pool.use(name, await chooseScene(name, version))
    if (problems.length > 0) worst = 2
  }
  return worst
}

async function chooseScene(name: string, version: string): Promise<(cluster: Cluster) => Promise<Done>> {
  if (!faultNames.includes(name)) {
    const day = await loadDay(name)
    return cluster => liveThrough(cluster, day)
  }
  const fault = await loadFault(name, version)
  if (isNewer(fault.since, version))
    throw new Error(`${name} needs keepalived ${fault.since} or later: use LAB_KEEPALIVED`)
  return cluster => playOne(cluster, fault)
}

async function playMatrix(words: readonly string[]): Promise<number> {
  const strange = words.find(word => word !== '--write')
  if (strange !== undefined) throw new Error(`matrix: unknown option ${strange}, expected --write`)
  const began = Date.now()
  const { version, files } = await playedKeepalived()
  const { tasks, impossible } = await planMatrix(version)
  await using pool = makePool({ repeatsAfterStall: true })
  const failed: string[] = []
  const tell: Parameters<typeof runAll>[3] = (task, outcome) => {
    const problems = outcome instanceof Error ? [outcome.message] : problemsOf(outcome)
    if (problems.length > 0) failed.push(task.name)
    const first = outcome instanceof Error || outcome.kind === 'day' ? undefined : outcome.played.sightings[0]
    const seen = first === undefined ? '' : ` after ${first.seconds.toFixed(1)} s`
    say(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${task.kind} ${task.name}${seen}`)
    for (const problem of problems) say(`     ${problem.replaceAll('\n', '\n     ')}`)
  }
  const outcomes = await runAll(tasks, pool, lanes, tell, { peers: words.includes('--write') })
  const took = Math.round((Date.now() - began) / 1000)
  say(`${tasks.length - failed.length} of ${tasks.length} as declared, in ${took} s`)
  for (const { title, since } of impossible) say(`not played, needs keepalived ${since}: ${title}`)
  if (words.includes('--write')) {
    const page = readFileSync(faultsPage, 'utf8')
    const date = new Date()
    const record = { version, date, played: tasks.length, failed, impossible: impossible.length }
    // The page contains only results that match the declaration.
    const declared = outcomes.filter(each => problemsOf(each).length === 0)
    const records = addRecord(page, record)
    const isDebian = files.length === 0
    const results = { outcomes: declared, impossible, date, version, records }
    writeFileSync(
      faultsPage,
      isDebian ? renderFaultsPage(results) + splitPage(page)[1] : updateRecord(page, record),
    )
    say('wrote test/lab/faults.md')
  }
  return failed.length > 0 ? 2 : 0
}

async function playOne(cluster: Cluster, fault: Fault): Promise<Done> {
  say(`\n== ${fault.title}`)
  const shown = new Map<string, string>()
  const show = (when: string, watch: string, verdict: Verdict) => {
    const rules = verdict.state === 'OK' ? '' : `  [${verdict.rules.join(', ')}]`
    // Show repeated results only if they change.
    if (shown.get(watch) === when + verdict.state + rules) return
    shown.set(watch, when + verdict.state + rules)
    say(`${when.padEnd(6)}  ${watch.padEnd(18)} ${firstLine(verdict)}${rules}`)
  }
  const played = await play(cluster, fault, { listen: show, all: true, peers: true })
  say(describe(played))
  return played
}

function describe({ sightings, peers, alarms, recovered, problems }: Played): string {
  const statements = [...alarms].map(([by, number]) => `${by} ${number}`).join(', ')
  return [
    ...sightings.map(
      ({ seen, seconds }) => `${seen.by} reported ${seen.state} ${seen.rule} after ${seconds.toFixed(1)} s`,
    ),
    ...peers.map(({ name, exitCode, line }) => `${name} (${exitCode}): ${line}`),
    `${alarms.size} watches alarmed, with so many statements: ${statements}`,
    `all OK again ${recovered.toFixed(1)} s after the fix`,
    ...(problems.length === 0 ? ['as declared'] : problems.map(problem => `PROBLEM: ${problem}`)),
  ].join('\n')
}

async function liveThrough(cluster: Cluster, day: Day): Promise<Done> {
  say(`\n== ${day.title}`)
  const lived = await live(cluster, day)
  const { reports, answers, problems } = lived
  for (const { by, state, rule, first, last, line } of reports) {
    say(`${by}: ${state} ${rule} from ${first.toFixed(1)} to ${last.toFixed(1)} s: ${line}`)
  }
  say(`${answers} runs`)
  say(problems.length === 0 ? 'as planned' : problems.map(problem => `PROBLEM: ${problem}`).join('\n'))
  return lived
}
