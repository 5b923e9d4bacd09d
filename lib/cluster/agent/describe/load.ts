import { keepalivedUnit } from '@lvs/checks/core'
import { findLoaded, findNewest, findStartTime, listLoads } from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { type ConfigFiles, filesOf, findReloads, type LogLine, reloadOf } from '@lvs/checks/parsers'
import {
  type KeepalivedManager,
  type KeepalivedSearchResult,
  type Outcome,
  type Probes,
  readLastReload,
  readLogOf,
  readUptime,
  success,
  valueIfOk,
} from '@lvs/checks/probe'
import type { Deadline } from '@lvs/plugin'
import type { Description } from '#wire/description/description.ts'

/**
 * Finds out whether the running keepalived has loaded its present files.
 * It reads the log only if a file is newer than the process.
 */
export async function findLoad(
  { sources }: ConfigFiles,
  keepalived: Outcome<KeepalivedSearchResult>,
  manager: KeepalivedManager | undefined,
  options: Pick<DirectorOptions, 'log' | 'no-log'>,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<Description, 'loaded' | 'loadedAgo' | 'manager' | 'refusedFor'>> {
  if (keepalived.ok && keepalived.value.running === undefined) return { loaded: 'stopped' }
  const newest = await findNewest(
    filesOf(sources).map(({ path }) => path),
    probes,
  )
  const known = {
    keepalived,
    manager,
    expected: success({ newest }),
    uptime: await readUptime(probes),
    now: deadline.today(),
  }
  const since = findStartTime(known)
  if (since === undefined) return { loaded: 'unknown' }
  if (findLoaded(known, 0) === 'yes') return { loaded: 'yes' }
  const owner = { running: valueIfOk(keepalived)?.running, manager }
  const unit = manager === undefined ? keepalivedUnit : manager.unit
  const [log, reloaded] = await Promise.all([
    options['no-log']
      ? undefined
      : readLogOf(owner, { since, kernel: false, file: options.log }, probes, deadline),
    unit === undefined ? undefined : readLastReload(unit, probes, deadline),
  ])
  const facts = {
    ...known,
    reloaded,
    log: log?.ok ? success({ ...log.value, reloads: findReloads(log.value.lines) }) : log,
  }
  const refusal = log?.ok ? findRefusal(log.value.lines, newest?.modified ?? 0) : undefined
  if (refusal !== undefined) {
    const loadedAgo = (facts.now - Math.max(since, refusal.lastLoad)) / 1000
    return { loaded: 'no', manager, loadedAgo, refusedFor: refusal.reason }
  }
  const loaded = findLoaded(facts, 0)
  if (loaded !== 'no') return { loaded: loaded === 'yes' ? loaded : 'unknown' }
  return { loaded, manager, loadedAgo: (facts.now - Math.max(...listLoads(facts))) / 1000 }
}

interface RefusedReload {
  readonly reason: NonNullable<Description['refusedFor']>
  /** When keepalived last accepted a configuration, in milliseconds since the epoch. 0 if the log does not show it. */
  readonly lastLoad: number
}

/** A time in the log is exact to a second. */
const tolerance = 2_000

/**
 * Finds out whether keepalived has refused its last reload.
 * It logs `Reloading ...` before it finds a setting that it cannot change.
 * @param modified the time of the newest file: an earlier refusal was about other files
 */
export function findRefusal(lines: readonly LogLine[], modified: number): RefusedReload | undefined {
  const loads: number[] = []
  let last: { readonly reason: RefusedReload['reason']; readonly time: number } | undefined
  let isReloading = false
  for (const line of lines) {
    const { source, text, time = 0 } = line
    const kind = reloadOf(line)
    if (kind === 'start' || kind === 'reload') {
      loads.push(time)
      last = undefined
      isReloading = kind === 'reload'
    } else if (source === 'keepalived' && /^Cannot change .{1,60} at a reload/.test(text)) {
      if (isReloading) loads.pop()
      isReloading = false
      last = { reason: 'setting', time }
    } else if (source === 'keepalived' && text.startsWith('New config failed validation')) {
      last = { reason: 'test', time }
    }
  }
  if (last === undefined || last.time + tolerance < modified) return undefined
  return { reason: last.reason, lastLoad: loads.at(-1) ?? 0 }
}
