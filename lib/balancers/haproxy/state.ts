/** Reads what HAProxy reports about its servers: in its statistics (management.txt, chapter 9), or in its log. */

import { redactText, withheld } from '@lvs/host/secrets'
import { shorten } from '@lvs/plugin/text'
import type { Defect } from '#pools/defect.ts'
import type { Server } from '#pools/tree.ts'
import type { ConnectionUsage } from '#proxy/proxy.ts'
import { countPool, type PoolCounts, type StatisticsRow } from './counts.ts'

/** What HAProxy reports about one server. */
export interface ServerState
  extends Pick<Server, 'defect' | 'seconds' | 'weight' | 'isBackup' | 'connections' | 'limit'> {
  /** `changing`: it is up, but its last health check has failed, or its first one has not ended. */
  readonly status: 'up' | 'changing' | 'no check' | 'down' | 'maintenance' | 'draining' | 'weight 0'
  readonly address?: string | undefined
  /** True if the counters show that the server has been up. */
  readonly wasUp?: boolean
  /** True if the state is from the log, which only has the reason of the last change. */
  readonly isFromLog?: true
}

interface PoolState {
  readonly servers: Map<string, ServerState>
  queued?: number
  hadClient?: boolean
  counts?: PoolCounts
}

export interface HaproxyState {
  readonly pools: ReadonlyMap<string, PoolState>
  /** The use of the connection limits of the process, and of each frontend. */
  readonly usage: readonly ConnectionUsage[]
  /** The process id. The stats page does not show it. */
  readonly pid: number | undefined
}

/**
 * Parses the CSV of `show stat` or of the stats page, perhaps after `show info` and `show servers state`.
 * Returns undefined for any other text.
 */
export function parseStatistics(text: string): HaproxyState | undefined {
  const start: number = text.indexOf('# pxname,svname,')
  const [title = '', ...rows] = text.slice(start + 2).split('\n')
  const columns = new Map(title.split(',', 500).map((name, at) => [name, at]))
  // A complete answer ends with a line break.
  if (start < 0 || !columns.has('status') || rows.pop() !== '') return undefined
  const pools = new Map<string, PoolState>()
  const usage: ConnectionUsage[] = []
  const drained: ReadonlySet<string> = findDrained(text.slice(0, start))
  const serverRows = new Map<string, Map<string, StatisticsRow>>()
  const open = Number(/^CurrConns: (\d+)/m.exec(text)?.[1])
  const max = Number(/^Maxconn: (\d+)/m.exec(text)?.[1])
  if (max && open >= 0) usage.push({ scope: 'process', name: '', used: open, limit: max })
  for (const row of rows) {
    const cells: string[] = splitRow(row)
    const read = (name: string): string => cells[columns.get(name) ?? -1] ?? ''
    const pool: string = read('pxname')
    const name: string = read('svname')
    const limit: number | undefined = readNumber(read('slim'))
    // Type 3 is a listening socket.
    if (row === '' || read('type') === '3') continue
    if (read('status') === '') return undefined
    if (name === 'FRONTEND') {
      if (limit) usage.push({ scope: 'frontend', name: pool, used: readNumber(read('scur')) ?? 0, limit })
      continue
    }
    const own = pools.getOrInsertComputed(pool, () => ({ servers: new Map() }))
    own.queued = (own.queued ?? 0) + (readNumber(read('qcur')) ?? 0)
    const servers = serverRows.getOrInsertComputed(pool, () => new Map())
    // The row of a backend follows those of its servers.
    if (name === 'BACKEND') {
      own.hadClient = Number(read('stot')) > 0
      own.counts ??= countPool(read, servers)
    } else {
      own.servers.set(name, readServer(read, drained.has(`${pool}/${name}`)))
      servers.set(name, read)
    }
  }
  return { pools, usage, pid: readNumber(/^Pid: (\d+)/m.exec(text)?.[1] ?? '') }
}

/** The bits of srv_admin_state which mean that the server, or the one that it tracks, was set to drain. */
const drainBits: number = 0x08 | 0x10

/** Finds the drained servers in `show servers state`. The CSV shows only DOWN for a drained server that has stopped. */
function findDrained(states: string): Set<string> {
  const rows = states.matchAll(/^\d{1,10} (\S{1,200}) \d{1,10} (\S{1,200}) \S{1,200} \d (\d{1,4}) /gm)
  return new Set(
    rows.flatMap(([, pool, name, bits]) => (Number(bits) & drainBits ? [`${pool}/${name}`] : [])),
  )
}

function splitRow(row: string): string[] {
  if (!row.includes('"')) return row.split(',', 500)
  return [...row.slice(0, 10_000).matchAll(/(?:"((?:[^"]|"")*)"|([^,]*)),/g)].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain,
  )
}

function readNumber(text: string): number | undefined {
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined
}

function readServer(read: StatisticsRow, isDrained: boolean): ServerState {
  const status: string = read('status')
  const numbers = {
    address: read('addr') || undefined,
    seconds: readNumber(read('lastchg')),
    weight: readNumber(read('weight')),
    isBackup: read('bck') === '1' || undefined,
    connections: readNumber(read('scur')),
    limit: readNumber(read('slim')),
    // A server begins as up, and its first failed check sets it down. So only a second failure proves that it was really up.
    wasUp: Number(read('chkfail')) > 1 || Number(read('chkdown')) > 1,
  }
  if (status === 'MAINT (resolution)') return { ...numbers, status: 'down', defect: { kind: 'unresolved' } }
  if (status.startsWith('MAINT')) return { ...numbers, status: 'maintenance' }
  if (/^(?:DRAIN|NOLB)/.test(status) || ((numbers.weight === 0 || isDrained) && status.startsWith('DOWN')))
    return { ...numbers, status: 'draining' }
  if (numbers.weight === 0) return { ...numbers, status: 'weight 0' }
  if (status === 'DOWN (agent)') return { ...numbers, status: 'down', defect: { kind: 'agent check' } }
  if (status.startsWith('DOWN'))
    return {
      ...numbers,
      status: 'down',
      defect: explainCheck(read('check_desc'), read('check_code'), read('last_chk')),
    }
  if (!status.startsWith('UP')) return { ...numbers, status: 'no check' }
  return { ...numbers, status: status === 'UP' ? 'up' : 'changing' }
}

/** Converts the result of a failed health check to a defect. The log and the statistics have the same words for it. */
function explainCheck(result: string, written: string, info: string): Defect {
  // It may quote the answer of the server, or what the health check sends.
  const words: string = info.replace(/ at (?:initial connection )?step .*/, '')
  const detail: string | undefined = (redactText(words) !== withheld && redactText(words)) || undefined
  const code = Number(written)
  if (result === 'Layer4 connection problem') {
    // Later versions write `ECONNREFUSED returned by OS (Connection refused)`.
    const error: string | undefined = (/\(([^()]+)\)$/.exec(detail ?? '')?.[1] ?? detail)?.toLowerCase()
    return error === 'connection refused' ? { kind: 'refused' } : { kind: 'no connection', detail: error }
  }
  if (result === 'Layer4 timeout') return { kind: 'timeout' }
  if (result.startsWith('Layer6')) return { kind: 'tls' }
  if (result === 'Layer7 timeout') return { kind: 'check timeout' }
  // A database or a mail server explains its code. HTTP only has the name of the status.
  if (result === 'Layer7 wrong status' && code >= 100)
    return /^(?:HTTP |[A-Za-z -]{0,31}$)/.test(words)
      ? { kind: 'status', code }
      : { kind: 'error', code, detail }
  if (/^Layer7 (?:wrong|invalid)/.test(result)) return { kind: 'wrong answer', detail }
  // Its next checks must pass too.
  if (result.includes('passed')) return { kind: 'recovering' }
  return { kind: 'check fails', detail: shorten(result, 40).toLowerCase() || undefined }
}

export interface StateChange {
  readonly pool: string
  readonly name: string
  readonly state: ServerState
}

/** Parses a log line about the new state of a server: `Server web/app1 is DOWN, reason: Layer4 timeout, …` */
export function parseStateLine(line: string): StateChange | undefined {
  // Requests of clients are in the same log, so the words must begin the message.
  const message: string = line.slice(0, 1_000).replace(/^\[\w+\][ \d/]{0,20}\(\d+\) : /, '')
  const [, pool, name, rest = ''] =
    /^(?:Backup )?Server ([\w.:-]+)\/([\w.:-]+) (.{0,500})/.exec(message) ??
    /^(?:config : )?(?:parsing )?\[[^\]]+\] : 'server ([\w.:-]+)\/([\w.:-]+)' : (could not resolve .*disabling server)/.exec(
      message,
    ) ??
    []
  const state: ServerState | undefined = readChange(rest)
  return pool === undefined || name === undefined || state === undefined ? undefined : { pool, name, state }
}

function readChange(text: string): ServerState | undefined {
  const unresolved: ServerState = { status: 'down', defect: { kind: 'unresolved' } }
  if (text.startsWith('could not resolve')) return unresolved
  if (/^(?:is going DOWN for|was DOWN and now enters) maintenance/.test(text))
    return /maintenance \((?:[^)]*DNS|No IP|entry removed)/.test(text)
      ? unresolved
      : { status: 'maintenance' }
  if (/^(?:enters drain|remains in forced drain|is stopping|is UP\/DRAIN)/.test(text))
    return { status: 'draining' }
  if (/^(?:\('[^']*'\) )?is UP/.test(text)) return { status: 'up', wasUp: true }
  if (!text.startsWith('is DOWN')) return undefined
  const find = (pattern: RegExp): string => pattern.exec(text)?.[1] ?? ''
  return {
    status: 'down',
    defect: explainCheck(find(/reason: ([^,]+)/), find(/code: (\d+)/), find(/info: "([^"]*)"/)),
  }
}
