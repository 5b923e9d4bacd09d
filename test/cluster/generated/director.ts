import type { DriftFacts } from '../../../lib/checks/ipvs-drift/facts.ts'
import type { DirectorFacts, ExpectedFacts } from '../../../lib/checks/lvs-director/facts.ts'
import type { ForwardedService, LocalServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { listOwnServices } from '../../../lib/checks/lvs-realserver/on-director/readiness.ts'
import type { HealthFact } from '../../../lib/checks/shared/drift/facts.ts'
import type { ConflictFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import type { HostView } from '../../../lib/cluster/wire/answer.ts'
import { formatEndpoint } from '../../../lib/host/addresses/endpoint.ts'
import { formatService } from '../../../lib/host/addresses/service.ts'
import type { TableService } from '../../../lib/host/ipvs/parse/table.ts'
import { failedWith } from '../../../lib/host/keepalived/health/verdict.ts'
import type { Model } from '../../../lib/host/keepalived-conf/model.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { TableRow } from '../../../lib/host/simulation/cluster-state.ts'
import { known, logged, master } from '../../checks/lvs-director/edits.ts'
import { answeredBy, instanceOf, onEth0 } from '../../checks/vip-conflict/lan.ts'
import { type Cluster, type Instance, listEndpoints, type Machine } from './cluster.ts'
import {
  askProxy,
  connectDirectly,
  hasFault,
  isStopped,
  listBalanced,
  listHolders,
  listMasters,
  listPassing,
  losesClients,
} from './effects.ts'
import { dropPacketsFor, failures } from './network.ts'

// What the checks of a director gather.

const recorded = master(logged()).local as NonNullable<DirectorFacts['local']>

function roleOf(cluster: Cluster, instance: Instance, director: Machine): 'MASTER' | 'BACKUP' | 'FAULT' {
  if (hasFault(cluster, instance, 'a tracked script fails everywhere')) return 'FAULT'
  return listMasters(cluster, instance).includes(director) ? 'MASTER' : 'BACKUP'
}

function listHeld(cluster: Cluster, vips: readonly string[], director: Machine): string[] {
  return vips.filter(vip => listHolders(cluster, vip).includes(director))
}

function listTable(cluster: Cluster, director: Machine): TableService[] {
  const { family } = cluster
  return listBalanced(cluster, director).flatMap(application =>
    listEndpoints(application).map(({ vip, port }) => ({
      service: { kind: 'address', protocol: 'TCP', family, address: vip, port },
      scheduler: 'rr',
      onePacket: false,
      servers: listPassing(application).map(({ address }) => {
        return { family, address, port, forward: application.delivery as 'DR', weight: 1 }
      }),
    })),
  )
}

export function gatherDirector(cluster: Cluster, director: Machine, expected: ExpectedFacts): DirectorFacts {
  const { family, instances, applications } = cluster
  const held = listHeld(
    cluster,
    instances.flatMap(({ vips }) => vips),
    director,
  )
  const table = listTable(cluster, director)
  const time = recorded.now - 600_000
  const failing = instances.filter(each => roleOf(cluster, each, director) === 'FAULT')
  const lasting = failing.map(({ script: subject }) => {
    const text = `the tracked script ${subject} fails (exited with status 1)`
    return {
      id: 'script-failed',
      subject,
      state: 'warning',
      lasts: true,
      text,
      count: 1,
      since: time,
      time,
    } as const
  })
  const roles = instances.map(each => ({
    instance: each.name,
    last: { to: roleOf(cluster, each, director), time },
    changes: 0,
  }))
  const answers = listBalanced(cluster, director).flatMap(application => {
    const servers = listPassing(application).map(server => {
      const lost = losesClients(server) ? 5 : 0
      const clients = { clients: lost, answeredClients: 5 - lost, lostClients: lost }
      return { address: server.address, unanswered: lost, witnessed: lost, pending: 0, ...clients }
    })
    const counts = { method: application.delivery, regulars: 0, answeredElsewhere: 0, cut: 0, servers }
    return listEndpoints(application).flatMap(({ vip, endpoint }) =>
      held.includes(vip) ? { virtual: endpoint, ...counts } : [],
    )
  })
  const dropped = applications.flatMap(({ fault, vips }) =>
    fault === 'the director drops packets' ? vips : [],
  )
  const firewall = director === cluster.directors[0] ? dropPacketsFor(dropped, family) : 'not asked'
  const destinations = table.flatMap(({ servers }) => servers).length
  const holding = { interface: 'eth0', prefix: family === 4 ? 16 : 64, quiet: false, dadFailed: false }
  return {
    local: {
      ...recorded,
      uptime: success(86_400),
      expected: success(expected),
      keepalived: isStopped(cluster)
        ? success({ running: undefined, leftBehind: undefined, elsewhere: [] })
        : recorded.keepalived,
      network: success({
        ...known(recorded.network),
        holdings: held.map(address => ({ address, ...holding })),
      }),
      ipvs:
        expected.virtualServers === 0
          ? undefined
          : success({ ...known(recorded.ipvs), services: table.length, destinations }),
      syncDaemons: undefined,
      settings: { forward4: success(1), forward6: success(1), expireNodest: success(1) },
      packetFilter: { firewall, services: expected.services ?? [], links: {} },
      path: { answers: success(answers) },
      log: success({ ...known(recorded.log), lasting, instances: isStopped(cluster) ? [] : roles }),
      elsewhere: failing.flatMap(({ vips }) => vips.map(address => ({ address, answeredBy: 'nobody' }))),
    },
  }
}

export function gatherDrift(
  cluster: Cluster,
  director: Machine,
  { virtualServers, global }: Model,
): DriftFacts {
  const health = listBalanced(cluster, director).flatMap(application =>
    listEndpoints(application).flatMap(({ endpoint, port }) =>
      application.servers.map((server): HealthFact => {
        const loss = connectDirectly(server)
        return {
          service: `TCP ${endpoint}`,
          server: formatEndpoint(server.address, port),
          check: 'TCP_CHECK',
          verdict: loss === undefined ? { result: 'passed' } : failedWith(failures[loss]),
        }
      }),
    ),
  )
  const { config } = recorded
  return {
    config,
    expected: success({
      configId: 'lvs',
      conditional: false,
      files: [config],
      global,
      virtualServers,
      errors: [],
    }),
    table: success({ from: '/proc/net/ip_vs', source: 'proc', services: listTable(cluster, director) }),
    health,
  }
}

export function gatherConflict(cluster: Cluster, director: Machine): ConflictFacts {
  const { family, directors, instances } = cluster
  const macOf = (each: Machine) => `00:00:5e:00:53:0${directors.indexOf(each)}`
  const vips = instances
    .flatMap(each => each.vips)
    .map(vip => {
      const holders = listHolders(cluster, vip)
      const round = answeredBy(...holders.filter(each => each !== director).map(macOf))
      return {
        vip,
        family,
        place: success({ ...onEth0, held: holders.includes(director) }),
        rounds: [round, round],
      }
    })
  return {
    vips,
    hosts: [],
    ownMacs: [macOf(director)],
    otherAddresses: directors
      .filter(each => each !== director)
      .map(each => ({ address: each.address, device: 'eth0', mac: macOf(each), state: 'STALE' })),
    instances: instances.map(({ name, vips: own }, at) =>
      instanceOf({ name, family, vrid: at + 1, vips: own }),
    ),
    otherClusters: [],
  }
}

/** What check_lvs_realserver --local-service gathers. */
export function gatherProxy(cluster: Cluster, director: Machine): LocalServerFacts {
  const { family } = cluster
  const own = cluster.applications.filter(({ delivery }) => delivery === 'local')
  const vips = own.flatMap(each => each.vips)
  const held = listHeld(cluster, vips, director)
  const targets = own.flatMap(listEndpoints).map(
    ({ vip, port }): ForwardedService => ({
      method: 'DR',
      vip,
      rip: undefined,
      service: { protocol: 'TCP', port },
    }),
  )
  const sockets = own
    .flatMap(each => (askProxy(cluster, each, director) === 'refused' ? [] : each.ports))
    .map(port => ({ protocol: 'TCP', port, family, address: family === 4 ? '0.0.0.0' : '::' }) as const)
  return {
    from: 'the options',
    expected: success({ targets, gateways: [], marks: [], excess: false }),
    interfaces: success([]),
    facing: {},
    routes: {},
    sockets: success({ from: '/proc/net', sockets, asked: {} }),
    load: success({ averages: [0, 0, 0], cores: 1 }),
    firewall: 'not asked',
    ownVips: vips.map(address => ({ address, role: held.includes(address) ? 'holder' : 'standby' })),
  }
}

export function makeView(cluster: Cluster, director: Machine, model: Model): HostView {
  const instances = cluster.instances.map((instance, at) => {
    const held = listHeld(cluster, instance.vips, director)
    const role = isStopped(cluster) ? ('stopped' as const) : roleOf(cluster, instance, director)
    const { priority = 0, trackers = [] } = model.instances[at]?.candidate ?? {}
    const stateOf = (kind: string) => (role === 'FAULT' && kind === 'script' ? 'fails' : 'succeeds')
    const standing = {
      priority,
      trackers: trackers.map(each => ({ ...each, state: stateOf(each.kind) }) as const),
    }
    const notHeld = instance.vips.filter(vip => !held.includes(vip))
    return { name: instance.name, role, held, notHeld, standing, past: { upsets: [] } }
  })
  const table = listTable(cluster, director).map(
    ({ service, scheduler, servers }): TableRow => ({
      key: formatService(service),
      scheduler,
      servers: servers.map(({ address, port, forward, weight }) => [address, port, forward, weight, 0]),
    }),
  )
  const services = listOwnServices(gatherProxy(cluster, director)).map(({ listening: _, ...each }) => each)
  const kernel = { settings: {}, services: [] }
  return { host: director.name, instances, table, kernel, ...(services.length > 0 && { services }) }
}
