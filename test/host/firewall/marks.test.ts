import { expect, test } from 'vitest'
import { findMarkedPorts, findOverwriter } from '../../../lib/host/firewall/marks.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'

const set = (mark: string) => `-p tcp -m tcp --dport 80 -j MARK --set-xmark ${mark}`

test.each([
  ['the mark', [`-A PREROUTING ${set('0x1/0xffffffff')}`], [[80, 80]]],
  ['another mark', [`-A PREROUTING ${set('0x2/0xffffffff')}`], []],
  ['some bits of it', [`-A PREROUTING ${set('0x1/0x1')}`], [[80, 80]]],
  ['all ports', ['-A PREROUTING -d 192.0.2.10/32 -j MARK --set-xmark 0x1/0xffffffff'], 'any'],
  ['in another chain', ['-A PREROUTING -j WEB', `-A WEB ${set('0x1/0xffffffff')}`], [[80, 80]]],
  ['in a chain to which no rule leads', [`-A WEB ${set('0x1/0xffffffff')}`], []],
  ['restored from the connection', ['-A PREROUTING -j CONNMARK --restore-mark'], 'any'],
])('%s', (_, rules, ports) => {
  const text = `*mangle\n:PREROUTING ACCEPT [0:0]\n:WEB - [0:0]\n${rules.join('\n')}\nCOMMIT\n`
  expect(findMarkedPorts(parseIptablesSave(text, 4) ?? [], 4, 1)).toEqual(ports)
})

test.each([
  ['a later rule for all packets', ['-A PREROUTING -j MARK --set-xmark 0x100/0xffffffff'], 0x100],
  [
    'a later rule for the interface of the VIP',
    ['-A PREROUTING -i eth0 -p tcp -j MARK --set-xmark 0x64/0xffffffff'],
    0x64,
  ],
  [
    'a later rule for another interface',
    ['-A PREROUTING -i eth1 -j MARK --set-xmark 0x64/0xffffffff'],
    undefined,
  ],
  [
    'a later rule for some packets',
    ['-A PREROUTING -s 192.0.2.7/32 -j MARK --set-xmark 0x100/0xffffffff'],
    undefined,
  ],
  ['a later rule for other bits', ['-A PREROUTING -p udp -j MARK --set-xmark 0x100/0x100'], undefined],
  ['no later rule', [], undefined],
])('%s replaces a mark', (_, later, mark) => {
  const rules = [`-A PREROUTING ${set('0x1/0xffffffff')}`, ...later]
  const text = `*mangle\n:PREROUTING ACCEPT [0:0]\n${rules.join('\n')}\nCOMMIT\n`
  expect(findOverwriter(parseIptablesSave(text, 4) ?? [], 4, 1, () => ['eth0'])?.mark).toBe(mark)
})
