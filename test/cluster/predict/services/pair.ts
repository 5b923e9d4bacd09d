import { listServices } from '../../../../lib/cluster/load/plan/layout.ts'
import { type Cluster, makeCluster } from '../../../../lib/cluster/model/cluster.ts'
import { Observation } from '../../../../lib/cluster/model/parts.ts'
import type { Concern } from '../../../../lib/cluster/model/problem.ts'
import type { Report } from '../../../../lib/cluster/wire/report.ts'
import type { DescribedModel } from '../../../../lib/host/keepalived-conf/configuration.ts'
import type { SimulatedDirector, TableRow } from '../../../../lib/host/simulation/cluster-state.ts'
import type { ConnectionListStatistics, SimulatedIpvsState } from '../../../../lib/host/simulation/kernel.ts'
import { sourceOf } from '../../../support/plan.ts'

export const key = 'TCP 192.0.2.10:80'
export const [web1, web2, web3] = ['192.0.2.21', '192.0.2.22', '192.0.2.23'] as const
export const tcpCheck = 'TCP_CHECK {\nconnect_timeout 2\nretry 1\ndelay_before_retry 1\n}'
export const withSync = 'global_defs {\nlvs_sync_daemon eth0 VI_1\n}\n'

export function instance(name: string, rule: number, vip: string): string {
  return `vrrp_instance ${name} {\ninterface eth0\nvirtual_router_id ${rule}\nvirtual_ipaddress {\n${vip}/24\n}\n}\n`
}

/** @param servers by address: the lines of each real server, apart from its health check */
export function virtualServer(
  lines = '',
  servers: Readonly<Record<string, string>> = { [web1]: '', [web2]: '', [web3]: '' },
  { head = '192.0.2.10 80', check = tcpCheck } = {},
): string {
  const blocks = Object.entries(servers).map(
    ([address, own]) => `real_server ${address} 80 {\n${own}\n${check}\n}\n`,
  )
  const method = lines.includes('lb_kind') ? '' : 'lb_kind DR\n'
  const scheduler = lines.includes('lb_algo') ? '' : 'lb_algo rr\n'
  return `virtual_server ${head} {\ndelay_loop 5\n${lines.includes('protocol') ? '' : 'protocol TCP\n'}${method}${scheduler}${lines}\n${blocks.join('')}}\n`
}

/** How a director differs from a healthy one without connections. */
export interface Side {
  readonly config?: string
  /** By address, in the order of the table. A real server that is not named is missing. */
  readonly weights?: Readonly<Record<string, number>>
  readonly open?: Readonly<Record<string, number>>
  /** Entries that are not established. */
  readonly ended?: Readonly<Record<string, number>>
  readonly prints?: { readonly idle?: string; readonly busy?: string; readonly closed?: string }
  readonly settings?: SimulatedIpvsState['settings']
  readonly sample?: Partial<ConnectionListStatistics>
  readonly also?: Partial<SimulatedDirector>
}

/** lvs1 is MASTER of all instances, and lvs2 is BACKUP. */
export function makePair(
  config: string,
  first: Side = {},
  second: Side = {},
  reports: readonly Report[] = [],
): Cluster {
  const directors = [makeDirector('lvs1', config, first), makeDirector('lvs2', config, second)]
  const services = listServices(directors.map(({ model }) => model))
  const addresses = [...new Set(services.flatMap(({ servers }) => servers.map(({ address }) => address)))]
  const realServers = addresses.map(address => ({
    name: address.replace('192.0.2.2', 'web'),
    addresses: [address],
  }))
  const layout = { name: 'shop', directors, realServers, vips: [], services }
  const sources = directors.map(({ name, model }) => ({ name, model, configId: name, copy: `${name}.conf` }))
  return {
    ...makeCluster({ layout, sources, reports, views: [], began: 0, ended: 0 }),
    situation: { directors },
  }
}

function makeDirector(name: string, config: string, side: Side): SimulatedDirector {
  const own = side.config ?? config
  const { model } = sourceOf(own.includes('vrrp_instance') ? own : instance('VI_1', 1, '192.0.2.10') + own)
  const table = makeTable(model, side)
  const sample = {
    isWhole: true,
    hasFingerprints: true,
    idleShare: 0,
    ended: 0,
    endedCopies: 0,
    remembered: [],
    flows: [],
  }
  return {
    name,
    model,
    addresses: [],
    keepalived: 'running',
    instances: Object.fromEntries(
      model.instances.map(each => [each.name, { role: name === 'lvs1' ? 'MASTER' : 'BACKUP' }]),
    ),
    failing: [],
    unseen: [],
    table,
    kernel: {
      settings: { expire_quiescent_template: 0, conn_reuse_mode: 1, sloppy_tcp: 0, ...side.settings },
      services: table.map(row => ({
        key: row.key,
        open: row.servers.map(([address]) => side.open?.[address] ?? 0),
        ...side.prints,
      })),
      sample: { ...sample, ...side.sample },
    },
    ...side.also,
  }
}

function makeTable(model: DescribedModel, { weights, open = {}, ended = {} }: Side): TableRow[] {
  return listServices([model]).map(service => ({
    key: service.key,
    scheduler: service.scheduler ?? '',
    servers: (weights
      ? Object.entries(weights)
      : service.servers.flatMap(({ address, weight }) =>
          weight === undefined ? [] : [[address, weight] as const],
        )
    ).map(([address, weight]) => [address, 80, 'DR', weight, (open[address] ?? 0) + (ended[address] ?? 0)]),
  }))
}

export function findHost({ realServers }: Cluster, name: string) {
  const unknown = new Observation<never>(undefined)
  const stranger = {
    name,
    addresses: [],
    isPlanned: false,
    filterGrant: undefined,
    sockets: [],
    answersPing: new Observation<boolean>(undefined),
  }
  return (
    realServers.find(each => each.name === name) ?? {
      ...stranger,
      isUp: unknown,
      agent: unknown,
      listens: unknown,
      usesGatewayVip: unknown,
      binding: unknown,
    }
  )
}

/** Each concern in one line. */
export function format(concerns: readonly Concern[]): string[] {
  return concerns.map(({ state, rule, text, because }) => `${state} ${rule}: ${text}, because ${because}`)
}
