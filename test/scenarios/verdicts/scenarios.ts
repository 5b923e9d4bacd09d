/** Each of these events is easy to predict wrongly. */
import type { Scenarios } from '../../lab/runner/scenario.ts'
import { onEach } from '../../lab/runner/work.ts'
import { loadShape } from '../../lab/topologies/shape/shape.ts'
import { judgedByClients } from '../../lab/verdicts/scenario.ts'
import type { Judged } from '../../lab/verdicts/topology.ts'

export const scenarios: Scenarios<Judged> = {
  'small-mtu-on-standby': judgedByClients({
    shape: await loadShape('dr-handbook'),
    weakness: { lvs2: 'ip link set eth0 mtu 1400' },
    event: 'stop the active director',
    clients: 'fail',
    verdict: 'not safe',
  }),
  'standby-without-default-route': judgedByClients({
    shape: await loadShape('nat-vmac'),
    way: 'ssh',
    weakness: { lvs2: 'ip route delete default' },
    event: 'lvs1 dies',
    clients: 'fail',
    verdict: 'not safe',
  }),
  'direct-routing-behind-router': judgedByClients({
    shape: await loadShape('tun-ipip'),
    way: 'ssh',
    event: 'change the forwarding method, but forget the servers',
    clients: 'fail',
    verdict: 'not safe',
  }),
  'open-connections-in-other-table': judgedByClients({
    shape: await loadShape('keepalived-for-vip'),
    isHolding: true,
    weakness: { monitor: 'echo "failover-tested: [192.0.2.10]" >>/etc/lvs-checks/shop.yaml' },
    event: 'stop the active director',
    clients: 'are served',
    verdict: 'degraded',
  }),
  // The guest lacks nf_tables, so keepalived cannot add its rule against IGMP.
  'vmac-of-standby-sends-igmp': judgedByClients({
    shape: await loadShape('nat-vmac'),
    way: 'ssh',
    event: 'change a weight',
    clients: 'are served',
    verdict: 'degraded',
  }),
  'vmac-of-standby-is-silent': judgedByClients({
    shape: await loadShape('nat-vmac'),
    way: 'ssh',
    weakness: onEach(['lvs1', 'lvs2'], 'sysctl -qw net.ipv4.igmp_link_local_mcast_reports=0'),
    event: 'change a weight',
    clients: 'are served',
    verdict: 'safe',
  }),
  'each-director-has-its-mark': judgedByClients({
    shape: await loadShape('local-both'),
    way: 'ssh',
    event: 'lvs1 dies',
    clients: 'are served',
    verdict: 'safe',
  }),
}
