/**
 * Converts the virtual servers of the IPVS table or of a rules file into the model of keepalived.conf, which is what the
 * checks evaluate.
 */

import { isLoopbackAddress } from '#addresses/address.ts'
import type { LineMark } from '#data/mark.ts'
import type { Model, Origin, RealServer, VirtualServer, VirtualServerTarget } from '#keepalived-conf/model.ts'
import type { TableServer, TableService } from './table.ts'

/** Converts one virtual server. `origin` says whether it is from the kernel's table or a rules file. `file` is that path. */
export function toVirtualServer(entry: TableService, origin: Origin, file: string): VirtualServer {
  const { service, scheduler, flags = [], onePacket = false, persistence } = entry
  const mark: LineMark = { file, line: 0, column: 0, length: 0 }
  const { family } = service
  const target: VirtualServerTarget =
    service.kind === 'fwmark'
      ? { kind: 'fwmark', family, fwmark: service.mark, mark }
      : { kind: 'address', family, first: service.address, last: service.address, port: service.port, mark }
  const fallback: TableServer | undefined = origin === 'table' ? findFallback(entry.servers) : undefined
  const realServers: RealServer[] = entry.servers
    .filter(server => server !== fallback)
    .map(server => toRealServer(server, origin, mark))
  return {
    name: service.kind === 'fwmark' ? `fwmark ${service.mark}` : `${service.address} ${service.port}`,
    mark,
    origin,
    targets: [target],
    protocol: service.kind === 'fwmark' ? 'TCP' : service.protocol,
    scheduler,
    flags,
    method: realServers[0]?.method ?? 'DR',
    onePacket,
    // The table has the timeout in jiffies, not in seconds, so 0 replaces it.
    persistence: persistence && (origin === 'table' ? { ...persistence, timeout: 0 } : persistence),
    quorum: 1,
    hysteresis: 0,
    haSuspend: false,
    alpha: false,
    sorryServer: fallback && {
      ...toRealServer(fallback, origin, mark),
      inhibit: fallback.weight === 0,
    },
    realServers,
  }
}

/**
 * Finds a real server that acts as a sorry server. ldirectord and scripts add one on the loopback of the director when all
 * others have failed.
 */
function findFallback(servers: readonly TableServer[]): TableServer | undefined {
  const { local = [], others = [] } = Object.groupBy(servers, ({ address }) =>
    isLoopbackAddress(address) ? 'local' : 'others',
  )
  const [only, second] = local
  if (only === undefined || second !== undefined || others.length === 0) return undefined
  return only.weight === 0 || others.every(({ weight }) => weight === 0) ? only : undefined
}

function toRealServer(server: TableServer, origin: Origin, mark: LineMark): RealServer {
  const { family, address, port, forward, tunnel, weight, upper = 0, lower = 0 } = server
  const method = forward === 'Local' ? 'DR' : forward
  const isPlain: boolean = tunnel?.type === 'ipip' && tunnel.checksum === undefined
  return {
    family,
    address,
    port,
    method,
    tunnel: isPlain ? undefined : tunnel,
    // In the table, weight 0 may only mean a failed health check. So the configured weight counts as at least 1.
    weight: origin === 'table' ? Math.max(1, weight) : weight,
    dynamicWeight: origin === 'table',
    inhibitOnFailure: false,
    upper,
    lower,
    checkers: [],
    mark,
  }
}

/** Builds the configuration model of a director without keepalived. */
export function toModel(virtualServers: readonly VirtualServer[]): Model {
  return {
    global: {
      version: '',
      routerId: undefined,
      vrrpStrict: false,
      vrrpVersion: 2,
      scriptSecurity: false,
      syncDaemon: undefined,
      nftablesIpvsStart: undefined,
      netNamespace: undefined,
      dynamicInterfaces: false,
      ipvsNamespace: undefined,
    },
    instances: [],
    syncGroups: [],
    virtualServers,
    scripts: [],
    interfaces: [],
  }
}
