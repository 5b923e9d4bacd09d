import fc from 'fast-check'
import { expect, test } from 'vitest'
import { linkLocalOf } from '../../../../lib/checks/vip-conflict/mac-owner.ts'
import { parseMac, readVirtualMac } from '../../../../lib/host/network/arp/mac.ts'

test.each([
  ['00:00:5e:00:53:01', '00:00:5e:00:53:01'],
  ['00-00-5E-00-53-01', '00:00:5e:00:53:01'],
  ['00:00:5E:00:53:0A', '00:00:5e:00:53:0a'],
])('%s is a MAC', (text, mac) => {
  expect(parseMac(text)).toBe(mac)
})

test.each([
  '',
  '00:00:5e:00:53',
  '00:00:5e:00:53:01:02',
  '00:00-5e:00:53:01',
  '0:0:5e:0:53:1',
  '192.0.2.1',
  'gg:00:5e:00:53:01',
])('%j is not a MAC', text => {
  expect(parseMac(text)).toBeUndefined()
})

test.each([
  ['00:00:5e:00:01:33', { family: 4, vrid: 51 }],
  ['00:00:5e:00:02:33', { family: 6, vrid: 51 }],
  ['00:00:5e:00:02:ff', { family: 6, vrid: 255 }],
  ['00:00:5e:00:03:33', undefined],
  ['00:00:5e:00:53:01', undefined],
])('%s belongs to the virtual router %j', (mac, router) => {
  expect(readVirtualMac(mac)).toEqual(router)
})

test.each([
  ['00:00:5e:00:53:01', 'fe80::200:5eff:fe00:5301'],
  ['02:00:5e:00:53:01', 'fe80::5eff:fe00:5301'],
])('%s has the link-local address %s', (mac, address) => {
  expect(linkLocalOf(mac)).toBe(address)
})

test('any text is either a MAC or undefined', () => {
  fc.assert(
    fc.property(fc.string(), text => {
      const mac = parseMac(text)
      expect(mac === undefined || parseMac(mac) === mac).toBe(true)
      expect(() => linkLocalOf(text)).not.toThrow()
    }),
  )
})
