/** Reads the states of HAProxy's servers from its log, for a proxy whose statistics are not available. */

import { limits } from '@lvs/host/data'
import { advisePermissions } from '@lvs/host/files'
import { inspect } from '@lvs/host/findings'
import { readUnitLog, type UnitLine } from '@lvs/host/log'
import { type Failure, failure, noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type {
  ConfiguredBackend,
  ConfiguredPool,
  ProxyObservationRequest,
  RunningProxy,
} from '#proxy/proxy.ts'
import { applyStates, firstCheckSeconds } from './apply-states.ts'
import { logFiles } from './log.ts'
import { parseRequestLine } from './log-format.ts'
import { parseStateLine, type ServerState, type StateChange } from './state.ts'

/**
 * Reads the state of each server from the log, for a HAProxy without statistics.
 * A server begins as up, and HAProxy logs each change.
 * So only a log that reaches back to its start shows that a server without a line is in use.
 */
export async function readLoggedStates(
  { proxy, config, pools }: ProxyObservationRequest,
  refusal: Failure | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  if (!pools.some(({ servers }) => servers.length > 0)) return [...pools]
  const journal: UnitLine[] =
    proxy.unit === undefined ? [] : await readUnitLog(proxy.unit, true, probes, deadline)
  // In the foreground (-Ws, -db), HAProxy prints each change of a state, and the journal keeps that.
  const isPrinted: boolean = !config.isQuiet && proxy.words.some(word => word === '-Ws' || word === '-db')
  const { lines, isComplete } =
    journal.length > 0 && isPrinted
      ? selectSinceStart(journal, proxy)
      : { lines: await readLogFile(proxy, probes), isComplete: false }
  const now: number = deadline.today()
  const changes = new Map<string, ServerState>()
  for (const { text, time } of lines.toReversed()) {
    const change: StateChange | undefined = parseStateLine(text)
    const seconds = time && Math.max(0, Math.round((now - time) / 1000))
    if (change === undefined) continue
    // A server that has just come up counts as `changing`: in a switchover, the log does not show that the old leader fails.
    const isNew: boolean =
      change.state.status === 'up' && seconds !== undefined && seconds < firstCheckSeconds
    const key: string = `${change.pool}/${change.name}`
    // A drained server may stop. The result of a health check does not end its drain.
    if (changes.get(key)?.status === 'draining' && text.includes(' is DOWN, reason: Layer')) continue
    changes.set(key, {
      ...change.state,
      seconds,
      isFromLog: true,
      ...(isNew && { status: 'changing' }),
    })
  }
  const asked = new Set(lines.map(({ text }) => parseRequestLine(text)?.pool))
  const age: number = (now - proxy.loaded) / 1000
  const assumeState = ({ inUse, link: { checkSeconds } }: ConfiguredBackend): ServerState | undefined => {
    if (!isComplete || inUse === 'no') return undefined
    if (checkSeconds === undefined) return { status: 'no check' }
    return { status: age > firstCheckSeconds + checkSeconds ? 'up' : 'changing' }
  }
  const found = pools.map(pool => {
    const pairs = pool.servers.map(server => ({
      server,
      state: changes.get(`${pool.name}/${server.name}`) ?? assumeState(server),
    }))
    const applied: ConfiguredPool = applyStates(pool, pairs, age)
    // A log may lack the requests, and the time of a change. So it can only prove `true`.
    return {
      ...applied,
      hadServer: applied.hadServer || undefined,
      hadClient: asked.has(pool.name) || undefined,
    }
  })
  if (found.some(({ servers }) => servers.some(({ inUse }) => inUse === 'unknown'))) {
    const isClosed: boolean = proxy.unit !== undefined && journal.length === 0 && probes.helper === undefined
    const hint =
      refusal?.hint ??
      (isClosed ? advisePermissions() : [inspect('Give it a stats socket', 'lvs-checks docs back-ends')])
    const text: string = 'this user gets neither its statistics, nor its log since its start'
    noteGap('the health checks of HAProxy', failure('denied', text, hint), probes)
  }
  return found
}

interface LogLine {
  readonly text: string
  readonly time?: number
}

/**
 * Selects the journal lines since the worker started (`proxy.loaded`). `journal` has the newest first.
 * `isComplete`: the line of that start was found, and journald has dropped no lines (`isLoss`) since.
 */
function selectSinceStart(
  journal: readonly UnitLine[],
  proxy: RunningProxy,
): { readonly lines: readonly LogLine[]; readonly isComplete: boolean } {
  // HAProxy 1.8 may print no such line.
  const starts = journal.filter(({ text }) => /new worker/i.test(text))
  const isOnTime: boolean = starts.some(({ time }) => Math.abs(time - proxy.loaded) < 5_000)
  // After a step of the clock, only the process id shows the start.
  const start = starts[0]?.text.includes(`(${proxy.worker})`) ? starts[0] : undefined
  const loaded: number = isOnTime ? proxy.loaded : (start?.time ?? proxy.loaded)
  const since: number = Math.max(loaded - 100, journal.find(({ isLoss }) => isLoss)?.time ?? 0)
  // HAProxy resolves the names before it starts its worker.
  const previous: number = starts.find(({ time }) => time < loaded - 5_000)?.time ?? 0
  const isOwn = ({ text, time }: UnitLine): boolean =>
    time >= since || (time > previous && time > loaded - 60_000 && text.includes('could not resolve'))
  return { lines: journal.filter(isOwn), isComplete: since < loaded && (isOnTime || start !== undefined) }
}

/**
 * Reads the last lines of this worker from a syslog file, newest first.
 * A state needs no time, so any template of syslog will do.
 */
async function readLogFile({ worker }: RunningProxy, probes: Probes): Promise<LogLine[]> {
  for (const path of logFiles) {
    const end = await probes.readFileEnd(path, limits.proxyLog)
    // Without a log, the states stay unknown, and the agent connects to the servers itself.
    const lines = end.ok ? end.value.bytes.toString('latin1').split('\n') : []
    const own = lines.flatMap(line => line.split(` haproxy[${worker}]: `, 2)[1] ?? [])
    if (own.length > 0) return own.toReversed().map(text => ({ text }))
  }
  return []
}
