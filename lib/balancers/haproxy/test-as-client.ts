/** Finds out whether a server that fails its health check would serve a client, and in what the two requests differ. */

import { isDeepStrictEqual } from 'node:util'
import { parseEndpoint } from '@lvs/host/addresses'
import type { Probes } from '@lvs/host/probes'
import { redactForeignUrl } from '@lvs/host/secrets'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import type { HealthCheckContrast } from '#pools/defect.ts'
import type {
  ConfiguredBackend,
  ConfiguredPool,
  ProxyObservationRequest,
  ProxyTestRequest,
} from '#proxy/proxy.ts'

const maxPools: number = 3
const maxSeconds: number = 2

/**
 * Sends test requests to one failed server of each pool, and sets its `contrast`. The others have the same health check.
 * It sends none if the files have changed since HAProxy loaded them (`isEdited`).
 */
export function testAsClient(
  { pools, entrances = [], isEdited }: ProxyObservationRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<ConfiguredPool[]> {
  let left: number = isEdited ? 0 : maxPools
  const complete = async (pool: ConfiguredPool): Promise<ConfiguredPool> => {
    // A pool that asks for a database role is skipped: a follower would answer the request, but fails the check rightly.
    const server = pool.needs === 'any' ? pool.servers.find(mayBeMisjudged) : undefined
    if (server?.link.check === undefined || left-- <= 0) return pool
    const website: string | undefined = entrances
      .flatMap(({ websites }) => websites)
      .flatMap(({ names, routes }) => (routes.some(route => route.pool === pool.name) ? names : []))
      .find(name => !name.includes('*'))
    const contrast = await findContrast(
      server,
      server.link.check,
      website,
      probes,
      withinSeconds(maxSeconds, deadline),
    )
    return {
      ...pool,
      servers: pool.servers.map(backend => (backend === server ? { ...backend, contrast } : backend)),
    }
  }
  return Promise.all(pools.map(complete))
}

/**
 * True if the failed health check may be wrong about the server.
 * Most 5xx do not count: with them, a server reports a fault that its other pages may not show.
 */
function mayBeMisjudged({ defect, link }: ConfiguredBackend): boolean {
  if (defect === undefined || link.isUntestable) return false
  const { kind, code = 0 } = defect
  // The health check uses another port than the clients.
  if (link.isCheckedElsewhere) return kind === 'refused' || kind === 'timeout'
  return kind === 'status' && (code < 500 || code === 501 || code === 505)
}

/**
 * Finds how the health check differs from a request that works.
 * Sends at most two requests, because the server may be in trouble already.
 */
async function findContrast(
  { address, defect, link }: ConfiguredBackend,
  check: ProxyTestRequest,
  website: string | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<HealthCheckContrast | undefined> {
  const { host, port } = parseEndpoint(address) ?? {}
  if (host === undefined || port === undefined) return undefined
  const tls = link.usesTls && { serverName: host, verify: false }
  const target = { host, port, tls, proxyProtocol: link.proxyProtocol, isHttp: true } as const
  const ask = async ({ host: name, ...request }: ProxyTestRequest): Promise<number> => {
    const headers = name === undefined ? [] : [['Host', name] as const]
    const reply = await probes.http({ ...request, target, headers, readBody: false, maxBody: 0 }, deadline)
    return reply.ok ? reply.value.status : 0
  }
  const code: number = defect?.code ?? 0
  // The health check has failed with a 2xx, so it expects another status.
  if (isGood(code)) return { of: 'status', check: '', client: '', status: code }
  const client: ProxyTestRequest = { ...check, method: 'GET', version: '1.1', host: website ?? address }
  const status: number = await ask(client)
  if (link.isCheckedElsewhere)
    return isGood(status) ? { of: 'port', check: `${check.port}`, client: `${port}`, status } : undefined
  if (isGood(status)) {
    // The server may have just recovered, or it may dislike something else about HAProxy.
    if (isDeepStrictEqual(client, check) || (await ask(check)) !== code) return undefined
    return { of: 'request', ...describeBoth(check, client), status }
  }
  if (status !== code || check.path === '/') return undefined
  const ofStart: number = await ask({ ...client, path: '/' })
  return isGood(ofStart)
    ? { of: 'path', ...describeBoth(check, { ...check, method: 'GET', path: '/' }), status: ofStart }
    : undefined
}

function isGood(status: number): boolean {
  return status >= 200 && status < 300
}

function describeBoth(
  check: ProxyTestRequest,
  client: ProxyTestRequest,
): Pick<HealthCheckContrast, 'check' | 'client'> {
  return { check: describeDifference(check, client), client: describeDifference(client, check) }
}

/** Describes a request by what differs from the other one: `GET /health without Host`. */
function describeDifference(
  { method, path, version, host }: ProxyTestRequest,
  other: ProxyTestRequest,
): string {
  const words: string[] = [method, redactForeignUrl(path).slice(0, 60)]
  if (version !== other.version) words.push(`HTTP/${version}`)
  if (host !== other.host) words.push(host === undefined ? 'without Host' : `with Host ${host.slice(0, 100)}`)
  return words.join(' ')
}
