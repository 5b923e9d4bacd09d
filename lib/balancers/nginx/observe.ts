/**
 * Finds the state of each server of nginx, which has no health checks.
 * A connection shows whether a server is alive, and the error log what clients have got.
 */

import { formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import { advisePermissions } from '@lvs/host/files'
import { findFrequentError, type LoggedError, maxErrors } from '@lvs/host/log'
import { noteGap, type Probes } from '@lvs/host/probes'
import { nameError } from '@lvs/host/secrets'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { isPaused, isUsable, splitAddress } from '#pools/tree.ts'
import { connectToUnknown } from '#proxy/connect.ts'
import { listDeclared } from '#proxy/declared.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  type ProxyObservation,
  type ProxyObservationRequest,
  recentMs,
} from '#proxy/proxy.ts'
import { addTraffic } from './logs/traffic.ts'

/** So many errors of one upstream within a minute are not an accident, if the others have none. */
const manyErrors: number = 3
const maxLogs: number = 5
/**
 * Matches an error about the response of a server. nginx quotes the words of a client.
 * It only quotes those of a server after "upstream sent".
 */
const ofAnswer: RegExp = /^[^"]*(?:upstream sent [^"]*".*)?while reading response header/
/** Matches the errors that the configuration or a permission causes (13 is EACCES). */
const ofConfiguration: RegExp =
  /^[^,"]*(?:no resolver defined|redirection cycle|"[^"]*" (?:failed|is forbidden) \(13: )/
/** Matches the warnings of PHP. They look like errors of its server, but the request may succeed. */
const ofApplication: RegExp = /^[^"]*FastCGI sent in stderr: /

/**
 * Returns the pools with the state and the traffic of each server, and the most frequent recent error.
 * With `isEdited`, the files have changed since nginx loaded them, so it contacts none of their servers.
 */
export async function observeNginx(
  request: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<ProxyObservation> {
  const all: NginxError[] = await readErrors(request.config.errorLogs ?? [], probes)
  const now: number = deadline.today()
  const recent: NginxError[] = all.filter(({ time }) => time > now - recentMs)
  const byServer = Map.groupBy(
    recent.filter(error => error.time > now - 60_000 && ofAnswer.test(error.text)),
    ({ upstream }) => upstream,
  )
  const tried = new Set(all.map(({ upstream }) => upstream))
  const resolved: Resolved = request.isEdited
    ? new Map()
    : await resolveServers(request.pools, probes, deadline)
  const addressInLog = ({ address }: ConfiguredBackend): string => resolved.get(address)?.[0] ?? address
  const split: ConfiguredPool[] = request.pools.map(pool => splitByAddress(pool, resolved))
  const pools = (await connectToUnknown({ ...request, pools: split }, probes, deadline)).map(
    (pool): ConfiguredPool => {
      // Errors only count against a server if another one has none.
      const hasHealthy: boolean = pool.servers.some(
        server => isUsable(server) && !server.isBackup && !byServer.has(addressInLog(server)),
      )
      const servers = pool.servers.map(server =>
        markSlow(hasHealthy ? addErrors(server, byServer.get(addressInLog(server)) ?? []) : server),
      )
      const hadClient: boolean =
        tried.has(pool.name) || servers.some(server => tried.has(addressInLog(server)))
      return { ...pool, servers, hadClient: hadClient || undefined }
    },
  )
  const error: LoggedError | undefined = findMainError(recent, { ...request, pools }, addressInLog, now)
  return { ...(await addTraffic({ ...request, pools }, addressInLog, all, probes, deadline)), error }
}

/** Returns the most frequent recent error, without secrets, and the pools whose servers have caused it. */
function findMainError(
  recent: readonly NginxError[],
  { pools, config }: ProxyObservationRequest,
  addressInLog: (server: ConfiguredBackend) => string,
  now: number,
): LoggedError | undefined {
  // Each client can cause errors about files, certificates and sizes.
  const errors: NginxError[] = recent.filter(
    error => error.upstream !== undefined || /\[(?:alert|emerg)\]|\[crit\](?!.*SSL)/.test(error.text),
  )
  // "no live upstreams" only follows from the errors before.
  const first: NginxError[] = errors.filter(({ text }) => !/^[^,]*no live upstreams/.test(text))
  const mistakes: NginxError[] = recent.filter(({ text }) => ofConfiguration.test(text))
  const chosen: NginxError[] = [first, errors].find(({ length }) => length > 0) ?? mistakes
  const newest: NginxError[] = chosen.slice(-maxErrors).toReversed()
  const declared = listDeclared(config)
  const error: LoggedError | undefined = findFrequentError(newest, now, declared)
  const upstreams = new Set(
    newest.flatMap(nginxError =>
      nameError(nginxError.text, declared) === error?.text ? nginxError.upstream : [],
    ),
  )
  const names: string[] = pools.flatMap(({ name, servers }) =>
    servers.some(server => upstreams.has(addressInLog(server))) ? name : [],
  )
  return error && names.length > 0 ? { ...error, pools: names.slice(0, maxErrors) } : error
}

/** Reads the errors in the error logs, oldest first. Of many logs, it reads the first one, and those that have changed last. */
export async function readErrors(paths: readonly string[], probes: Probes): Promise<NginxError[]> {
  const [main, ...others] = paths
  const chosen: string[] =
    others.length < maxLogs ? [...paths] : [main ?? '', ...(await selectNewest(others, probes))]
  const texts: string[] = await Promise.all(chosen.map(path => readErrorLog(path, probes)))
  return texts.flatMap(parseNginxErrors).toSorted((one, other) => one.time - other.time)
}

async function readErrorLog(path: string, probes: Probes): Promise<string> {
  const subject: string = 'the error log of nginx'
  const end = await probes.readFileEnd(path, limits.proxyLog)
  if (end.ok) return end.value.isOpenToAll ? '' : end.value.bytes.toString()
  if (end.kind === 'denied') {
    noteGap(subject, probes.helper ? end : { ...end, hint: advisePermissions() }, probes)
  } else if (end.kind !== 'missing') {
    // A healthy nginx may have no such file: the default path is a guess, and containers link it to /dev/stderr.
    const about = await probes.describeFile(path)
    if (about.ok && about.value.type === 'file') noteGap(subject, end, probes)
  }
  return ''
}

async function selectNewest(paths: readonly string[], probes: Probes): Promise<string[]> {
  const files = paths.slice(0, limits.proxyFiles).map(async path => {
    const about = await probes.describeFile(path)
    return { path, modified: about.ok ? about.value.modified : 0 }
  })
  return (await Promise.all(files))
    .toSorted((one, other) => other.modified - one.modified)
    .slice(0, maxLogs - 1)
    .map(({ path }) => path)
}

function addErrors(server: ConfiguredBackend, errors: readonly NginxError[]): ConfiguredBackend {
  if (server.alive !== 'yes' || errors.length < manyErrors) return server
  const kind = errors.some(({ text }) => text.includes('timed out')) ? 'late answers' : 'invalid answers'
  return { ...server, inUse: 'no', whyUnused: 'failed', alive: 'no', defect: { kind } }
}

/**
 * Marks a server that lets clients wait as `isUnchecked`, which means that it keeps getting clients although it has failed.
 * nginx only tries the next server after its timeout, and soon tries this one again.
 */
function markSlow(server: ConfiguredBackend): ConfiguredBackend {
  const kind = server.defect?.kind
  const isSlow: boolean = kind === 'timeout' || kind === 'hangs' || kind === 'late answers'
  // With max_fails=0, nginx keeps trying an unreachable host, and each attempt waits up to 3 s for ARP.
  const isAwaited = kind === 'no connection' && server.link.isNeverSuspended
  return isSlow || isAwaited ? { ...server, isUnchecked: true } : server
}

/** A line of the error log of nginx. */
export interface NginxError {
  /** Milliseconds since the epoch. nginx writes the local time. */
  readonly time: number
  readonly text: string
  /** The address of the server: `192.0.2.21:80`. */
  readonly upstream: string | undefined
}

export function parseNginxErrors(text: string): NginxError[] {
  return text.split('\n').flatMap(whole => {
    const line: string = whole.slice(0, 4_000)
    const [, day, clock] = /^([\d/]{10}) ([\d:]{8}) \[(?:error|crit|alert|emerg)\]/.exec(line) ?? []
    const time: number = Date.parse(`${day?.replaceAll('/', '-')}T${clock}`)
    if (Number.isNaN(time) || ofApplication.test(line)) return []
    // A client chooses the words of its request, which come before.
    const upstream = [...line.matchAll(/, upstream: "(?:\w+:\/\/)?([^/"]+)/g)].at(-1)?.[1]
    return { time, text: line, upstream }
  })
}

/** The time limit for resolving the names of servers. */
const resolveSeconds: number = 2
const maxAddresses: number = 16

/** The addresses with their port, by the name with its port. */
type Resolved = ReadonlyMap<string, readonly string[]>

/**
 * Resolves the names of servers, because nginx makes a server of each address of a name, and its error log only has the
 * addresses. Only IPv4 counts, because an IPv6 address beside it usually belongs to the same server.
 */
async function resolveServers(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<Resolved> {
  const written = new Set(
    pools.flatMap(({ servers }) => servers.flatMap(server => (isPaused(server) ? [] : server.address))),
  )
  const named = [...written].flatMap(address => {
    const { host, port } = splitAddress(address)
    return host === undefined || port === undefined || parseAddress(host) !== undefined
      ? []
      : { address, host, port }
  })
  if (named.length === 0) return new Map()
  const soon: Deadline = withinSeconds(resolveSeconds, deadline)
  const entries = named.slice(0, limits.askedBackEnds).map(async ({ address, host, port }) => {
    const found = await probes.resolve(host, 4, soon)
    const all: string[] = found.ok ? uniq(found.value).toSorted().slice(0, maxAddresses) : []
    return [address, all.map(each => formatEndpoint(each, port))] as const
  })
  return new Map(await Promise.all(entries))
}

/** Replaces a server whose name has several addresses by one server for each. A name with one address keeps its name. */
function splitByAddress(pool: ConfiguredPool, resolved: Resolved): ConfiguredPool {
  const split = (server: ConfiguredBackend): ConfiguredBackend[] => {
    const all: readonly string[] = resolved.get(server.address) ?? []
    const ofName: string | undefined = splitAddress(server.address).host
    return all.length < 2 ? [server] : all.map(address => ({ ...server, name: address, address, ofName }))
  }
  return { ...pool, servers: pool.servers.flatMap(split) }
}
