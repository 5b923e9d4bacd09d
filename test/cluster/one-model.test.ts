import { expect, test, vi } from 'vitest'
import { success } from '../../lib/checks/probe/outcome.ts'
import type { Probes } from '../../lib/checks/probe/probes.ts'
import { buildAndCacheCluster, makeCluster } from '../../lib/cluster/model/cluster.ts'
import { normalize } from '../../lib/cluster/model/normalize/normalize.ts'
import { runCheck } from '../../lib/cluster/registry.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { balancing, pair, probesOf, siteFile } from './lvs-failover/cluster.ts'
import { withPorts } from './pager/support.ts'
import { healthy } from './support.ts'

vi.mock('../../lib/cluster/model/normalize/normalize.ts', { spy: true })

const kernel: Record<string, string> = { '/proc/uptime': '1000 1', '/proc/sys/kernel/random/boot_id': 'a' }

test.each([
  ['check_lvs_cluster', '--about', 'clients', '--certificates', 'ignore', '--downtimes', '0,1 lvs1,lvs2'],
  ['check_lvs_cluster', '--about', 'redundancy', '--state', 'not-enabled=ok'],
  ['check_lvs_failover', '--planned', 'lvs2'],
])('%s %s %s builds one model for the store, the history and the verdict', async (...words) => {
  const plain: Probes = probesOf(pair(balancing()))
  const files = new Map<string, string>()
  const probes: Probes = {
    ...plain,
    store: makeStateDirectory(files),
    readFile: async (path, limit) =>
      kernel[path] ? success(Buffer.from(kernel[path])) : plain.readFile(path, limit),
  }
  vi.mocked(normalize).mockClear()
  const all: string[] = [...words, '--site', siteFile, '--shared', '70', '-t', '600']
  await runCheck(all, new AbortController().signal, { probes, colour: false })
  expect([...files.keys()].join()).toMatch(/sightings-.*history\./)
  expect(normalize).toHaveBeenCalledOnce()
})

test('other facts or other states get a model of their own', () => {
  const refused = withPorts({ 80: 'refused' })
  expect(buildAndCacheCluster(refused).faults).toHaveLength(1)
  expect(makeCluster({ ...refused, reports: healthy.reports }).faults).toEqual([])
  expect(makeCluster(refused, new Map([['refused', 'OK']])).faults).toEqual([])
})

test('a snapshot keeps its model when status names the clusters of all site files', () => {
  const refused = withPorts({ 80: 'refused' })
  const { faults } = buildAndCacheCluster(refused)
  const rename = (name: string) => makeCluster({ ...refused, layout: { ...refused.layout, name } })
  expect(rename(refused.layout.name).faults).toBe(faults)
  expect(rename('other').name).toBe('other')
})
