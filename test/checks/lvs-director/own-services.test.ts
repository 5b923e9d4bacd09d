import { expect, test } from 'vitest'
import { selectOwnServices } from '../../../lib/checks/lvs-director/path/gather/path.ts'
import type { PathRequest } from '../../../lib/checks/lvs-director/path/gather/request.ts'
import { parseTable } from '../../../lib/host/ipvs/parse/parse-table.ts'
import type { Deadline } from '../../../lib/plugin/run/deadline.ts'
import { makeHost } from '../../support/drift.ts'
import { kernel, webUp } from '../ipvs-drift/situations.ts'

test('the check follows no packet to the pods of kube-proxy, even if its interface has the VIP too', async () => {
  const addresses = ['10.96.0.1', '192.0.2.10'].map(local => ({
    family: 'inet',
    local,
    prefixlen: 32,
    scope: 'global',
  }))
  const link = {
    ifindex: 5,
    ifname: 'kube-ipvs0',
    flags: [],
    mtu: 1500,
    operstate: 'DOWN',
    addr_info: addresses,
  }
  const { probes } = makeHost({
    files: { '/proc/self/net/dev': 'Inter-| Receive\n face |bytes\nkube-ipvs0: 0 0\n' },
    commands: { 'ip -j -d address show': { stdout: JSON.stringify([link]) } },
  })
  const { table } = parseTable(webUp + kernel('-t 10.96.0.1:443 -s rr', '10.244.1.5:6443 -m -w 1'))
  const realServers = [{ address: '192.0.2.11' }, { address: '192.0.2.12' }]
  const request = { table, expected: { realServers } } as unknown as PathRequest
  const { services } = await selectOwnServices(request, probes, {} as Deadline)
  expect([...services.keys()]).toEqual(['TCP 192.0.2.10:80'])
})
