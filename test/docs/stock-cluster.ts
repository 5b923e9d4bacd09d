import { copyFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { allowLogins, useCheapKeyExchange } from '../support/booted-ssh.ts'
import { makeHostPackage } from '../support/host-package.ts'
import { Network } from '../support/hosts/network.ts'
import { type BootedHost, systemd } from '../support/hosts/systemd.ts'
import type { System } from '../support/systems.ts'
import { until } from '../support/until.ts'

/**
 * Two directors with keepalived and HAProxy, and a monitoring host whose nginx plays both back ends. Nothing of ours is installed.
 * root of the monitoring host has our package in its home, and may use ssh on the directors.
 */
export interface StockCluster extends AsyncDisposable {
  readonly monitor: BootedHost
  readonly directors: readonly BootedHost[]
  /** Returns when lvs1 holds the VIP, lvs2 stands by, and the HAProxy of each uses both back ends. */
  untilServed(): Promise<void>
  /** Reboots all hosts at the same time, as after a power failure, but cleanly. Returns when the site is served. */
  reboot(): Promise<void>
}

const addresses = { monitor: '192.0.2.1', lvs1: '192.0.2.2', lvs2: '192.0.2.3' } as const

/** @param isStock false installs our package on all hosts */
export async function makeStockCluster(system: System, isStock: boolean = true): Promise<StockCluster> {
  await using stack = new AsyncDisposableStack()
  const network = stack.use(new Network(systemd, addresses))
  const boot = (name: keyof typeof addresses) => network.boot(name, { system, isStock })
  const [{ deb }, monitor, ...directors] = await Promise.all([
    makeHostPackage(system),
    boot('monitor'),
    boot('lvs1'),
    boot('lvs2'),
  ])
  copyFileSync(deb, monitor.path(`/root/${basename(deb)}`))
  useCheapKeyExchange(monitor)
  await allowLogins(monitor, directors)
  writeFileSync(monitor.path('/etc/nginx/sites-available/default'), site)
  await monitor.shell(startBackEnds)
  for (const [index, host] of directors.entries()) {
    writeFileSync(host.path('/etc/haproxy/haproxy.cfg'), balancer)
    await host.shell(serve(host.name, 150 - 50 * index))
  }
  const untilServed = async () => {
    const succeeds = (host: BootedHost, lines: string) => () => host.shell(lines).catch(() => undefined)
    for (const host of directors) {
      await until(`${host.name} to use both backends`, succeeds(host, asksBothBackEnds), 120)
      const holdsVip = `test $(ip -o address show to 192.0.2.10 | wc -l) = ${host.name === 'lvs1' ? 1 : 0}`
      await until(`${host.name} to have its role`, succeeds(host, holdsVip), 120)
    }
    await until(
      'the site to answer on its VIP',
      succeeds(monitor, 'busybox wget -qO- http://192.0.2.10/'),
      120,
    )
  }
  await untilServed()
  const all = stack.move()
  return {
    monitor,
    directors,
    untilServed,
    reboot: async () => {
      await Promise.all([monitor, ...directors].map(host => host.reboot()))
      await untilServed()
    },
    [Symbol.asyncDispose]: () => all.disposeAsync(),
  }
}

const site = `server {
  listen 8080;
  return 200 "well at $server_addr\\n";
}
`

const balancer = `defaults
  mode http
  timeout connect 1s
  timeout client 5s
  timeout server 5s
listen shop
  bind :80
  server web1 192.0.2.21:8080 check inter 1s
  server web2 192.0.2.22:8080 check inter 1s
`

/** HAProxy takes its back ends in turn. */
const asksBothBackEnds =
  'test $(for _ in 1 2 3 4; do busybox wget -qO- http://127.0.0.1/; done | sort -u | wc -l) = 2'

const startBackEnds = `for address in 192.0.2.21 192.0.2.22; do
  ip address add $address/24 dev eth0
  echo "  up ip address add $address/24 dev eth0" >>/etc/network/interfaces.d/eth0
done
SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --no-reload nginx
systemctl start nginx`

/** Starts HAProxy and keepalived. Only root may read its files, and the instance is in a folder. */
const serve = (name: string, priority: number) => `umask 077
mkdir /etc/keepalived/conf.d
cat >/etc/keepalived/keepalived.conf <<'END'
global_defs {
    router_id ${name}
    enable_script_security
    script_user nobody
}
vrrp_script chk_haproxy {
    script "/usr/bin/pgrep haproxy"
    interval 5
}
include conf.d/*.conf
END
cat >/etc/keepalived/conf.d/shop.conf <<'END'
vrrp_instance VI_SHOP {
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority ${priority}
    virtual_ipaddress {
        192.0.2.10/24
    }
    track_script {
        chk_haproxy
    }
}
END
SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --no-reload haproxy
systemctl start haproxy keepalived`
