/** A director with random clients, under a fake clock. It writes its list of connections as the kernel does. */
import { vi } from 'vitest'
import { followConnections } from '../../../lib/balancers/ipvs/traffic.ts'
import { defaultLimits } from '../../../lib/balancers/traffic/judge.ts'
import type { ServerTraffic } from '../../../lib/balancers/traffic/select.ts'
import type { TrafficVerdict } from '../../../lib/balancers/traffic/verdict.ts'
import {
  defaultStateTimeouts,
  type IpvsConnection,
  parseConnections,
} from '../../../lib/host/ipvs/parse/connections.ts'
import type { TableServer, TableService } from '../../../lib/host/ipvs/parse/table.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { AbortableSignal } from '../../../lib/plugin/run/signal.ts'
import { makeRandom } from '../../oracle/predictions/random.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { judgeBoth } from '../traffic/clients.ts'
import { makePool } from '../trees.ts'

export interface Visit {
  /** 0 or 1. */
  readonly server: number
  readonly client: number
  readonly seconds: number
  /** Its last state. */
  readonly state: 'FIN_WAIT' | 'CLOSE' | 'SYN_RECV'
  /** It sends packets all the time. */
  readonly isBusy?: boolean
}

/** What differs from a quick page. */
export type Behaviour = (
  visit: Visit & { readonly second: number; readonly chance: (share: number) => boolean },
) => Partial<Visit> | false

const hex = (number: number, length: number): string =>
  number.toString(16).toUpperCase().padStart(length, '0')

/** What an agent sends about the first virtual server, and the verdict. It needs fake timers. */
export async function lookAt(
  services: readonly TableService[],
  read: () => IpvsConnection[],
  files: Map<string, string>,
  oneIn?: number,
): Promise<{ readonly sent: ServerTraffic[]; readonly verdict: TrafficVerdict | undefined }> {
  const time: number = Date.now()
  const describeFile = async () => success({ inode: 1 }) as never
  const probes = { ...deafProbes, store: makeStateDirectory(files), describeFile }
  const deadline = {
    signal: new AbortableSignal(),
    seconds: 24,
    elapsed: () => Date.now() - time,
    today: () => Date.now(),
  }
  const list = { services, connections: read(), time, oneIn, readAgain: async () => read() }
  const following = followConnections(list, probes, deadline)
  await vi.runAllTimersAsync()
  const sent: ServerTraffic[] = await following
  const own = ['.21:80', '.22:80'].map(end => ({
    traffic: sent.find(({ server }) => server.endsWith(end))?.traffic,
  }))
  return { sent, verdict: judgeBoth(makePool('web', [], own), defaultLimits) }
}

/** `web2 slow 4000` */
export function describeVerdict(verdict: TrafficVerdict | undefined): string | undefined {
  const [first] = verdict?.outliers ?? []
  return first && `${first.server.name} ${verdict?.kind} ${first.seen.failure?.kind ?? first.seen.ms}`
}

export class Director {
  behave: Behaviour = () => false
  settings: Partial<TableService> = {}
  forward: TableServer['forward'] = 'DR'
  origin: 'LOCAL' | 'SYNC' = 'LOCAL'
  oneIn: number | undefined
  /** Of the last look. */
  sent: ServerTraffic[] = []
  waited: number = 0
  readonly files = new Map<string, string>()
  rate: number
  readonly #random: ReturnType<typeof makeRandom>
  readonly #began: number = Date.now()
  readonly #visits: (Visit & { readonly time: number })[] = []
  #next: number = Date.now()

  /** @param rate connections a second */
  constructor(rate: number, seed: number = 1) {
    this.rate = rate
    this.#random = makeRandom(seed)
  }

  async lookAfter(seconds: number): Promise<TrafficVerdict | undefined> {
    vi.setSystemTime(Date.now() + seconds * 1000)
    const time: number = Date.now()
    const servers = [21, 22].map(
      (last): TableServer => ({
        family: 4,
        address: `192.0.2.${last}`,
        port: 80,
        forward: this.forward,
        weight: 1,
      }),
    )
    const service = { kind: 'address', protocol: 'TCP', family: 4, address: '192.0.2.10', port: 80 } as const
    const services: TableService[] = [
      { service, scheduler: 'rr', onePacket: false, servers, ...this.settings },
    ]
    const { verdict, sent } = await lookAt(services, () => this.#read(), this.files, this.oneIn)
    this.sent = sent
    this.waited = (Date.now() - time) / 1000
    return verdict
  }

  #read(): IpvsConnection[] {
    this.#catchUp()
    const lines = this.#visits.flatMap(({ server, client, seconds, state: last, isBusy, time }, at) => {
      const age: number = (Date.now() - time) / 1000
      const state: string = age < seconds ? 'ESTABLISHED' : last
      const silence: number = age >= seconds ? age - seconds : isBusy ? 0 : age
      const left: number = Math.floor((defaultStateTimeouts[state] ?? 0) - silence)
      const from: string = `${hex(0xcb_00_00_00 + client, 8)} ${hex(1 + (at % 60_000), 4)}`
      return left < 0
        ? []
        : `TCP ${from} C000020A 0050 C00002${15 + server} 0050 ${state} ${this.origin} ${left}\n`
    })
    return parseConnections(lines.join(''))
  }

  #catchUp(): void {
    const draw = (): number => (1 + this.#random.below(1_000_000)) / 1_000_001
    for (; this.#next < Date.now(); this.#next -= (1000 * Math.log(draw())) / this.rate) {
      const client: number = this.#random.below(40)
      const server: number = this.settings.persistence ? client % 2 : Number(draw() < 0.5)
      const usual: Visit = { server, client, seconds: 0.004, state: 'FIN_WAIT' }
      const second: number = (this.#next - this.#began) / 1000
      const own = this.behave({ ...usual, second, chance: share => draw() < share })
      this.#visits.push({ ...usual, ...own, time: this.#next })
    }
  }
}
