import { spawnSync } from 'node:child_process'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'

const offline: string = join(import.meta.dirname, '../../scripts/offline')

/**
 * The checks ping whatever a file names, so no test may have a network. If this process has one, it starts again under
 * scripts/offline. If the machine does not allow that, it ends. Call this before anything else.
 */
export function stayOffline(): void {
  if (Object.values(networkInterfaces()).every(addresses => addresses?.every(each => each.internal))) return
  const { status, stderr, error } = spawnSync(offline, ['true'], { encoding: 'utf8' })
  if (status === 0)
    process.execve?.(offline, [offline, process.execPath, ...process.execArgv, ...process.argv.slice(1)])
  console.error(`The tests must run without a network, but they cannot make a network namespace: ${error ?? stderr.trim()}
fix: Run them as root. In a container, disconnect the network after npm ci: docker network disconnect bridge CONTAINER`)
  process.exit(1)
}
