import { onEach } from '../../../lab/runner/work.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const limits = (action: '-A' | '-D'): string => `for program in iptables ip6tables; do
    $program -w ${action} INPUT -p tcp --syn -m hashlimit --hashlimit-name syn --hashlimit-mode srcip --hashlimit-above 500/second --hashlimit-burst 1000 -j DROP
    $program -w ${action} INPUT -p tcp --syn -m connlimit --connlimit-above 2000 -j REJECT --reject-with tcp-reset
done`

const watch = { 'director d1 as root': { ...watches['director d1'], root: true } } as const

export const scenario: LvsScenario = {
  title: 'the directors limit each client to 500 new connections a second, and to 2000 open ones',
  topology: lvs({ watch }),
  cause: onEach(['d1', 'd2'], limits('-A')),
  clients: 'are served',
  expect: { state: 'OK', quiet: [...near.director, ...Object.keys(watch)] },
  repair: onEach(['d1', 'd2'], limits('-D')),
}
