import type { Deadline } from '../../probe/deadline.ts'
import { sharedRoutes } from '../../probe/host/local-addresses.ts'
import type { Probes } from '../../probe/probes.ts'
import { batchQuestions } from './batch-questions.ts'

/** Hundreds of services share the routes of the monitoring host. */
export function shareRoutes(probes: Probes, deadline: Deadline): Probes {
  const kept = new Map<string, { readonly until: number; readonly read: ReturnType<Probes['readFile']> }>()
  const readFile: Probes['readFile'] = (path, limit, piece) => {
    if (!sharedRoutes.files.includes(path)) return probes.readFile(path, limit, piece)
    const known = kept.get(path)
    if (known !== undefined && deadline.elapsed() < known.until) return known.read
    const read = probes.readFile(path, limit, piece)
    kept.set(path, { until: deadline.elapsed() + sharedRoutes.ms, read })
    return read
  }
  return { ...probes, readFile, command: batchQuestions(probes, deadline) }
}
