/** Debian 13's Icinga 2.14 has ifw-api, and crashes if a CheckCommand cannot list a folder. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { askLivestatus } from '../../../docs/monitoring-system.ts'
import { makeHostPackage } from '../../../support/host-package.ts'
import { Network } from '../../../support/hosts/network.ts'
import { type BootedHost, type BootedNetwork, bootNeeds, systemd } from '../../../support/hosts/systemd.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'

const patience: number = 300

/** A master that has our package in its home. Icinga has no objects, and does not run. */
async function bootMaster(network: BootedNetwork<'master'>): Promise<BootedHost> {
  const [{ deb }, host] = await Promise.all([
    makeHostPackage('debian-13'),
    network.boot('master', { system: 'debian-13', isStock: true }),
  ])
  copyFileSync(deb, host.path('/root/new.deb'))
  await host.shell(`printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d
    apt-get install -y --no-install-recommends icinga2
    rm -r /usr/sbin/policy-rc.d /etc/icinga2/conf.d/*
    icinga2 api setup
    icinga2 feature enable livestatus
    mkdir /etc/systemd/system/icinga2.service.d
    printf '[Unit]\\nWants=nginx.service\\nAfter=nginx.service\\n' >/etc/systemd/system/icinga2.service.d/web.conf
    systemctl daemon-reload`)
  return host
}

/** Lets Icinga check the port of nginx with each of these CheckCommands, once a second. */
async function startIcinga(host: BootedHost, commands: readonly string[]): Promise<void> {
  const render = (command: string): string => `object Service "${command}" {
    host_name = "web"
    check_command = "${command}"
    check_interval = 1s
    retry_interval = 1s
    vars.vip_service_tcp_port = 80
    vars.vip_service_tcp_timeout = 50
  }\n`
  const web = 'object Host "web" { check_command = "dummy"; address = "127.0.0.1" }\n'
  writeFileSync(host.path('/etc/icinga2/conf.d/web.conf'), web + commands.map(render).join(''))
  await host.shell('systemctl start icinga2')
}

/** Waits until each service has started and ended a check. No check may ever have failed, and Icinga may never have crashed. */
async function expectChecks(host: BootedHost): Promise<void> {
  const since: number = Date.now() / 1000
  const columns = 'last_check last_time_warning last_time_critical last_time_unknown plugin_output'
  const findNew = async (): Promise<unknown[][] | undefined> => {
    const rows: unknown[][] = (await askLivestatus(host, 'services', columns)) ?? []
    if (rows.length === 0) await host.shell('systemctl is-active icinga2 || systemctl status icinga2')
    return rows.length > 0 && rows.every(([lastCheck]) => Number(lastCheck) > since) ? rows : undefined
  }
  for (const [, ...row] of await until('a new result of each service', findNew, patience))
    expect(row).toEqual([0, 0, 0, expect.stringMatching(/^VIP SERVICE OK - /)])
  expect(await host.shell('ls /var/log/icinga2/crash; systemctl show --value -p NRestarts icinga2')).toBe(
    '0\n',
  )
}

async function untilServeSays(host: BootedHost, words: RegExp): Promise<void> {
  const ask = async () => words.test(await host.shell('lvs-checks serve --status || true')) || undefined
  await until(`serve to report ${words}`, ask, patience)
}

/** Checks that Icinga sends to serve succeed. */
async function expectServed(host: BootedHost): Promise<void> {
  await untilServeSays(host, /\[OK\] Icinga 2 has sent [1-9]\d* checks? to/)
  await expectChecks(host)
}

const generateCommands = `cat >keepalived.conf <<END
vrrp_instance VI {
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    192.0.2.10
  }
}
END
echo '{ cluster: shop, directors: [{ name: lvs1, address: 192.0.2.2, config: keepalived.conf }] }' >shop.yaml
mkdir objects
lvs-checks objects icinga2 --site shop.yaml --offline -o objects
cp objects/lvs-commands.conf /etc/icinga2/conf.d`

/** Installs our program in a package as those before 0.12.0 were: nothing makes the folder, and the unit removes it. */
const installOlder = `dpkg-deb --raw-extract new.deb older
rm older/DEBIAN/{preinst,postinst,md5sums} older/usr/lib/tmpfiles.d/*
sed -i '/^RuntimeDirectoryPreserve/d; /^ExecStopPost.* rm /d' older/lib/systemd/system/*
sed -i 's/^Version: .*/Version: 0.11.0-1/' older/DEBIAN/control
dpkg-deb -Znone --build older older.deb
dpkg --install older.deb`

const releases: readonly string[] = ['0.10.0', '0.11.0']

/** The commands of each release get its version into their names, so that one Icinga can run them all. */
function copyReleasedCommands(host: BootedHost): void {
  for (const version of releases) {
    const path = new URL(`../../../fixtures/releases/${version}/icinga2/lvs-commands.conf`, import.meta.url)
    const text: string = readFileSync(path, 'utf8').replace(/"lvs-(?=lvs_|vip_)/g, `"${version}-`)
    writeFileSync(host.path(`/etc/icinga2/conf.d/${version}.conf`), text)
  }
}

need(...bootNeeds, 'debian13')('Icinga 2.14 on Debian 13', () => {
  const slowly = { timeout: 3_000_000 }

  test.concurrent(
    'runs our commands without serve, with it, and while it comes and goes',
    slowly,
    async () => {
      await using network = new Network(systemd, { master: '192.0.2.1' })
      const host: BootedHost = await bootMaster(network)
      // npm and the archive do not make the folder.
      await host.shell(`dpkg --install new.deb; rm -r /run/lvs-checks\n${generateCommands}`)
      await startIcinga(host, ['vip_service_tcp', 'lvs-vip_service_tcp'])
      await expectChecks(host)

      // serve of an older version leaves such a folder if it runs as another user.
      await host.shell('install -d -m 0700 /run/lvs-checks/icinga')
      await expectChecks(host)

      await host.shell('systemctl start lvs-checks@nagios')
      await expectServed(host)
      // Neither command starts a program.
      await host.shell('mv /usr/lib/nagios/plugins/check_vip_service .')
      await expectChecks(host)
      await host.shell('mv check_vip_service /usr/lib/nagios/plugins')

      await host.shell('systemctl restart lvs-checks@nagios')
      await expectServed(host)
      await host.shell('systemctl stop lvs-checks@nagios')
      await expectChecks(host)

      // A check that runs during a crash is UNKNOWN, so Icinga pauses. No process of serve survives to remove the offer.
      await host.shell('systemctl start lvs-checks@nagios')
      await expectServed(host)
      await host.shell(`systemctl stop icinga2
      systemctl kill --signal=STOP lvs-checks@nagios
      systemctl kill --signal=KILL lvs-checks@nagios || true
      systemctl stop lvs-checks@nagios
      systemctl start icinga2`)
      await expectChecks(host)

      await host.shell('iptables -A OUTPUT -p tcp --dport 5668 -j REJECT; systemctl start lvs-checks@nagios')
      const hasRecovered = async (): Promise<true | undefined> => {
        const rows: unknown[][] =
          (await askLivestatus(host, 'services', 'last_time_ok last_time_unknown')) ?? []
        const failed: number = Math.max(0, ...rows.map(([, unknown]) => Number(unknown)))
        return (failed > 0 && rows.every(([ok]) => Number(ok) > failed + 3)) || undefined
      }
      await until('the checks to avoid a port that Icinga cannot reach', hasRecovered, patience)
    },
  )

  test.concurrent(
    'runs the commands of older releases during and after an upgrade of the package',
    slowly,
    async () => {
      await using network = new Network(systemd, { master: '192.0.2.1' })
      const host: BootedHost = await bootMaster(network)
      await host.shell(`${installOlder}\nsystemctl start lvs-checks@nagios`)
      copyReleasedCommands(host)
      await startIcinga(
        host,
        releases.map(version => `${version}-vip_service_tcp`),
      )
      await expectServed(host)

      // In a large upgrade, serve ends long before dpkg configures the package.
      await host.shell('dpkg --unpack new.deb; systemctl stop lvs-checks@nagios')
      await expectChecks(host)
      await host.shell('dpkg --configure --pending')

      await host.reboot()
      await expectChecks(host)

      await host.shell('systemctl start lvs-checks@nagios')
      await expectServed(host)
      await host.shell('systemctl stop lvs-checks@nagios')
      await expectChecks(host)

      await host.shell('systemctl start lvs-checks@root')
      await untilServeSays(host, /no checks come from Icinga 2: .* belongs to another user/)
      await expectChecks(host)
    },
  )
})
