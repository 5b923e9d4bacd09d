import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { type Member, monitor, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const macs = { lvs1: '00:00:5e:00:53:02', lvs2: '00:00:5e:00:53:03' } as const

const node = (address: string, mac: string, setup: string): Member => ({
  roles: ['director', 'real server'],
  links: [{ addresses: [`${address}/24`], mac }],
  setup,
})

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Two directors that are also the real servers, with a firewall mark against the loop',
  hosts: {
    lvs1: node('192.0.2.2', macs.lvs1, `two_nodes 3 ${macs.lvs2}`),
    lvs2: node('192.0.2.3', macs.lvs2, `two_nodes 4 ${macs.lvs1}`),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.3 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape, { reported: ['real-server-missing'] }),
  'old-mac': {
    title: 'The rule of lvs2 still has the MAC address of a former network card of lvs1',
    topology: inGuest(shape),
    cause: {
      lvs2: 'iptables -t mangle -R PREROUTING 1 -d 192.0.2.10 -p tcp --dport 80 -m mac ! --mac-source 00:00:5e:00:53:ff -j MARK --set-mark 4',
    },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'director-loop',
      on: 'lvs2',
      alarms: [{ by: 'lvs2: check_lvs_realserver', state: 'CRITICAL', rule: 'director-loop' }],
    },
  },
}
