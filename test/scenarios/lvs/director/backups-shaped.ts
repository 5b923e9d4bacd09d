import { onEach } from '../../../lab/runner/work.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

const shape = `tc qdisc add dev eth0 root handle 1: htb default 10
tc class add dev eth0 parent 1: classid 1:10 htb rate 1gbit burst 1m cburst 1m quantum 60000
tc class add dev eth0 parent 1: classid 1:20 htb rate 2mbit
tc filter add dev eth0 parent 1: protocol ip u32 match ip protocol 6 0xff match ip dport 873 0xffff flowid 1:20`

const watch = {
  'director d1 as root': { ...watches['director d1'], root: true },
  'real server r1 as root': { ...watches['real server r1'], root: true },
} as const

export const scenario: LvsScenario = {
  title: 'a shaper holds backups to 2 Mbit/s, and leaves a gigabit for everything else',
  topology: lvs({ watch }),
  cause: onEach(['d1', 'r1'], shape),
  clients: 'are served',
  expect: { state: 'OK', quiet: [...near.director, ...Object.keys(watch)] },
  repair: onEach(['d1', 'r1'], 'tc qdisc del dev eth0 root'),
}
