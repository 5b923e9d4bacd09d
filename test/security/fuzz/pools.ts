import { deflateSync } from 'node:zlib'
import { readPools } from '../../../lib/checks/ipvs-drift/pools/answer.ts'
import { judgeRemote } from '../../../lib/checks/ipvs-drift/pools/judge/remote.ts'
import { remoteOptions } from '../../../lib/checks/ipvs-drift/pools/options.ts'
import { defaultsOf } from '../../../lib/plugin/options/assign.ts'
import { commonOptions } from '../../../lib/plugin/options/common.ts'
import type { Target } from './target.ts'

const problem = {
  rule: 'servers-up',
  state: 'WARNING',
  text: 'few',
  actions: [{ kind: 'fix', text: 'Repair it' }],
}
const counts = { virtualServers: 1, configured: 4, up: 1, active: 0, inactive: 0 }
const defaults = defaultsOf({ ...commonOptions, ...remoteOptions })

export const pools: Target = {
  name: 'answer of a director about its pools',
  group: 'ipvs',
  seeds: [
    JSON.stringify({
      pools: [{ name: 'FWM 1', ...counts, problem }],
      servers: [{ address: '192.0.2.21', problem }],
    }),
    'HTTP_GET 192.0.2.21:80 www.example.com/health 401-403',
    'DNS_CHECK [2001:db8::21]:53 SOA example.com',
    'lvs1=192.0.2.2:5667',
  ],
  run(input) {
    remoteOptions['health-check'].kind.parse(input)
    remoteOptions.director.kind.parse(input)
    for (const output of [input, JSON.stringify({ pools: deflateSync(input).toString('base64') })]) {
      const facts = { directors: [{ name: 'lvs1', answer: readPools(output) }], requests: [] }
      judgeRemote(facts, { ...defaults, pool: 'FWM 1' })
      judgeRemote(facts, { ...defaults, realserver: ['192.0.2.21'] })
    }
  },
}
