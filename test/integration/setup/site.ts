/** A pair of unlike directors, and two monitoring hosts. Nothing of ours is installed. */
import { copyFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { password } from '../../docs/admin.ts'
import { icinga, type MonitoringSystem, nagios } from '../../docs/monitoring-system.ts'
import { useCheapKeyExchange } from '../../support/booted-ssh.ts'
import { harden, loginGroup } from '../../support/hardened-host.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, systemd } from '../../support/hosts/systemd.ts'
import { allowKey } from '../../support/sshd.ts'
import { until } from '../../support/until.ts'

export interface Site extends AsyncDisposable {
  /** Debian 11. It holds the VIP. It lacks arping, but can install it. */
  readonly lvs1: BootedHost
  /** Debian 12, hardened. */
  readonly lvs2: BootedHost
  /** Debian 12 with Nagios, which only runs forced checks. */
  readonly monitor1: BootedHost
  /** Debian 13 with Icinga 2, as Debian sets it up. */
  readonly monitor2: BootedHost
}

const addresses = {
  monitor1: '192.0.2.1',
  lvs1: '192.0.2.2',
  lvs2: '192.0.2.3',
  monitor2: '192.0.2.4',
} as const
const vip: string = '192.0.2.10'

/** The user admin has sudo with a password on each host, and the file `deb` on the monitoring hosts. root cannot log in. */
export async function makeSite(deb: string): Promise<Site> {
  await using stack = new AsyncDisposableStack()
  const network = stack.use(new Network(systemd, addresses))
  const [lvs1, lvs2, monitor1, monitor2] = await Promise.all([
    network.boot('lvs1', { system: 'debian-11', isStock: true }),
    network.boot('lvs2', { system: 'debian-12', isStock: true }),
    network.boot('monitor1', { system: 'debian-12', isStock: true }),
    network.boot('monitor2', { system: 'debian-13', isStock: true }),
  ])
  await Promise.all([lvs1.shell('dpkg --purge iputils-arping ndisc6'), harden(lvs2)])
  for (const host of [lvs1, lvs2, monitor1, monitor2]) await host.shell(`${addAdmin}\n${stopTimers}`)
  await lvs2.shell(`usermod -aG ${loginGroup} admin`)
  await startDirectors([lvs1, lvs2])
  await Promise.all([installMonitoring(monitor1, nagios), installMonitoring(monitor2, icinga)])
  await monitor1.shell(`${nagios.connect}\nsystemctl restart nagios4`)
  for (const monitor of [monitor1, monitor2]) {
    copyFileSync(deb, monitor.path(`/root/${basename(deb)}`))
    await monitor.shell('mv /root/*.deb ~admin')
    await allowAdmin(monitor, [lvs1, lvs2])
  }
  const askVip = () => monitor1.shell(`busybox wget -qO- http://${vip}/`).catch(() => undefined)
  await until('the site to answer on its VIP', askVip, 120)
  const owned: AsyncDisposableStack = stack.move()
  return { lvs1, lvs2, monitor1, monitor2, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}

/** The last three lines keep a login and a call of sudo from changing the host. */
const addAdmin: string = `useradd -m -s /bin/bash -G sudo admin
echo ${quoteWord(`admin:${password}`)} | chpasswd -c SHA256
systemd-run --wait loginctl enable-linger admin
echo 'Defaults !lecture' >/etc/sudoers.d/lecture
touch ~admin/.sudo_as_admin_successful`

/** Otherwise the daily jobs of Debian would change files during some runs. */
const stopTimers: string = `systemctl stop cron '*.timer'
systemctl mask cron $(systemctl list-unit-files --no-legend '*.timer' | cut -d ' ' -f 1)`

async function installMonitoring(host: BootedHost, { unit }: MonitoringSystem): Promise<void> {
  await host.shell(`DEBIAN_FRONTEND=noninteractive apt-get install -y ${unit} bsd-mailx </dev/null`, 900)
  await host.shell(`systemctl enable --now ${unit}\n${stopTimers}`)
}

async function allowAdmin(monitor: BootedHost, directors: readonly BootedHost[]): Promise<void> {
  useCheapKeyExchange(monitor)
  const names: string = directors.map(({ name }) => name).join(' ')
  const key: string = await monitor.shell(`runuser -u admin -- sh -ec "
    ssh-keygen -q -t ecdsa -N '' -f ~/.ssh/id_ecdsa
    ssh-keyscan -T 60 ${names} >~/.ssh/known_hosts
    cat ~/.ssh/id_ecdsa.pub"`)
  for (const host of directors) await allowKey(host, 'admin', key.trim())
}

/** HAProxy balances over the nginx of both directors. Only root may read keepalived.conf. */
async function startDirectors(directors: readonly BootedHost[]): Promise<void> {
  for (const host of directors) {
    writeFileSync(host.path('/etc/nginx/sites-available/default'), website)
    await host.shell('systemctl enable --now nginx')
  }
  for (const [index, host] of directors.entries()) {
    writeFileSync(host.path('/etc/haproxy/haproxy.cfg'), balancer, { flag: 'a' })
    writeFileSync(host.path('/etc/keepalived/keepalived.conf'), renderKeepalived(150 - 50 * index), {
      mode: 0o600,
    })
    await host.shell('systemctl enable --now haproxy; systemctl start keepalived')
  }
}

const website: string = `server {
  listen 8080;
  return 200 "well at $server_addr\\n";
}
`

const balancer: string = `listen shop
  bind :80
  server web1 ${addresses.lvs1}:8080 check inter 1s
  server web2 ${addresses.lvs2}:8080 check inter 1s
`

const renderKeepalived = (priority: number): string => `global_defs {
    enable_script_security
    script_user root
}
vrrp_script chk_haproxy {
    script "/usr/bin/pgrep haproxy"
    interval 5
}
vrrp_instance VI_SHOP {
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority ${priority}
    virtual_ipaddress {
        ${vip}/24
    }
    track_script {
        chk_haproxy
    }
}
`
