import { expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { bootGuest } from './machine/guest.ts'
import { perform } from './runner/work.ts'
import { askClients } from './topologies/shape/clients.ts'
import { loadShape } from './topologies/shape/shape.ts'
import { startHealthy } from './topologies/shape/topology.ts'

need('lab', 'binaries')('a switch port behind a router drops large packets', () => {
  test('the director names its real server, and one that works', { timeout: 600_000 }, async () => {
    await using guest = await bootGuest()
    const cluster = await startHealthy(guest, await loadShape('tun-ipip'))
    const check = (): Promise<string> => cluster.host('lvs1').shell('check_lvs_director -t 40 || :')
    expect(await check()).toMatch(/^LVS DIRECTOR OK/)
    await perform(cluster, {
      // With offloading, a virtual cable ignores the MTU.
      monitor: `ethtool -K eth0 tso off gso off; printf 'cookie = "id=%01700d"' 0 >~/.curlrc`,
      lab: 'ip link set dev far-web2 mtu 1400',
    })
    expect((await askClients(cluster)).servers).toEqual(['web1'])
    expect(await check()).toContain(
      'WARNING - large packets to or from 198.51.100.22 get lost: 198.51.100.21 answers',
    )
  })
})
