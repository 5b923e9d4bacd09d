// After the ingress VIP of DaoCloud's kube-keepalived-vip, by Peter Pan and Lan Weizhou (repository panpan0000/kube-keepalived-vip, branch develop).
// There keepalived runs in a pod in the network of its node. Here it runs on the node, without Kubernetes and without the second VIP for pods.
// The health checks ask for /health instead of /, because the web server of the lab can answer 404 only there.
// One script replaces the four that set the routes. The sysctls for buffers, queues and congestion control are missing.
// Clients get their pages, but a direct request to port 80 of the standby is reset: its answers pass the NAT rules of the MASTER.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { type Member, monitor, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const defaultRoute: string = 'route add default via 192.0.2.1'

function makeNode(number: number): Member {
  return {
    roles: ['director', 'real server'],
    links: [{ device: 'ens192', addresses: [`192.0.2.${number}/24`] }],
    ip: [defaultRoute],
    sysctls: ['net.ipv4.ip_forward=1'],
    ports: [80, 443],
    setup: `prepare_node
(until [ -e /run/serves ]; do sleep 0.1; done; echo 404 >/run/mode) >/dev/null 2>&1 &`,
  }
}

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT in one network between two nodes: policy routing sends the answers of the standby to the VIP',
  hosts: {
    lvs1: makeNode(2),
    lvs2: makeNode(3),
    monitor: monitor('192.0.2.100', { ip: [defaultRoute] }),
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'outside', addresses: ['203.0.113.1/24'] }]),
    client: {
      roles: ['client'],
      links: [{ segment: 'outside', addresses: ['203.0.113.200/24'] }],
      ip: ['route add default via 203.0.113.1'],
    },
  },
  urls: ['http://192.0.2.10:8080/', 'https://192.0.2.10:8443/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10 -p 8080',
    'check_vip_service --tcp -H 192.0.2.10 -p 8443',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.2 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  // Only a failover shows whether the notify script removes the routing rule of the standby.
  failover: failsOver(shape, { reported: ['real-server-missing'], verdict: 'cannot tell' }),
  'rule-lost': {
    title: 'A restart of the network service removes the routing rule from the standby',
    topology: inGuest(shape),
    cause: { lvs2: 'ip rule del fwmark 2070 table 70' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'clients-unanswered',
      on: 'lvs1',
      // check_lvs_realserver does not follow the way back of a director, so only the active one sees the harm.
      alarms: [{ by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'clients-unanswered' }],
    },
  },
}
