import { execFileSync } from 'node:child_process'
import { copyFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { makeHostPackage } from '../../support/host-package.ts'
import { Network } from '../../support/hosts/network.ts'
import { type BootedHost, bootNeeds, systemd } from '../../support/hosts/systemd.ts'
import { need } from '../../support/need.ts'
import { makePackages } from '../../support/packages.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'
import { copyPrograms } from './rpm-agent.ts'

const units = 'lvs-checks-door@daemon lvs-checks-door@nagios lvs-checks@nagios'
const start = `useradd -r nagios
lvs-checks door --open --user nagios
lvs-checks door --open --user daemon --allow log=/var/log/vrrp.log
systemctl enable --now lvs-checks@nagios`

const listProcesses = (host: BootedHost) => host.shell("pgrep -af 'lvs-check[s] ' || true")

async function untilRunning(host: BootedHost): Promise<void> {
  const ask = () => host.shell(`systemctl is-active ${units} || true`)
  await until('our services', async () => (await ask()) === 'active\n'.repeat(3) || undefined, 120)
}

async function expectUpgrade(host: BootedHost, install: string): Promise<void> {
  const describeDoors = () =>
    host.shell("systemctl show -p MainPID 'lvs-checks-door@*' | sort; cat /etc/lvs-checks-door/*")
  const before: string = await describeDoors()
  await host.shell(install)
  await untilRunning(host)
  expect(await describeDoors()).toBe(before)
}

async function expectPurge(host: BootedHost, purge: string, install: string): Promise<void> {
  await host.shell(purge)
  expect(await listProcesses(host)).toBe('')
  const traces = `find /etc /var/cache /run -maxdepth 4 -name 'lvs-checks*' ! -path '/run/systemd/*'
    systemctl list-units --all --no-legend 'lvs-checks*'; grep lvs-checks /etc/passwd /etc/group || true`
  expect(await host.shell(traces)).toBe('')
  await host.shell(install)
  await host.reboot()
  expect(await listProcesses(host)).toBe('')
}

need(...bootNeeds, 'packagers')('the scripts of the packages, on a booted host', () => {
  test('.deb: an upgrade closes nothing, a removal stops all, and a purge is final', {
    timeout: 900_000,
  }, async () => {
    await using network = new Network(systemd, { host: '192.0.2.2' })
    const host = await network.boot('host')
    copyFileSync((await makeHostPackage()).deb, host.path('/root/our.deb'))
    const install = 'dpkg --install /root/our.deb'
    await host.shell(start)
    await expectUpgrade(host, install)
    await host.shell('dpkg --remove nagios-plugins-lvs')
    expect(await listProcesses(host)).toBe('')
    await host.shell(install)
    await untilRunning(host)
    await expectPurge(host, 'dpkg --purge nagios-plugins-lvs', install)
  })

  test('.rpm: an upgrade closes nothing, and a removal is final', { timeout: 900_000 }, async () => {
    using folder = makeDirectory()
    await using network = new Network(systemd, { host: '192.0.2.2' })
    const host = await network.boot('host', { isStock: true })
    const [file = ''] = await makePackages(folder.path, '--arch', process.arch, '--format', 'rpm', '--fast')
    copyFileSync(file, host.path('/root/our.rpm'))
    // The host gets the rpm of this machine, and the libraries that it lacks.
    await copyPrograms(host.path('/opt/rpm'), '/usr/bin/rpm')
    execFileSync('cp', ['-r', '/usr/lib/rpm', host.path('/usr/lib')])
    await host.shell('cp -rn /opt/rpm/lib /opt/rpm/usr/* /usr')
    // This runs the scripts of both packages, as an upgrade does.
    const install = 'rpm --reinstall --nodeps /root/our.rpm'
    await host.shell(`${install}\n${start}`)
    await expectUpgrade(host, install)
    await expectPurge(host, 'rpm --erase nagios-plugins-lvs', install)
  })
})
