/** Each of these events is easy to predict wrongly. */
import type { Scenarios } from '../../lab/runner/scenario.ts'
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
  'each-director-has-its-mark': judgedByClients({
    shape: await loadShape('local-both'),
    way: 'ssh',
    event: 'lvs1 dies',
    clients: 'are served',
    verdict: 'safe',
  }),
}
