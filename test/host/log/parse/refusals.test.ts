import { describe, expect, test } from 'vitest'
import { clock, findLogErrors, line } from './support.ts'

type Case = readonly [text: string, id: string]

/** Every line that keepalived writes when it rejects an advert, and the trouble that it must become. */
const until232: readonly Case[] = [
  ['Received AH header but auth type not AH', 'authentication-differs'],
  ['No AH header but auth type is AH', 'authentication-differs'],
  ['vrrp packet too short, length 32 and expect 40', 'advert-refused'],
  ['vrrp packet too long, length 48 and expect 40', 'advert-too-long'],
  ['invalid TTL/HL. Received 254 and expect 255', 'advert-ttl'],
  ['wrong version. Received 2 and expect 3', 'version-differs'],
  ['Invalid auth type: 5', 'authentication-differs'],
  ['received a 1 auth, expecting 0!', 'authentication-differs'],
  ['received an invalid passwd!', 'passwords-differ'],
  ['IPSEC-AH : invalid IPSEC HMAC-MD5 value. Due to fields mutation or bad password !', 'passwords-differ'],
  ['IPSEC-AH : sequence number 7 already processed. Packet dropped. Local(9)', 'advert-refused'],
  ["advertisement interval mismatch mine=2 sec rcv'd=1 sec", 'advert-int-differs'],
  ['Invalid packet type. 2 and expect 1', 'advert-refused'],
  ['received an unexpected ip number count 2, expected 1!', 'vrid-taken'],
  ['ip_tot_len mismatch against received length. 40 and received 44', 'advert-refused'],
  ['Invalid VRRPv3 checksum', 'advert-refused'],
  ['Invalid VRRPv2 checksum', 'advert-refused'],
  ['Expected unicast packet but received multicast packet', 'cast-differs'],
  ['ip address associated with VRID 51 not present in MASTER advert: 192.0.2.20', 'vrid-taken'],
  ['unicast source address 192.0.2.3 not a unicast peer', 'peer-unknown'],
  ['TTL/HL 3 not in range 254 - 255', 'advert-ttl'],
]

const since233: readonly Case[] = [
  ['TTL/HL 3 from 192.0.2.3 not in range [254, 255]', 'advert-ttl'],
  ['Received AH header but auth type not AH from 192.0.2.3', 'authentication-differs'],
  ['No AH header but auth type is AH from 192.0.2.3', 'authentication-differs'],
  ['vrrp packet from 192.0.2.3 too short, length 32 and expect 40', 'advert-refused'],
  ['invalid TTL/HL from 192.0.2.3. Received 254 and expect 255', 'advert-ttl'],
  ['wrong VRRP version from 192.0.2.3. Received 2 and expect 3', 'version-differs'],
  ['Invalid auth type from 192.0.2.3: 5', 'authentication-differs'],
  ['received a 1 auth from 192.0.2.3, expecting 0!', 'authentication-differs'],
  ['received an invalid passwd from 192.0.2.3!', 'passwords-differ'],
  ["advertisement interval mismatch with 192.0.2.3 mine=2 sec rcv'd=1 sec", 'advert-int-differs'],
  ['Invalid packet type from 192.0.2.3. 2 and expect 1', 'advert-refused'],
  ['ip_tot_len mismatch against received length from 192.0.2.3. 40 and received 44', 'advert-refused'],
  ['Invalid VRRPv3 checksum from 192.0.2.3', 'advert-refused'],
  ['Invalid VRRPv2 checksum from 192.0.2.3', 'advert-refused'],
  ['Expected unicast packet but received multicast packet from 192.0.2.3', 'cast-differs'],
  ['ip address associated with VRID 51 not present in advert from 192.0.2.3: 192.0.2.20', 'other-vips'],
  ['unicast source address 192.0.2.3 not a unicast peer', 'peer-unknown'],
  [
    'CONFIGURATION ERROR: local instance and 192.0.2.3 are both configured as address owner, please resolve',
    'two-owners',
  ],
  ['192.0.2.3 is still advertising as address owner, please resolve - reducing our priority', 'two-owners'],
]

/** These lines contain no sender in any version. */
const nameless: readonly Case[] = [['expected 1 VIPs but received 2', 'other-vips']]

test.each([...until232, ...nameless])('%s', (text, id) => {
  const [trouble, ...others] = findLogErrors([line(`(VI_1) ${text}`)])
  expect(others).toEqual([])
  expect(trouble).toMatchObject({ id, text: expect.stringContaining('VI_1') })
  expect(`${trouble?.text}${trouble?.hint}`).not.toContain('undefined')
})

describe('since 2.3.3 the sender is named', () => {
  test.each(since233)('%s', (text, id) => {
    const sender = '192.0.2.3'
    const [trouble, ...others] = findLogErrors([line(`(VI_1) ${text}`)])
    expect(others).toEqual([])
    expect(trouble).toMatchObject({ id, sender, text: expect.stringContaining(sender) })
    expect(`${trouble?.text}${trouble?.hint}`).not.toContain('undefined')
  })

  test.each(since233)('with IPv6: %s', (text, id) => {
    const sender = 'fe80::5054:ff:fe12:3456'
    const [trouble] = findLogErrors([line(`(VI_1) ${text.replaceAll('192.0.2.3', sender)}`)])
    expect(trouble).toMatchObject({ id, sender, text: expect.stringContaining(sender) })
  })
})

test('a sender that is not an address is not used', () => {
  const [trouble] = findLogErrors([line('(VI_1) received an invalid passwd from $(reboot)!')])
  expect(trouble).toMatchObject({ id: 'passwords-differ' })
  expect(trouble?.sender).toBeUndefined()
  expect(`${trouble?.text}${trouble?.hint}`).not.toContain('reboot')
})

describe('the interface in a command', () => {
  const [first, second] = [
    ['VI_1', 'eth0'],
    ['VI_2', 'lan 2'],
  ] as const
  const [named, nameless] = ['(VI_2) received an invalid passwd!', 'receive an invalid passwd']
  test.each([
    ['is that of the instance', named, [first, second], "-i 'lan 2' "],
    ['is the only one, if the line names no instance', nameless, [first], '-i eth0 '],
    ['is unknown otherwise', nameless, [first, second], '-i any '],
    [
      'does not replace a word from the log',
      'Script /bin/INTERFACE cannot be accessed',
      [first],
      '/bin/INTERFACE',
    ],
  ] as const)('%s', (_, text, interfaces, expected) => {
    const [trouble] = findLogErrors([line(text)], {
      now: clock.now,
      interfaces: new Map<string, string>(interfaces),
    })
    expect(trouble?.hint).toContain(expected)
  })
})
