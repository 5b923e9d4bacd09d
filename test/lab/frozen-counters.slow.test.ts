import { expect, test } from 'vitest'
import { plan, startCluster, vips } from '../integration/lost-sources/hosts.ts'
import { kernel } from '../support/hosts/kernel.ts'
import { makeHosts } from '../support/hosts/network.ts'
import { need } from '../support/need.ts'
import { bootGuest } from './machine/guest.ts'

need('lab', 'binaries')('with net.ipv4.vs.run_estimation=0', () => {
  test('the totals of IPVS still count', { timeout: 600_000 }, async () => {
    await using guest = await bootGuest()
    await using hosts = await makeHosts(kernel(guest), plan)
    await startCluster(hosts, true)
    await hosts.d1.shell('sysctl -qw net.ipv4.vs.run_estimation=0')
    await hosts.m.shell(`for _ in 1 2 3; do busybox wget -qO- http://${vips.web}/; done; sleep 3`)
    expect(await hosts.d1.shell('sed -n 3p /proc/net/ip_vs_stats')).toMatch(/^ +0 +0 /)
    const { stdout } = await hosts.d1.check('check_lvs_director', ['--no-log', '-t', '100'])
    expect(stdout).toMatch(/conns=3c/)
  })
})
