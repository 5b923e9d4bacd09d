/** Reads what HAProxy reports about its servers: in its statistics (management.txt, chapter 9), or in its log. */
import { shorten } from '../../core/text.ts'
import { admit, withheld } from '../foreign/door.ts'
import type { BackEnd } from './proxy.ts'

/** The state of one server. `hasAnswered`: it is down, although it answers the health check. */
export type Report = Omit<BackEnd, 'name' | 'address'> & {
  readonly address?: string | undefined
  readonly hasAnswered?: boolean
}

export interface HaproxyState {
  /** By the names of pool and server. */
  readonly pools: ReadonlyMap<string, { readonly servers: Map<string, Report>; queued?: number }>
  /** The limit of each frontend that has reached it. The empty name stands for the whole process. */
  readonly full: ReadonlyMap<string, number>
}

export const unresolved = 'its name has no address'
export const timedOut = 'the health check times out'

/** The CSV of `show stat` or of the stats page, perhaps after `show info`. undefined for any other text. */
export function parseStatistics(text: string): HaproxyState | undefined {
  const start: number = text.indexOf('# pxname,svname,')
  const [title = '', ...rows] = text.slice(start + 2).split('\n')
  const columns = new Map(title.split(',', 500).map((name, at) => [name, at]))
  // A complete answer ends with a line break.
  if (start < 0 || !columns.has('status') || rows.pop() !== '') return undefined
  const pools = new Map<string, { readonly servers: Map<string, Report>; queued?: number }>()
  const full = new Map<string, number>()
  const [open, most] = [/^CurrConns: (\d+)/m, /^Maxconn: (\d+)/m].map(key => Number(key.exec(text)?.[1]))
  if (most && open !== undefined && open >= most) full.set('', most)
  for (const row of rows) {
    const cells: string[] = splitRow(row)
    const read = (name: string): string => cells[columns.get(name) ?? -1] ?? ''
    const [pool, name, limit] = [read('pxname'), read('svname'), readNumber(read('slim'))]
    if (row === '' || read('type') === '3') continue
    if (read('status') === '') return undefined
    if (name === 'FRONTEND') {
      if (limit && Number(read('scur')) >= limit) full.set(pool, limit)
      continue
    }
    const own = pools.getOrInsertComputed(pool, () => ({ servers: new Map() }))
    own.queued = (own.queued ?? 0) + (readNumber(read('qcur')) ?? 0)
    if (name !== 'BACKEND') own.servers.set(name, readServer(read))
  }
  return { pools, full }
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

function readServer(read: (column: string) => string): Report {
  const [status, weight] = [read('status'), readNumber(read('weight'))]
  const numbers = {
    address: read('addr') || undefined,
    seconds: readNumber(read('lastchg')),
    weight,
    isBackup: read('bck') === '1' || undefined,
    connections: readNumber(read('scur')),
    limit: readNumber(read('slim')),
  }
  if (status === 'MAINT (resolution)') return { ...numbers, state: 'down', reason: unresolved }
  if (status.startsWith('MAINT')) return { ...numbers, state: 'maintenance' }
  if (/^(?:DRAIN|NOLB)/.test(status) || weight === 0) return { ...numbers, state: 'draining' }
  if (status === 'DOWN (agent)') return { ...numbers, state: 'down', reason: 'its agent check reports that' }
  if (status.startsWith('DOWN'))
    return { ...numbers, ...explainCheck(read('check_desc'), read('check_code'), read('last_chk')) }
  return { ...numbers, state: status.startsWith('UP') ? 'up' : 'unknown' }
}

/** The log and the statistics have the same words for the result of a health check. */
function explainCheck(result: string, code: string, info: string): Report {
  // It may quote the answer of the server, or what the health check sends.
  const words: string = info.replace(/ at (?:initial connection )?step .*/, '')
  const detail: string = admit(words) === withheld ? '' : admit(words)
  const down = (reason: string, hasAnswered = false): Report => ({ state: 'down', reason, hasAnswered })
  // Later versions write `ECONNREFUSED returned by OS (Connection refused)`.
  if (result === 'Layer4 connection problem')
    return down((/\(([^()]+)\)$/.exec(detail)?.[1] ?? detail).toLowerCase() || 'no connection')
  if (result === 'Layer4 timeout') return down('connection timed out')
  if (result.startsWith('Layer6')) return down('the TLS handshake fails')
  if (result === 'Layer7 timeout') return down(timedOut)
  // A database or a mail server explains its code. HTTP only has the name of the status.
  if (result === 'Layer7 wrong status' && Number(code) >= 100 && !/^(?:HTTP |[A-Za-z -]{0,31}$)/.test(words))
    return down(`the health check gets error ${Number(code)}${detail && `, ${detail}`}`, true)
  if (result === 'Layer7 wrong status' && Number(code) >= 100)
    return down(`the health check gets status ${Number(code)}`, true)
  if (/^Layer7 (?:wrong|invalid)/.test(result))
    return down(`the health check gets a wrong answer${detail && ` (${detail})`}`, true)
  // Its next checks must pass too.
  if (result.includes('passed')) return down('its health check has failed, but passes again')
  return down(
    result === ''
      ? 'its health check fails'
      : `its health check fails (${shorten(result, 40).toLowerCase()})`,
  )
}

/** A line about the new state of a server: `Server web/app1 is DOWN, reason: Layer4 timeout, …` */
export function parseStateLine(line: string): { pool: string; name: string; report: Report } | undefined {
  // Requests of clients are in the same log, so the words must begin the message.
  const [, pool, name, rest = ''] =
    /^(?:\[\w+\][ \d/]{0,20}\(\d+\) : )?(?:Backup )?Server ([\w.:-]+)\/([\w.:-]+) (.{0,500})/.exec(line) ?? []
  const report: Report | undefined = readChange(rest)
  return pool === undefined || name === undefined || report === undefined ? undefined : { pool, name, report }
}

function readChange(text: string): Report | undefined {
  if (/^(?:is going DOWN for|was DOWN and now enters) maintenance/.test(text))
    return /maintenance \((?:[^)]*DNS|No IP|entry removed)/.test(text)
      ? { state: 'down', reason: unresolved }
      : { state: 'maintenance' }
  if (/^(?:enters drain|remains in forced drain|is stopping|is UP\/DRAIN)/.test(text))
    return { state: 'draining' }
  if (/^(?:\('[^']*'\) )?is UP/.test(text)) return { state: 'up' }
  if (!text.startsWith('is DOWN')) return undefined
  const [result = '', code = '', info = ''] = [/reason: ([^,]+)/, /code: (\d+)/, /info: "([^"]*)"/].map(
    each => each.exec(text)?.[1],
  )
  return explainCheck(result, code, info)
}

/** Where the reason of a failed health check lies. Some reasons are the words of the kernel. */
export function locateFailure(reason: string): 'name' | 'port' | 'way' | 'program' {
  if (reason === unresolved) return 'name'
  if (reason === 'connection refused') return 'port'
  return /^(?!the health check).*(?:connection|route|reachable|permi)/.test(reason) ? 'way' : 'program'
}
