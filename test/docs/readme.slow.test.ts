import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Host } from '../support/hosts/host.ts'
import { need } from '../support/need.ts'
import { typeAsAdmin } from './admin.ts'
import { blocksIn, readPage, stepSeconds } from './guide.ts'
import { type LvsCluster, lvsNeeds, makeLvsCluster } from './lvs-cluster.ts'
import { clusterExamples } from './readme.ts'

/** Does what the README asks for: a built checkout, the package on each other host, and logins without a password. */
async function prepare({ monitor, directors, realServers }: LvsCluster): Promise<void> {
  const dist: string = join(monitor.path('/home/admin'), 'dist')
  mkdirSync(dist)
  copyFileSync(new URL('../../dist/lvs-checks', import.meta.url), join(dist, 'lvs-checks'))
  await monitor.shell('apt-get install -y libatomic1', stepSeconds)
  // The real servers are known by name, but keepalived.conf has their addresses.
  await monitor.shell('echo StrictHostKeyChecking accept-new >>/etc/ssh/ssh_config')
  const install: string = blocksIn(readPage('install'), 'Debian and Ubuntu').join('').trim()
  for (const host of [...directors, ...realServers]) {
    await host.shell("echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin")
    const lines: string = `scp *.deb ${host.name}:\nssh ${host.name} 'sudo ${install} -y'`
    const { exitCode, screen } = await typeAsAdmin(monitor, lines)
    expect(exitCode, screen).toBe(0)
  }
}

/** Repeats an example until its first line appears. keepalived needs time to react, and a busy guest may answer too late. */
async function expectExample({ monitor }: LvsCluster, verb: string): Promise<void> {
  const { command, firstLine } =
    clusterExamples.find(each => each.command.includes(verb)) ?? expect.fail(verb)
  const ask = async (): Promise<string> => (await typeAsAdmin(monitor, command)).screen
  await expect.poll(ask, { interval: 2_000, timeout: 1000 * stepSeconds }).toContain(firstLine)
}

need(...lvsNeeds)('README.md, on stock hosts with IPVS', () => {
  test('the examples of the cluster tool work as printed', { timeout: 3000 * stepSeconds }, async () => {
    expect(clusterExamples).toHaveLength(2)
    await using cluster = await makeLvsCluster()
    await prepare(cluster)
    await expectExample(cluster, 'what-if')
    const [, web2] = cluster.realServers as [Host, Host]
    await web2.shell('systemctl stop nginx')
    await expectExample(cluster, 'status')
  })
})
