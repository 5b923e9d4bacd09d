import { expect, test } from 'vitest'
import { findOwnVip } from '../../../lib/checks/shared/requests/vip/gather.ts'
import { within } from '../../support/deadline.ts'
import { makeHost } from '../../support/drift.ts'
import { startSite } from '../../support/http-server.ts'
import { startVipService } from '../../support/vip-service.ts'
import { titles } from '../ipvs-drift/situations.ts'

test('a real server with the address and the port of the VIP gets a note', async () => {
  await using vip = await startSite()
  await using other = await startSite()
  const ask = async (realServer: string): Promise<string> =>
    (await startVipService([`127.0.0.1:${vip.port}`, '--realserver', realServer])).stdout
  expect(await ask('127.0.0.1')).toMatch(/^VIP SERVICE OK.*\nnote: .*has only asked the VIP twice/s)
  expect(await ask(`127.0.0.1:${other.port}`)).toMatch(/^VIP SERVICE OK(?!.*note:)/s)
})

test.each([
  [80, 'NAT'],
  [443, 'nothing'],
])('on a director, only the virtual server of port %i forwards the request', async (port, ipvs) => {
  const host = '192.0.2.10'
  const address = { family: 'inet', local: host, prefixlen: 32 }
  const stdout = JSON.stringify([{ ifindex: 2, ifname: 'eth0', flags: ['UP'], addr_info: [address] }])
  const { probes } = makeHost({
    files: {
      '/proc/net/fib_trie': `Local:\n  +-- 0.0.0.0/0 3 0 5\n     |-- ${host}\n        /32 host LOCAL\n`,
      '/proc/net/ip_vs': `${titles}TCP  C000020A:0050 rr\n  -> C000020B:0050      Masq    1      0          0\n`,
    },
    commands: { 'ip -j -d address show': { stdout } },
  })
  const own = await within(10, deadline => findOwnVip({ host, port }, 'TCP', probes, deadline))
  expect(own).toMatchObject({ ipvs })
})
