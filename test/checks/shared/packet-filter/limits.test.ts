import { expect, test } from 'vitest'
import { judgeLimits } from '../../../../lib/checks/shared/firewall/judge.ts'
import {
  findBlockedPackets,
  type PacketToTrace,
} from '../../../../lib/checks/shared/firewall/packet-to-follow.ts'
import { parseIptablesSave } from '../../../../lib/host/firewall/parse/iptables.ts'

const dropping = (match: string) =>
  parseIptablesSave(`*filter\n:INPUT ACCEPT [0:0]\n-A INPUT ${match} -j DROP\nCOMMIT\n`, 4) ?? []
const connect = (port: number): PacketToTrace => ({
  hooks: ['input'],
  packet: { family: 4, protocol: 'tcp', address: '192.0.2.10', port, states: ['new'], flags: ['syn'] },
})

test.each([
  ['-m connlimit --connlimit-above 3 --connlimit-mask 32 --connlimit-saddr', 80, 1],
  ['-m connlimit --connlimit-above 3 --connlimit-mask 32 --connlimit-saddr', 25, 0],
  ['-m connlimit --connlimit-above 20 --connlimit-mask 32 --connlimit-saddr', 80, 0],
  ['-m connlimit --connlimit-above 20 --connlimit-mask 0 --connlimit-saddr', 80, 1],
  ['-m hashlimit --hashlimit-above 3/min --hashlimit-burst 3 --hashlimit-mode srcip', 80, 1],
  ['-m hashlimit --hashlimit-above 25/min --hashlimit-burst 100 --hashlimit-mode srcip', 80, 0],
  ['-m hashlimit --hashlimit-above 3/min --hashlimit-burst 5 -m tcp --dport 80', 80, 1],
  ['-m hashlimit --hashlimit-above 3/min --hashlimit-burst 5 -m tcp --dport 22', 80, 0],
  ['-m hashlimit --hashlimit-above 512kb/s', 80, 0],
  ['-p tcp -m tcp --dport 80 -m recent --update --seconds 60 --hitcount 4', 80, 1],
  ['-m recent --rcheck --seconds 86400 --name portscan', 80, 0],
  ['-p tcp -m tcp --tcp-flags SYN SYN -m length --length 200:65535', 80, 0],
])('%s, port %i: %i statements', (match, port, expected) => {
  expect(
    judgeLimits(
      dropping(match),
      [connect(port)],
      () => '',
      () => ({}),
    ),
  ).toHaveLength(expected)
})

test.each<[string, string, Partial<PacketToTrace>, number]>([
  ['all clients are banned', '-s 203.0.113.0/24', { clients: ['203.0.113.5', '203.0.113.6'] }, 1],
  ['one of them is', '-s 203.0.113.5/32', { clients: ['203.0.113.5', '203.0.113.6'] }, 0],
  ['none is known', '-s 203.0.113.0/24', {}, 0],
  ['none is allowed', '! -s 192.0.2.0/24', { clients: ['203.0.113.5'] }, 1],
  ['they may use another port', '! -s 192.0.2.0/24', { clients: ['203.0.113.5'], mayHaveOthers: true }, 0],
])('%s', (_, match, about, expected) => {
  expect(findBlockedPackets(dropping(match), [{ ...connect(80), ...about }], () => '')).toHaveLength(expected)
})
