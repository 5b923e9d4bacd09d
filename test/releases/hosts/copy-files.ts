import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import type { Host } from '../../support/hosts/host.ts'

/**
 * Copies files of a host to the same paths below a folder of this machine. That also works for a host in a guest.
 * @param patterns absolute paths for the shell; each must match
 */
export async function copyFiles(host: Host, patterns: readonly string[], folder: string): Promise<void> {
  const archive: string = await host.shell(`busybox tar -cf /run/kept.tar ${patterns.join(' ')}
    base64 /run/kept.tar`)
  mkdirSync(folder, { recursive: true })
  execFileSync('tar', ['-x', '--no-same-owner', '-C', folder], { input: Buffer.from(archive, 'base64') })
}
