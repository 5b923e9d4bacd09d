/** Nothing happens in these. They prove the shops and their monitoring. */
import type { Scenario, Scenarios } from '../../lab/runner/scenario.ts'
import type { ShapeName } from '../../lab/topologies/shop/changes.ts'
import { inShop, type MonitoredShop } from '../../lab/topologies/shop/topology.ts'

function staysHealthy(shape: ShapeName): Scenario<MonitoredShop> {
  return {
    title: 'The cluster serves its usual clients',
    topology: inShop(shape),
    clients: 'are served',
    expect: { state: 'OK' },
  }
}

export const scenarios: Scenarios<MonitoredShop> = {
  'healthy-dr': staysHealthy('dr'),
  'healthy-nat': staysHealthy('nat'),
  'healthy-haproxy': staysHealthy('haproxy'),
  'healthy-nginx': staysHealthy('nginx'),
}
