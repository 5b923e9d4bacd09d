import { expect, test, vi } from 'vitest'
import { normalize } from '../../lib/cluster/model/normalize/normalize.ts'
import { runCheck } from '../../lib/cluster/registry.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { balancing, pair, probesOf, siteFile } from './lvs-failover/cluster.ts'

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
