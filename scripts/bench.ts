/** `npm run bench` measures the start-up of the checks, compared with an idle Node and with plugins written in C. */
import { execFile, spawn } from 'node:child_process'
import { cpus, release as kernelRelease, loadavg } from 'node:os'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { findProgram } from '../lib/host/probes/programs/command.ts'
import { stayOffline } from '../test/support/offline.ts'
import { measureClassic } from './bench/classic.ts'
import { type BenchPlan, commandsOf, planBench } from './bench/commands.ts'
import { benchConnections } from './bench/connections.ts'
import { measureFootprint } from './bench/footprint/measure.ts'
import { type Footprints, renderFootprint } from './bench/footprint/report.ts'
import { allVariants, manyClusters, type Variant } from './bench/footprint/variants.ts'
import { measureLarge } from './bench/large.ts'
import { type BenchCommand, launch } from './bench/launch.ts'
import { measureUnderNagios, type ServeMeasurement, services } from './bench/nagios.ts'
import { release } from './bench/release.ts'
import {
  type Costs,
  cpuTargets,
  renderBeside,
  renderBesideRelease,
  renderFigures,
  renderScale,
  renderServed,
  renderStart,
  renderTable,
  renderTargets,
} from './bench/report.ts'
import type { Scale } from './bench/scale.ts'
import type { Ports } from './bench/servers.ts'
import { measureStatus } from './bench/status.ts'
import { judgeStatus, renderStatus, type Timing } from './bench/status-report.ts'
import { benchWebsites } from './bench/websites.ts'
import { benchWhatIf } from './bench/what-if.ts'
import { readOptions } from './options.ts'

const help = `npm run bench [-- OPTIONS]

Prints what start-up and a check cost, as ratios from one run. It takes about twenty minutes; leave the machine alone.

  --rounds N     rounds after the warm-up, 31 by default, 201 with --short
  --help         this text

Only one part:
  --single       a check of TCP or HTTP, and the checks of a director and a real server beside the last release,
                 in a minute; needs root, and takes --release
  --short        the targets for TCP and HTTP, also under Nagios, in about six minutes
  --status       the time to the answer of lvs-checks status, in under two minutes; needs root
  --large        the same for 2,000 real servers, beside the last release, in a minute; needs root, and takes --release
  --connections  the six checks with 1,000 and with 100,000 connections of IPVS, in about a minute; needs the lab
  --what-if      the time for every single failure of a large cluster, in half a minute
  --websites     the time of lvs-checks status for 300 websites and for one, in a minute; needs root
  --footprint    what monitoring costs the directors and the monitoring host, in 30 minutes; needs root

With --footprint:
  --only NAME      only this variant and the idle hosts; repeatable:
                   ${allVariants.slice(1).join(', ')}
  --minutes N      the length of the window, 10 by default; that of many clusters is at most 2
  --release FILE   the built program of release ${release.version}; by default, the first run builds it from git
`
const parts = [
  'single',
  'short',
  'status',
  'large',
  'connections',
  'what-if',
  'websites',
  'footprint',
] as const
const script = (name: string) => fileURLToPath(new URL(`bench/${name}`, import.meta.url))

stayOffline()
process.exitCode = await main()

async function main(): Promise<number> {
  try {
    const { values } = readOptions(help, {
      rounds: 'string',
      single: 'flag',
      short: 'flag',
      status: 'flag',
      large: 'flag',
      connections: 'flag',
      'what-if': 'flag',
      websites: 'flag',
      footprint: 'flag',
      only: 'list',
      minutes: 'string',
      release: 'string',
    })
    const rounds = Number(values.rounds ?? (values.short ? 201 : 31))
    if (!Number.isInteger(rounds) || rounds < 3) throw new Error(`--rounds ${values.rounds}: use 3 or more`)
    const chosen: string[] = parts.filter(name => values[name])
    if (chosen.length > 1) throw new Error(`use only one of --${chosen.join(' and --')}`)
    if (!values.footprint && (values.only ?? values.minutes) !== undefined)
      throw new Error('--only and --minutes require --footprint')
    if (!values.footprint && !values.large && !values.single && values.release !== undefined)
      throw new Error('--release requires --footprint, --large or --single')
    if (values['what-if']) process.stdout.write(benchWhatIf())
    else if (values.websites) process.stdout.write(await benchWebsites())
    else if (values.footprint) await benchFootprint(values)
    else if (values.status) await benchStatus(measureStatus)
    else if (values.large) await benchStatus(() => measureLarge(values.release))
    else if (values.connections) process.stdout.write(await benchConnections())
    else if (values.single) process.stdout.write(await benchSingle(rounds, values.release))
    else process.stdout.write(await (values.short ? benchShort : bench)(rounds))
    return 0
  } catch (error) {
    process.stderr.write(`bench: ${error instanceof Error ? error.message : String(error)}\n`)
    return 2
  }
}

/** The day and the machine of a measurement that begins now. */
function describeMachine(): string {
  const [processor] = cpus()
  const [load = 0] = loadavg()
  return `${new Date().toISOString().slice(0, 10)}, ${cpus().length} x ${processor?.model.trim()}, Linux ${kernelRelease().split('.', 2).join('.')}, Node ${process.version}, load ${load.toFixed(1)} at the start.`
}

async function benchStatus(measure: () => Promise<Timing[]>): Promise<void> {
  const machine = describeMachine()
  const timings: Timing[] = await measure()
  const verdicts = [...renderTable(['call', 'target', 'measured', 'reached?'], []), ...judgeStatus(timings)]
  const lines: string[] = [`Measured on ${machine}`, '', ...renderStatus(timings), '', ...verdicts]
  process.stdout.write(`${lines.join('\n')}\n`)
}

interface FootprintOptions {
  readonly only: readonly string[] | undefined
  readonly minutes: string | undefined
  readonly release: string | undefined
}

async function benchFootprint({ only, minutes = '10', release }: FootprintOptions): Promise<void> {
  const unknown: string | undefined = only?.find(name => !allVariants.some(variant => variant === name))
  if (unknown !== undefined) throw new Error(`--only ${unknown}: use one of ${allVariants.join(', ')}`)
  if (!/^[1-9]\d{0,2}$/.test(minutes))
    throw new Error(`--minutes ${minutes}: use a whole number from 1 to 999`)
  const variants: Variant[] = allVariants.filter(variant => only?.includes(variant) ?? true)
  const head: string = `Measured for ${minutes} min (many clusters: at most 2) on ${describeMachine()}`
  const measured: Footprints = await measureFootprint({ variants, minutes: Number(minutes), release })
  const lacksClusters: boolean = variants.includes('clusters') && measured.loaded.clusters === undefined
  const gap: string = lacksClusters ? `\nThis run could not measure the ${manyClusters} clusters.\n` : ''
  const text: string = `${head}\n\n${renderFootprint(measured)}${gap}`
  process.stdout.write(text)
  if (lacksClusters)
    throw new Error(`the figures of ${manyClusters} clusters are missing: repeat them with --only clusters`)
}

async function bench(rounds: number): Promise<string> {
  const machine = describeMachine()
  const { ports, stop } = await startServers()
  try {
    const plan = planBench(ports)
    const costs = await launch(commandsOf(plan), rounds)
    const served = findProgram('nagios4') === undefined ? [] : await measureUnderNagios(plan.checks)
    const scale = await promisify(execFile)(process.execPath, ['--expose-gc', script('scale.ts')])
    return renderPage(plan, costs, served, JSON.parse(scale.stdout) as Scale[], rounds, machine)
  } finally {
    stop()
  }
}

async function benchSingle(rounds: number, released: string | undefined): Promise<string> {
  const { ports, stop } = await startServers()
  try {
    const plan: BenchPlan = selectTargets(planBench(ports))
    const checks: BenchCommand[] = plan.checks.flatMap(({ ours, peers }) => [ours, ...peers])
    const costs: Costs = await launch([plan.floor, ...checks], rounds)
    const classic: string[] = renderBesideRelease(await measureClassic(released, rounds))
    return `${[...renderBeside(plan, costs), '', ...renderTargets(plan, costs), '', ...classic].join('\n')}\n`
  } finally {
    stop()
  }
}

async function benchShort(rounds: number): Promise<string> {
  const { ports, stop } = await startServers()
  try {
    const plan: BenchPlan = selectTargets(planBench(ports))
    const costs: Costs = await launch([plan.floor, ...plan.checks.map(({ ours }) => ours)], rounds)
    const served = findProgram('nagios4') === undefined ? [] : await measureUnderNagios(plan.checks, true)
    return `${renderTargets(plan, costs, served).join('\n')}\n`
  } finally {
    stop()
  }
}

function selectTargets(plan: BenchPlan): BenchPlan {
  return { ...plan, starts: [], checks: plan.checks.filter(({ ours }) => ours.title in cpuTargets) }
}

async function startServers(): Promise<{ ports: Ports; stop(): void }> {
  const child = spawn(process.execPath, [script('servers.ts')], { stdio: ['pipe', 'pipe', 'inherit'] })
  const { promise, resolve, reject } = Promise.withResolvers<string>()
  child.stdout.once('data', (line: Buffer) => resolve(String(line)))
  child.once('exit', () => reject(new Error('the servers did not start')))
  return { ports: JSON.parse(await promise) as Ports, stop: () => child.stdin.end() }
}

function renderPage(
  plan: BenchPlan,
  costs: Costs,
  served: readonly ServeMeasurement[],
  scales: readonly Scale[],
  rounds: number,
  machine: string,
): string {
  const missing = plan.missing.length === 0 ? '' : ` Not installed here: ${plan.missing.join(', ')}.`
  const lines = [
    '# Results of the benchmark',
    '',
    'Compare only the ratios: times differ between machines, and from hour to hour.',
    '',
    machine,
    `${rounds} rounds after a warm-up. Each round runs every command once, in random order, so that changes in speed affect all of them.`,
    `Each ratio is the median of all rounds, with the quartiles in brackets.${missing}`,
    '',
    '## Start-up, compared with an idle Node (`node -e 0`)',
    '',
    ...renderStart(plan, costs),
    '',
    '## Beside the plugins of monitoring-plugins',
    '',
    'The cost of our check divided by that of the other plugin. With HTTPS, our check and check_curl verify the certificate; check_http does not.',
    '',
    ...renderBeside(plan, costs),
    '',
    `## Under Nagios, with ${services} services`,
    '',
    'The CPU time of the workers of Nagios, of their programs, and of `lvs-checks serve`, divided by the results within 20 s.',
    'With fewer checks a second, each one finds the caches of the processor colder.',
    '',
    ...(served.length === 0 ? ['Not measured: nagios4 is not installed.'] : renderServed(served)),
    '',
    '## Large clusters',
    '',
    'Reads a configuration with twenty real servers per virtual server, then its `/proc/net/ip_vs`, and compares them.',
    '"A line" is the time a line takes, over that of the smallest; a reader that is linear stays near 1.',
    '',
    ...renderScale(scales),
    '',
    '## Figures',
    '',
    ...renderFigures(plan, costs),
    '',
    '## How it is measured',
    '',
    'A small Perl program starts each command with fork, exec and wait4. The environment contains only PATH.',
    'Wall time begins before the fork and ends after the wait. CPU time includes child processes.',
    'Both include the cost of the Perl program itself: see /bin/true.',
    'The memory of a child includes pages of the Perl program, so values as low as that of /bin/true have a ≤.',
    'The servers run on the loopback, in another process.',
    '',
    '## Reached?',
    '',
    ...renderTargets(plan, costs, served),
    '',
    'The brackets contain the 95 % confidence interval of the median. A target is reached if the whole interval is below it.',
    'The rows of `serve` are single measurements, without an interval.',
  ]
  return `${lines.join('\n')}\n`
}
