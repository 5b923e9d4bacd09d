import { expect, test } from 'vitest'
import { runCheck } from '../../lib/cluster/registry.ts'
import { fix } from '../../lib/host/findings/action.ts'
import { type Failure, failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { balancing, pair, probesOf, siteFile, tracking } from './lvs-failover/cluster.ts'

const refused = failure('denied', 'cannot write to /store: permission denied', [
  fix('Run as root', 'install -d /store'),
])
const kernel: Record<string, string> = { '/proc/uptime': '1000 1', '/proc/sys/kernel/random/boot_id': 'a' }

function check(line: string, problem: Failure = refused, directors = pair(balancing())) {
  const plain = probesOf(directors)
  const probes: Probes = {
    ...plain,
    readFile: async (path, limit) =>
      kernel[path] ? success(Buffer.from(kernel[path])) : plain.readFile(path, limit),
    // The services must notice it even if an unchanged description needs no space.
    store: {
      ...plain.store,
      write: async (_name, _text, area) =>
        area === 'common' && line.includes('--shared') ? success('') : problem,
    },
  }
  const words = [...line.split(' '), '--site', siteFile, '-t', '600']
  return runCheck(words, new AbortController().signal, { probes, colour: false })
}

test.each(['', ' --about redundancy'])('the service%s warns if it cannot store its snapshot', async about => {
  const { exitCode, stdout } = await check(`check_lvs_cluster --shared 70${about}`)
  expect(exitCode).toBe(1)
  expect(stdout).toMatch(/cannot write to \/store: permission denied.*install -d \/store/s)
})

test('this fault does not hide a failover risk', async () => {
  const { stdout } = await check(
    'check_lvs_cluster --shared 70 --about redundancy',
    refused,
    pair(tracking(-10)),
  )
  expect(stdout).toContain('weight -10')
})

test.each(['check_lvs_cluster --shared 0 --about clients', 'check_lvs_failover --shared 70'])(
  '%s does not alarm',
  async line => {
    expect((await check(line)).exitCode).toBe(0)
  },
)

test('a store that is switched off is not a fault', async () => {
  expect((await check('check_lvs_cluster --shared 70', failure('missing', 'it is off'))).exitCode).toBe(0)
})

test('a call by hand gets a note, and keeps its exit code', async () => {
  const { exitCode, stdout } = await check('check_lvs_cluster')
  expect(exitCode).toBe(0)
  expect(stdout).toMatch(/^note: .*cannot write to \/store.*install -d \/store$/m)
})
