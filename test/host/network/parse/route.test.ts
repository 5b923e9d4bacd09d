import { expect, test } from 'vitest'
import { parseDefaultRoutes, parseRouteGet } from '../../../../lib/host/network/parse/route.ts'

// The output of `ip -j route` from iproute2 6.1.
test.each([
  [
    'on the link',
    '[{"dst":"192.0.2.7","dev":"e0","prefsrc":"192.0.2.1","flags":[],"uid":0,"cache":[]}]',
    { type: 'unicast', device: 'e0', gateway: undefined, source: '192.0.2.1' },
  ],
  [
    'through a router',
    '[{"dst":"203.0.113.7","gateway":"192.0.2.254","dev":"e0","prefsrc":"192.0.2.1","flags":[],"uid":0,"cache":[]}]',
    { type: 'unicast', device: 'e0', gateway: '192.0.2.254', source: '192.0.2.1' },
  ],
  [
    'to this host itself',
    '[{"type":"local","dst":"192.0.2.10","dev":"lo","prefsrc":"192.0.2.10","flags":[],"uid":0,"cache":["local"]}]',
    { type: 'local', device: 'lo', gateway: undefined, source: '192.0.2.10' },
  ],
  [
    'to this host, which has a local route for the whole IPv6 network',
    '[{"type":"local","dst":"2001:db8:5::9","from":"::","dev":"lo","table":"local","prefsrc":"2001:db8::20","metric":1024,"flags":[],"pref":"medium"}]',
    { type: 'local', device: 'lo', gateway: undefined, source: '2001:db8::20' },
  ],
])('the route %s', (_, output, expected) => {
  expect(parseRouteGet(output)).toEqual(expected)
})

test('the default route with the lowest metric comes first', () => {
  const output =
    '[{"dst":"default","gateway":"192.0.2.254","dev":"e0","metric":50,"flags":[]},{"dst":"default","dev":"e1","scope":"link","metric":7,"flags":[]}]'
  expect(parseDefaultRoutes(output)).toEqual([
    { gateway: undefined, device: 'e1', metric: 7 },
    { gateway: '192.0.2.254', device: 'e0', metric: 50 },
  ])
})

test('without a default route the list is empty, for other text it is undefined', () => {
  expect(parseDefaultRoutes('[]')).toEqual([])
  expect(parseDefaultRoutes('')).toBeUndefined()
  expect(parseDefaultRoutes('[{ }]')).toEqual([])
  expect(parseDefaultRoutes('default via 192.0.2.254')).toBeUndefined()
  expect(parseRouteGet('192.0.2.7 dev e0')).toBeUndefined()
})
