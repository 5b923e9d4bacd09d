/** The hosts of the shapes with a proxy. */
import { copyFileSync } from 'node:fs'
import type { Cluster } from '../../booted/cluster.ts'
import type { Member } from '../../booted/shape.ts'
import { applicationPorts } from '../hosts.ts'
import { bootedNode, installProgram, type Program, startAsUnit } from '../programs.ts'

export const addDefaultRoute: string = 'ip route add default via 192.0.2.1'

export const clientRouter: Member = {
  address: '192.0.2.1',
  prepare: 'sysctl -qw net.ipv4.conf.all.arp_announce=2; ip route add local 203.0.113.0/24 dev lo',
  units: [],
}

export async function startUnit(
  cluster: Cluster,
  host: string,
  name: Program,
  words?: string,
): Promise<void> {
  copyFileSync(process.execPath, cluster.host(host).path(bootedNode))
  await cluster.host(host).shell(installProgram(name) + startAsUnit(name, words))
}

export function startApplications(hosts: readonly string[]): (cluster: Cluster) => Promise<unknown> {
  return cluster => Promise.all(hosts.map(host => startUnit(cluster, host, 'application', applicationPorts)))
}
