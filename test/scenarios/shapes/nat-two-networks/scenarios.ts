import type { Scenarios } from '../../../lab/runner/scenario.ts'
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

const makeDirector = (number: number): Member =>
  director('', {
    links: [
      { addresses: [`192.0.2.${number}/24`] },
      { segment: 'inner', addresses: [`198.51.100.${number}/24`] },
    ],
    sysctls: ['net.ipv4.ip_forward=1'],
    ip: ['route add default via 192.0.2.1'],
  })

const makeServer = (address: string): Member =>
  realServer(address, {
    links: [{ segment: 'inner', addresses: [`${address}/24`] }],
    ip: ['route add default via 198.51.100.1'],
  })

const edit = (script: string): string =>
  `cp /etc/keepalived/keepalived.conf /run/before.conf
sed -i '${script}' /etc/keepalived/keepalived.conf
kill -HUP $(cat /run/keepalived.pid)`
const undo: string =
  'cp /run/before.conf /etc/keepalived/keepalived.conf; kill -HUP $(cat /run/keepalived.pid)'
const removeGroup: string = '/^vrrp_sync_group/,/^}/d'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT with a sync group, and a private network that the monitoring host does not reach',
  hosts: {
    lvs1: makeDirector(2),
    lvs2: makeDirector(3),
    web1: makeServer('198.51.100.21'),
    web2: makeServer('198.51.100.22'),
    // It has no route to the private network.
    router: router([{ addresses: ['192.0.2.1/24'] }]),
    monitor: monitor('192.0.2.100', { ip: ['route add default via 192.0.2.1'] }),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'server-down': {
    title: 'web1 loses its cable',
    topology: inGuest(shape),
    cause: { lab: 'ip link set dev inner-web1 down' },
    clients: 'are served',
    expect: {
      state: 'WARNING',
      rule: 'real-server-missing',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'WARNING', rule: 'real-server-missing' }],
    },
  },
  'gateway-apart': {
    title: 'The sync group is missing, and lvs2 wins the inner instance',
    topology: inGuest(shape),
    cause: {
      lvs1: edit(removeGroup),
      lvs2: edit(`${removeGroup}; /^vrrp_instance INNER/,/^}/s/priority 99/priority 110/`),
    },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'gateway-apart',
      on: 'lvs1',
      alarms: [{ by: 'monitor: check_vip_service -I 192.0.2.10', state: 'CRITICAL', rule: 'no-answer' }],
    },
    reader: { byHand: { lvs2: undo, lvs1: undo } },
  },
}
