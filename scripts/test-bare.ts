/**
 * `npm run test:bare` proves that `npm test` needs no package and sends no packet. It runs that tier on a bare Debian without
 * git, Perl and IPv6, where tcpdump listens on the default route. Further words go to Vitest.
 */

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { type BareRoot, makeBareRoot } from '../test/support/bare-root.ts'
import { describeMissing } from '../test/support/requirements.ts'

/** The other end of the cable is in the same namespace, and drops everything. */
const addDefaultRoute = `sysctl -qw net.ipv6.conf.all.disable_ipv6=1
ip link add out arp off type veth peer name sink
ip link set sink up
ip link set out up
ip address add 203.0.113.200/32 dev out
ip route add default dev out`

process.exitCode = await main(process.argv.slice(2))

async function main(words: readonly string[]): Promise<number> {
  const missing = describeMissing(['root', 'ip', 'pgrep', 'tcpdump', 'bareRoot'])
  if (missing !== undefined) {
    console.error(missing)
    return 1
  }
  using root = await makeBareRoot()
  await furnish(root)
  const inNetwork = ['sh', '-ec', `${addDefaultRoute}\nexec tcpdump -nli out`]
  const listener = spawn('scripts/offline', inNetwork, { stdio: ['ignore', 'pipe', 'pipe'] })
  const packets = text(listener.stdout)
  try {
    const [firstWords] = await once(listener.stderr, 'data')
    if (!/verbose output suppressed|listening on/.test(firstWords)) throw new Error(String(firstWords))
    const script = 'cd /project && . scripts/path && node scripts/test.ts plain "$@"'
    const argv = [`--net=/proc/${listener.pid}/ns/net`, ...root.inside, 'sh', '-c', script, 'sh', ...words]
    const [exitCode] = await once(
      spawn('nsenter', argv, { stdio: 'inherit', env: { PATH: '/usr/sbin:/usr/bin' } }),
      'exit',
    )
    listener.kill()
    const sent: string = (await packets).trim()
    if (sent !== '') console.error(`failed: npm test has tried to send these packets:\n${sent}`)
    return exitCode === 0 && sent === '' ? 0 : 1
  } finally {
    listener.kill()
  }
}

/** Copies the sources and node_modules into the root. */
async function furnish(root: BareRoot): Promise<void> {
  // Node.js itself needs this library.
  await root.install('libatomic1')
  for (const path of globSync(join(root.path, 'usr/bin/perl*'))) rmSync(path)
  writeFileSync(join(root.path, 'etc/hosts'), '127.0.0.1 localhost\n')
  writeFileSync(join(root.path, 'etc/resolv.conf'), 'nameserver 192.0.2.53\noptions timeout:1 attempts:1\n')
  const project = join(root.path, 'project')
  mkdirSync(project)
  const names = readdirSync('.').filter(name => !['.git', '.lab', 'dist'].includes(name))
  execFileSync('cp', ['-a', '--reflink=auto', ...names, project])
}
