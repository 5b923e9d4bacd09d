import { test } from 'vitest'
import { hosts, makeLan, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds, see } from '../../support/scene.ts'

const vip = vips[4]
const ping = ['-H', vip, '-p', '2']
const service = ['-H', vip, '-t', '8']

need(...sceneNeeds, 'ping')('the monitoring host is at fault, and the VIP is well', () => {
  test.concurrent('its route leads to a wrong router', async () => {
    await using lan = await makeLan()
    const { d1, m, x } = lan
    await take(d1, vip)
    await x.shell('sysctl -qw net.ipv4.ip_forward=0')
    await m.shell(`ip route add ${vip} via ${hosts.x[4]}`)
    const expected = {
      state: 'UNKNOWN',
      rule: 'own-network',
      names: ['this monitoring host', vip, hosts.x[4]],
      hint: `ip route del ${vip} via ${hosts.x[4]} dev eth0`,
    } as const
    await see('route', m, 'check_vip_ping', ping, expected)
    await see('route', m, 'check_vip_service', service, expected)
  })

  test.concurrent('its router is gone', async () => {
    await using lan = await makeLan()
    const { m } = lan
    await m.shell('ip route add default via 192.0.2.254')
    const expected = { state: 'UNKNOWN', rule: 'own-network', names: ['192.0.2.254'] } as const
    await see('router', m, 'check_vip_ping', ['-H', '203.0.113.10'], expected)
    await see('router', m, 'check_vip_service', ['-H', '203.0.113.10'], expected)
  })

  test.concurrent('it has a wrong permanent neighbour entry', async () => {
    await using lan = await makeLan()
    const { d1, m } = lan
    await take(d1, vip)
    await m.shell(`ip neigh replace ${vip} lladdr 00:00:5e:00:53:77 nud permanent dev eth0`)
    const expected = {
      state: 'UNKNOWN',
      rule: 'own-network',
      names: ['00:00:5e:00:53:77', hosts.d1.mac],
      hint: `ip neigh del ${vip} dev eth0`,
    } as const
    await see('entry', m, 'check_vip_ping', ping, expected)
    await see('entry', m, 'check_vip_service', service, expected)
  })

  test.concurrent('its own firewall drops the packets', async () => {
    await using lan = await makeLan()
    const { d1, m } = lan
    await take(d1, vip)
    await m.shell(`nft 'add table inet wall; add chain inet wall output { type filter hook output priority 0; }
      add rule inet wall output ip daddr ${vip} drop'`)
    await see('filter', m, 'check_vip_ping', ping, { state: 'UNKNOWN', rule: 'own-network', names: [vip] })
    await see('filter', m, 'check_vip_service', [...service, '--connections', '4'], {
      state: 'UNKNOWN',
      rule: 'cannot-ask',
      names: ['this host'],
    })
  })

  test.concurrent('it has no route, or a blackhole route', async () => {
    await using lan = await makeLan()
    const { d1, m } = lan
    await take(d1, vip)
    const expected = { state: 'UNKNOWN', rule: 'own-network' } as const
    await see('no-route', m, 'check_vip_ping', ['-H', '203.0.113.10'], expected)
    await see('no-route', m, 'check_vip_service', ['-H', '203.0.113.10'], expected)
    await m.shell(`ip route add unreachable ${vip}`)
    await see('unreachable', m, 'check_vip_service', service, { ...expected, names: ['unreachable'] })
  })
})

need(...sceneNeeds, 'ping')('the cluster is at fault', () => {
  test.concurrent('no director has the VIP: the monitoring host is not blamed', async () => {
    await using lan = await makeLan()
    await see('unclaimed', lan.m, 'check_vip_service', service, {
      state: 'CRITICAL',
      rule: 'unreachable',
      names: [`no host on eth0 answers for ${vip}`],
      hint: 'both directors: check_lvs_director',
    })
  })

  test.concurrent('the director is silent, and a route through a router is strange but right', async () => {
    await using lan = await makeLan()
    const { d1, m, x } = lan
    await take(d1, vip)
    await x.shell('sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0')
    await m.shell(`ip route add ${vip} via ${hosts.x[4]}`)
    await d1.shell(`nft 'add table inet wall; add chain inet wall input { type filter hook input priority 0; }
      add rule inet wall input meta l4proto tcp drop'`)
    await see('strange-route', m, 'check_vip_service', service, {
      state: 'CRITICAL',
      rule: 'no-answer',
      hint: 'check_lvs_director --firewall',
    })
  })
})
