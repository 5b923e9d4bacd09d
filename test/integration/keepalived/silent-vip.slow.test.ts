import { test } from 'vitest'
import { write } from '../../lab/topologies/lvs/cluster.ts'
import { hosts, makeLan, take, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { expectVerdict, sceneNeeds } from '../../support/scene.ts'
import { ask } from '../../support/verdict.ts'

const file = '/etc/keepalived/keepalived.conf'
const argv = ['--config', file, '-t', '30']
const configure = (vip: string): string =>
  write(
    file,
    `vrrp_instance WEB {
  interface eth0
  virtual_router_id 51
  priority 100
  virtual_ipaddress {
    ${vip}
  }
}
virtual_server ${vip} 80 {
  lb_algo rr
  lb_kind DR
  protocol TCP
  real_server ${hosts.r1[4]} 80 {
  }
}
`,
  )

need(...sceneNeeds)('check_vip_conflict on a director whose keepalived is stopped', () => {
  test('a VIP of another subnet that has answered on the link must keep answering', async () => {
    await using lan = await makeLan()
    const vip = '203.0.113.10'
    await lan.d2.shell(`${configure(vip)}ip route add default via ${hosts.x[4]}`)
    expectVerdict(await ask(lan.d2, 'check_vip_conflict', argv), { state: 'OK', names: ['a router may be'] })
    await take(lan.d1, vip)
    expectVerdict(await ask(lan.d2, 'check_vip_conflict', argv), { state: 'OK', names: [hosts.d1.mac] })
    await lan.d1.shell(`ip address del ${vip}/32 dev eth0`)
    expectVerdict(await ask(lan.d2, 'check_vip_conflict', argv), {
      state: 'CRITICAL',
      rule: 'vip-unanswered',
    })
  })

  test('a real server that answers alone is no director, unless the call says so', async () => {
    await using lan = await makeLan()
    await lan.d2.shell(configure(vips[4]))
    await lan.r1.shell('sysctl -qw net.ipv4.conf.all.arp_ignore=0')
    const hint = `--director NAME=${hosts.r1.mac}`
    expectVerdict(await ask(lan.d2, 'check_vip_conflict', argv), {
      state: 'UNKNOWN',
      rule: 'director-unknown',
      hint,
    })
    expectVerdict(await ask(lan.d2, 'check_vip_conflict', [...argv, ...hint.split(' ')]), { state: 'OK' })
  })
})
