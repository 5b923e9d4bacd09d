import type { Readiness } from '../../checks/lvs-realserver/on-director/readiness.ts'
import { formats } from '../../parsers/host/formats.ts'
import { parseEstablished } from '../../parsers/host/parse-sockets.ts'
import { readKernelFile } from '../../probe/host/sources.ts'
import type { Probes } from '../../probe/probes.ts'
import type { LocalService } from '../wire/answer.ts'

/** About 100,000 connections. */
const limit = 16 * 1024 * 1024

/** Adds the connections that break if the VIP leaves this director. A container or a forwarded port hides them. */
export async function addConnections(
  services: readonly Readiness[],
  probes: Probes,
): Promise<LocalService[]> {
  const isVisible = ({ key, isHeld, socket }: Readiness) =>
    isHeld && key.startsWith('TCP ') && (socket === 'open' || socket === 'VIP only')
  if (!services.some(isVisible)) return [...services]
  const files = await Promise.all(
    ['tcp', 'tcp6'].map(name => readKernelFile(`/proc/net/${name}`, limit, formats.sockets, probes)),
  )
  if (files.some(each => !each.ok && each.kind !== 'missing') || !files[0]?.ok) return [...services]
  const counts = parseEstablished(files.map(each => (each.ok ? each.value : '')).join(''))
  return services.map(each => (isVisible(each) ? { ...each, connections: counts.get(each.key) ?? 0 } : each))
}
