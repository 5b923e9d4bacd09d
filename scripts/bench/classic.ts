/** The three checks that a classic installation runs on its hosts every minute, beside the last release. */
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { builtChecks } from '../../test/integration/monitoring-systems/nagios.ts'
import { runProgram } from '../../test/support/binary.ts'
import { type Host, hideLoad } from '../../test/support/hosts/host.ts'
import { namespaces } from '../../test/support/hosts/namespaces.ts'
import { makeHosts } from '../../test/support/hosts/network.ts'
import { describeMissing } from '../../test/support/requirements.ts'
import { until } from '../../test/support/until.ts'
import { type BenchCommand, type Cost, launch } from './launch.ts'
import { makeReleaseLayer } from './release.ts'
import type { ReleaseComparison } from './report.ts'

const vip = '192.0.2.10'

/** The calls of nagios-cfg/classic/nrpe/. These hosts need no IPVS, so check_ipvs_drift reads a copy of the table. */
const calls = {
  lvs1: ['check_lvs_director', 'check_ipvs_drift --config /run/lvs.conf --table /run/ip_vs'],
  web1: [`check_lvs_realserver --method DR --vip ${vip} -p 80`],
} as const

/** NRPE runs the checks without root, and as a member of the group that reads the journal. */
const asNrpe: readonly string[] = ['setpriv', '--reuid=65534', '--regid=65534', '--groups=systemd-journal']

/** keepalived only gets this part. Otherwise check_lvs_director would report that IPVS is missing. */
const instance: string = `global_defs {
  router_id lvs1
}
vrrp_instance VI_1 {
  state MASTER
  interface eth0
  virtual_router_id 51
  priority 255
  advert_int 1
  virtual_ipaddress {
    ${vip}
  }
}
`

const virtualServer: string = `virtual_server ${vip} 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
${[21, 22].map(host => `  real_server 192.0.2.${host} 80 {\n    TCP_CHECK {\n      connect_timeout 3\n    }\n  }\n`).join('')}}
`

const table: string = `IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  C000020A:0050 rr  
  -> C0000215:0050      Route   1      0          0
  -> C0000216:0050      Route   1      0          0
`

/** @param given the built program of the release */
export async function measureClassic(
  given: string | undefined,
  rounds: number,
): Promise<ReleaseComparison[]> {
  const missing = describeMissing(['netns', 'keepalived', 'journald', 'nginx', 'busybox', 'setpriv'])
  if (missing !== undefined) throw new Error(missing)
  await using stack = new AsyncDisposableStack()
  const directory: string = mkdtempSync(join(tmpdir(), 'lvs-bench-'))
  stack.defer(() => rmSync(directory, { recursive: true }))
  chmodSync(directory, 0o755)
  const [today, released] = [join(directory, 'today'), join(directory, 'release')]
  install(builtChecks, today)
  install(join(await makeReleaseLayer(given), 'usr/lib/nagios/plugins'), released)
  const hosts = stack.use(await makeHosts(namespaces, { lvs1: '192.0.2.2', web1: '192.0.2.21' }))
  await Promise.all([startDirector(hosts.lvs1), startRealServer(hosts.web1)])
  const comparisons: ReleaseComparison[] = []
  for (const name of ['lvs1', 'web1'] as const) {
    const inside: string[] = [...hosts[name].enter, ...asNrpe]
    const pairs = calls[name].map(call => [makeCommand(today, call), makeCommand(released, call)] as const)
    for (const command of pairs.flat()) await waitForOk(command, inside)
    const costs = await launch(pairs.flat(), rounds, inside)
    const costsOf = (command: BenchCommand): readonly Cost[] => costs.get(command) ?? []
    for (const [ours, theirs] of pairs)
      comparisons.push({ title: ours.title, today: costsOf(ours), released: costsOf(theirs) })
  }
  return comparisons
}

/** Copies the binary, and links the checks. The page cache holds a file differently if another tool wrote it, which shifts the CPU time. */
function install(from: string, directory: string): void {
  mkdirSync(directory, { mode: 0o755 })
  copyFileSync(join(from, 'lvs-checks'), join(directory, 'lvs-checks'))
  for (const call of Object.values(calls).flat())
    symlinkSync('lvs-checks', join(directory, makeCommand(directory, call).title))
}

function makeCommand(directory: string, call: string): BenchCommand {
  const [title = '', ...argv] = call.split(' ')
  return { title, words: [join(directory, title), ...argv], exits: [0] }
}

async function waitForOk({ title, words }: BenchCommand, inside: readonly string[]): Promise<void> {
  let output = ''
  await until(`${title} to be OK`, async () => {
    const { exitCode, stdout } = await runProgram(words, { inside })
    output = stdout
    return exitCode === 0 ? true : undefined
  }).catch(() => {
    throw new Error(`${words.join(' ')} is not OK: ${output}`)
  })
  process.stderr.write(`${output.split(/ \| |\n/, 1)[0]}\n`)
}

/** keepalived does not fork and only logs to the journal, as on Debian. journald needs the cgroups, which the /sys of the host hides. */
async function startDirector(host: Host): Promise<void> {
  writeFileSync(host.path('/etc/keepalived/keepalived.conf'), instance, { mode: 0o644 })
  writeFileSync(host.path('/run/lvs.conf'), instance + virtualServer, { mode: 0o644 })
  writeFileSync(host.path('/run/ip_vs'), table, { mode: 0o644 })
  await host.shell(`rm -f /var/log/messages
    echo 0123456789abcdef0123456789abcdef >/run/machine-id
    mount --bind /run/machine-id /etc/machine-id
    install -d -m 2755 -g systemd-journal /run/log/journal
    unshare --mount sh -c 'umount --lazy /sys; exec /lib/systemd/systemd-journald' >/dev/null 2>&1 &
    until [ -S /run/systemd/journal/dev-log ]; do kill -0 $!; sleep 0.05; done
    ln -sf /run/systemd/journal/dev-log /dev/log
    chgrp -R systemd-journal /run/log/journal
    chmod -R g+rX /run/log/journal
    keepalived --vrrp --dont-fork >/dev/null 2>&1 &`)
}

async function startRealServer(host: Host): Promise<void> {
  await hideLoad(host)
  await host.shell(`ip address add ${vip}/32 dev lo
    echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
    echo 2 >/proc/sys/net/ipv4/conf/all/arp_announce
    echo 'pid /run/nginx.pid; events {} http { access_log off; server { listen 80; return 200; } }' >/run/nginx.conf
    nginx -c /run/nginx.conf -e stderr >/dev/null 2>&1`)
}
