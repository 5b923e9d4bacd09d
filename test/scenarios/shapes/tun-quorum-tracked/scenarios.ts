// After the Terraform modules of Lerna Stack (repository lerna-stack/lerna-terraform).
// The times below one second are three times as long here, because all hosts share one processor.
// The ARP settings for all interfaces are new: without them, the real servers answer ARP for the VIP.
// The name in lvs_sync_daemon is corrected. The sorry server, a placeholder there, works here.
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

const balancer: Partial<Member> = {
  sysctls: ['net.ipv4.ip_forward=1'],
  setup: `install -d -o keepalived_script /run/keepalived /etc/keepalived/real_servers
install -o keepalived_script -m 764 /usr/local/sbin/is_active.sh /etc/keepalived
for each in 192.0.2.21 192.0.2.22; do echo active >/etc/keepalived/real_servers/$each.status; done`,
}

/** Port 443 is open only on the VIP. Port 80 is open only on the address of the server, for the health check. */
function proxy(address: string): Member {
  return realServer(address, {
    ports: [443],
    listensOn: '192.0.2.10',
    setup: `start_tunnel
(until [ -e /run/serves ]; do sleep 0.1; done; PORTS=80 exec /share/server 0.0.0.0 ${address}) >/var/log/health.log 2>&1 &`,
  })
}

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Tunnels with two health checks for each server, and a VIP that follows the quorum',
  hosts: {
    lvs1: director('192.0.2.2', balancer),
    lvs2: director('192.0.2.3', balancer),
    web1: proxy('192.0.2.21'),
    web2: proxy('192.0.2.22'),
    // The sorry server needs the tunnel and the VIP too.
    app1: proxy('192.0.2.31'),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['https://192.0.2.10/'],
  answering: 2,
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service --tcp -H 192.0.2.10 -p 443',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80 -u /health',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'status-mistyped': {
    title: 'After maintenance, somebody mistypes the word that brings web2 back on the active director',
    topology: inGuest(shape),
    cause: { lvs1: 'echo activ >/etc/keepalived/real_servers/192.0.2.22.status' },
    clients: 'are served',
    expect: {
      state: 'WARNING',
      rule: 'real-server-inhibited',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'WARNING', rule: 'real-server-inhibited' }],
    },
  },
}
