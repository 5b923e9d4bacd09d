/** A user who follows the printed steps on booted hosts. */
import type { Run } from '../../../support/binary.ts'
import type { Console } from '../../runner/follow.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import type { Clients } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { takeSnapshot } from './monitoring.ts'
import { monitor } from './shape.ts'

export function runAsRoot(cluster: Cluster, host: string, script: string): Promise<Run> {
  return cluster.host(host).run(['bash', '-c', script], { env: { HOME: '/root' } })
}

export function makeConsole(cluster: Cluster, clients: Clients): Console {
  return {
    names: { all: [...Object.keys(cluster.shape.hosts), monitor], directors: cluster.directors, monitor },
    standIns: '',
    lacks: /^tcpdump\b/,
    run: (host, script) => runAsRoot(cluster, host, script),
    async askClient() {
      const failing: string[] = await clients.waitForService(60)
      return failing.length === 0 ? undefined : `lost requests (${failing.join(', ')})`
    },
    askStatus: async () => openSnapshot(await takeSnapshot(cluster)),
    maxRuns: 6,
  }
}
