import { expect, test } from 'vitest'
import { findMarkVips } from '../../../lib/checks/lvs-realserver/expected/gather.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import { modelOf } from '../../support/keepalived-config.ts'

const lo = (addresses: readonly string[]): Interface =>
  ({
    name: 'lo',
    flags: ['LOOPBACK', 'UP'],
    addresses: ['127.0.0.1', ...addresses].map(address => ({ address, scope: 'global' })),
  }) as unknown as Interface

const [first, second] = ['192.0.2.10', '192.0.2.11']

test.for([
  ['the VIP that this host has', [first, second], [second], { vips: [second], others: [first] }],
  ['the only VIP, although it is missing', [first], [], { vips: [first], others: [] }],
  ['an unknown one of two missing VIPs', [first, second], [], undefined],
  ['an unknown VIP, if lo has an address that the file lacks', [first], ['203.0.113.10'], undefined],
] as const)('a firewall mark stands for %s', ([, inFile, onLo, expected]) => {
  const model = modelOf(`vrrp_instance WEB {
    interface eth0
    virtual_router_id 51
    virtual_ipaddress {
      ${inFile.join('\n')}
    }
  }
  virtual_server fwmark 1 {
    lb_kind DR
    real_server 192.0.2.21 0 {
    }
  }`)
  expect(findMarkVips(model, [lo(onLo)], { marks: [1], targets: [], gateways: [], excess: false })).toEqual(
    expected,
  )
})
