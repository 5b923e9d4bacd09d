/** `play.ts FOLDER [PROGRAM]` runs on the first host of world.ts. It reads entries.json, and writes played.json. */

import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { parts } from '../../../lib/checks/registry.ts'
import { explain } from '../../../lib/cluster/commands/explain/explain.ts'
import { runObjects } from '../../../lib/cluster/commands/objects/objects.ts'
import { runStatus } from '../../../lib/cluster/commands/status/command.ts'
import { siteDirectory } from '../../../lib/cluster/load/file/site-directory.ts'
import { registry, runCheck } from '../../../lib/cluster/registry.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { Semaphore } from '../../../lib/host/probes/semaphore.ts'
import { splitWords } from '../../../lib/plugin/text/shell-word.ts'
import { runProgram } from '../../support/binary.ts'
import type { Entry, Played } from './corpus.ts'

interface Ended {
  readonly exitCode: number | null
  readonly stdout: string
  readonly stderr?: string
}

const [folder = '', program] = process.argv.slice(2)
/** Most runs only wait for ping. */
const turns = new Semaphore(8)

/** Answers by question. The site files differ, but their hosts do not, and each new program costs more than a check. */
const answers = new Map<string, Promise<unknown>>()

function askOnce<T>(question: unknown, ask: () => Promise<T>): Promise<T> {
  return answers.getOrInsertComputed(JSON.stringify(question), ask) as Promise<T>
}

const sharing: Probes = {
  ...realProbes,
  ping: (request, deadline) => askOnce(request, () => realProbes.ping(request, deadline)),
  command: (name, argv, deadline) => askOnce([name, argv], () => realProbes.command(name, argv, deadline)),
}

/** Does what lib/cluster/program.ts does, which would end this process. */
async function runSources(words: readonly string[]): Promise<Ended> {
  const [first, ...rest] = words
  const { signal } = new AbortController()
  const checks = await Promise.all(Object.values(registry).map(load => load()))
  const around = { probes: words.includes('--site') ? sharing : realProbes, colour: false }
  const runOne = (argv: readonly string[]) => runCheck(argv, signal, around)
  if (first === 'objects') return runObjects(rest, signal, { ...around, checks, runCheck: runOne })
  if (first === 'status') return runStatus(rest, signal, { ...around, checks: parts, siteDirectory })
  return first === 'explain' ? explain(rest, checks) : runOne(words)
}

function run(line: string): Promise<Ended> {
  const words: string[] = splitWords(line.replace(/^lvs-checks /, '').replaceAll('$PWD', folder))
  const env = process.env as Record<string, string>
  return turns.run(() =>
    program === undefined
      ? runSources(words)
      : runProgram([program, ...words], { cwd: folder, env, seconds: 90 }),
  )
}

/** The lines of the entry replace the settings of shop.yaml that have the same name. */
function writeSite(text: string, file: string): void {
  const lines: string = text.replaceAll(' ⏎ ', '\n').replaceAll('$PWD', folder)
  const usual: string[] = readFileSync('shop.yaml', 'utf8').split(/^(?=\S)/m)
  const kept = usual.filter(each => !`\n${lines}`.includes(`\n${each.split(':', 1)[0]}:`))
  writeFileSync(file, `${kept.join('')}${lines}\n`)
}

const siteFile = (at: number): string => `${folder}/site-${at}.yaml`
/** The cluster of the site files has no agents. */
const askCluster = (at: number) => run(`check_lvs_cluster --site ${siteFile(at)} --state agent-silent=ok`)

function playHealthy({ kind, text }: Entry, at: number): Promise<Ended[]> {
  if (kind === 'calls') return Promise.all([run(text)])
  writeSite(text, siteFile(at))
  const generate = (format: string) => run(`objects ${format} --site ${siteFile(at)}`)
  return Promise.all([generate('nagios'), generate('nrpe'), askCluster(at)])
}

function summarize(runs: readonly Ended[]): Played {
  return {
    states: runs.map(({ exitCode }) => 'OWCU'[exitCode ?? 3] ?? 'U').join(''),
    outputs: runs.map(
      ({ stdout, stderr = '' }) => `${stdout.startsWith('#') ? '' : stdout.slice(0, 4_000)}${stderr}`,
    ),
  }
}

process.chdir(folder)
// The service of this host as a real server.
createServer(socket => socket.destroy()).listen(8080)
const entries: Entry[] = JSON.parse(readFileSync('entries.json', 'utf8'))
const healthy: Ended[][] = await Promise.all(entries.map(playHealthy))
await once(connect(9, '192.0.2.13').resume(), 'close').catch(() => undefined)
const played: Played[] = await Promise.all(
  entries.map(async ({ kind }, at) =>
    summarize([...(healthy[at] ?? []), ...(kind === 'sites' ? [await askCluster(at)] : [])]),
  ),
)
writeFileSync('played.json', JSON.stringify(played))
process.exit()
