/** A director whose real IPVS table has as many connections as a test or the benchmark asks for. */
import { readFileSync } from 'node:fs'
import type { Guest } from '../machine/guest.ts'
import { compileProgram } from '../machine/shim.ts'
import { type Cluster, startCluster } from '../topologies/shape/cluster.ts'
import { shape, vip } from './shape/shape.ts'

export async function startDirector(guest: Guest): Promise<Cluster> {
  const program: string = readFileSync(await compileProgram('handshakes'), 'base64')
  const install: string = `echo ${program} | base64 -d >/usr/bin/handshakes\nchmod +x /usr/bin/handshakes\n`
  const cluster: Cluster = await startCluster(guest, shape, install)
  // The first packets would wait for ARP, in a short queue.
  await cluster.host('monitor').shell(`for each in 1 2; do curl --silent --retry 5 http://${vip}/; done`)
  return cluster
}

/** Opens idle connections until the director has so many. @throws an error if the kernel counts another number */
export async function fillTable(cluster: Cluster, connections: number): Promise<void> {
  await cluster.host('monitor').shell(`handshakes ${vip} ${await countActive(cluster)} ${connections}`, 600)
  const active: number = await countActive(cluster)
  if (active !== connections)
    throw new Error(`IPVS has ${active} active connections, expected ${connections}`)
}

async function countActive(cluster: Cluster): Promise<number> {
  const sum: string = `awk '$1 == "->" { sum += $5 } END { print sum }' /proc/net/ip_vs`
  return Number(await cluster.host('lvs1').shell(sum))
}
