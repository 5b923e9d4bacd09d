import { findProxies, listPoolNames, type ProxyListener } from '@lvs/checks/balancers'
import { unique } from '@lvs/checks/core'
import type { Probes } from '@lvs/checks/probe'
import type { Deadline } from '@lvs/plugin'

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
  return unique(ports)
}
