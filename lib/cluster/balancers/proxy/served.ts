/** On a real server: what its own proxy has recorded for the clients that the directors send there. */

import {
  type Entrance,
  findEntrances,
  findProxies,
  type NoteSource,
  type PortsTraffic,
  reportSource,
  type Traffic,
} from '@lvs/checks/balancers'
import { limitSight, type Probes } from '@lvs/checks/probe'
import type { Deadline } from '@lvs/plugin'

/** Where the clients of a virtual server arrive. */
export interface ServedPort {
  readonly key: string
  /** undefined: at any address that other hosts can reach. */
  readonly address: string | undefined
  readonly port: number
}

/** A proxy has a file or a folder with its name in one of these. */
const usualFolders: readonly string[] = ['/etc', '/run', '/var/log', '/usr/local', '/opt']
const usualName: RegExp = /nginx|openresty|haproxy/

/** It reports no problem: a real server needs no proxy, and the agent need not be allowed to read it. */
export async function readServedTraffic(
  ports: readonly ServedPort[],
  noteSource: NoteSource,
  probes: Probes,
  deadline: Deadline,
): Promise<PortsTraffic[]> {
  if (ports.length === 0 || !(await mayHaveProxy(probes))) return []
  const taken = new Set<string>()
  const found = (await findProxies(probes, deadline)).map(proxy => {
    const { config, reader, distrust } = proxy
    if (proxy.isGenuine)
      noteSource(reportSource(`the configuration of ${proxy.name}`, config.ok ? undefined : config))
    if (!config.ok) return []
    const own = ports.flatMap(each => {
      const entrances: Entrance[] = taken.has(each.key) ? [] : findEntrances(each, config.value)
      return entrances.length === 0 ? [] : { ...each, entrances }
    })
    for (const { key } of own) taken.add(key)
    const request = { proxy, config: config.value, ports: own, noteSource }
    return own.length === 0 ? [] : reader.readTraffic(request, limitSight(probes, distrust), deadline)
  })
  return (await Promise.all(found))
    .flat()
    .map(({ keys, traffic }) => ({ keys, traffic: traffic.map(seeFromOutside) }))
}

/** The list of all processes costs far more than these folders. */
async function mayHaveProxy(probes: Probes): Promise<boolean> {
  for (const folder of usualFolders) {
    const names = await probes.listFolder(folder, 10_000)
    if (names.ok && names.value.some(name => usualName.test(name))) return true
  }
  return false
}

/** Whatever has failed behind its proxy, it is the real server that answers with this status. */
function seeFromOutside(traffic: Traffic): Traffic {
  const buckets = traffic.stretches.map(each =>
    each.failure ? { ...each, failure: { ...each.failure, kind: 'status' as const } } : each,
  )
  return { ...traffic, stretches: buckets }
}
