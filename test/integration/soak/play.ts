import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'
import { overload } from '../../../lib/plugin/run/overload.ts'
import { keepOnLoopback, writeConfig, writeTable } from '../../../scripts/bench/cluster.ts'
import { median } from '../../../scripts/bench/statistics.ts'
import { makeIdentity } from '../../support/certificate.ts'
import { listen } from '../../support/servers.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { type BusyNagios, startBusyNagios } from '../monitoring-systems/busy-nagios.ts'
import { freePort } from '../monitoring-systems/daemon.ts'
import { startServe } from '../monitoring-systems/serve.ts'

export interface Soak {
  readonly checks: number
  readonly perSecond: number
  /** Seconds between two checks of a service. */
  readonly interval: number
  /** The longest life of a process in the first half. In the second half, one process stays. */
  readonly lifeSeconds: number
  progress?(text: string): void
}

export interface Soaked {
  readonly results: number
  readonly restarts: number
  /** Results that say that `serve` was stopped. */
  readonly interrupted: number
  /** Results that say that the check got no processor. They are not lost. */
  readonly starved: number
  /** Second answers after a crash. Nagios ignores them. */
  readonly ignored: number
  /** Memory of the last process in the middle and at the end of its life, as medians. */
  readonly megabytes: readonly [number, number]
  /** Results that are lost, wrong or double, and errors. */
  readonly problems: readonly string[]
}

/** A command line, and the results that it may have. */
type Kind = readonly [line: string, expected: RegExp]

/** Runs checks of all kinds under a real Nagios, while a server comes and goes, and `serve` is killed. */
export async function soak({ checks, perSecond, interval, lifeSeconds, progress }: Soak): Promise<Soaked> {
  using folder = makeDirectory()
  const hello: RequestListener = (_, response) => response.end('hello')
  const identity = makeIdentity({ name: 'localhost', from: -1, until: 100 })
  await using steady = await listen(createServer(hello), {})
  await using secure = await listen(createTlsServer(identity, hello), {})
  const moving = await freePort()
  const files = [
    folder.write('keepalived.conf', keepOnLoopback(writeConfig(40))),
    folder.write('ip_vs', keepOnLoopback(writeTable(40))),
  ]
  const kinds = listKinds(perSecond * interval, [steady.port, secure.port, moving], files)
  // After each kill, Nagios starts a process for each check. On a busy machine, new threads then need more than the usual limit.
  const commands = kinds.map(([line]) => `$USER1$/${line.replace(' ', ' -t 45 ')}`)
  // While serve is away, each check is a process.
  await using nagios = await startBusyNagios({
    commands,
    interval,
    settings: { max_concurrent_checks: '300', status_update_interval: '5' },
  })
  const tally = new Tally(nagios, kinds)
  const step = async (seconds: number) => {
    await using _ = randomInt(3) > 0 ? await listen(createServer(hello), { port: moving }) : undefined
    await sleep(seconds * 1000)
    tally.update()
  }

  const logs: (() => string)[] = []
  await using all = new AsyncDisposableStack()
  const start = async () => {
    const serve = all.use(await startServe({ nagios }))
    logs.push(serve.printed)
    return serve
  }
  while (tally.results < checks / 2) {
    const serve = await start()
    for (let life = 1 + randomInt(lifeSeconds); life > 0; life--) await step(0.5 + Math.random())
    await serve.end(logs.length % 4 === 0 ? 'SIGTERM' : 'SIGKILL')
    progress?.(`${tally.results} results, ${logs.length} restarts`)
  }
  const serve = await start()
  const sizes: Size[] = []
  while (tally.results < checks || sizes.length < 2) {
    await step(1)
    sizes.push(readSize(serve.pid()))
    if (sizes.length % 30 === 0)
      progress?.(`${tally.results} results, ${sizes.at(-1)?.megabytes.toFixed(0)} MB`)
  }

  const findLines = (pattern: RegExp) =>
    [nagios.log(), ...logs.map(log => log())]
      .flatMap(text => text.split('\n'))
      .filter(line => pattern.test(line))
  // Nagios plans the next check of a service only when it has the result of the last one.
  const end = Date.now() / 1000
  const countLost = () => nagios.status().services.filter(({ all }) => Number(all.next_check) < end).length
  await until('all results', () => (countLost() === 0 ? true : undefined), 60).catch(() =>
    tally.problems.add(`Nagios waits in vain for ${countLost()} results`),
  )
  tally.update()
  return {
    results: tally.results,
    restarts: logs.length - 1,
    interrupted: tally.interrupted,
    starved: tally.starved,
    ignored: findLines(/Job with id .* doesn't exist/).length,
    megabytes: compareSizes(sizes),
    problems: [
      ...tally.problems,
      ...findLines(/just as we left|choked|Failed to parse|internal error|thread was ended/),
    ],
  }
}

interface Size {
  readonly megabytes: number
  readonly threads: number
}

function readSize(pid: number): Size {
  const status: string = readFileSync(`/proc/${pid}/status`, 'latin1')
  return {
    megabytes: Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1]) / 1000,
    threads: Number(/^Threads:\s+(\d+)/m.exec(status)?.[1]),
  }
}

/** Neither the warm-up nor a further thread is a leak. So only the most frequent number of threads counts, after its first third. */
function compareSizes(sizes: readonly Size[]): [number, number] {
  const groups: Size[][] = [...Map.groupBy(sizes, ({ threads }) => threads).values()]
  const [usual = []] = groups.toSorted((one, other) => other.length - one.length)
  const all: number[] = usual.map(({ megabytes }) => megabytes)
  const third: number = Math.ceil(all.length / 3)
  return [median(all.slice(-2 * third).slice(0, third)), median(all.slice(-third))]
}

function listKinds(
  services: number,
  [steady, secure, moving]: readonly number[],
  [config, table]: readonly string[],
): Kind[] {
  const service = 'check_vip_service -H 127.0.0.1 -p'
  const [ok, any] = [
    /^[A-Z ]+ OK - /,
    /^[A-Z ]+ (?:OK|WARNING|CRITICAL|UNKNOWN) - (?!.*(?:internal error|did not finish))/,
  ]
  const comesAndGoes = /^VIP SERVICE (?:OK - |CRITICAL - .*(?:refused|reset|closed))/
  const slow: Kind[] = [
    ['check_vip_ping -H 127.0.0.1 -p 1', ok],
    [`check_keepalived_config --copy ${config}`, /^KEEPALIVED CONFIG .* 40 real servers/],
    [`check_ipvs_drift -f ${config} --table ${table}`, ok],
    [`check_lvs_director --config ${config} --no-log --no-ping`, any],
    [`check_lvs_realserver --vip 127.0.0.2 -p ${steady}`, any],
    [`check_lvs_realserver -H 127.0.0.1 -n 1 -p ${steady}`, ok],
    ['check_vip_conflict -H 127.0.0.1 -I lo --director lvs1=127.0.0.2', any],
    [`${service} ${steady} --tcp | cat`, ok],
  ]
  const quick: Kind[] = [
    ...Array<Kind>(8).fill([`${service} ${steady} --tcp`, ok]),
    ...Array<Kind>(4).fill([`${service} ${steady} -s hello`, ok]),
    ...Array<Kind>(3).fill([`${service} ${moving} --tcp`, comesAndGoes]),
    ...Array<Kind>(3).fill([`${service} ${moving}`, comesAndGoes]),
    [`${service} ${steady} -r 'hel+o'`, ok],
    [`${service} ${secure} -S --no-verify`, ok],
  ]
  const round = [...slow, ...Array<Kind[]>(100).fill(quick).flat()]
  return Array.from({ length: services }, (_, at) => round[at % round.length] as Kind)
}

class Tally {
  results = 0
  interrupted = 0
  starved = 0
  readonly problems = new Set<string>()
  readonly #lastBegan = new Map<number, number>()
  readonly #nagios: BusyNagios
  readonly #kinds: readonly Kind[]

  constructor(nagios: BusyNagios, kinds: readonly Kind[]) {
    this.#nagios = nagios
    this.#kinds = kinds
  }

  /** Judges the new results. */
  update(): void {
    for (const { service, began, output } of this.#nagios.takeResults()) {
      const [line, expected] = this.#kinds[service] ?? []
      this.results++
      if (began <= (this.#lastBegan.get(service) ?? 0)) this.problems.add(`${line}: a second result`)
      this.#lastBegan.set(service, began)
      if (output.includes('serve was stopped')) this.interrupted++
      else if (output.includes(overload.text)) this.starved++
      else if (!expected?.test(output)) this.problems.add(`${line}: ${output}`)
    }
  }
}
