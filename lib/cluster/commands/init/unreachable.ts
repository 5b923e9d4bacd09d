import { addressesOf, familyOf, networkOf } from '@lvs/checks/core'
import type { Probes } from '@lvs/checks/probe'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { listJumps } from '#collect/jump-host.ts'
import { runInTurns } from '#probe/concurrency.ts'
import { usualPrefix } from '#simulation/ipvs/gateways.ts'
import type { VirtualService } from '#site/file/directors.ts'
import type { Site } from '#site/file/site.ts'
import { findSshPort } from '#site/file/ssh-login.ts'
import type { SiteEntry } from './entry.ts'

/** So many real servers stand for their network. */
const samples: number = 4
const connectSeconds: number = 3

/**
 * Finds the real servers in networks that only the directors reach. A single silent server may be down, so it does not count.
 * @param serving the virtual servers that have answered through their VIP
 */
export async function findUnreachable(
  servers: readonly SiteEntry<readonly string[]>[],
  serving: readonly VirtualService[],
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const isSsh: boolean = site.transport === 'ssh'
  // The jump host may reach their agents.
  if (isSsh && listJumps(site).length > 0) return []
  const port: number = isSsh ? (findSshPort(site) ?? 22) : site.nrpe.port
  const used = new Set(serving.flatMap(({ block }) => addressesOf(block.realServers)))
  const isSilent = async ({ value: [host = ''] = [] }: SiteEntry<readonly string[]>): Promise<boolean> => {
    const request = { target: host, packets: 1, interval: 1, seconds: 1, size: 56 }
    const reply = await probes.ping(request, withinSeconds(connectSeconds, deadline))
    // sshd and NRPE log a connection without a request, so it is the last resort.
    if (reply.ok && reply.value.received > 0) return false
    const opened = await probes.tcp({ target: { host, port } }, withinSeconds(connectSeconds, deadline))
    if (opened.ok) return false
    if (opened.kind !== 'refused') return opened.kind === 'timeout' || opened.kind === 'unreachable'
    // A firewall on the way may refuse in its place.
    return reply.ok && reply.value.notices.some(({ from }) => from !== host)
  }
  const networks = Map.groupBy(servers, ({ value: [address = ''] = [] }) =>
    networkOf(address, usualPrefix[familyOf(address)]),
  )
  const found = await runInTurns([...networks.values()], async same => {
    const asked = same.filter(({ value = [] }) => value.some(each => used.has(each))).slice(0, samples)
    const silent: boolean[] = await Promise.all(asked.map(isSilent))
    return asked.length === 0 || silent.includes(false) ? [] : same.map(({ key }) => key)
  })
  return found.flat()
}
