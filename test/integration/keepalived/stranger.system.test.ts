import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { answersForBoth, connect, dropVrrp, hosts, makeLan, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, allowTcpdump, expectProblem, sceneNeeds, see, vipOptions } from '../../support/scene.ts'
import { until } from '../../support/until.ts'
import { logOf, startKeepalived, startPair, untilBound, vrrpConfig } from '../../support/vrrp.ts'

need(
  ...sceneNeeds,
  'tcpdump',
  'setcap',
)('an unknown host on the network', () => {
  test.concurrent('takes the VIPs while a director holds them: the check names its MAC', async () => {
    await using lan = await makeLan()
    const { d1, d2, x, m } = lan
    await startPair(lan)
    await take(x, vips[4])
    await take(x, vips[6])
    const answers = [hosts.x.mac, hosts.d1.mac]
    expect(await answersForBoth(m)).toEqual({ 4: answers, 6: answers })

    // At the same time: only the host that asks receives the answers.
    const [seen, holder] = await Promise.all([
      see('stranger', m, 'check_vip_conflict', allOptions, {
        state: 'CRITICAL',
        rule: 'address-conflict',
        names: [hosts.x.mac, vips[4], `d1 (${hosts.d1.mac})`],
        hint: `tcpdump -nei eth0 ether host ${hosts.x.mac}`,
      }),
      see('stranger-on-holder', d1, 'check_vip_conflict', vipOptions, {
        state: 'CRITICAL',
        rule: 'duplicate-on-holder',
        names: [vips[4], hosts.x.mac],
        hint: hosts.x.mac,
      }),
      see('stranger-from-backup', d2, 'check_vip_conflict', allOptions, {
        state: 'CRITICAL',
        rule: 'address-conflict',
        names: [hosts.x.mac, vips[4]],
      }),
    ])
    expectProblem(seen, 'address-conflict', hosts.x.mac, vips[6], 'd1')
    expectProblem(holder, 'duplicate-on-holder', vips[6], hosts.x.mac)
  })

  test.concurrent('is not the other director, if their adverts use a cable of their own', async () => {
    await using lan = await makeLan()
    const { d1, d2, x } = lan
    await connect(d1, d2, 'eth1')
    await d1.shell('ip address add 198.51.100.1/30 dev eth1; ip link set eth1 up')
    await d2.shell('ip address add 198.51.100.2/30 dev eth1; ip link set eth1 up')
    const config = '/etc/keepalived/keepalived.conf'
    const unicast = 'interface eth1\nunicast_src_ip 198.51.100.2\nunicast_peer {\n198.51.100.1\n}'
    const own = vrrpConfig({ state: 'BACKUP', priority: 100, addresses: [`${vips[4]} dev eth0`] })
    writeFileSync(d2.path(config), own.replace('interface eth0', unicast))
    await take(d1, vips[4])
    await see('own-cable', d2, 'check_vip_conflict', ['--config', config], { state: 'OK' })
    await take(x, vips[4])
    await see('own-cable-stranger', d2, 'check_vip_conflict', ['--config', config], {
      state: 'CRITICAL',
      rule: 'split-brain',
      names: [hosts.d1.mac, hosts.x.mac],
    })
  })

  test.concurrent('uses the same VRIDs for other VIPs', async () => {
    await using lan = await makeLan()
    const { d1, m, x } = lan
    const pair = await startPair(lan)
    // With three keepalived, d2 would take the VIPs now and then.
    await pair.d2.stop()
    const theirs = ['192.0.2.77', '192.0.2.78', '2001:db8::77', '2001:db8::78']
    // Each rejected advert postpones the next own one. So a keepalived that hears the other cluster may stay silent for seconds.
    await dropVrrp(x)
    await startKeepalived(x, vrrpConfig({ state: 'MASTER', priority: 120, addresses: theirs }))
    await untilBound(true, theirs, x)
    await until('d1 to complain', () => (/VI_2\) .*unexpected ip number/.test(logOf(d1)) ? true : undefined))

    const own = await see('vrid-twice', d1, 'check_lvs_director', ['--log', '/var/log/messages'], {
      state: 'CRITICAL',
      rule: 'log-errors',
      names: ['virtual_router_id'],
      hint: /check_keepalived_config .*--peer.*tcpdump .* 112 /,
    })
    expectProblem(own, 'log-errors', 'VI_', 'the same for 1 more instance')
    await Promise.all([dropVrrp(d1), allowTcpdump(m)])
    const wire = await see('vrid-twice', m, 'check_vip_conflict', [...allOptions, '--listen', '4'], {
      state: 'CRITICAL',
      rule: 'vrid-twice',
      names: ['eth0'],
      hint: 'virtual_router_id',
    })
    expectProblem(wire, 'vrid-twice', 'VRID 51', vips[4], hosts.d1[4], hosts.x[4], '192.0.2.77')
    expectProblem(wire, 'vrid-twice', 'VRID 52', vips[6], '2001:db8::77')
  })
})
