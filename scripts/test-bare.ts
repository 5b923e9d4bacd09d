/**
 * `npm run test:bare` proves that `npm test` needs no package. It runs the tests that use the system on a bare Debian without
 * git, Perl and IPv6. Further words replace the list of these tests.
 * It first builds the program there. With --built, it uses the program in dist/ instead.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import { globSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type BareHost, makeBareHost } from '../test/support/bare-host.ts'
import { describeMissing } from '../test/support/requirements.ts'

/**
 * These tests start other programs, or depend on their user or on the machine's network. Tests that only start our program
 * are not listed: test/packages/deb.system.test.ts runs each check on a bare Debian.
 */
const usingSystem: readonly string[] = [
  ...['commands/init/init', 'commands/objects/publish/', 'commands/serve/self', 'packages/'],
  ...['e2e/build', 'e2e/demo', 'e2e/ipvs-drift', 'e2e/keepalived-config'],
  ...['probe/files/', 'probe/host/log', 'probe/http/http', 'probe/net/', 'probe/programs/'],
  ...['runtime/extra-opts', 'runtime/print'],
].map(place => `test/${place}`)

const given: string[] = process.argv.slice(2)
process.exitCode = await main(
  given.filter(word => word !== '--built'),
  given.includes('--built'),
)

async function main(words: readonly string[], isBuilt: boolean): Promise<number> {
  const missing = describeMissing(['root', 'bareRoot'])
  if (missing !== undefined) {
    console.error(missing)
    return 1
  }
  await using root = await makeBareHost()
  await furnish(root, isBuilt)
  const withoutIpv6 = ['sh', '-ec', 'echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6; exec "$@"', 'sh']
  const command: string = isBuilt ? "vitest run '--project=plain*'" : 'node scripts/test.ts plain'
  const script = `cd /project && . scripts/path && ${command} "$@"`
  const inRoot = [...root.enter, 'sh', '-c', script, 'sh', ...(words.length > 0 ? words : usingSystem)]
  const env = { PATH: '/usr/sbin:/usr/bin' }
  return spawnSync('scripts/offline', [...withoutIpv6, ...inRoot], { stdio: 'inherit', env }).status ?? 1
}

/** Copies the sources and node_modules into the root. */
async function furnish(root: BareHost, isBuilt: boolean): Promise<void> {
  // Node.js itself needs this library.
  await root.install('libatomic1')
  for (const path of globSync(join(root.folder, 'usr/bin/perl*'))) rmSync(path)
  writeFileSync(join(root.folder, 'etc/hosts'), '127.0.0.1 localhost\n')
  writeFileSync(join(root.folder, 'etc/resolv.conf'), 'nameserver 192.0.2.53\noptions timeout:1 attempts:1\n')
  const project = join(root.folder, 'project')
  mkdirSync(project)
  const names = readdirSync('.').filter(
    name => !['.git', '.lab', ...(isBuilt ? [] : ['dist'])].includes(name),
  )
  execFileSync('cp', ['-a', '--reflink=auto', ...names, project])
}
