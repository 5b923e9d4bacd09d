/** Tests with one connection whether a server is alive, if its proxy does not show that. */

import { parseEndpoint } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import { type Failure, failure, noteGap, type Probes } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { Defect } from '#pools/defect.ts'
import { isPaused } from '#pools/tree.ts'
import type { ConfiguredBackend, ConfiguredPool, ProxyObservationRequest } from './proxy.ts'
import { explainUnloaded } from './reload.ts'

/** The time limit for a connection. The kernel repeats a lost packet after one second. */
const connectSeconds: number = 2.5
/** The time limit for an HTTP server to react. A busy program may need a while to accept a connection. */
const reactSeconds: number = 5

/** undefined if the attempt proves nothing. */
type ConnectResult = Defect | 'answers' | undefined

/**
 * Connects once to each server whose `alive` is unknown, and returns the pools with the results.
 * It connects to none if the files have changed since the proxy loaded them (`isEdited`).
 */
export async function connectToUnknown(
  { proxy, pools, isEdited }: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  const asked = new Map<string, Promise<ConnectResult>>()
  const findObstacle = ({ address, link }: ConfiguredBackend): Failure | undefined => {
    if (link.isUntestable) return failure('missing', 'the check cannot connect to them in the same way')
    if (isEdited) return explainUnloaded(proxy)
    return asked.size >= limits.askedBackEnds && !asked.has(address)
      ? failure('malformed', `the check connects to at most ${limits.askedBackEnds} of them`)
      : undefined
  }
  const complete = async (server: ConfiguredBackend): Promise<ConfiguredBackend> => {
    if (server.alive !== 'unknown' || isPaused(server)) return server
    const obstacle: Failure | undefined = findObstacle(server)
    if (obstacle !== undefined) {
      noteGap(`some backends of ${proxy.name}`, obstacle, probes)
      return server
    }
    return addResult(
      server,
      await asked.getOrInsertComputed(server.address, () => tryServer(server, probes, deadline)),
    )
  }
  const completed: ConfiguredPool[] = await Promise.all(
    pools.map(async pool => ({ ...pool, servers: await Promise.all(pool.servers.map(complete)) })),
  )
  const refused = new Set<string>()
  for (const [address, tried] of asked) if (isRefusal(await tried)) refused.add(address)
  return shareRefusals(completed, refused)
}

function isRefusal(tried: ConnectResult): boolean {
  return tried !== 'answers' && tried?.kind === 'refused'
}

/**
 * Marks a server as dead in every pool if its address is in `refused`: it has refused a connection for any pool.
 * A health check at another port still passes after the program for the clients has died.
 */
function shareRefusals(pools: readonly ConfiguredPool[], refused: ReadonlySet<string>): ConfiguredPool[] {
  const isOverlooked = ({ address, alive, link }: ConfiguredBackend): boolean =>
    refused.has(address) && alive === 'yes' && link.isCheckedElsewhere === true
  const overlooked = new Set(
    pools.flatMap(({ servers }) => servers.filter(isOverlooked).map(({ address }) => address)),
  )
  const defect: Defect = { kind: 'unchecked port' }
  const correct = (server: ConfiguredBackend): ConfiguredBackend => {
    if (isOverlooked(server))
      return addResult({ ...server, isUnchecked: !server.link.triesOthers || undefined }, defect)
    return overlooked.has(server.address) && server.alive === 'no' ? { ...server, defect } : server
  }
  return pools.map(pool => ({ ...pool, servers: pool.servers.map(correct) }))
}

/** Applies a result to a server. A dead one stays in use if the proxy does not notice its death (`isUnchecked`). */
function addResult(server: ConfiguredBackend, tried: ConnectResult): ConfiguredBackend {
  if (tried === undefined) return server
  if (tried === 'answers') return { ...server, alive: 'yes' }
  const dead: ConfiguredBackend = { ...server, alive: 'no', defect: tried, seconds: undefined }
  const role = server.role === 'none' ? 'none' : 'unknown'
  return server.isUnchecked && server.inUse !== 'no'
    ? dead
    : { ...dead, inUse: 'no', whyUnused: 'failed', role }
}

async function tryServer(
  { address, ofName, link }: ConfiguredBackend,
  probes: Probes,
  deadline: Deadline,
): Promise<ConnectResult> {
  const { usesTls, proxyProtocol, isRedis, isHttp } = link
  const soon: Deadline = withinSeconds(isHttp ? reactSeconds : connectSeconds, deadline)
  if (address.startsWith('/')) {
    // A Unix socket that cannot be tested proves nothing: HAProxy may look for it below its chroot.
    const reads = await probes.hasReader(address, soon)
    if (!reads.ok && reads.kind === 'denied') noteGap('some backends', reads, probes)
    return !reads.ok ? undefined : reads.value ? 'answers' : { kind: 'refused' }
  }
  const { host, port } = parseEndpoint(address) ?? {}
  if (host === undefined || port === undefined) return undefined
  const tls = usesTls && { serverName: ofName ?? host, verify: false }
  const exchange = isRedis && ({ protocol: 'redis' } as const)
  // The kernel completes the handshake for a program that hangs, too. So Redis must answer, and an HTTP server must close
  // the connection after the check has closed its side.
  const ask = { exchange, toEnd: isHttp, endsAtOnce: isHttp }
  const reply = await probes.tcp({ target: { host, port, tls, proxyProtocol, isHttp }, ...ask }, soon)
  // If the whole check has run out of time, the server may still work.
  const isLate: boolean = !reply.ok && reply.kind === 'timeout' && !deadline.signal.aborted
  if ((isRedis ?? isHttp) && !reply.ok && reply.kind === 'timeout' && reply.connection)
    return isLate ? { kind: 'hangs' } : undefined
  if (reply.ok || reply.connection !== undefined) return 'answers'
  if (reply.kind === 'refused') return { kind: 'refused' }
  if (reply.kind === 'unreachable') return { kind: 'no connection', detail: 'no route to host' }
  return isLate && !reply.cause ? { kind: 'timeout' } : undefined
}
