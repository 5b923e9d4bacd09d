import type { Cluster } from './cluster.ts'
import { vips } from './network.ts'

const folder = '/usr/lib/nagios/plugins'

/** Half of the usual time, because a missing answer does not come later. */
const patience = ['-t', '5']

/** Runs check_ping, check_tcp and check_http on the VIP: these watch a cluster without our checks. */
export async function askPeers(cluster: Cluster, port = 80): Promise<string[]> {
  const tls = port === 443 ? ['-S', '-H', 'www.example.com'] : []
  const calls: readonly (readonly [string, readonly string[]])[] = [
    ['check_ping', ['-H', vips.web, '-w', '100,20%', '-c', '500,60%', '-p', '3', ...patience]],
    ['check_tcp', ['-H', vips.web, '-p', `${port}`, ...patience]],
    ['check_http', ['-I', vips.web, '-p', `${port}`, ...tls, ...patience]],
  ]
  return Promise.all(
    calls.map(async ([name, argv]) => {
      const { exitCode } = await cluster.hosts.m.check(`${folder}/${name}`, argv)
      return `${name} ${exitCode === 0 ? 'is OK' : 'alarms'}`
    }),
  )
}
