import type { Endpoint } from '../../../core/endpoint.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { pause } from '../../../probe/pause.ts'
import type { Probes } from '../../../probe/probes.ts'
import type { FirstHop } from '../../../probe/questions/first-hop.ts'
import { isOfLoopback } from '../../../probe/questions/own-address.ts'
import { resolve } from '../../../probe/resolve.ts'
import { familyOf } from '../../../runtime/cli/common.ts'
import type { Conversation, ServiceFacts } from '../facts.ts'
import { isUnheard } from '../unheard.ts'
import { findOwnVip } from './own-vip.ts'
import { listRealServers, type RealServerOptions, type Vip } from './real-servers.ts'

type Options = RealServerOptions &
  Parameters<typeof familyOf>[0] & { readonly connections: number; readonly certificate: unknown }

/** `atOnce` is the number of all connections, which share the memory. */
type Ask<Attempt> = (host: string, port: number, atOnce: number) => Promise<Attempt>

/** Together with the first connection, they reach each of up to four real servers. */
const sampledCertificates = 3

/**
 * Asks through the VIP as often as --connections says, and each real server directly, all at the same time.
 * @param readCertificate makes a TLS connection and asks for nothing
 */
export async function askService<Attempt extends Conversation>(
  options: Options,
  vip: Vip,
  probes: Probes,
  deadline: Deadline,
  ask: Ask<Attempt>,
  readCertificate: Ask<Attempt>,
): Promise<ServiceFacts<Attempt>> {
  const listed = await listRealServers(options, vip, probes, deadline)
  if (!listed.ok) return { problem: listed, vip: [], realServers: [] }
  // First, because a silent VIP takes all the time.
  const own = await findOwnVip(vip, familyOf(options), probes, deadline)
  const atOnce = options.connections + listed.value.length
  const askServer = ({ host, port = vip.port }: Endpoint) => ask(host, port, atOnce)
  const asked = Promise.all(
    Array.from({ length: options.connections }, () => ask(vip.host, vip.port, atOnce)),
  )
  // Otherwise this check would report an old certificate of one real server only now and then.
  const isSampled =
    options.certificate !== undefined && options.connections === 1 && listed.value.length === 0
  const samples = Array.from({ length: isSampled ? sampledCertificates : 0 }, () =>
    readCertificate(vip.host, vip.port, atOnce),
  )
  const [throughVip, realServers, certificates, firstHop] = await Promise.all([
    asked,
    Promise.all(listed.value.map(askServer)),
    Promise.all(samples),
    own === undefined ? lookIfSilent(asked, vip, familyOf(options), probes, deadline) : undefined,
  ])
  return {
    vip: throughVip,
    realServers,
    ...(isSampled ? { certificates } : {}),
    own,
    firstHop: throughVip.every(isUnheard) ? firstHop : undefined,
  }
}

/** Milliseconds. The kernel repeats a lost packet after one second, so most healthy services have answered by then. */
const patience = 2_000

/** Looks at the own path of this host if the VIP does not answer, even before the connections have used up all the time. */
async function lookIfSilent(
  asked: Promise<readonly Conversation[]>,
  { host }: Vip,
  family: 4 | 6 | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<FirstHop | undefined> {
  const ended = new AbortController()
  void asked.then(
    () => ended.abort(),
    () => ended.abort(),
  )
  await pause(patience, { ...deadline, signal: AbortSignal.any([deadline.signal, ended.signal]) })
  if (ended.signal.aborted && !(await asked).every(isUnheard)) return undefined
  const addresses = await resolve(host, family, deadline)
  const [address] = addresses.ok ? addresses.value : []
  if (address === undefined || isOfLoopback(address)) return undefined
  const { findFirstHop } = await import('../../../probe/questions/first-hop.ts')
  return findFirstHop(address, probes, deadline)
}
