import { copyFileSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { useCheapKeyExchange } from '../support/booted-ssh.ts'
import { makeHostPackage } from '../support/host-package.ts'
import { type Host, hideLoad } from '../support/hosts/host.ts'
import { Network } from '../support/hosts/network.ts'
import { type BootedHost, type BootOptions, bootNeeds, systemd } from '../support/hosts/systemd.ts'
import { bootWithIpvs } from '../support/hosts/systemd-guest.ts'
import type { NeedName } from '../support/requirements.ts'
import { until } from '../support/until.ts'
import { addAdmin, admitAdmin } from './admin.ts'

export const lvsNeeds: readonly NeedName[] = [...bootNeeds, 'lab']

/**
 * The cluster of the manual: two directors with keepalived and IPVS, and two real servers with nginx and direct routing.
 * Nothing of ours is installed. The administrator has our package on the monitoring host, and may use ssh and sudo on all hosts.
 */
export interface LvsCluster extends AsyncDisposable {
  readonly monitor: BootedHost
  readonly directors: readonly Host[]
  readonly realServers: readonly Host[]
  /** Boots web3. It has nginx and the VIP script, but neither is started. */
  bootSpare(): Promise<Host>
}

const plan = {
  monitor: '192.0.2.100',
  lvs1: '192.0.2.2',
  lvs2: '192.0.2.3',
  web1: '192.0.2.21',
  web2: '192.0.2.22',
  web3: '192.0.2.23',
} as const

/** @param monitorOptions may give the monitoring host another root, or install our package there */
export async function makeLvsCluster(monitorOptions: BootOptions = { isStock: true }): Promise<LvsCluster> {
  await using stack = new AsyncDisposableStack()
  const network = stack.use(new Network(systemd, plan))
  const boot = (name: keyof typeof plan): Promise<BootedHost> => network.boot(name, { isStock: true })
  const [{ deb }, monitor, ...realServers] = await Promise.all([
    makeHostPackage(),
    network.boot('monitor', monitorOptions),
    boot('web1'),
    boot('web2'),
  ])
  const directors: Host[] = []
  for (const name of ['lvs1', 'lvs2'] as const)
    directors.push(stack.use(await bootWithIpvs(await network.getSwitch(), plan, name)))
  copyFileSync(deb, monitor.path(`/root/${basename(deb)}`))
  useCheapKeyExchange(monitor)
  await addAdmin(monitor, [...directors, ...realServers])
  for (const host of realServers) await Promise.all([hideLoad(host), host.shell(startRealServer)])
  for (const host of directors) await host.shell(startDirector(host.name))
  await untilServed(monitor, directors)
  const bootSpare = async (): Promise<Host> => {
    const host: BootedHost = await boot('web3')
    await Promise.all([hideLoad(host), host.shell(installVipScript), admitAdmin(monitor, host)])
    return host
  }
  const all: AsyncDisposableStack = stack.move()
  return { monitor, directors, realServers, bootSpare, [Symbol.asyncDispose]: () => all.disposeAsync() }
}

/** Returns when lvs1 holds the VIP, lvs2 stands by, and each uses both real servers. */
async function untilServed(monitor: Host, directors: readonly Host[]): Promise<void> {
  const succeeds = (host: Host, lines: string) => () => host.shell(lines).catch(() => undefined)
  for (const host of directors) {
    const isReady: string = `test $(ip -o address show to 192.0.2.10 | wc -l) = ${host.name === 'lvs1' ? 1 : 0}
test $(ipvsadm -Sn | grep -c -- '-w 1') = 2`
    await until(`${host.name} to be ready`, succeeds(host, isReady), 120)
  }
  await until('the site to answer', succeeds(monitor, 'timeout 10 busybox wget -qO- http://192.0.2.10/'), 120)
}

const readFile = (name: string): string =>
  readFileSync(new URL(`../scenarios/shapes/dr-handbook/${name}`, import.meta.url), 'utf8')

/** The script of the shape needs net-tools. BusyBox stands in for them. */
const installVipScript: string = `cat >/usr/sbin/lvs_real <<'END'
${readFile('lvs_real')}END
chmod 755 /usr/sbin/lvs_real
for each in ifconfig route; do ln -s /bin/busybox /usr/sbin/$each; done`

const startRealServer: string = `${installVipScript}
lvs_real start
SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --now nginx`

/** Only root may read the file. */
const startDirector = (name: string): string => `umask 077
cat >/etc/keepalived/keepalived.conf <<'END'
${readFile(`${name}.conf`)}END
systemctl start keepalived`
