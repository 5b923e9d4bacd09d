import { expect, test } from 'vitest'
import { hosts, makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { allOptions, expectProblem, sceneNeeds, see } from '../../support/scene.ts'
import { startPair, untilBound } from '../../support/vrrp.ts'

const both = Object.values(vips)

need(...sceneNeeds, 'ping')('a wrong neighbour entry of the monitoring host', () => {
  test.concurrent('it received no gratuitous ARP, and no unsolicited neighbour advertisement', async () => {
    await using lan = await makeLan()
    const { d2, m } = lan
    const pair = await startPair(lan)
    for (const vip of both) await m.shell(`ping -c 1 -w 5 ${vip}`)
    // Like a switch that drops both. Only the ingress hook sees ARP.
    await m.shell(`nft 'add table netdev wall
      add chain netdev wall deaf { type filter hook ingress device eth0 priority 0; }
      add rule netdev wall deaf arp operation request arp saddr ip ${vips[4]} drop
      add rule netdev wall deaf icmpv6 type nd-neighbor-advert ip6 daddr ff02::1 drop'`)
    await pair.d1.stop()
    await untilBound(true, both, d2)
    for (const vip of both) {
      expect(await m.shell(`ip neigh show ${vip}`), vip).toContain(hosts.d1.mac)
    }

    const seen = await see('stale-neighbour', m, 'check_vip_conflict', allOptions, {
      state: 'WARNING',
      rule: 'stale-neighbour',
      names: [vips[4], `d1 (${hosts.d1.mac})`, `d2 (${hosts.d2.mac})`],
      hint: `ip neigh flush to ${vips[4]}`,
    })
    expectProblem(seen, 'stale-neighbour', vips[6], hosts.d1.mac, hosts.d2.mac)
  })

  test.concurrent('somebody added it by hand', async () => {
    await using lan = await makeLan()
    const { m } = lan
    await startPair(lan)
    for (const vip of both) {
      await m.shell(`ip neigh replace ${vip} lladdr ${hosts.d2.mac} nud permanent dev eth0`)
    }
    const seen = await see('permanent-neighbour', m, 'check_vip_conflict', allOptions, {
      state: 'WARNING',
      rule: 'stale-neighbour',
      names: [vips[4], `d2 (${hosts.d2.mac})`, `d1 (${hosts.d1.mac})`],
      hint: `ip neigh del ${vips[4]} dev eth0`,
    })
    expectProblem(seen, 'stale-neighbour', vips[6], hosts.d2.mac)
    for (const vip of both) await m.shell(`ip neigh del ${vip} dev eth0`)
    await see('permanent-deleted', m, 'check_vip_conflict', allOptions, { state: 'OK' })
  })
})
