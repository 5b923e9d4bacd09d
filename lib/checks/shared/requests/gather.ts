import { type Endpoint, formatEndpoint, isLoopbackAddress } from '@lvs/host/addresses'
import type { FirstHop } from '@lvs/host/network'
import { type Failure, type Probes, waitAtMost } from '@lvs/host/probes'
import { resolve, type Target } from '@lvs/host/requests'
import { chosenFamily, type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { failedToConnect, type ServiceAttempt, type ServiceFacts, type ServiceTarget } from './facts.ts'
import type { ServiceOptions } from './options.ts'
import { listRealServers } from './real-servers/gather.ts'
import type { HandshakeSettings } from './tls/handshakes.ts'
import { findOwnVip } from './vip/gather.ts'

/** Sends one test request. `total` is the number of all connections, which share the memory. */
export type SendTestRequest<Attempt> = (target: Target, deadline: Deadline, total: number) => Promise<Attempt>

/** Requests to real servers wait while this many connections are open. */
export const maxAtOnce = 100
/** This many real servers never wait, however many connections go through the VIP. */
const minDirect = 8

/**
 * The number of extra connections that only read the certificate.
 * Together with the first connection, they reach each of up to four real servers.
 */
const sampledCertificates = 3
/** Milliseconds that further handshakes wait for the requests, whose response times their CPU time would increase. */
const headStart = 500

/**
 * Sends as many test requests through the VIP as --connections says, and one to each real server directly, at the same time.
 * `readCertificate` makes a TLS connection without a request. `handshake` is only given if the call uses TLS.
 */
export async function probeService<Attempt extends ServiceAttempt>(
  options: ServiceOptions,
  service: ServiceTarget,
  probes: Probes,
  deadline: Deadline,
  ask: SendTestRequest<Attempt>,
  readCertificate: SendTestRequest<Attempt> = ask,
  handshake?: HandshakeSettings,
): Promise<ServiceFacts<Attempt>> {
  const vip = { host: service.host, port: service.port, family: chosenFamily(options) }
  const listed = await listRealServers(options, service, probes, deadline)
  if (!listed.ok) return factsWithoutRequests(listed)
  // Whether this host has the VIP itself is read before the requests, because a silent VIP takes all the time.
  const own = await findOwnVip(vip, service.protocol ?? 'TCP', probes, deadline)
  const total = options.connections + listed.value.length
  const askServer = ({ host, port = vip.port }: Endpoint, until: Deadline) =>
    ask({ ...vip, host, port }, until, total)
  const asked = Promise.all(Array.from({ length: options.connections }, () => ask(vip, deadline, total)))
  // A single connection reaches one real server. Without further ones, an old certificate would only be reported sometimes.
  const isSampled =
    options.certificate !== undefined &&
    options.connections === 1 &&
    listed.value.length + options['certificate-server'].length === 0
  const samples = Array.from({ length: isSampled ? sampledCertificates : 0 }, () =>
    readCertificate(vip, deadline, total),
  )
  const atOnce = Math.max(minDirect, maxAtOnce - options.connections)
  const direct = probeServersInTurn(listed.value, atOnce, deadline, askServer)
  const readOthers = async (settings: HandshakeSettings) => {
    await waitAtMost(headStart, Promise.all([asked, direct]))
    const { makeHandshakes } = await import('./tls/handshakes.ts')
    const handshakes = await makeHandshakes(options, vip, listed.value, settings, probes, deadline)
    return { handshakes, serverName: settings.tls.serverName }
  }
  const hasOthers = options['certificate-server'].length + options['certificate-name'].length > 0
  const [throughVip, realServers, others, certificates, firstHop] = await Promise.all([
    asked,
    direct,
    hasOthers && handshake ? readOthers(handshake) : undefined,
    Promise.all(samples),
    own === undefined ? examineIfSilent(asked, vip, probes, deadline) : undefined,
  ])
  return {
    vip: throughVip,
    realServers,
    skipped: listed.value
      .slice(realServers.length)
      .map(({ host, port = vip.port }) => formatEndpoint(host, port)),
    certificates: isSampled ? certificates : undefined,
    ...others,
    own,
    firstHop: throughVip.every(failedToConnect) ? firstHop : undefined,
  }
}

/**
 * Probes the servers, `atOnce` at a time.
 * It skips those whose turn comes in the second half of the time, because even a healthy one might respond too late.
 */
async function probeServersInTurn<Attempt>(
  servers: readonly Endpoint[],
  atOnce: number,
  deadline: Deadline,
  ask: (server: Endpoint, deadline: Deadline) => Promise<Attempt>,
): Promise<Attempt[]> {
  const attempts: Attempt[] = []
  const waiting = servers.entries()
  const half = remaining(deadline) / 2
  const askNext = async () => {
    for (const [at, server] of waiting) {
      if (at >= atOnce && remaining(deadline) <= half) return
      const attempt = await ask(server, at < atOnce ? deadline : withinSeconds(deadline.seconds, deadline))
      // A copy, because an excerpt keeps its whole text in memory.
      attempts[at] = at < atOnce ? attempt : structuredClone(attempt)
    }
  }
  await Promise.all(servers.slice(0, atOnce).map(askNext))
  return attempts
}

/**
 * Milliseconds to wait before the first hop is inspected.
 * The kernel repeats a lost packet after one second, so most healthy services have responded by then.
 */
const maxWait = 2_000

/** Inspects the first hop of this host if the VIP does not respond, even before the connections have used up all the time. */
async function examineIfSilent(
  asked: Promise<readonly ServiceAttempt[]>,
  { host, family }: Target,
  probes: Probes,
  deadline: Deadline,
): Promise<FirstHop | undefined> {
  const answers = await waitAtMost(maxWait, asked)
  if (answers?.every(failedToConnect) === false) return undefined
  const addresses = await resolve(host, family, deadline)
  const [address] = addresses.ok ? addresses.value : []
  if (address === undefined || isLoopbackAddress(address)) return undefined
  const { findFirstHop } = await import('@lvs/host/network')
  return findFirstHop(address, probes, deadline, 'this host')
}

/** The facts of a run that has failed before its first request. */
export function factsWithoutRequests(problem: Failure): ServiceFacts<never> {
  return { problem, vip: [], realServers: [] }
}
