import { expect, test } from 'vitest'
import { assignToMarks } from '../../../../lib/cluster/commands/init/services.ts'
import { formatService } from '../../../../lib/host/addresses/service.ts'
import { servicesOf } from '../../../../lib/host/keepalived-conf/services.ts'
import { toSiteKey } from '../../../../lib/objects/site/service-key.ts'
import { modelOf } from '../../description/support.ts'

const block = (mark: number): string =>
  `virtual_server fwmark ${mark} {\nlb_algo rr\nlb_kind DR\nreal_server 192.0.2.2 80 {\nTCP_CHECK {\n}\n}\n}\n`
const balanced = modelOf(block(3) + block(4)).virtualServers.flatMap(each =>
  servicesOf(each)
    .map(service => ({ key: toSiteKey(formatService(service)), service, block: each }))
    .toArray(),
)
const found = balanced.map(({ key }) => ({ key, value: {} }))
const answering = (vip: string, port: number) =>
  ({ key: `${vip}:${port}`, value: { check: 'http' }, answersAt: vip }) as const

test('the port of a real server on the director shows the VIP of its mark', () => {
  const other = answering('192.0.2.10', 8080)
  expect(assignToMarks(balanced, found, [answering('192.0.2.10', 80), other])).toMatchObject([
    { key: 'fwmark 3', value: { address: '192.0.2.10', port: 80, check: 'http' } },
    { key: 'fwmark 4', value: { check: 'none' } },
    other,
  ])
})

test('two VIPs with this port leave the choice to the user', () => {
  const local = [answering('192.0.2.10', 80), answering('192.0.2.11', 80)]
  expect(assignToMarks(balanced, found, local)).toEqual([...found, ...local])
})
