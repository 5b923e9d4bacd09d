/** Builds the cluster of a shape in a guest. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { hideLoad } from '../../../support/hosts/host.ts'
import { type GuestHost, kernel } from '../../../support/hosts/kernel.ts'
import { Network } from '../../../support/hosts/network.ts'
import { type Guest, plugins } from '../../machine/guest.ts'
import type { Shell } from '../../runner/work.ts'
import { certificate } from '../lvs/certificates.ts'
import { shell, startKeepalived, write } from '../lvs/cluster.ts'
import { configFile } from '../lvs/network.ts'
import { findAddress, listHosts, type Member, type Shape } from './shape.ts'

export interface Cluster extends Shell {
  readonly shape: Shape
  readonly guest: Guest
  host(name: string): GuestHost
}

/** Where the package puts the checks. */
export const pluginFolder: string = '/usr/lib/nagios/plugins'

/** @param prepare a script that installs more of the files that all hosts share */
export async function startCluster(guest: Guest, shape: Shape, prepare: string = ''): Promise<Cluster> {
  const plan = Object.fromEntries(Object.entries(shape.hosts).map(([host, each]) => [host, planHost(each)]))
  const network = new Network(kernel(guest), plan)
  await network.bootAll()
  const cluster: Cluster = {
    shape,
    guest,
    host: host => network.find(host),
    shell: (host, script) => shell(guest, host, script),
  }
  await shell(guest, 'lab', installPrograms() + installScripts(shape) + writeNames(shape) + prepare)
  await Promise.all(Object.entries(shape.hosts).map(([host, member]) => startHost(cluster, host, member)))
  // If both started at the same time on a busy processor, each could become MASTER for one half of a sync group.
  const withKeepalived: string[] = listHosts(shape, 'director').filter(
    host => !shape.hosts[host]?.lacksKeepalived,
  )
  for (const [at, host] of withKeepalived.entries())
    await cluster.host(host).shell(startKeepalived + waitForRole(at === 0 ? 'MASTER' : '(MASTER|BACKUP)'))
  return cluster
}

/** The keepalived.conf of a director. */
export function readConfig({ folder }: Shape, host: string): string {
  const own: string = join(folder, `${host}.conf`)
  return readFileSync(existsSync(own) ? own : join(folder, 'keepalived.conf'), 'utf8')
}

/** The file that tells check_lvs_realserver about the virtual servers. */
export function readServers(shape: Shape, director: string): string {
  const rules: string = join(shape.folder, 'ipvsadm.rules')
  return existsSync(rules) ? readFileSync(rules, 'utf8') : readConfig(shape, director)
}

function planHost(member: Member): Member {
  // The setting of systemd: every user may ping.
  return { ...member, sysctls: ['net.ipv4.ping_group_range=0 2147483647', ...(member.sysctls ?? [])] }
}

/** All hosts share these files. keepalived needs the only processor first, and guest/fork.c explains the library. */
function installPrograms(): string {
  const starter: string = `#!/bin/sh
exec nice -n 15 env LD_PRELOAD=/share/fork.so ${plugins}/\${0##*/} "$@"
`
  return `${write('/usr/bin/lvs-checks', starter)}chmod +x /usr/bin/lvs-checks
for each in ${plugins}/*check*; do ln /usr/bin/lvs-checks ${pluginFolder}/\${each##*/}; done
ln -s ${pluginFolder}/check_lvs* ${pluginFolder}/check_vip* ${pluginFolder}/check_ipvs* ${pluginFolder}/check_keepalived* /usr/bin
cd /usr/sbin
for each in arptables arptables-save arptables-restore iptables-save iptables-restore ip6tables-save; do
  ln -s $(echo $each | sed 's/tables/&-legacy/') $each
done
mkdir -p /usr/local/sbin /var/cache /etc/lvs-checks /etc/sysctl.d /etc/default
touch /etc/default/ipvsadm /etc/ipvsadm.rules
rm -r /var/run
ln -s /run /var/run
`
}

/** Each file of a shape that begins with #! is a script. The others are in /lab/shape. */
function installScripts({ folder }: Shape): string {
  const files: string[] = readdirSync(folder).filter(file => !/^output\.txt$|\.(?:ts|zst)$/.test(file))
  return `mkdir -p /lab/shape\n${files
    .map(file => {
      const text: string = readFileSync(join(folder, file), 'utf8')
      const path: string = `/usr/local/sbin/${file}`
      return text.startsWith('#!')
        ? `${write(path, text)}chmod +x ${path}\nln -s ${path} /usr/sbin\n`
        : write(`/lab/shape/${file}`, text)
    })
    .join('')}`
}

function writeNames(shape: Shape): string {
  const lines: string[] = Object.keys(shape.hosts).map(host => `${findAddress(shape, host)} ${host}\n`)
  return `cat >>/etc/hosts <<END\n${lines.join('')}END\n`
}

/** Only directors have this package. */
const hideKeepalived: string = 'mount --bind /etc/hosts /usr/sbin/keepalived\n'

async function startHost(cluster: Cluster, name: string, member: Member): Promise<void> {
  const { roles, setup = '', listensOn = '', ports = roles.includes('real server') ? [80] : [] } = member
  const host: GuestHost = cluster.host(name)
  // All hosts share one processor.
  await hideLoad(host)
  await host.shell(`for each in /var/cache /var/tmp /etc/lvs-checks; do mount -t tmpfs -o mode=755 own $each; done
chmod 1777 /var/tmp
install -d -m 1777 /var/cache/lvs-checks
${roles.includes('director') && !member.lacksKeepalived ? write(configFile, readConfig(cluster.shape, name)) : hideKeepalived}${setup}`)
  if (ports.length === 0) return
  const starter: string = `rm -f /run/serves
PORTS=${ports.join(',')} /share/server 0.0.0.0 ${listensOn} >/var/log/service.log 2>&1 &
echo $! >/run/service.pid
until [ -e /run/serves ]; do sleep 0.1; done
`
  await host.shell(`echo well >/run/mode
${write('/run/tls.pem', certificate(90))}${write('/run/start-service', starter)}. /run/start-service`)
}

function waitForRole(role: string): string {
  return `grep -q '^[[:space:]]*vrrp_instance' ${configFile} || exit 0
until grep -Eq 'Entering ${role} STATE' /var/log/messages; do sleep 0.3; done`
}
