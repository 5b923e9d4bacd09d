/** `npm run bench -- --footprint` measures what monitoring costs a cluster and the monitoring host. docs/reference/figures.md has the method. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BootedHost } from '../../../test/support/hosts/systemd.ts'
import { makeReleaseLayer } from '../release.ts'
import { Hosts, settleAll } from './hosts.ts'
import { icinga, repeatFailedChecks } from './icinga.ts'
import { sampleMemory } from './memory.ts'
import { askServe, listDisturbances, type MonitoringSystem, startServe } from './monitoring.ts'
import { nagios } from './nagios.ts'
import type { Footprint, Footprints } from './report.ts'
import { followHandbook, followSetup } from './setups.ts'
import { countClusters, manyClusters, setups, type Variant } from './variants.ts'

export interface FootprintOptions {
  readonly variants: readonly Variant[]
  readonly minutes: number
  /** The path of the built release. */
  readonly release: string | undefined
}

/** The checks then run at their steady pace, and systemd has ended the sessions of the setup. */
const settleMs: number = 65_000

const say = (text: string) => process.stderr.write(`${new Date().toTimeString().slice(0, 8)} ${text}\n`)

/** @throws an error that lists the services that were not green, unless it can return the figures of the first window */
export async function measureFootprint({
  variants,
  minutes,
  release,
}: FootprintOptions): Promise<Footprints> {
  if (process.getuid?.() !== 0) throw new Error('--footprint boots hosts: run it as root')
  const needsRelease: boolean = variants.some(variant => setups[variant].checks === 'release')
  const layer: string | undefined = needsRelease ? await makeReleaseLayer(release) : undefined
  await using stack = new AsyncDisposableStack()
  const running = new Map<Variant, Hosts>()
  const start = async (added: readonly Variant[]): Promise<void> => {
    say(`setting up: ${added.join(', ')}`)
    const own = new Map(added.map(each => [each, stack.use(new Hosts(countClusters(each)))]))
    for (const [variant, hosts] of own) running.set(variant, hosts)
    await forEach(own, (variant, hosts) => setUp(variant, hosts, layer))
    say('starting the checks')
    await forEach(own, (variant, { monitor }) =>
      variant === 'idle' ? undefined : systemOf(variant).startChecks(monitor),
    )
    await sleep(settleMs)
    await forEach(own, (variant, { monitor }) => (variant === 'clusters' ? untilSteady(monitor) : undefined))
  }

  const single: Variant[] = variants.filter(variant => variant !== 'clusters')
  if (single.length > 0) await start([...new Set<Variant>(['idle', ...single])])
  const alone = single.length > 0 ? await measureWindow(running, minutes) : {}
  if (!variants.includes('clusters')) return { alone, loaded: {} }

  // Many clusters load the machine, so they get a window of their own. Two clusters run beside them, for comparison.
  const together: readonly Variant[] = ['idle', 'two-clusters', 'clusters']
  await forEach(running, (variant, hosts) =>
    together.includes(variant) ? undefined : hosts[Symbol.asyncDispose]().then(() => running.delete(variant)),
  )
  try {
    await start(together.filter(variant => !running.has(variant)))
    return { alone, loaded: await measureWindow(running, Math.min(minutes, 2)) }
  } catch (error) {
    if (single.length === 0) throw error
    say(`${manyClusters} clusters: ${error instanceof Error ? error.message : error}`)
    return { alone, loaded: {} }
  }
}

/** At first, most services find no shared snapshot, and ask for themselves. The window reports it if that does not end. */
async function untilSteady(monitor: BootedHost): Promise<void> {
  for (let tries = 0; tries < 20; tries++) {
    await sleep(20_000)
    const now: number = Date.now() / 1000
    const found: string[] = listDisturbances(await icinga.readResults(monitor), [now - 60, now + 20])
    say(`${found.length} services of the clusters are not steady`)
    if (found.length === 0) return
    await repeatFailedChecks(monitor)
  }
}

function forEach<T>(
  running: ReadonlyMap<Variant, Hosts>,
  work: (variant: Variant, hosts: Hosts) => Promise<T> | undefined,
): Promise<(T | undefined)[]> {
  return settleAll([...running].map(async ([variant, hosts]) => work(variant, hosts)))
}

function systemOf(variant: Variant): MonitoringSystem {
  return { nagios, icinga }[setups[variant].system]
}

/** Leaves a monitoring system that waits for `startChecks`. */
export async function setUp(variant: Variant, hosts: Hosts, releaseLayer?: string): Promise<void> {
  const { checks, hasServe } = setups[variant]
  const system: MonitoringSystem = systemOf(variant)
  await hosts.boot(system.debian, checks === 'release' ? releaseLayer : undefined)
  if (checks === 'none') return
  await system.install(hosts.monitor)
  await (checks.startsWith('plugins in C')
    ? followHandbook(hosts, checks.endsWith('shared'))
    : followSetup(hosts, system))
  await system.prepare?.(hosts.monitor)
  if (hasServe) await startServe(hosts.monitor)
}

async function measureWindow(
  running: ReadonlyMap<Variant, Hosts>,
  minutes: number,
): Promise<Footprints['alone']> {
  say(`measuring for ${minutes} min: ${[...running.keys()].join(', ')}`)
  const all: BootedHost[] = [...running.values()].flatMap(({ monitor, directors }) => [monitor, ...directors])
  const readCpu = () => new Map(all.map(host => [host, host.readCpuSeconds()]))
  const [from, before] = [Date.now() / 1000, readCpu()]
  const memory: ReadonlyMap<BootedHost, number> = await sampleMemory(all, minutes * 60_000)
  const [to, after] = [Date.now() / 1000, readCpu()]

  const disturbances = await forEach(running, async (variant, { monitor }) => {
    const found: string[] =
      variant === 'idle' ? [] : listDisturbances(await systemOf(variant).readResults(monitor), [from, to])
    const status: string | undefined = setups[variant].hasServe ? await askServe(monitor) : undefined
    if (status !== undefined) say(`${variant}: ${status.split('\n', 1)[0]}`)
    if (status !== undefined && !/has sent [1-9]\d* checks/.test(status)) found.push(status)
    return found.slice(0, 10).map(each => `\n  ${variant}: ${each}`)
  })
  if (disturbances.flat().length > 0)
    throw new Error(`no figures, because not all services were green:${disturbances.flat().join('')}`)

  const perHour = (value: number): number => (value * 60) / minutes
  const cpuOf = (host: BootedHost): number => perHour((after.get(host) ?? 0) - (before.get(host) ?? 0))
  const entries = await forEach(running, async (variant, { monitor, directors }) => {
    const costs = directors.map(async host => {
      const lines: string[] = await readJournal(host, from, to)
      const logins: string[] = lines.filter(line => line.includes('"Accepted publickey '))
      return {
        logins: perHour(logins.length),
        lines: perHour(lines.length),
        cpuSeconds: cpuOf(host),
        megabytes: memory.get(host) ?? 0,
      }
    })
    const footprint: Footprint = {
      directors: await Promise.all(costs),
      monitorCpuSeconds: cpuOf(monitor),
      monitorMegabytes: memory.get(monitor) ?? 0,
    }
    return [variant, footprint] as const
  })
  return Object.fromEntries(entries.filter(entry => entry !== undefined))
}

/** One line of JSON for each entry. */
async function readJournal(host: BootedHost, from: number, to: number): Promise<string[]> {
  const window: string = `--since @${from.toFixed(3)} --until @${to.toFixed(3)}`
  const text: string = await host.shell(`journalctl -q -o json --output-fields MESSAGE ${window}`)
  return text.split('\n').filter(Boolean)
}
