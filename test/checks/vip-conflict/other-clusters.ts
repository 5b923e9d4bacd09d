import type { InstanceFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import { runCommand } from '../../../lib/host/findings/action.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { answeredBy, factsOf, instanceOf, lvs1, vip } from './lan.ts'

const file = '/srv/other.conf'

/** The keepalived.conf of another cluster, with an instance that differs from VI_1 in this. */
function besides(about: Partial<InstanceFacts>) {
  const other = instanceOf({ name: 'OTHER', vips: ['192.0.2.99'], ...about })
  const otherClusters = [{ file, instances: success([other]) }]
  return factsOf({ rounds: [answeredBy(lvs1)] }, { instances: [instanceOf()], otherClusters })
}
const unreadable = failure('denied', `cannot read ${file}: permission denied`, [
  runCommand(`setfacl -m u:nagios:r ${file}`),
])

/** What the files of --neighbour and --peer contribute. */
export const otherClusterScenarios: Scenarios = {
  'another cluster has the same VRID': {
    facts: besides({}),
    state: 'CRITICAL',
    rules: ['vrid-twice'],
    names: ['VRID 51', 'VI_1', vip, 'OTHER', '192.0.2.99', file, 'eth0'],
    hints: ['virtual_router_id'],
  },
  'the other file is of the same cluster': { facts: besides({ vips: instanceOf().vips }), state: 'OK' },
  'another cluster has another VRID': { facts: besides({ vrid: 52 }), state: 'OK' },
  'another cluster has the same VRID on another interface': {
    facts: besides({ interface: 'eth1' }),
    state: 'OK',
  },
  'another cluster has the same VRID, but sends unicast': { facts: besides({ unicast: true }), state: 'OK' },
  'the file of --neighbour cannot be read': {
    facts: factsOf({ rounds: [answeredBy(lvs1)] }, { otherClusters: [{ file, instances: unreadable }] }),
    state: 'UNKNOWN',
    rules: ['file-unreadable'],
    names: [file],
    hints: ['setfacl'],
  },
  'the file of --peer cannot be read': {
    facts: factsOf({ rounds: [answeredBy(lvs1)] }, { peerProblem: unreadable }),
    state: 'UNKNOWN',
    rules: ['file-unreadable'],
    names: [file],
    hints: ['setfacl'],
  },
}
