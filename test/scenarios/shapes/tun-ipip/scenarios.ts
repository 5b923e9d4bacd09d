import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import { startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import {
  director,
  type Member,
  monitor,
  realServer,
  router,
  type Shape,
} from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const near = { ip: ['route add default via 192.0.2.1'] }

const behindRouter = (address: string): Member =>
  realServer(address, {
    links: [{ segment: 'far', addresses: [`${address}/24`] }],
    ip: ['route add default via 198.51.100.1'],
    setup: 'lvs_tunnel',
  })

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Tunnels with IP in IP, to real servers behind a router',
  hosts: {
    lvs1: director('192.0.2.2', near),
    lvs2: director('192.0.2.3', near),
    web1: behindRouter('198.51.100.21'),
    web2: behindRouter('198.51.100.22'),
    // The answers come from the VIP, but from the far network. So the router must not check their source.
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'far', addresses: ['198.51.100.1/24'] }]),
    monitor: monitor('192.0.2.100', near),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 198.51.100.21 -p 80',
  ],
}

const servers: readonly string[] = ['web1', 'web2']

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'rp-filter': {
    title: 'A hardening script switches rp_filter on again on web1',
    topology: inGuest(shape),
    cause: { web1: 'sysctl -qw net.ipv4.conf.all.rp_filter=1' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'rp-filter',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'rp-filter' }],
    },
  },
  'never-set-up': {
    title: 'web2 has started without the script for its tunnel, and with a strict rp_filter',
    topology: inGuest(shape),
    cause: {
      web2: `ip address flush dev tunl0; ip link set tunl0 down; cd /proc/sys/net/ipv4/conf
        for each in all tunl0; do echo 0 >$each/arp_ignore; echo 0 >$each/arp_announce; echo 1 >$each/rp_filter; done`,
    },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'tunnel-down',
      on: 'web2',
      alarms: [
        {
          by: 'web2: check_lvs_realserver',
          state: 'CRITICAL',
          rule: 'tunnel-down',
          below: ['vip-not-bound'],
        },
      ],
    },
  },
  'only-on-vip': {
    title: 'Both web servers listen only on the VIP, so all health checks fail',
    topology: inGuest(shape),
    cause: onEach(servers, `${stopService}${startService('192.0.2.10')}`),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'health-port-closed', on: servers },
    reader: { byHand: onEach(servers, `${stopService}. /run/start-service`) },
  },
}
