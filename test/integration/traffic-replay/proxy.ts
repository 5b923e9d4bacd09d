/** A director under a simulated clock. Only the log and the counters of its proxy are imitated: the real readers read them. */
import { countPool } from '../../../lib/balancers/haproxy/counts.ts'
import * as haproxy from '../../../lib/balancers/haproxy/traffic.ts'
import { parseNginxFile, readNginxConfig } from '../../../lib/balancers/nginx/config.ts'
import * as nginx from '../../../lib/balancers/nginx/logs/traffic.ts'
import { limitSources, type SourceReport } from '../../../lib/balancers/pools/source.ts'
import { findProxyListeners } from '../../../lib/balancers/proxy/proxy.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { AbortableSignal } from '../../../lib/plugin/run/signal.ts'
import { makePool } from '../../balancers/trees.ts'
import { makeStateDirectory } from '../../support/probes.ts'
import type { Request } from './generate.ts'

export interface ProxyOptions {
  /** `combined` is the default of nginx, and `nginx` has the format of the manual. `counters` is HAProxy without a log. */
  readonly source: 'combined' | 'nginx' | 'haproxy' | 'counters'
  /** nginx keeps its lines in a buffer for so many seconds. */
  readonly flush?: number
}

export const service: string = 'TCP 192.0.2.10:80'

const combined: string =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'
const httplog: string =
  '%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %B %CC %CS %tsc %ac/%fc/%bc/%sc/%rc %sq/%bq %hr %hs %{+Q}r'

const ownAddress: number = 2 ** 24 - 2

export class Director {
  /** Milliseconds since the replay began. */
  now: number = 0
  readonly files = new Map<string, string>()
  readonly #requests: readonly Request[]
  readonly #options: ProxyOptions
  readonly #epoch: number
  readonly #config: ReturnType<typeof readNginxConfig>
  readonly #counters = new Map<string, Record<string, number> & { stot: number; rtime: number }>()
  #next: number = 0
  #log: Buffer = Buffer.alloc(65_536)
  #written: number = 0
  #flushed = { bytes: 0, time: 0 }
  #flushDue: number = Number.POSITIVE_INFINITY

  constructor(requests: readonly Request[], options: ProxyOptions, epoch: number) {
    this.#requests = requests
    this.#options = options
    this.#epoch = epoch
    const buffer = options.flush ? `buffer=512k flush=${options.flush}s` : ''
    this.#config = readNginxConfig(
      parseNginxFile(`http { log_format nginx '${combined} $host $upstream_addr $request_time';
        access_log /a.log ${options.source} ${buffer};
        upstream app { server 192.0.2.21:80; server 192.0.2.22:80; }
        server { server_name shop.example.com; location / { proxy_pass http://app; } } }`) ?? [],
    )
  }

  get #isNginx(): boolean {
    return this.#options.source === 'combined' || this.#options.source === 'nginx'
  }

  advance(until: number): void {
    this.now = until
    for (; Number(this.#requests[this.#next]?.time) <= until; this.#next++)
      this.#serve(this.#requests[this.#next] as Request)
    this.#flush(until)
  }

  /** Returns the program as its agent sends it. The requests of the monitoring host always succeed. */
  async observe() {
    for (const server of [0, 1])
      this.#serve({ time: this.now, visitor: ownAddress, path: '/', status: 200, ms: 5, server })
    this.#flush(this.now)
    const sources: SourceReport[] = []
    const { pools, traffic, findTraffic } = await this.#read(report => sources.push(report))
    const website = { names: ['shop.example.com'], services: [service], routes: [{ pool: 'app' }] }
    const servers = pools[0]?.servers.map(each => ({ traffic: each.traffic })) ?? []
    return {
      name: this.#isNginx ? 'nginx' : 'HAProxy',
      services: [service],
      websites: [{ ...website, traffic: findTraffic?.(website) }],
      pools: [makePool('app', [service], servers, { traffic: pools[0]?.traffic })],
      traffic,
      sources: limitSources(sources),
    }
  }

  async #read(noteSource: (report: SourceReport) => void): ReturnType<typeof nginx.addTraffic> {
    const probes = this.#makeProbes() as never
    const today = () => this.#epoch + this.now
    const deadline = { signal: new AbortableSignal(), seconds: 30, elapsed: () => 0, today } as never
    const config = this.#config
    const proxy = { name: 'proxy', worker: 7, started: 0, loaded: this.#epoch }
    const request = { proxy, services: [], noteSource }
    if (this.#isNginx) {
      const entrances = findProxyListeners({ address: '192.0.2.10', port: 80 }, config)
      const whole = { ...request, config, pools: config.pools, entrances } as never
      return nginx.addTraffic(whole, each => each.address, [], probes, deadline)
    }
    const pools = [{ name: 'app', servers: [{ name: 'app1' }, { name: 'app2' }] }]
    const formats = this.#options.source === 'haproxy' ? [httplog] : []
    const whole = { ...request, pools, config: { requestLog: { formats } } } as never
    const readAgain = async () => this.#showStatistics()
    // The reader pauses between two readings of the counters.
    const realTimeout = globalThis.setTimeout
    globalThis.setTimeout = ((done: () => void, ms: number) => {
      this.advance(this.now + ms)
      queueMicrotask(done)
    }) as never
    try {
      const all = await haproxy.followStatistics(whole, this.#showStatistics(), readAgain, probes, deadline)
      return haproxy.addTraffic(pools as never, all)
    } finally {
      globalThis.setTimeout = realTimeout
    }
  }

  #makeProbes() {
    const missing = failure('missing', 'no such file')
    return {
      describeFile: async () => success({ inode: 1 }),
      describeSpace: async () => success({ total: 1e9, available: 1e9 }),
      listDirectory: async () => missing,
      // The visitors from 65,536 on are neighbours.
      attachedNetworks: async () => [{ address: '10.1.0.1', prefix: 16 }],
      store: makeStateDirectory(this.files),
      readFileEnd: async (path: string, max: number) => {
        const { bytes, time } = this.#flushed
        const offset = Math.max(0, bytes - max)
        const end = { bytes: this.#log.subarray(offset, bytes), offset, modified: this.#epoch + time }
        return path.endsWith('.log') ? success(end) : missing
      },
    }
  }

  #showStatistics() {
    const row = (name: string) => (column: string) =>
      column === 'mode' ? 'http' : `${Math.round(this.#counters.get(name)?.[column] ?? 0)}`
    const counts = countPool(row('app'), new Map(['app1', 'app2'].map(name => [name, row(name)])))
    return { pid: 7, pools: new Map([['app', { counts }]]) } as never
  }

  #serve(request: Request): void {
    const { time, server, status, ms } = request
    this.#flush(time)
    const line = this.#writeLine(request)
    if (this.#written + line.length > this.#log.length) this.#log = Buffer.concat([this.#log, this.#log])
    this.#written += this.#log.write(line, this.#written, 'latin1')
    this.#flushDue = Math.min(this.#flushDue, time + 1000 * (this.#options.flush ?? 0))
    for (const name of ['app', `app${server + 1}`]) {
      const row = this.#counters.getOrInsert(name, { stot: 0, rtime: 0 })
      const column = `hrsp_${Math.floor(status / 100)}xx`
      row[column] = (row[column] ?? 0) + 1
      row.rtime += (ms - row.rtime) / Math.min(512, ++row.stot)
    }
  }

  #flush(time: number): void {
    if (time < this.#flushDue) return
    this.#flushed = { bytes: this.#written, time: this.#flushDue }
    this.#flushDue = Number.POSITIVE_INFINITY
  }

  #writeLine({ time, visitor, path, status, ms, server }: Request): string {
    const date = new Date(this.#epoch + time)
    const [, day, month, year, clock] = date.toUTCString().split(' ')
    const stamp = `${day}/${month}/${year}:${clock}`
    const address = `10.${(visitor >> 16) & 255}.${(visitor >> 8) & 255}.${visitor & 255}`
    const request = `"GET ${path} HTTP/1.1"`
    if (!this.#isNginx) {
      const head = `${date.toISOString().replace('Z', '000+00:00')} d1 haproxy[7]: ${address}:${this.#written % 65_521}`
      return `${head} [${stamp}.000] web app/app${server + 1} 0/0/0/${ms}/${ms} ${status} 900 - - ---- 1/1/0/0/0 0/0 ${request}\n`
    }
    const agent = visitor === ownAddress ? 'check_vip_service (nagios-plugins-lvs)' : 'Mozilla/5.0'
    const more = ` shop.example.com 192.0.2.2${server + 1}:80 ${(ms / 1000).toFixed(3)}`
    return `${address} - - [${stamp} +0000] ${request} ${status} 900 "-" "${agent}"${this.#options.source === 'nginx' ? more : ''}\n`
  }
}
