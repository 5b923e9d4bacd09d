/** Measures the TCP retransmissions of this host. If there are many, it finds out whether a single client explains them. */

import { type NoteSource, splitAddress } from '@lvs/balancers/pools'
import { findProxies } from '@lvs/balancers/proxy'
import { type CounterReading, findImpact, followCounters, type Traffic } from '@lvs/balancers/traffic'
import { orderBy } from '@lvs/host/data'
import { isUnanswered, readKernelCounters, readNeighbours } from '@lvs/host/network'
import { formats, readProgramOutput, valueIfOk } from '@lvs/host/probes'
import { remaining } from '@lvs/plugin'
import { sumBy } from 'es-toolkit/math'
import { resentLimits } from '#rules/traffic-thresholds.ts'
import type { Segments } from '#wire/traffic.ts'
import { type PeerSegments, parsePeerSegments } from './resources/parse.ts'
import type { Context } from './run-check.ts'

const pingOptions = { size: 56, packets: 150, interval: 0.01, seconds: 3 }
const maxNeighbours: number = 4
/**
 * Bounds for the lost pings to one neighbour. Fewer than `fewest` count as none.
 * A host that loses more than `share` limits its replies on purpose, or is down.
 */
const pingLossBounds = { fewest: 2, share: 0.6 }
/** The milliseconds that must be left for the pings and for all that follows them. */
const reserveMs: number = 5_000

/**
 * Starts to measure retransmissions. Call it before the checks, and the returned function after them.
 * So even the first run has two samples without a pause. In the result, a segment is a request, and a resent one has failed.
 * If the share of resent segments is too high, and time is left, the result also has pings and the counts of other peers.
 */
export async function watchSegments(
  context: Context,
  noteSource?: NoteSource,
): Promise<(realServers: readonly string[]) => Promise<Segments | undefined>> {
  const { probes, deadline } = context
  const readAgain = (): Promise<CounterReading | undefined> => readSegments(context)
  const before: CounterReading | undefined = await readAgain()
  const earlier = before && { ...before, time: deadline.today() }
  return async realServers => {
    const first: CounterReading | undefined = await readAgain()
    if (first === undefined) {
      noteSource?.({
        name: 'the counters of TCP',
        isReadable: false,
        reason: '/proc/net/snmp and /proc/net/netstat do not show them',
      })
      return undefined
    }
    const limit: number = resentLimits.withPings
    const source = {
      name: 'segments',
      source: 'segments',
      first,
      earlier,
      readAgain,
      leastShare: limit,
    } as const
    // The counters cover the whole host, so their only key is empty.
    const own: Traffic | undefined = (await followCounters(source, probes, deadline)).get('')
    if (own === undefined) return undefined
    // A lasting loss must not become the baseline.
    const traffic: Traffic = { ...own, usual: undefined }
    const isSuspicious: boolean =
      findImpact(traffic, { limit }) !== undefined && remaining(deadline) > reserveMs
    return { traffic, ...(isSuspicious && (await gatherLossEvidence(realServers, context))) }
  }
}

/**
 * Reads how many segments with data were sent and retransmitted.
 * Other segments do not count: a scan or a dead backend repeats handshakes, and a late response causes needless copies.
 */
async function readSegments({ probes }: Context): Promise<CounterReading | undefined> {
  const all = await readKernelCounters(['snmp', 'netstat'], probes)
  const get = (name: string): number => all.get(name) ?? NaN
  const resent: number = get('RetransSegs') - get('TCPSynRetrans')
  // A DSACK shows that the peer had the segment already. Old kernels only count the DSACKs, and not their segments.
  const needless: number = all.get('TCPDSACKRecvSegs') ?? get('TCPDSACKRecv')
  const [requests, timeout] = [get('TCPOrigDataSent') + resent, resent - needless]
  if (Number.isNaN(requests + timeout)) return undefined
  return { run: '', counts: new Map([['', { requests, failures: { timeout } }]]) }
}

/**
 * Collects more evidence of packet loss: pings to neighbours, and the retransmissions to other peers.
 * The peer with the most retransmissions may have a bad line of its own, so only the others count.
 * Client addresses never leave this host.
 */
async function gatherLossEvidence(
  realServers: readonly string[],
  { probes, deadline }: Context,
): Promise<Omit<Segments, 'traffic'>> {
  const [output, neighbourTable, proxies] = await Promise.all([
    readProgramOutput(['ss', '-Htin'], formats.connectionSample, probes, deadline),
    readNeighbours(probes, deadline, 'with times'),
    findProxies(probes, deadline),
  ])
  const backends = proxies
    .flatMap(({ config }) => (config.ok ? config.value.pools : []))
    .flatMap(pool => pool.servers)
  const servers = new Set([...realServers, ...backends.map(({ address }) => splitAddress(address).host)])
  const [worst, ...others]: PeerSegments[] = parsePeerSegments(valueIfOk(output) ?? '')
  const sum = (key: 'sent' | 'resent'): number => sumBy(others, other => other[key])
  // Ping the neighbours with the newest entries. The peer with the most retransmissions comes first if it is a server.
  // If it is a client, it is not pinged.
  const neighbours: string[] = (valueIfOk(neighbourTable) ?? [])
    .filter(({ mac, state, address }) => mac && !isUnanswered(state) && !address.startsWith('fe80:'))
    .toSorted(orderBy(({ updated }) => updated ?? 0))
    .map(({ address }) => address)
    .filter(address => address !== worst?.address || worst.resent === 0 || servers.has(address))
    .toSorted(orderBy(address => address !== worst?.address))
    .slice(0, maxNeighbours)
  const replies = await Promise.all(
    neighbours.map(target => probes.ping({ target, ...pingOptions }, deadline)),
  )
  const pings = replies.flatMap((reply, at) => {
    const server: string | undefined = servers.has(neighbours[at]) ? neighbours[at] : undefined
    const { sent = 0, received = 0 } = valueIfOk(reply) ?? {}
    return received > sent * (1 - pingLossBounds.share)
      ? { sent, lost: sent - received < pingLossBounds.fewest ? 0 : sent - received, server }
      : []
  })
  const peers: number = others.filter(({ resent }) => resent > 0).length
  return { pings, others: { peers, sent: sum('sent'), resent: sum('resent') } }
}
