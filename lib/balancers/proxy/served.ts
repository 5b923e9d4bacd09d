/** On a real server: reads what its own proxy has recorded about the clients that the directors send there. */

import { type Probes, restrictProbes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { type NoteSource, reportSource } from '#pools/source.ts'
import type { TimeBucket, Traffic } from '#traffic/traffic.ts'
import { findProxyListeners, type PortsTraffic, type ProxyListener } from './proxy.ts'
import { findProxies } from './running.ts'

/** Where the clients of a virtual server arrive. */
export interface ServedPort {
  readonly key: string
  /** undefined means any address that other hosts can reach. */
  readonly address: string | undefined
  readonly port: number
}

/** An installed proxy has a file or a directory with its name in one of these directories. */
const usualDirectories: readonly string[] = ['/etc', '/run', '/var/log', '/usr/local', '/opt']
const usualName: RegExp = /nginx|openresty|haproxy/

/**
 * Reads the traffic of these ports from the local proxies.
 * It reports no problem: a real server needs no proxy, and the agent need not be allowed to read one.
 */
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
    const own = ports.flatMap(port => {
      const entrances: ProxyListener[] = taken.has(port.key) ? [] : findProxyListeners(port, config.value)
      return entrances.length === 0 ? [] : { ...port, entrances }
    })
    for (const { key } of own) taken.add(key)
    const request = { proxy, config: config.value, ports: own, noteSource }
    return own.length === 0 ? [] : reader.readTraffic(request, restrictProbes(probes, distrust), deadline)
  })
  return (await Promise.all(found))
    .flat()
    .map(({ keys, traffic }) => ({ keys, traffic: traffic.map(asStatusFailures) }))
}

/** True if a proxy seems to be installed. Listing these directories costs far less than listing all processes. */
async function mayHaveProxy(probes: Probes): Promise<boolean> {
  for (const directory of usualDirectories) {
    const names = await probes.listDirectory(directory, 10_000)
    if (names.ok && names.value.some(name => usualName.test(name))) return true
  }
  return false
}

/**
 * Counts each failure as an error status.
 * Whatever has failed behind the proxy, clients see the real server respond with this status.
 */
function asStatusFailures(traffic: Traffic): Traffic {
  const convert = (bucket: TimeBucket): TimeBucket =>
    bucket.failure ? { ...bucket, failure: { ...bucket.failure, kind: 'status' as const } } : bucket
  return { ...traffic, buckets: traffic.buckets.map(convert), past: traffic.past?.map(convert) }
}
