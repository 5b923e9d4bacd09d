import { expect, test } from 'vitest'
import type { ExpectedFacts } from '../../../lib/checks/lvs-director/facts.ts'
import { usesIpv6 } from '../../../lib/checks/lvs-director/firewall/gather/gather.ts'

const instance = { vips: [{ address: '192.0.2.10' }], group: '224.0.0.18' }
const service = { family: 4, servers: [{ address: '192.0.2.21' }] }

test.each([
  ['nothing', {}, false],
  ['a VIP', { instances: [{ ...instance, vips: [{ address: '2001:db8::10' }] }] }, true],
  ['the adverts', { instances: [{ vips: [], group: 'ff02::12' }] }, true],
  ['a peer', { instances: [{ vips: [], peers: ['2001:db8::3'] }] }, true],
  ['a mark', { services: [{ family: 6, servers: [] }] }, true],
  [
    'a real server behind a tunnel',
    { services: [{ family: 4, servers: [{ address: '2001:db8::21' }] }] },
    true,
  ],
  ['the sync daemon', { syncDaemon: { group: 'ff02::81' } }, true],
])('the rules of IPv6 are read if it is used by %s', (_, change, isRead) => {
  expect(
    usesIpv6({ instances: [instance], services: [service], ...change } as unknown as ExpectedFacts),
  ).toBe(isRead)
})
