import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtChecks } from '../../../integration/monitoring-systems/nagios.ts'
import { makeHost } from '../../../support/hosts/namespaces.ts'
import { need } from '../../../support/need.ts'
import { until } from '../../../support/until.ts'
import { startKeepalived } from '../../../support/vrrp.ts'
import { instance, vip } from '../../lvs-failover/cluster.ts'

need(
  'netns',
  'keepalived',
  'iptables',
  'binaries',
)('the page of a real director', () => {
  test('has a comment of the firewall and a wrong value only with --html-details', async () => {
    await using host = await makeHost('d1')
    await host.shell(`ip link add eth0 type veth peer name eth1; ip link set eth0 up; ip link set eth1 up
      ip address add 192.0.2.1/24 dev eth0
      iptables -A INPUT -p 112 -m comment --comment 'ticket zq7' -j DROP`)
    await startKeepalived(host, instance(150, 'advert_int 0.2\nversion 3\npreempt_delay zq8'))
    await until('the VIP', async () => (await host.shell('ip address')).includes(vip) || undefined)
    const calls: string = "--call 'check_lvs_director --firewall' --call check_keepalived_config"
    const render = (option: string): Promise<string> =>
      host.shell(
        `${join(builtChecks, 'lvs-checks')} status ${calls} --html /run/page ${option} >/dev/null || cat /run/page`,
      )
    const findMarkers = (page: string): string[] => [...new Set(page.match(/zq\d/g))].sort()
    expect(findMarkers(await render('--html-details'))).toEqual(['zq7', 'zq8'])
    const page: string = await render('')
    expect(findMarkers(page)).toEqual([])
    expect(page).toMatch(/a rule of the firewall drops/)
    expect(page).toContain(vip)
  }, 60_000)
})
