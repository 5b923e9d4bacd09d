import { expect, test } from 'vitest'
import { selectAddresses } from '../../../lib/cluster/agent/describe/describe-self.ts'
import type { Model } from '../../../lib/host/keepalived-conf/model.ts'

test('of thousands of addresses, a description keeps those that identify the director', () => {
  const instance = { unicastPeers: [{ value: '198.51.100.2' }], vips: [{ address: '192.0.2.10' }] }
  const model = { instances: [instance], virtualServers: [] } as unknown as Model
  const others = Array.from({ length: 5_000 }, (_, at) => `10.${at >> 8}.${at & 255}.1`)
  const selected = selectAddresses([...others, '192.0.2.2', '198.51.100.2'], model)
  expect(selected).toEqual(['198.51.100.2', '192.0.2.2', ...others.slice(0, 98)])
})
