/** Finds the real servers that only the directors reach, for `lvs-checks init`. */

import { addressesOf, familyOf, networkOf } from '@lvs/host/addresses'
import { keysOf } from '@lvs/host/data'
import { usualPrefix } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import type { ConfiguredService } from '@lvs/objects/plan'
import { findSshPort, type Site } from '@lvs/objects/site'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { runInTurns } from '#agent/concurrency.ts'
import { listJumps } from '#collect/jump-host.ts'
import type { SiteEntry } from './entry.ts'

/** How many real servers are tested in each network. */
const samples: number = 4

const connectSeconds: number = 3

/**
 * Returns the names of the real servers in networks that only the directors reach. It assumes networks of /24 or /64.
 * If any tested server responds, its network is reachable: a single one may be down.
 * @param servers each with its name as `key`, and its addresses as `value`
 * @param serving the virtual servers that have responded through their VIP. Only their servers are tested: others may be down
 */
export async function findUnreachable(
  servers: readonly SiteEntry<readonly string[]>[],
  serving: readonly ConfiguredService[],
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const isSsh: boolean = site.transport === 'ssh'
  // The jump host may reach their agents.
  if (isSsh && listJumps(site).length > 0) return []
  const port: number = isSsh ? (findSshPort(site) ?? 22) : site.nrpe.port
  const ofServing = new Set(serving.flatMap(({ block }) => addressesOf(block.realServers)))
  const isSilent = async ({ value: [host = ''] = [] }: SiteEntry<readonly string[]>): Promise<boolean> => {
    const request = { target: host, packets: 1, interval: 1, seconds: 1, size: 56 }
    const reply = await probes.ping(request, withinSeconds(connectSeconds, deadline))
    // Ping comes first, because sshd and NRPE log a connection without a request.
    if (reply.ok && reply.value.received > 0) return false
    const opened = await probes.tcp({ target: { host, port } }, withinSeconds(connectSeconds, deadline))
    if (opened.ok) return false
    if (opened.kind !== 'refused') return opened.kind === 'timeout' || opened.kind === 'unreachable'
    // A firewall on the path may have refused the connection instead of the server. Then another host has answered the ping.
    return reply.ok && reply.value.notices.some(({ from }) => from !== host)
  }
  const networks = Map.groupBy(servers, ({ value: [address = ''] = [] }) =>
    networkOf(address, usualPrefix[familyOf(address)]),
  )
  const found = await runInTurns([...networks.values()], async same => {
    const tested = same.filter(({ value = [] }) => value.some(each => ofServing.has(each))).slice(0, samples)
    const silent: boolean[] = await Promise.all(tested.map(isSilent))
    return tested.length === 0 || silent.includes(false) ? [] : keysOf(same)
  })
  return found.flat()
}
