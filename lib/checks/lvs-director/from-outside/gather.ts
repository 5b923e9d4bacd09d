import { findCheckedLocalVip, prepareFirstHop } from '@lvs/host/network'
import { type Outcome, type Probes, success, waitUntilIdle } from '@lvs/host/probes'
import { buildNrpeVersionRequest, type ConnectionFacts, type TcpReply } from '@lvs/host/requests'
import { chosenFamily, type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { type DirectorOptions, directorDefaults } from '../options.ts'
import type { RemoteDirectorFacts } from './facts.ts'

const packets = 3
const interval = 0.2
/** The seconds to wait for a reply. A router looks for a host for three seconds before it reports that the host is unreachable. */
const maxWaitSeconds = 4

/** Milliseconds to find out whether a silent host answers ARP. */
const arpProbeMs = 1_500

/** Milliseconds in which a host that is up has answered its pings, without those in which this process is busy. */
const pingMs = 1_000
/**
 * The connection timeout with --ping-first if the check is one of many in a run (`isHurried`), so that it ends with the pings.
 * The kernel repeats a lost SYN after one and three seconds.
 */
const hurriedSeconds = 3.1

/** Pings a director and connects to a TCP port: at the same time, or with --ping-first only if ping gets no answer. */
export async function gatherRemote(
  options: DirectorOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RemoteDirectorFacts> {
  const { hostname: target = '', timeout } = options
  const port = options.port ?? directorDefaults.port
  const family = chosenFamily(options)
  const endpoint = { host: target, port, family }
  const seconds = Math.max(1, Math.min(maxWaitSeconds, Math.floor(timeout - 0.5)))
  const connect = (until = deadline) => {
    if (!options.nrpe && port !== directorDefaults.nrpePort) return probes.tcp({ target: endpoint }, until)
    return probes.tcp(buildNrpeVersionRequest(endpoint), withinSeconds(seconds, until))
  }
  const pinged = probes.ping({ target, family, packets, interval, seconds, size: 56 }, deadline)
  const connectUnlessUp = async () => {
    if ((await waitUntilIdle(pingMs, pinged, deadline)) && isAnswered(await pinged)) return undefined
    const connecting = connect(deadline.isHurried ? withinSeconds(hurriedSeconds, deadline) : deadline)
    return isAnswered(await pinged) ? undefined : connecting
  }
  const answers = Promise.all([pinged, options['ping-first'] ? connectUnlessUp() : connect()])
  const findFirstHop = prepareFirstHop(target, answers, probes, deadline)
  const [ping, tcp] = await answers
  const own = await findCheckedLocalVip(ping.ok ? ping.value.address : undefined, probes, deadline)
  if (tcp === undefined) return { ping, port, own }
  const facts = { ping, port, own, connection: connectionOf(tcp) }
  // If neither ping nor TCP got any response, the first hop shows whether the director or the network of this host is at fault.
  const address = ping.ok && ping.value.received === 0 ? (ping.value.address ?? target) : undefined
  const isSilent = !tcp.ok && tcp.connection === undefined && tcp.kind !== 'refused'
  if (address === undefined || !isSilent || remaining(deadline) < arpProbeMs) return facts
  return { ...facts, firstHop: await findFirstHop(address) }
}

function isAnswered(ping: RemoteDirectorFacts['ping']): boolean {
  return ping.ok && ping.value.received > 0
}

/**
 * Returns the result of the TCP connection alone. The port counts as open even if NRPE does not respond on it:
 * the services that use NRPE report that.
 */
function connectionOf(tcp: Outcome<TcpReply>): RemoteDirectorFacts['connection'] {
  const reached = ({ address, connectMs }: ConnectionFacts) => success({ address, connectMs })
  if (tcp.ok) return reached(tcp.value.connection)
  return tcp.connection === undefined ? tcp : reached(tcp.connection)
}
