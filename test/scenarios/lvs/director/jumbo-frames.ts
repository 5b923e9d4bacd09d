import { onEach } from '../../../lab/runner/work.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const setMtu = (mtu: number) => ({
  lab: `for each in d1 d2 n1; do ip link set dev inner-$each mtu ${mtu}; done`,
  ...onEach(['d1', 'd2'], `ip link set eth1 mtu ${mtu}`),
  n1: `ip link set eth0 mtu ${mtu}`,
})

const watch = { 'director d1 as root': { ...watches['director d1'], root: true } } as const

export const scenario: LvsScenario = {
  title: 'the whole inner network gets jumbo frames',
  topology: lvs({ watch }),
  cause: setMtu(9000),
  clients: 'are served',
  expect: { state: 'OK', quiet: [...near.director, ...Object.keys(watch)] },
  repair: setMtu(1500),
}
