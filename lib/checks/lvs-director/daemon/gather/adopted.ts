import type { ServiceId } from '@lvs/host/addresses'
import { readJiffiesRate, readProcTable } from '@lvs/host/ipvs'
import type { ReadConfig } from '@lvs/host/keepalived-conf'
import { entryExists, type LogLine } from '@lvs/host/log'
import type { Probes } from '@lvs/host/probes'
import { compare, countUp, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableLocation } from './namespace.ts'

/** The mistakes with which keepalived itself adds an entry twice. */
const duplicates = ['duplicate-virtual-server', 'collapsed-real-server']

/**
 * Selects the log lines about existing IPVS entries that are harmless, because the virtual server is as configured.
 * keepalived logs them whenever the table has outlived it: after a kill, with --dont-release-ipvs, or after
 * `ipvsadm --restore`. If the check cannot compare the table with the configuration, it selects none.
 */
export async function selectAdopted(
  lines: readonly LogLine[],
  { model, diagnostics }: ReadConfig,
  place: TableLocation,
  probes: Probes,
): Promise<readonly LogLine[]> {
  if (place === 'unseen' || diagnostics.some(({ rule }) => duplicates.includes(rule))) return []
  const [found, hz] = await Promise.all([readProcTable(place, probes), readJiffiesRate(probes)])
  if (!found.ok || found.value === 'no-module') return []
  const { source, services } = found.value.table
  const drift = compare(model, { source, services: [...services.values()], hz })
  const inconsistent = new Set(drift.inconsistentTimeouts)
  const asConfigured = drift.services.filter(
    service => isAsConfigured(service) && !inconsistent.has(service.expected.service),
  )
  const names = new Set(asConfigured.map(({ expected }) => formatLoggedService(expected.service)))
  // `excess`: the configuration has more virtual servers than were compared.
  const areAllAsConfigured = asConfigured.length === drift.services.length && !drift.excess
  return lines.filter(({ text }) => {
    const name = entryExists.exec(text)?.[1]
    return name === undefined ? areAllAsConfigured : names.has(name)
  })
}

/**
 * True if a virtual server in the table is as keepalived would set it up. A real server may be missing, because a failed health
 * check removes it. But a real server that differs or is not configured (`strays`), or a sorry server in use beside working real
 * servers, may be left from an earlier run.
 */
function isAsConfigured(service: ServiceDrift): boolean {
  const { found, differences, strays, sorry, pairs } = service
  if (found === undefined || differences.length > 0 || strays.length > 0) return false
  if ((sorry?.weight ?? 0) > 0 && countUp(service) > 0) return false
  return pairs.every(pair => pair.found === undefined || pair.differences.length === 0)
}

/** Formats a virtual server as keepalived logs it: `192.0.2.10:tcp:80`, `Fwm 2 inet6`. */
function formatLoggedService(service: ServiceId): string {
  if (service.kind === 'fwmark') return `Fwm ${service.mark}${service.family === 6 ? ' inet6' : ''}`
  return `${service.address}:${service.protocol.toLowerCase()}:${service.port}`
}
