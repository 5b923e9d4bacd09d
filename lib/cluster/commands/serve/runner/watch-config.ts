import type { ConfigFiles } from '@lvs/host/keepalived-conf'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import { sumBy } from 'es-toolkit/math'

/** The content of files, with their size, and a test of whether they are unchanged. */
export interface Watched<T> {
  readonly value: T
  readonly bytes: number
  isCurrent(): boolean
}

/** Reads and parses keepalived.conf, for a process that keeps the result. The parser is only loaded by the first call. */
export async function watchConfig(
  ...[path, configId, deadline, reader, owner]: Parameters<Probes['configFiles']>
): Promise<Outcome<Watched<ConfigFiles>>> {
  const { watchConfigFiles } = await import('@lvs/host/keepalived-conf')
  const { readConfigOf } = await import('@lvs/host/keepalived-conf')
  const { outcome, isCurrent } = watchConfigFiles(path, configId, deadline, reader, owner)
  if (!outcome.ok) return outcome
  const { main, includes } = outcome.value.sources
  const bytes = sumBy([main, ...includes.values()].flat(), ({ text }) => text.length)
  return success({ value: { ...outcome.value, read: readConfigOf(outcome.value) }, bytes, isCurrent })
}
