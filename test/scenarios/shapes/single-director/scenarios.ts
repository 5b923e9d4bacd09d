import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'One director without VRRP, with the VIP on eth0',
  hosts: {
    lvs1: director('192.0.2.2'),
    web1: realServer('192.0.2.21', { setup: 'add_vip' }),
    web2: realServer('192.0.2.22', { setup: 'add_vip' }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2',
    'check_lvs_director -H 192.0.2.2',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  'arp-answered': {
    title: 'web1 answers ARP for the VIP, so clients may bypass the director',
    topology: inGuest(shape),
    cause: { web1: 'sysctl -qw net.ipv4.conf.all.arp_ignore=0' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'arp-answers',
      on: 'web1',
      alarms: [
        { by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'arp-answers' },
        { by: 'lvs1: check_vip_conflict', state: 'CRITICAL', rule: 'duplicate-on-holder' },
      ],
    },
  },
}
