/** Controls guest/clients.ts, and reads what its clients have got. */
import type { Orders, Request } from '../guest/clients.ts'
import type { Clients, Traffic } from '../runner/recordings.ts'
import { pause } from '../runner/work.ts'
import { write } from '../topologies/lvs/cluster.ts'
import type { Cluster } from '../topologies/shape/cluster.ts'
import { findAddress, findMonitor, listHosts, type Shape } from '../topologies/shape/shape.ts'

/** A client counts as served after so many good requests in a row. A dead server among three rarely misses them all. */
const streak: number = 12

export function findClient(shape: Shape): string {
  return listHosts(shape, 'client')[0] ?? findMonitor(shape)
}

export class SteadyClients {
  readonly #run: (script: string) => Promise<string>
  readonly #device: string
  /** The first half returns again and again. The others are new after the event. */
  readonly #sources: readonly string[]
  #orders: Orders

  constructor({ shape, shell }: Cluster, urls: readonly string[]) {
    const host: string = findClient(shape)
    const network: string = findAddress(shape, host).replace(/\d+$/, '')
    this.#run = script => shell(host, script)
    this.#device = shape.hosts[host]?.links?.[0]?.device ?? 'eth0'
    this.#sources = Array.from({ length: 8 }, (_, at) => `${network}${230 + at}`)
    this.#orders = { urls, sources: this.#sources.slice(0, 4) }
  }

  get urls(): readonly string[] {
    return this.#orders.urls
  }

  async start(): Promise<void> {
    // A virtual cable ignores its MTU for a packet with several segments.
    await this.#run(`ip -batch - <<END
link set ${this.#device} gso_max_segs 1
${this.#sources.map(each => `address add ${each}/32 dev ${this.#device}`).join('\n')}
END
${write('/run/clients.json', `${JSON.stringify(this.#orders)}\n`)}. /share/node-settings
env $node_env /lab/node $node_options /share/clients.js >>/run/clients.log 2>/run/clients.errors &
echo $! >/run/clients.pid
until [ -s /run/clients.log ]; do sleep 0.5; done`)
  }

  async order(changed: Partial<Orders>): Promise<void> {
    this.#orders = { ...this.#orders, hold: 0, flows: 0, ...changed }
    const file: string = write('/run/clients.json', `${JSON.stringify(this.#orders)}\n`)
    await this.#run(`${file}kill -HUP $(cat /run/clients.pid)`)
  }

  addNewClients(): Promise<void> {
    return this.order({ sources: this.#sources })
  }

  /** Only later requests count. */
  async forget(): Promise<void> {
    await this.#run(': >/run/clients.log')
  }

  /** Returns as soon as all are served, or after so many seconds. */
  async waitForService(seconds: number): Promise<Clients> {
    const end: number = Date.now() + seconds * 1000
    for (;;) {
      const clients: Clients = await this.#read()
      if (clients.result === 'are served' || Date.now() > end) return clients
      await pause(4)
    }
  }

  async stop(): Promise<Pick<Clients, 'broken' | 'deadFlows'>> {
    const log: string = await this.#run(`pid=$(cat /run/clients.pid)
kill $pid
while [ -e /proc/$pid/exe ]; do sleep 0.5; done
cat /run/clients.log`)
    const count = (name: string): number =>
      parseLog(log).filter(([client, , isServed]) => client === name && !isServed).length
    return { broken: count('open connection'), deadFlows: count('open flow') }
  }

  async #read(): Promise<Clients> {
    const log: string = await this.#run(
      'cat /run/clients.errors >&2; kill -0 $(cat /run/clients.pid); cat /run/clients.log',
    )
    return summarize(parseLog(log), this.urls)
  }
}

function parseLog(log: string): Request[] {
  return (log.match(/^\[.*\]$/gm) ?? []).map(line => JSON.parse(line))
}

function summarize(all: readonly Request[], urls: readonly string[]): Clients {
  const traffic: Record<string, Traffic> = {}
  const failing: string[] = []
  for (const name of urls.flatMap(url => [`small ${url}`, `large ${url}`])) {
    const own: Request[] = all.filter(([client]) => client === name)
    const lost: number[] = own.flatMap(([, began, isServed]) => (isServed ? [] : began))
    const longestWait: number = lost.length === 0 ? 0 : Math.ceil(Math.max(...lost) - Math.min(...lost))
    traffic[name] = { requests: own.length, lost: lost.length, longestWait }
    if (own.slice(-streak).filter(([, , isServed]) => isServed).length < streak) failing.push(name)
  }
  const failed: number = all.filter(([, , isServed]) => !isServed).length
  return {
    result: failing.length > 0 ? 'fail' : 'are served',
    requests: all.length,
    failed,
    traffic,
    failing,
  }
}
