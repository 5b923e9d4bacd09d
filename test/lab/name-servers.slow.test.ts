import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { bootGuest } from './machine/guest.ts'
import {
  askAboutNames,
  restartNameServer,
  restoreNameServers,
  serveNames,
  stopNameServer,
} from './name-servers.ts'
import { type Cluster, startCluster } from './topologies/lvs/cluster.ts'

need(
  'lab',
  'binaries',
  'nsd',
)('lvs-checks status, with NSD behind IPVS', () => {
  let cluster: Cluster
  beforeAll(async () => {
    cluster = await startCluster(await bootGuest())
  }, 300_000)
  afterAll(() => cluster?.guest[Symbol.asyncDispose]())
  beforeAll(() => serveNames(cluster), 120_000)
  beforeEach(() => restoreNameServers(cluster), 120_000)

  test('healthy name servers and an echo raise no alarm', async () => {
    expect(await askAboutNames(cluster)).toMatch(/^shop is OK: .* 3 services run on 2 real servers/)
  })

  test('an answer from another address and a stale zone are named, although the health checks pass', async () => {
    await restartNameServer(cluster, 'r1', { address: '203.0.113.79' })
    await restartNameServer(cluster, 'r2', { isOnAllAddresses: true })
    const output = await askAboutNames(cluster)
    expect(output).toMatch(/CRITICAL: .* answers come from r2\b.*\nfix it: On 192\.0\.2\.22, /)
    expect(output).toMatch(
      /CRITICAL: .* r1 fails a direct request .*203\.0\.113\.79.* does not compare the records/,
    )
  })

  test('a name server with the wrong zone is named', async () => {
    await restartNameServer(cluster, 'r2', { zone: 'example.org' })
    const output = await askAboutNames(cluster, 2)
    expect(output).toMatch(/^shop is WARNING: .* r2 .*is down .*example\.com SOA fails with REFUSED/)
    expect(output).toContain('r2 fails a direct request')
  })

  test('a dead name server is named', async () => {
    await stopNameServer(cluster, 'r2')
    expect(await askAboutNames(cluster, 2)).toMatch(
      /^shop is CRITICAL: .*[Oo]n r2, nothing listens on ports 5300\/udp and 5300/,
    )
  })
})
