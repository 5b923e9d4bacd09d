// After "Load Balancing pour Patroni avec Keepalived" (2021), in the repository orgrim/blog.
// Three things differ: see also the setting of the directors. Without arp_ignore, a dummy interface does not stop ARP answers, and writes reach the replica.
// And vrrp_strict is missing, because keepalived 2.2.7 then sets a rule that drops all packets for the VIPs.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import {
  director,
  type Member,
  monitor,
  realServer,
  type Shape,
} from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

function database(address: string, role: 'primary' | 'replica'): Member {
  return realServer(address, {
    ports: [5432],
    sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
    setup: `ip link add dummy0 up type dummy
ip address add 192.0.2.10/24 dev dummy0
ip address add 192.0.2.11/24 dev dummy0 label dummy0:0
role_api ${address} ${role} >/var/log/role_api.log 2>&1 &`,
  })
}

// The recipe lacks this setting. Without it, a persistent client stays on the old primary, although that has weight 0.
const forgetting: Partial<Member> = { sysctls: ['net.ipv4.vs.expire_quiescent_template=1'] }

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing to a database: one VIP leads only to the primary, the other to all servers',
  hosts: {
    lvs1: director('192.0.2.2', forgetting),
    lvs2: director('192.0.2.3', forgetting),
    web1: database('192.0.2.21', 'primary'),
    web2: database('192.0.2.22', 'replica'),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10:5432/', 'http://192.0.2.11:5432/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service --tcp -H 192.0.2.10 -p 5432',
    'check_vip_service --tcp -H 192.0.2.11 -p 5432',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_vip_conflict 192.0.2.11 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.22 -p 5432',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'no-primary': {
    title: 'The database on the primary stops, and nobody promotes the replica',
    topology: inGuest(shape),
    cause: { web1: 'kill $(cat /run/service.pid)\necho 500 >/run/role' },
    clients: 'fail',
    expect: {
      // The outage has two reasons, and only a director sees both. The dead service is the second cause.
      state: 'CRITICAL',
      rule: 'no-real-server',
      on: 'lvs1',
      alarms: [
        { by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' },
        { by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'no-real-server' },
      ],
    },
  },
}
