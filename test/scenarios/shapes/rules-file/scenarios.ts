import type { Scenarios } from '../../../lab/runner/scenario.ts'
import {
  director,
  type Member,
  monitor,
  realServer,
  type Shape,
} from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { staysHealthy } from '../../../lab/topologies/shape/usual.ts'

/** Debian's package has both files. All hosts share /etc, so the director gets its own. */
const boot: string = `echo 'AUTO="true"' >/run/ipvsadm
mount --bind /run/ipvsadm /etc/default/ipvsadm
mount --bind /lab/shape/ipvsadm.rules /etc/ipvsadm.rules
grep -v '^#' /etc/ipvsadm.rules | ipvsadm --restore`

const makeServer = (address: string): Member =>
  realServer(address, {
    links: [{ segment: 'inner', addresses: [`${address}/24`] }],
    ip: ['route add default via 198.51.100.1'],
  })

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'One director with NAT and without keepalived: its boot loads /etc/ipvsadm.rules',
  hosts: {
    lvs1: director('', {
      links: [
        { addresses: ['192.0.2.2/24', '192.0.2.10/32'] },
        { segment: 'inner', addresses: ['198.51.100.1/24'] },
      ],
      sysctls: ['net.ipv4.ip_forward=1'],
      lacksKeepalived: true,
      setup: boot,
    }),
    web1: makeServer('198.51.100.21'),
    web2: makeServer('198.51.100.22'),
    monitor: monitor('192.0.2.100', { ip: ['route add 198.51.100.0/24 via 192.0.2.2'] }),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: ['check_vip_ping 192.0.2.10', 'check_vip_service -I 192.0.2.10'],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  'table-cleared': {
    title: 'Somebody clears the IPVS table',
    topology: inGuest(shape),
    cause: { lvs1: 'ipvsadm --clear' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'table-empty',
      on: 'lvs1',
      alarms: [
        { by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'virtual-server-missing' },
        { by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'table-empty' },
      ],
    },
    reader: { byHand: { lvs1: "grep -v '^#' /etc/ipvsadm.rules | ipvsadm --restore" } },
  },
  'server-removed': {
    title: 'Somebody removes web2 from the table, but not from the file',
    topology: inGuest(shape),
    cause: { lvs1: 'ipvsadm -d -t 192.0.2.10:80 -r 198.51.100.22:80' },
    clients: 'are served',
    expect: {
      state: 'WARNING',
      rule: 'real-server-missing',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'WARNING', rule: 'real-server-missing' }],
    },
    reader: { skips: /If the table is right/ },
  },
  'forwarding-off': {
    title: 'The director does not forward packets',
    topology: inGuest(shape),
    cause: { lvs1: 'sysctl -qw net.ipv4.ip_forward=0' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'ip-forward-off',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'ip-forward-off' }],
    },
  },
}
