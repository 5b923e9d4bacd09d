import { formatService, type ServiceId } from '@lvs/host/addresses'
import type { TableServer } from '@lvs/host/ipvs'
import { countMetric, type Metric } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { countUp, nameOf, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableFacts } from '#shared/drift/facts.ts'
import type { LoadFacts } from '../facts.ts'
import { nameService } from '../names.ts'
import type { DriftOptions } from '../options.ts'
import {
  type LoadThresholdKind,
  type LoadThresholds,
  loadThresholdsOf,
  removeLowerLimits,
} from './thresholds.ts'

/** A number for which the options set a threshold. Its metric has the thresholds that apply on this host. */
export interface LoadMeasurement {
  readonly kind: LoadThresholdKind
  readonly drift: ServiceDrift
  readonly server?: MeasurableServer
  readonly metric: Metric
}

/** A real server that is configured, or that the kernel has. */
export interface MeasurableServer {
  readonly name: string
  readonly address: string
  readonly found: TableServer | undefined
}

export function listAllServers({ expected, pairs, strays, sorry }: ServiceDrift): MeasurableServer[] {
  const configured = expected.servers.map(({ name, real }, at) => ({
    name,
    address: real.address,
    found: pairs[at]?.found,
  }))
  const others = [...strays, ...(sorry ? [sorry] : [])].map(found => ({
    name: nameOf(found),
    address: found.address,
    found,
  }))
  // A sorry server may share its entry with a real server.
  const byName = new Map<string, MeasurableServer>([...configured, ...others].map(each => [each.name, each]))
  if (expected.sorry) {
    const { name, real } = expected.sorry
    byName.getOrInsert(name, { name, address: real.address, found: undefined })
  }
  return [...byName.values()]
}

/**
 * Measures what the threshold options ask for: real servers that are up, and connections of virtual and real servers.
 * A lower threshold of connections only applies where clients should arrive: not on a standby, and not with weight 0.
 */
export function listLoadMeasurements(
  services: readonly ServiceDrift[],
  { source }: TableFacts,
  load: LoadFacts | undefined,
  options: DriftOptions,
): LoadMeasurement[] {
  const up = loadThresholdsOf('up', options)
  const ofService = loadThresholdsOf('connections', options)
  const ofServer = loadThresholdsOf('server-connections', options)
  const standby = load?.standby?.ok ? new Set(load.standby.value) : undefined
  const measure = (label: string, value: number | undefined, limits: Partial<LoadThresholds>): Metric => ({
    ...countMetric(label, value),
    ...limits,
  })
  return services.flatMap(drift => {
    const { service } = drift.expected
    const name: string = nameService(service)
    const isActive: boolean = standby?.has(formatService(service)) === false
    const count = (servers: readonly TableServer[]) =>
      source === 'save' ? undefined : countConnections(service, servers)
    const readings: LoadMeasurement[] = []
    if (up !== undefined) {
      // With ha_suspend, the health checks wait for the VIP, so the number means nothing yet.
      const isWaiting: boolean = drift.pairs.some(({ status }) => status === 'suspended')
      const metric = measure(`${name} real_servers_up`, countUp(drift), isWaiting ? {} : up)
      readings.push({ kind: 'up', drift, metric })
    }
    if (ofService !== undefined) {
      const limits: LoadThresholds = isActive ? ofService : removeLowerLimits(ofService)
      const metric = measure(`${name} connections`, count(drift.found?.servers ?? []), limits)
      readings.push({ kind: 'connections', drift, metric })
    }
    if (ofServer === undefined) return readings
    for (const server of listAllServers(drift)) {
      const { found } = server
      const limits: LoadThresholds = isActive && found?.weight ? ofServer : removeLowerLimits(ofServer)
      const metric = measure(`${name} ${server.name} connections`, count(found ? [found] : []), limits)
      readings.push({ kind: 'server-connections', drift, server, metric })
    }
    return readings
  })
}

/**
 * Counts the open connections or UDP flows. IPVS counts each UDP flow as inactive.
 * With TCP, the inactive connections are not open.
 */
function countConnections(service: ServiceId, servers: readonly TableServer[]): number {
  const kind = service.kind === 'address' && service.protocol === 'UDP' ? 'inactive' : 'active'
  return sumBy(servers, server => server[kind] ?? 0)
}
