/** A cluster whose agents answer by NRPE. No packet is sent. */

import { emptyLayout } from '../../../lib/cluster/load/plan/layout.ts'
import type { HostView, Instance } from '../../../lib/cluster/wire/answer.ts'
import type { OwnDescription } from '../../../lib/cluster/wire/description/description.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { formatService } from '../../../lib/host/addresses/service.ts'
import type { Model } from '../../../lib/host/keepalived-conf/model.ts'
import { servicesOf } from '../../../lib/host/keepalived-conf/services.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { TableRow } from '../../../lib/host/simulation/cluster-state.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { describeConfig, modelOf } from '../description/support.ts'
import { ping } from '../generated/network.ts'
import { reportOf } from '../support.ts'

export const siteFile = '/etc/lvs-checks/shop.yaml'
export const vip = '192.0.2.10'

/** The first director is MASTER, and all is well on it, unless these say something else. */
export interface Director {
  readonly config: string
  readonly role?: Instance['role']
  /** The only instances in which it is MASTER. */
  readonly masterOf?: readonly string[]
  /** Trackers that fail. */
  readonly failing?: readonly string[]
  /** The weights of real servers that differ from the file, by address. null: it is not in the table. */
  readonly weights?: Readonly<Record<string, number | null>>
  readonly instance?: Partial<Instance>
  readonly view?: Partial<HostView>
  readonly reports?: readonly Report[]
  readonly description?: Partial<OwnDescription>
  readonly isSilent?: true
}

const missing = failure('missing', 'it does not exist')
const refused = 'connect to address 192.0.2.1 port 5666: Connection refused'
const well: Report = {
  host: '',
  check: 'check_lvs_director',
  target: '',
  state: 'OK',
  problems: [],
  metrics: [],
}

export const stopped = {
  role: 'stopped',
  reports: [
    reportOf(
      { host: '', check: 'check_lvs_director' },
      'keepalived-not-running',
      'keepalived is not running',
    ),
  ],
} as const

/**
 * The directors are lvs1, lvs2 and so on. The real servers are web1 to web3.
 * @param site more lines of the site file
 * @param asked gets each call of an agent
 */
export function probesOf(directors: readonly Director[], site = '', asked: string[] = []): Probes {
  const addressOf = (at: number) => `192.0.2.${at + 1}`
  const named = directors.map((_, at) => `{ name: lvs${at + 1}, address: ${addressOf(at)} }`)
  const servers = [1, 2, 3].flatMap(number =>
    directors.some(({ config }) => config.includes(`192.0.2.2${number} `))
      ? `web${number}: 192.0.2.2${number}`
      : [],
  )
  const text = `cluster: shop\ndirectors: [${named}]\nreal-servers: { ${servers.join(', ')} }\n${site}`
  const answer = (address: string, command: string): string => {
    const at = directors.findIndex((_, index) => addressOf(index) === address)
    const director = directors[at]
    if (director === undefined) return write([well])
    if (director.isSilent) return refused
    const { config, description, reports = [well] } = director
    if (command !== 'lvs_describe')
      return write(command === 'lvs_status' ? reports : [well], viewOf(director, at))
    return describeConfig(config, { hostName: `lvs${at + 1}`, addresses: [address], ...description })
  }
  const connection = { address: vip, port: 80, connectMs: 1 }
  return {
    ...probesThatAnswer(missing),
    readFile: async path => (path === siteFile ? success(Buffer.from(text)) : missing),
    findProgram: async path => (path.endsWith('check_nrpe') ? success(path) : missing),
    command: async (program, argv) => {
      if (!program.endsWith('check_nrpe')) return missing
      const [address = '', command = ''] = ['-H', '-c'].map(option => argv[argv.indexOf(option) + 1])
      asked.push(`${address} ${command}`)
      return success({
        exitCode: 0,
        signal: undefined,
        stdout: answer(address, command),
        stderr: '',
        cut: false,
      })
    },
    ping: async ({ target }) => ping(target, true),
    tcp: async () =>
      success({ connection, received: '', bytes: 0, found: [], ended: 'not read', totalMs: 1 }),
  }
}

function write(reports: readonly Report[], view?: HostView): string {
  const now = Date.now()
  return writeAnswer({ layout: emptyLayout(''), began: now, ended: now, reports, views: view ? [view] : [] })
}

function viewOf(director: Director, at: number): HostView {
  const { config, masterOf, failing = [], weights = {} } = director
  const model = modelOf(config)
  const instances = model.instances.map(({ name, vips, candidate }): Instance => {
    const role = director.role ?? ((masterOf?.includes(name) ?? at === 0) ? 'MASTER' : 'BACKUP')
    const addresses = vips.map(({ address }) => address)
    const [held, notHeld] = role === 'MASTER' ? [addresses, []] : [[], addresses]
    const standing = candidate && {
      priority: candidate.priority,
      nopreempt: candidate.nopreempt,
      preemptDelay: candidate.preemptDelay,
      group: candidate.group,
      trackers: candidate.trackers.map(
        each => ({ ...each, state: failing.includes(each.name) ? 'fails' : 'succeeds' }) as const,
      ),
    }
    return { name, role, held, notHeld, standing, past: { upsets: [] }, ...director.instance }
  })
  return { host: '', instances, table: tableOf(model, weights), ...director.view }
}

function tableOf({ virtualServers }: Model, weights: NonNullable<Director['weights']>): TableRow[] {
  return virtualServers.flatMap(block =>
    [...servicesOf(block)].map(service => ({
      key: formatService(service),
      scheduler: block.scheduler,
      servers: block.realServers.flatMap(({ address, port = 80, method, weight }) =>
        weights[address] === null ? [] : [[address, port, method, weights[address] ?? weight, 0] as const],
      ),
    })),
  )
}

export const script = (name: string, lines = '') =>
  `vrrp_script ${name} {\nscript "/usr/bin/true"\n${lines}\n}\n`

export const instance = (priority: number, lines = '', { name = 'WEB', id = 51, address = vip } = {}) =>
  `vrrp_instance ${name} {\ninterface eth0\nvirtual_router_id ${id}\npriority ${priority}\nvirtual_ipaddress {\n${address}/24\n}\n${lines}\n}\n`

/** An instance that tracks chk_haproxy. */
export const tracking =
  (weight: number, lines = '') =>
  (priority: number) =>
    script('chk_haproxy', `weight ${weight}`) + instance(priority, `track_script {\nchk_haproxy\n}\n${lines}`)

/** An instance with a virtual server. */
export const balancing =
  ({ lines = '', each = 'TCP_CHECK {\n}', servers = 2, method = 'DR', scheduler = 'rr' } = {}) =>
  (priority: number) =>
    `${instance(priority)}virtual_server ${vip} 80 {\nlb_algo ${scheduler}\nlb_kind ${method}\nprotocol TCP\n${lines}\n${Array.from(
      { length: servers },
      (_, at) => `real_server 192.0.2.2${at + 1} 80 {\n${each}\n}\n`,
    ).join('')}}\n`

/** Two directors with the priorities 150 and 100. */
export function pair(
  configOf: (priority: number) => string,
  first: Partial<Director> = {},
  second: Partial<Director> = {},
): Director[] {
  return [
    { config: configOf(150), ...first },
    { config: configOf(100), ...second },
  ]
}

/** The second director does not hear the third one, but both hear the first. */
export const deafTrio: readonly Director[] = [[2, 3], [1], [1]].map((peers, at) => ({
  config: instance(
    150 - 25 * at,
    `unicast_src_ip 192.0.2.${at + 1}\nunicast_peer {\n${peers.map(each => `192.0.2.${each}\n`).join('')}}`,
  ),
}))

/** A pair with lvs_sync_daemon. So many connections have ended on the first director, and the second has so many copies. */
export function synced(ended: number, endedCopies: number): Director[] {
  const usual = {
    isWhole: true,
    hasFingerprints: true,
    idleShare: 0,
    ended: 0,
    endedCopies: 0,
    remembered: [],
    flows: [],
  }
  const seeing = (counts: object) => ({
    view: { kernel: { settings: {}, services: [], sample: { ...usual, ...counts } } },
  })
  const daemon = 'global_defs {\nlvs_sync_daemon eth0\n}\n'
  return pair(priority => daemon + balancing()(priority), seeing({ ended }), seeing({ endedCopies }))
}
