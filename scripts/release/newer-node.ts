/** The binary contains Node.js, so users only get its security fixes with our release. */
import { execFile } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { root } from '../build/bundle.ts'
import { architectures } from '../build/node-runtime.ts'

/** Returns an instruction, unless npm's registry confirms that `pinned` is the newest Node.js of its major version. */
export async function findNodeBlocker(pinned: string): Promise<string | undefined> {
  const versions: string[] = []
  for (const name of architectures.map(arch => `node-linux-${arch}`)) {
    const listed: string[] = await listVersions(name).catch(() => [])
    if (!listed.includes(pinned))
      return `Let npm ask its registry for a Node.js after ${pinned}, or use --allow-old-node: npm view ${name} versions`
    versions.push(...listed)
  }
  const [major] = pinned.split('.')
  const newest: string | undefined = versions
    .filter(version => version.startsWith(`${major}.`) && !version.includes('-'))
    .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }))
    .at(-1)
  if (newest === pinned) return undefined
  return `Upgrade Node.js from ${pinned} to ${newest}, or use --allow-old-node: docs/dev/upgrade-node.md`
}

async function listVersions(name: string): Promise<string[]> {
  // If the registry fails, npm answers from its cache. So it gets an empty one.
  using cache = mkdtempDisposableSync(join(tmpdir(), 'lvs-checks-npm-'))
  const options: string[] = ['--json', '--cache', cache.path, '--fetch-retries=0', '--no-update-notifier']
  const { stdout } = await promisify(execFile)('npm', ['view', name, 'versions', ...options], { cwd: root })
  // npm prints a list of one version as a string.
  return [JSON.parse(stdout)].flat(2)
}
