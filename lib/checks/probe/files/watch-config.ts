import { sumOf } from '#core/lists.ts'
import type { ConfigFiles } from '#parsers/keepalived/sources.ts'
import { type Outcome, success } from '../outcome.ts'
import type { Probes } from '../probes.ts'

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
  const { watchConfigFiles } = await import('./config-files.ts')
  const { readConfigOf } = await import('#parsers/keepalived/read.ts')
  const { outcome, isCurrent } = watchConfigFiles(path, configId, deadline, reader, owner)
  if (!outcome.ok) return outcome
  const { main, includes } = outcome.value.sources
  const bytes = sumOf([main, ...includes.values()].flat(), ({ text }) => text.length)
  return success({ value: { ...outcome.value, read: readConfigOf(outcome.value) }, bytes, isCurrent })
}
