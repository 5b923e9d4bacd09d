/** Finds the state of each back end. The first source that shows it counts: the statistics, the log, a connection. */
import { fix, look } from '../../../../core/action.ts'
import { parseEndpoint } from '../../../../core/endpoint.ts'
import { limits } from '../../../../core/limits.ts'
import { isLoopbackAddress } from '../../../../parsers/host/socket.ts'
import { nameError, parseNginxErrors } from '../../../../parsers/proxy/errors.ts'
import {
  type HaproxyState,
  parseStateLine,
  parseStatistics,
  type Report,
  timedOut,
  unresolved,
} from '../../../../parsers/proxy/haproxy-state.ts'
import type { BackEnd, ConfiguredServer, Pool, ProxyConfig } from '../../../../parsers/proxy/proxy.ts'
import { type Deadline, withinSeconds } from '../../../../probe/deadline.ts'
import { advisePermissions } from '../../../../probe/files/grant-access.ts'
import { noteGap } from '../../../../probe/gaps.ts'
import type { RunningProxy } from '../../../../probe/host/proxy/running.ts'
import { readUnitLog } from '../../../../probe/host/unit-log.ts'
import { failure } from '../../../../probe/outcome.ts'
import { pause } from '../../../../probe/pause.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { OwnProgram } from '../facts.ts'

interface Request {
  readonly proxy: RunningProxy
  readonly config: ProxyConfig
  readonly pools: readonly Pool<ConfiguredServer>[]
  /** The proxy has not loaded these files. */
  readonly isEdited: boolean
}

interface Watched extends Pick<OwnProgram, 'error' | 'lacksStatistics'> {
  readonly pools: readonly Pool[]
  readonly full?: HaproxyState['full']
}

/** An older error says little about a request that fails now. */
export const recentMs: number = 120_000
/** Each busy proxy has a queue for a moment. */
const secondLookMs: number = 1_500
/** The kernel repeats a lost packet after one second. */
const connectSeconds: number = 2.5
/** A busy program may need a while to accept a connection. */
const reactSeconds: number = 5
/** So many errors of one upstream within a minute are no accident, if the others have none. */
const manyErrors: number = 3

export async function watchHaproxy(request: Request, probes: Probes, deadline: Deadline): Promise<Watched> {
  const first = await readStatistics(request.config, probes, deadline)
  if (first === undefined) {
    const pools = await readHaproxyLog(request, probes, deadline)
    return { pools: await connect({ ...request, pools }, probes, deadline), lacksStatistics: true }
  }
  const isBusy: boolean = first.full.size > 0 || first.pools.values().some(({ queued }) => queued)
  if (isBusy) await pause(secondLookMs, deadline)
  const last: HaproxyState = (isBusy ? await readStatistics(request.config, probes, deadline) : first) ?? {
    ...first,
    full: new Map(),
  }
  const pools = request.pools.flatMap(pool => {
    const seen = last.pools.get(pool.name)
    if (seen === undefined) return []
    const configured = new Map(pool.servers.map(each => [each.name, each]))
    const servers = [...seen.servers].flatMap(([name, report]) => {
      const own = configured.get(name)
      // A server-template keeps free slots.
      if (own === undefined && (report.reason === unresolved || report.state === 'maintenance')) return []
      return apply(own ?? { name, address: '', state: 'unknown' }, report, pool)
    })
    const queued = last === first || !first.pools.get(pool.name)?.queued ? 0 : seen.queued
    return { ...pool, servers, queued, isPartial: undefined }
  })
  const full = new Map([...last.full].filter(([name]) => first.full.has(name)))
  return { pools: await connect({ ...request, pools }, probes, deadline), full }
}

/** A page on a port comes last, because HAProxy logs each request for it. Another address may lead to the other director. */
async function readStatistics(
  { statistics }: ProxyConfig,
  probes: Probes,
  deadline: Deadline,
): Promise<HaproxyState | undefined> {
  const places = [
    ...statistics.filter(({ address }) => address.startsWith('/')),
    ...statistics.filter(({ address }) => isLoopbackAddress(parseEndpoint(address)?.host ?? '')),
  ]
  for (const place of places.slice(0, 4)) {
    const text = await probes.statistics(place, withinSeconds(1.5, deadline))
    const state = text.ok ? parseStatistics(text.value) : undefined
    if (state !== undefined) return state
  }
  return undefined
}

function apply(server: ConfiguredServer, { hasAnswered, ...report }: Report, pool: Pool): ConfiguredServer {
  const address: string = report.address && report.address !== 'unix' ? report.address : server.address
  const mayHaveOtherRole = hasAnswered || (server.isRedis && report.reason === timedOut)
  const state = mayHaveOtherRole && pool.choosesRole ? 'standby' : report.state
  return { ...server, ...report, address, state }
}

/** A server begins as up, and HAProxy logs each change. */
async function readHaproxyLog(
  { proxy, config, pools }: Request,
  probes: Probes,
  deadline: Deadline,
): Promise<Pool<ConfiguredServer>[]> {
  if (!pools.some(({ servers }) => servers.length > 0)) return [...pools]
  const { unit, words, worker } = proxy
  const all = unit === undefined ? [] : await readUnitLog(unit, true, probes, deadline)
  // The workers of 1.8 may print nothing.
  const starts = all.filter(({ text }) => /new worker/i.test(text))
  const isOnTime: boolean = starts.some(({ time }) => Math.abs(time - proxy.loaded) < 5_000)
  // After a step of the clock, only the process id shows the start.
  const start = starts[0]?.text.includes(`(${worker})`) ? starts[0] : undefined
  const loaded: number = isOnTime ? proxy.loaded : (start?.time ?? proxy.loaded)
  const since: number = Math.max(loaded - 100, all.find(({ isLoss }) => isLoss)?.time ?? 0)
  const isPrinted: boolean = !config.isQuiet && words.some(each => each === '-Ws' || each === '-db')
  const isComplete: boolean = isPrinted && since < loaded && (isOnTime || start !== undefined)
  const lines: readonly { readonly text: string; readonly time?: number }[] =
    all.length > 0 && isPrinted ? all.filter(({ time }) => time >= since) : await readLogFile(proxy, probes)
  const reports = new Map<string, Report>()
  for (const { text, time } of lines) {
    const change = parseStateLine(text)
    const seconds = time && Math.max(0, Math.round((deadline.today() - time) / 1000))
    if (change) reports.getOrInsert(`${change.pool}/${change.name}`, { ...change.report, seconds })
  }
  const found = pools.map(pool => ({
    ...pool,
    servers: pool.servers.map((server): ConfiguredServer => {
      const report = reports.get(`${pool.name}/${server.name}`)
      if (report !== undefined) return apply(server, report, pool)
      return isComplete && server.hasHealthCheck && server.state === 'unknown'
        ? { ...server, state: 'up' }
        : server
    }),
  }))
  if (found.some(({ servers }) => servers.some(each => each.hasHealthCheck && each.state === 'unknown'))) {
    const grant = look('Give the agent a stats page', 'lvs-checks docs back-ends')
    const hint = unit !== undefined && all.length === 0 ? advisePermissions() : [grant]
    const text: string = 'this user gets neither its statistics, nor its log since its start'
    noteGap('the health checks of HAProxy', failure('denied', text, hint), probes)
  }
  return found
}

/** The last lines of this worker, newest first. */
async function readLogFile({ worker }: RunningProxy, probes: Probes): Promise<{ readonly text: string }[]> {
  for (const name of ['haproxy.log', 'syslog', 'messages']) {
    const end = await probes.readFileEnd(`/var/log/${name}`, limits.proxyLog)
    const lines = end.ok ? end.value.bytes.toString('latin1').split('\n') : []
    const own = lines.flatMap(line => line.split(` haproxy[${worker}]: `, 2)[1] ?? [])
    if (own.length > 0) return own.toReversed().map(text => ({ text }))
  }
  return []
}

export async function watchNginx(request: Request, probes: Probes, deadline: Deadline): Promise<Watched> {
  const { errorLog = '' } = request.config
  const end = errorLog.startsWith('/') ? await probes.readFileEnd(errorLog, limits.proxyLog) : undefined
  const now: number = deadline.today()
  const text: string = end?.ok && end.value.modified > now - recentMs ? end.value.bytes.toString() : ''
  const errors = parseNginxErrors(text).filter(({ time }) => time > now - recentMs)
  const byServer = Map.groupBy(
    errors.filter(each => each.time > now - 60_000 && /while reading response header/.test(each.text)),
    ({ upstream }) => upstream,
  )
  const pools = (await connect(request, probes, deadline)).map(pool => {
    const hasHealthy: boolean = pool.servers.some(
      each => each.state === 'up' && !each.isBackup && !byServer.has(each.address),
    )
    const servers = pool.servers.map((server): BackEnd => {
      const own = byServer.get(server.address) ?? []
      if (server.state !== 'up' || own.length < manyErrors || !hasHealthy) return server
      const isLate: boolean = own.some(each => each.text.includes('timed out'))
      return { ...server, state: 'down', reason: `requests ${isLate ? 'time out' : 'get no valid answer'}` }
    })
    // nginx only tries the next server after its timeout, and soon tries this one again.
    const isSlow = ({ state, reason = '' }: BackEnd): boolean => state === 'down' && /time|hangs/.test(reason)
    return {
      ...pool,
      servers: servers.map(each => (isSlow(each) ? { ...each, isUnchecked: true as const } : each)),
    }
  })
  // Each client can cause errors about files, certificates and sizes.
  const last = errors.findLast(
    each => each.upstream !== undefined || /\[(?:alert|emerg)\]|\[crit\](?!.*SSL)/.test(each.text),
  )
  const error = last && {
    text: nameError(last.text),
    seconds: Math.max(0, Math.round((now - last.time) / 1000)),
  }
  return { pools, error }
}

/** Connects once to each server whose state is unknown, and ends that as a client does. */
async function connect(
  { proxy, pools, isEdited }: Request,
  probes: Probes,
  deadline: Deadline,
): Promise<Pool[]> {
  const asked = new Map<string, Promise<Partial<BackEnd>>>()
  const ask = async (server: ConfiguredServer): Promise<Partial<BackEnd>> => {
    // The log does not show that a server with another role has ended too.
    const isOpen: boolean =
      server.state === 'unknown' ||
      (server.state === 'standby' && (server.isRedis ?? server.connections === undefined))
    if (!isOpen || server.isUntestable) return {}
    if (isEdited || (asked.size >= limits.askedBackEnds && !asked.has(server.address))) {
      const problem = isEdited
        ? failure('malformed', `${proxy.program} has not loaded its present files`, [fix('Reload it')])
        : failure('malformed', `the check connects to at most ${limits.askedBackEnds} of them`)
      noteGap(`some back ends of ${proxy.program}`, problem, probes)
      return {}
    }
    const found = await asked.getOrInsertComputed(server.address, () => tryServer(server, probes, deadline))
    return server.state === 'standby' && found.state !== 'down' ? {} : found
  }
  const complete = async (server: ConfiguredServer): Promise<BackEnd> => {
    const {
      hasHealthCheck: _h,
      isUntestable: _u,
      isRedis: _r,
      isHttp: _w,
      usesTls: _t,
      proxyProtocol: _p,
      ...known
    } = server
    return { ...known, ...(await ask(server)) }
  }
  return Promise.all(
    pools.map(async pool => ({ ...pool, servers: await Promise.all(pool.servers.map(complete)) })),
  )
}

async function tryServer(
  { address, usesTls, proxyProtocol, isRedis, isHttp }: ConfiguredServer,
  probes: Probes,
  deadline: Deadline,
): Promise<Partial<BackEnd>> {
  const soon: Deadline = withinSeconds(isHttp ? reactSeconds : connectSeconds, deadline)
  const down = (reason: string): Partial<BackEnd> => ({ state: 'down', reason, seconds: undefined })
  if (address.startsWith('/')) {
    // HAProxy may look for it below its chroot.
    const reads = await probes.hasReader(address, soon)
    return !reads.ok ? {} : reads.value ? { state: 'up', seconds: undefined } : down('connection refused')
  }
  const { host, port } = parseEndpoint(address) ?? {}
  if (host === undefined || port === undefined) return {}
  const tls = usesTls && { serverName: host, verify: false }
  const exchange = isRedis && ({ protocol: 'redis' } as const)
  // The kernel completes the handshake for a program that hangs, too.
  const ask = { exchange, toEnd: isHttp, endsAtOnce: isHttp }
  const reply = await probes.tcp({ target: { host, port, tls, proxyProtocol, isHttp }, ...ask }, soon)
  if ((isRedis ?? isHttp) && !reply.ok && reply.kind === 'timeout' && reply.connection)
    return deadline.signal.aborted ? {} : down('its program hangs or is overloaded')
  if (reply.ok || reply.connection !== undefined) return { state: 'up', seconds: undefined }
  if (reply.kind === 'refused') return down('connection refused')
  if (reply.kind === 'unreachable') return down('no route to host')
  // If the whole check has run out of time, the back end may still work.
  return reply.kind === 'timeout' && !reply.cause && !deadline.signal.aborted
    ? down('connection timed out')
    : {}
}
