import type { Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { listPoolNames } from '#pools/tree.ts'
import type { ProxyListener } from './proxy.ts'
import { findProxies } from './running.ts'

/** Returns the addresses and ports on which the running proxies are configured to listen. */
export async function listEntrances(probes: Probes, deadline: Deadline): Promise<ProxyListener[]> {
  return (await findProxies(probes, deadline)).flatMap(({ config }) =>
    config.ok ? config.value.entrances : [],
  )
}

/** Returns the ports that listen on all addresses and lead to a pool. */
export function listProxiedPorts(all: readonly ProxyListener[]): number[] {
  const ports = all.flatMap(({ address, websites, ports: [port] }) =>
    address || listPoolNames(websites).length === 0 || port > 65_535 ? [] : port,
  )
  return uniq(ports)
}
