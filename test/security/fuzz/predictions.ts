/** Targets for all that `lvs-checks what-if` reads. */

import { countConnections } from '../../../lib/balancers/ipvs/counts.ts'
import { groupConnectionsByServer } from '../../../lib/balancers/ipvs/entries.ts'
import { compareLifetimes, isSuspicious } from '../../../lib/balancers/ipvs/lifetimes.ts'
import { readAnswer } from '../../../lib/cluster/collect/health-check.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import { assumeHealthyHosts } from '../../../lib/cluster/model/cluster.ts'
import { predictFailures } from '../../../lib/cluster/predict/failures.ts'
import { readBootAnswer } from '../../../lib/cluster/wire/boot.ts'
import { unpackOutline } from '../../../lib/cluster/wire/description/outline.ts'
import { pack, unpack } from '../../../lib/cluster/wire/description/pack.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { splitAnswers } from '../../../lib/cluster/wire/envelope.ts'
import { listBootChanges } from '../../../lib/host/boot/parse/commands.ts'
import { expandWord } from '../../../lib/host/boot/parse/expand-word.ts'
import { listEntries, listLines } from '../../../lib/host/boot/parse/lines.ts'
import { listStanzas } from '../../../lib/host/boot/parse/network-files.ts'
import { parseSavedNft } from '../../../lib/host/boot/parse/saved-nft.ts'
import { joinSavedIptables } from '../../../lib/host/boot/parse/saved-rules.ts'
import { makeUnitFile } from '../../../lib/host/boot/parse/unit-file.ts'
import { summarizeConnections } from '../../../lib/host/ipvs/parse/connection-sample.ts'
import { parseConnections } from '../../../lib/host/ipvs/parse/connections.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import { findTextFlaw } from '../../../lib/host/keepalived/scripts/defect.ts'
import { simulateEvent } from '../../../lib/host/simulation/vrrp/simulate-event.ts'
import { parseShell } from '../../../lib/host/system/parse/shell.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { UserError } from '../../../lib/objects/site/user-error.ts'
import { describeConfig } from '../../cluster/description/support.ts'
import { clusterOf } from '../../cluster/model.ts'
import { directorConfig } from '../../lab/topologies/lvs/config.ts'
import { keepalivedConfig } from '../../lab/topologies/pair/configs.ts'
import { readFixtures, type Target } from './target.ts'

const group = 'predictions'
const configs = [keepalivedConfig({ proxy: 'haproxy' }, 'd1'), directorConfig('d1')]
const [described = '', standby = ''] = (['d1', 'd2'] as const).map(each =>
  describeConfig(directorConfig(each)),
)

/** Whatever a director describes, the model must play each failure, and a reload of the other with the same file. */
function predict(answer: string): void {
  const sources = [answer, standby].flatMap((each, at) => {
    const read = readDescription(each)
    return read?.ok ? { given: { name: `d${at}` }, model: read.value.model, description: read.value } : []
  })
  if (sources[0] === undefined || sources.length < 2) return
  try {
    const layout = describeCluster(makeClusterPlan(sources, emptySite), sources, emptySite)
    const cluster = assumeHealthyHosts(clusterOf(sources, { layout, reports: [], views: [] }))
    predictFailures(cluster)
    simulateEvent(cluster.situation, { kind: 'reloads', director: 'd1', model: sources[0].model })
  } catch (error) {
    if (!(error instanceof UserError)) throw error
  }
}

const sent = JSON.parse(described)
const ofPart = (key: string): Target => ({
  name: `${key} of a description`,
  group,
  seeds: [unpack(sent[key])],
  expands: true,
  run: input => predict(JSON.stringify({ ...sent, [key]: pack(input) })),
})

const bootFact = { kind: 'address', name: '192.0.2.10', device: 'lo', effect: 'not found' }

const webRules: string = `-A -t 192.0.2.10:80 -s rr
${[21, 22, 23, 24].map(last => `-a -t 192.0.2.10:80 -r 192.0.2.${last}:80 -m -w 1\n`).join('')}`
const webTable = [...(parseTable(webRules).table?.services.values() ?? [])]

export const predictionTargets: readonly Target[] = [
  {
    name: 'predictions for a file',
    group,
    seeds: configs,
    expands: true,
    run: input => predict(describeConfig(input)),
  },
  ofPart('candidates'),
  ofPart('balancing'),
  { ...ofPart('outline'), run: input => unpackOutline(pack(input)) },
  {
    name: 'sample of connections',
    group,
    seeds: readFixtures('connections/*.txt'),
    run: summarizeConnections,
  },
  {
    name: 'traffic in connections',
    group,
    seeds: readFixtures('connections/*.txt'),
    run: input => {
      const pools = groupConnectionsByServer(webTable, parseConnections(input))
      const twice = pools.map(pool => [0, 1].map(seconds => ({ seconds, pool })))
      return [
        [...countConnections(pools, true)],
        pools.map(isSuspicious),
        twice.map(each => compareLifetimes(each, true)),
      ]
    },
  },
  {
    name: 'answers of agents to what-if',
    group,
    seeds: [
      JSON.stringify({ boot: 1, facts: [bootFact], gaps: [], hasSystemd: true, entries: [] }),
      JSON.stringify({ check: 'check_vip_service', state: 'OK', text: 'well', finding: {} }),
      JSON.stringify({ reports: [], describe: { format: 1 }, services: { reports: [] } }),
    ],
    run: input => [readBootAnswer(input), readAnswer(input), splitAnswers(input)],
  },
  {
    name: 'scripts and network files of a boot',
    group,
    seeds: [
      '#!/bin/sh\nVIP=192.0.2.10\n. /etc/default/lvs\nstart() {\n  ip address add "$VIP/32" dev lo && /usr/local/sbin/quiet-arp \\\n    lo\n}\n',
      'auto lo:0\niface lo:0 inet static\n  address 192.0.2.10/32\n  up sysctl -w net.ipv4.conf.all.arp_ignore=1\n',
    ],
    expands: true,
    run(input) {
      const lines = listLines(input, '/etc/rc.local')
      return [
        listStanzas(lines),
        lines.map(({ text }) => [listBootChanges(text), expandWord(text, name => name)]),
        parseShell(input, true),
        makeUnitFile(listEntries(lines), 'vip.service'),
        parseSavedNft(input),
        joinSavedIptables([input], 4),
        findTextFlaw(input, 0o755, 'kernel'),
      ]
    },
  },
]
