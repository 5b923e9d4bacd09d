import { success } from '../../../lib/host/probes/outcome.ts'
import { gatherOn, makeHost } from '../../support/drift.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { titles, web, webUp } from './situations.ts'

const commands = { 'ipvsadm -Sn': { stdout: webUp } }
const facts = await gatherOn(makeHost({ config: web, files: { '/proc/net/ip_vs': titles }, commands }), [
  '--ipvsadm',
])
const added = { kind: 'address', family: 4, protocol: 'TCP', address: '192.0.2.10', port: 443 } as const
const edit = { path: facts.config, seconds: 20, isCertain: true, changes: [added] }
const edited = {
  ...facts,
  expected: facts.expected.ok ? success({ ...facts.expected.value, edit }) : facts.expected,
}

export const pendingEdits: Scenarios = {
  'a new virtual server waits for its reload': {
    argv: [],
    facts: edited,
    state: 'WARNING',
    rules: ['config-not-loaded'],
    names: ['192.0.2.10:443 TCP'],
  },
  'a new virtual server waits for its reload, but is not selected': {
    argv: ['--virtual-server', '192.0.2.10:80'],
    facts: edited,
    state: 'OK',
  },
}
