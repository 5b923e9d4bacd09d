/** A small cluster whose keepalived.conf has three parts: the main file, a named include, and one that matches a pattern. */
import { readFileSync } from 'node:fs'
import { write } from '../../lab/topologies/lvs/cluster.ts'
import type { Host } from '../../support/hosts/host.ts'
import type { Plan } from '../../support/hosts/wiring.ts'

export type HostName = 'd1' | 'r1' | 'm'
export type Hosts = Readonly<Record<HostName, Host>>

export const vips = { web: '192.0.2.10', mail: '192.0.2.11' } as const
export const config = '/etc/keepalived/keepalived.conf'
export const named = '/etc/keepalived/web.conf'
export const matched = '/etc/keepalived/conf.d/mail.conf'
/** The directory with a copy of these files, on each host. The copy always has virtual servers. */
export const copies = '/run/copy'

export const plan: Plan<HostName> = {
  d1: { links: [{ addresses: ['192.0.2.2/24', '2001:db8::2/64'] }] },
  r1: {
    links: [{ addresses: ['192.0.2.21/24', '2001:db8::21/64'] }],
    sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
    ip: Object.values(vips).map(vip => `address add ${vip}/32 dev lo`),
  },
  m: { links: [{ addresses: ['192.0.2.100/24', '2001:db8::100/64'] }] },
}

const instance = (
  name: string,
  id: number,
  vip: string,
  more: string = '',
): string => `vrrp_instance ${name} {
  interface eth0
  virtual_router_id ${id}
  priority 150
  advert_int 0.5
  virtual_ipaddress {
    ${vip}
  }
  ${more}
}
`
const virtualServer = (vip: string, port: number): string => `virtual_server ${vip} ${port} {
  lb_algo wrr
  lb_kind DR
  protocol TCP
  delay_loop 2
  real_server 192.0.2.21 ${port} {
    TCP_CHECK {
      connect_timeout 20
    }
  }
}
`

function writeFiles(directory: string, hasIpvs: boolean): string {
  const main = `global_defs {
  vrrp_version 3
  script_user root
  enable_script_security
  ${hasIpvs ? 'lvs_sync_daemon eth0 inst WEB id 51' : ''}
}
vrrp_script alive {
  script "/usr/bin/test ! -e /run/dead"
  interval 2
  timeout 20
}
${instance('WEB', 51, vips.web, 'track_script {\n    alive\n  }')}
include web.conf
include conf.d/*.conf
`
  const mail: string = instance('MAIL', 52, vips.mail) + (hasIpvs ? virtualServer(vips.mail, 8025) : '')
  return [
    `mkdir -p ${directory}/conf.d\n`,
    write(`${directory}/keepalived.conf`, main),
    write(`${directory}/web.conf`, hasIpvs ? virtualServer(vips.web, 80) : '# No virtual server.\n'),
    write(`${directory}/conf.d/mail.conf`, mail),
  ].join('')
}

/** Returns a script that waits for a condition. */
export const waitFor = (condition: string): string => `until ${condition}; do sleep 0.3; done`

/** Starts the web servers and keepalived, and waits until d1 has both VIPs. */
export async function startCluster({ d1, r1, m }: Hosts, hasIpvs: boolean): Promise<void> {
  await Promise.all([d1, r1, m].map(host => host.shell(writeFiles(copies, true))))
  await r1.shell(`mkdir /run/www; echo Welcome >/run/www/index.html
busybox httpd -p 80 -h /run/www; busybox httpd -p 8025 -h /run/www`)
  await d1.shell(`${writeFiles('/etc/keepalived', hasIpvs)}keepalived --log-detail
${Object.values(vips)
  .map(vip => waitFor(`ip address | grep -qF ${vip}/`))
  .join('\n')}`)
  if (hasIpvs) await d1.shell(waitFor('[ $(ipvsadm -Ln | grep -c Route) = 2 ]'))
}

/** A script that gives the user nobody our rules for sudo, only on its host. */
export const allowSudo: string = `mount -t tmpfs -o mode=755 none /etc/sudoers.d
${write(
  '/etc/sudoers.d/lvs',
  readFileSync(new URL('../../../nagios-cfg/sudoers.d/nagios-plugins-lvs', import.meta.url), 'utf8').replace(
    /nagios,nrpe/g,
    'nobody',
  ),
)}chmod 440 /etc/sudoers.d/lvs
echo "127.0.0.1 localhost $(hostname)" >/run/hosts; mount --bind /run/hosts /etc/hosts`
