// After a Chinese lab note on GitHub that begins with "1.物理机器（4台）". Its hosts are in lzhit.edu.cn, and it names no author.
// The note does not show the IPv6 addresses of the directors. Its K2 has the higher priority, and is lvs1 here.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import type { Member, Role, Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

function makeHost(role: Role, number: number, rest: Partial<Member> = {}): Member {
  return {
    roles: [role],
    links: [{ device: 'ens33', addresses: [`192.0.2.${number}/24`, `2001:db8::${number}/64`] }],
    ...rest,
  }
}

// IPv6 needs no such settings: a host answers only for the addresses of the interface that gets the request.
const web: Partial<Member> = {
  sysctls: ['lo', 'all', 'default'].flatMap(device => [
    `net.ipv4.conf.${device}.arp_ignore=1`,
    `net.ipv4.conf.${device}.arp_announce=2`,
  ]),
  ip: [
    'route add default via 192.0.2.1',
    'address add 192.0.2.10/32 dev lo',
    'address add 2001:db8::10/128 dev lo',
  ],
}

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing with IPv4 and IPv6: one instance moves both VIPs',
  hosts: {
    lvs1: makeHost('director', 2),
    lvs2: makeHost('director', 3),
    web1: makeHost('real server', 21, web),
    web2: makeHost('real server', 22, web),
    monitor: makeHost('monitor', 100),
    gateway: { roles: [], links: [{ addresses: ['192.0.2.1/24'] }] },
  },
  urls: ['http://192.0.2.10/', 'http://[2001:db8::10]/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10 2001:db8::10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_service -I 2001:db8::10',
    'check_vip_conflict 192.0.2.10 2001:db8::10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 2001:db8::21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'ipv6-vip-forgotten': {
    title: 'A new network configuration of web2 has only the IPv4 VIP on lo',
    topology: inGuest(shape),
    cause: { web2: 'ip address del 2001:db8::10/128 dev lo' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'web2',
      alarms: [{ by: 'web2: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
}
