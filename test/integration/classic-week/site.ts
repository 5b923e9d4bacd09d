/** A site with its own monitoring, and an LVS cluster with direct routing. Nothing of ours is installed. */
import { copyFileSync } from 'node:fs'
import { basename } from 'node:path'
import { addAdmin } from '../../docs/admin.ts'
import { useCheapKeyExchange } from '../../support/booted-ssh.ts'
import { type Host, hideLoad } from '../../support/hosts/host.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, systemd } from '../../support/hosts/systemd.ts'
import { bootWithIpvs } from '../../support/hosts/systemd-guest.ts'
import { until } from '../../support/until.ts'
import { firstPools, type Pool, writeConfiguration } from './keepalived.ts'
import { installNrpe, ownNrpe } from './own-nrpe.ts'
import type { SiteSystem } from './own-objects.ts'
import { directors, type Name, plan, servers, vip } from './plan.ts'

export interface Site extends AsyncDisposable {
  readonly system: SiteSystem
  readonly monitor: BootedHost
  readonly hosts: Readonly<Record<Name, Host>>
}

/** On the monitoring host. `mail` writes one line for each notification: its subject and its recipient. The texts go to all.text. */
export const mailbox: string = '/var/mail/all'

/** The user admin has sudo with a password on each host, and the file `deb` on the monitoring host. root cannot log in. */
export async function makeSite(system: SiteSystem, deb: string): Promise<Site> {
  await using stack = new AsyncDisposableStack()
  const network = stack.use(new Network(systemd, plan))
  const booted = ['monitor', 'other-mon', ...servers] as const
  await Promise.all(booted.map(name => network.boot(name, { isStock: true })))
  const all: Host[] = booted.map(name => network.find(name))
  for (const name of directors) all.push(stack.use(await bootWithIpvs(await network.getSwitch(), plan, name)))
  const hosts = Object.fromEntries(all.map(host => [host.name, host])) as Record<Name, Host>
  const monitor: BootedHost = network.find('monitor')

  copyFileSync(deb, monitor.path(`/root/${basename(deb)}`))
  useCheapKeyExchange(monitor)
  await addAdmin(
    monitor,
    [...directors, ...servers].map(name => hosts[name]),
  )
  await Promise.all(all.map(host => prepare(host, system)))
  await setPools(hosts, firstPools)
  await monitor.shell(`systemctl enable ${system.unit}; systemctl restart ${system.unit}`)
  const owned: AsyncDisposableStack = stack.move()
  return { system, monitor, hosts, [Symbol.asyncDispose]: () => owned.disposeAsync() }
}

/** Changes the configuration of both directors, and returns when they use each real server and the VIP answers. */
export async function setPools(hosts: Site['hosts'], pools: readonly Pool[]): Promise<void> {
  const count: number = pools.flatMap(pool => pool.servers).length
  for (const name of directors)
    await hosts[name].shell(`${writeConfiguration(name, pools)}\nsystemctl reload-or-restart keepalived`)
  for (const name of directors) {
    await untilSuccess(
      hosts[name],
      `test $(ip -o address show to ${vip} | wc -l) = ${name === 'lb-a' ? 1 : 0}
      test $(ipvsadm -Sn | grep -c -- '-w 1') = ${count}`,
    )
  }
  await untilSuccess(hosts.monitor, `timeout 10 busybox wget -qO- http://${vip}/`)
}

export async function untilSuccess(host: Host, script: string): Promise<void> {
  await until(`${host.name}: ${script}`, () => host.shell(script).catch(() => undefined), 120)
}

async function prepare(host: Host, system: SiteSystem): Promise<void> {
  const nrpe = ownNrpe.find(each => each.host === host.name)
  if (nrpe !== undefined) await host.shell(installNrpe(nrpe))
  if (host.name === 'monitor') await host.shell(installMonitoring(system), 900)
  if (host.name === 'other-mon') await host.shell(install('nagios-nrpe-plugin'))
  if (servers.some(name => name === host.name)) await Promise.all([hideLoad(host), host.shell(startServer)])
  if (host.name !== 'other-mon') await host.shell(keepStill)
}

const install = (packages: string): string =>
  `DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ${packages} </dev/null`

const installMonitoring = (system: SiteSystem): string => `${install(`${system.packages} nagios-nrpe-plugin`)}
for file in ${mailbox} ${mailbox}.text; do install -m 666 /dev/null $file; done
rm -f /usr/bin/mail
printf '#!/bin/sh\\necho "$*" >>${mailbox}\\ncat >>${mailbox}.text\\n' >/usr/bin/mail
chmod 755 /usr/bin/mail
${system.configure}`

const startServer: string = `cat >/etc/sysctl.d/lvs.conf <<'END'
net.ipv4.conf.all.arp_ignore = 1
net.ipv4.conf.all.arp_announce = 2
END
sysctl -q -p /etc/sysctl.d/lvs.conf
printf 'auto lo:0\\niface lo:0 inet static\\n  address ${vip}/32\\n' >/etc/network/interfaces.d/vip
ifup lo:0
echo 'server { listen 80; listen 8080; return 200 "well\\n"; }' >/etc/nginx/sites-available/default
SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --now nginx`

/** Otherwise the daily jobs of Debian, a login and the first call of sudo would change files. */
const keepStill: string = `systemctl stop cron '*.timer'
systemd-run --wait loginctl enable-linger admin
echo 'Defaults !lecture' >/etc/sudoers.d/lecture
touch ~admin/.sudo_as_admin_successful`
