import { spawnSync } from 'node:child_process'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'

const offline: string = join(import.meta.dirname, '../../scripts/offline')

export function hasNetwork(): boolean {
  return Object.values(networkInterfaces()).some(addresses => addresses?.some(address => !address.internal))
}

/**
 * If this process has a network, it starts again under scripts/offline. Call this before anything else.
 * @returns the reason, if the machine does not allow that and the process keeps its network
 */
export function tryOffline(): string | undefined {
  if (!hasNetwork()) return undefined
  const { status, stderr, error } = spawnSync(offline, ['true'], { encoding: 'utf8' })
  if (status === 0)
    process.execve?.(offline, [offline, process.execPath, ...process.execArgv, ...process.argv.slice(1)])
  return error?.message ?? stderr.trim()
}

/** The checks ping whatever a file names. So a program that runs them ends here if it cannot leave the network. */
export function stayOffline(): void {
  const reason = tryOffline()
  if (reason === undefined) return
  console.error(explainRefusal(reason))
  process.exit(1)
}

export function explainRefusal(reason: string): string {
  const fix: string =
    process.getuid?.() === 0
      ? 'Give root the capabilities SYS_ADMIN and NET_ADMIN. For a container: docker run --privileged'
      : 'Run it as root.'
  return `This command must run without a network, but it cannot make a network namespace: ${reason}
fix: ${fix}
also: npm test needs no namespace.`
}
