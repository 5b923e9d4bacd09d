import type { KeepalivedManager, KeepalivedSearchResult } from '@lvs/host/keepalived'
import type { SourceFile } from '@lvs/host/keepalived-conf'
import { findReloads, type LogLine, reloadOf } from '@lvs/host/log'
import { type Outcome, type Probes, success, valueIfOk } from '@lvs/host/probes'
import { keepalivedUnit, readLastReload, readUptime } from '@lvs/host/system'
import type { Deadline } from '@lvs/plugin'
import { findLoaded, findStartTime, listLoads } from './config-loaded.ts'

export interface LogChoice {
  readonly log?: string | undefined
  readonly 'no-log'?: boolean
}

/** A file, and the time of its last change in milliseconds since the epoch. */
interface ChangedFile {
  readonly path: string
  readonly modified: number
}

/** Whether the running keepalived has loaded its newest file. `stopped`: it does not run. */
export interface LastLoad {
  readonly loaded: 'yes' | 'no' | 'unknown' | 'stopped'
  /** Seconds since keepalived has loaded its earlier files. */
  readonly loadedAgo?: number
  readonly manager?: KeepalivedManager | undefined
  readonly refusedFor?: RefusedReload['reason']
}

/** Returns the configuration file that was changed last. */
export async function findNewest(
  files: readonly SourceFile[],
  probes: Probes,
): Promise<ChangedFile | undefined> {
  let newest: ChangedFile | undefined
  for (const path of new Set(files.filter(({ status }) => status === 'read').map(file => file.path))) {
    const about = await probes.describeFile(path)
    if (about.ok && about.value.modified > (newest?.modified ?? 0)) {
      newest = { path, modified: about.value.modified }
    }
  }
  return newest
}

/**
 * Finds out whether the running keepalived has loaded its newest file.
 * It reads the log only if this file is newer than the process.
 */
export async function findLoad(
  newest: ChangedFile | undefined,
  keepalived: Outcome<KeepalivedSearchResult>,
  manager: KeepalivedManager | undefined,
  options: LogChoice,
  probes: Probes,
  deadline: Deadline,
): Promise<LastLoad> {
  if (keepalived.ok && keepalived.value.running === undefined) return { loaded: 'stopped' }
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
  const { readLogOf } = await import('@lvs/host/log')
  const owner = { running: valueIfOk(keepalived)?.running, manager }
  // `manager` is undefined for a plain keepalived.service.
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
  /** `setting`: a reload cannot change one of the settings. `test`: the new file has failed the validation of keepalived. */
  readonly reason: 'setting' | 'test'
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
