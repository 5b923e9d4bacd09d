/**
 * This step of the gate proves that `npm test` needs no package, no capability and no namespace. It runs the tests that use the system
 * as root in a bare Debian without git, Perl and IPv6. Further words replace the list of these tests, and --all runs all of `npm test`.
 * It first builds the program there. With --built, it uses the program in dist/ instead.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import { globSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type BareHost, makeBareHost } from '../test/support/bare-host.ts'
import { describeMissing } from '../test/support/requirements.ts'
import { readOptions } from './options.ts'

/** These tests start other programs, or depend on their user or on the machine's network. */
const usingSystem: readonly string[] = [
  ...[
    'cluster/commands/init/init',
    'cluster/commands/objects/publish/',
    'cluster/commands/serve/self',
    'integration/packages/',
  ],
  ...[
    'integration/binary/build',
    'integration/binary/demo',
    'integration/binary/each-check',
    'integration/binary/ipvs-drift',
  ],
  ...[
    'host/files/',
    'host/keepalived-conf/probe/config-files',
    'host/keepalived/probe/keepalived-version',
    'host/log/probe/log',
    'host/probes/programs/',
    'host/requests/',
    'host/state/',
    'cluster/starter',
  ],
  ...['checks/runtime/extra-opts', 'checks/runtime/print'],
].map(place => `test/${place}`)

/** The network of a container. Its interface leads nowhere, but `npm test` sees it, and tries in vain to leave. */
const makeNetwork: string = `echo 1 | tee /proc/sys/net/ipv6/conf/all/disable_ipv6 >/proc/sys/net/ipv6/conf/default/disable_ipv6
ip link add eth0 up type veth peer name dead-end
ip link set dead-end up
ip address add 172.17.0.2/16 dev eth0
ip route add default via 172.17.0.1
exec "$@"`

/** Without capabilities, only a user namespace would remain. Linux refuses that after chroot. */
const dropRights: readonly string[] = ['setpriv', '--bounding-set=-all', '--inh-caps=-all', '--no-new-privs']
const verifyRights: string = `grep -q '^CapEff:.0*$' /proc/self/status && ! unshare --user true 2>/dev/null ||
  { echo 'root still has a capability, or may make a namespace' >&2; exit 1; }`

const usage: string = 'node scripts/test-bare.ts [--all] [--built] [TEST...] [-- VITEST-OPTION...]'
const { values, positionals } = readOptions(usage, { all: 'flag', built: 'flag' }, Infinity)
process.exitCode = await main(positionals.length > 0 || values.all ? positionals : usingSystem, values.built)

async function main(words: readonly string[], isBuilt: boolean): Promise<number> {
  const missing = describeMissing(['root', 'ip', 'bareRoot'])
  if (missing !== undefined) {
    console.error(missing)
    return 1
  }
  await using root = await makeBareHost()
  await furnish(root, isBuilt)
  const command: string = isBuilt ? "vitest run '--project=plain*'" : 'node scripts/test.ts plain'
  const script = `${verifyRights}\ncd /project && . scripts/path && ${command} "$@"`
  const inRoot = [...root.enter, ...dropRights, 'sh', '-c', script, 'sh', ...words]
  const env = { PATH: '/usr/sbin:/usr/bin' }
  return (
    spawnSync('scripts/offline', ['sh', '-ec', makeNetwork, 'sh', ...inRoot], { stdio: 'inherit', env })
      .status ?? 1
  )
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
    name => !['.git', '.lab', 'node_modules', ...(isBuilt ? [] : ['dist'])].includes(name),
  )
  // Another step of the gate may change the caches of Vitest meanwhile.
  const modules = readdirSync('node_modules').flatMap(name =>
    name.startsWith('.vite') ? [] : `node_modules/${name}`,
  )
  // Without capabilities, root cannot write to the folders of another user.
  execFileSync('cp', [
    '-a',
    '--parents',
    '--no-preserve=ownership',
    '--reflink=auto',
    ...names,
    ...modules,
    project,
  ])
}
