import { expect, test } from 'vitest'
import { hintToPass } from '../../../lib/checks/packet-filter/words.ts'
import { runCommand } from '../../../lib/core/action.ts'
import type { Chain } from '../../../lib/parsers/firewall/ruleset.ts'

const input: Chain = {
  table: 'iptables filter',
  name: 'INPUT',
  families: [4],
  base: { hook: 'input', priority: 0, isNat: false, drops: true },
  rules: [],
}
const jump = { text: '', conditions: [], actions: [{ do: 'jump', chain: 'ufw-user-input' }] } as const
const packet = { family: 4, protocol: 'tcp', port: 80, states: ['new'] } as const

test.each([
  ['iptables', input, 'iptables -I INPUT -p tcp -m multiport --dports 80,443 -j ACCEPT'],
  ['ufw', { ...input, rules: [jump] }, 'ufw allow 80,443/tcp'],
  [
    'firewalld',
    { ...input, table: 'nft inet firewalld', name: 'filter_IN_public' },
    'firewall-cmd --add-port=80/tcp --add-port=443/tcp; firewall-cmd --runtime-to-permanent',
  ],
  [
    'nft',
    { ...input, table: 'nft inet wall' },
    'nft insert rule inet wall INPUT tcp dport { 80, 443 } accept',
  ],
])('a missing rule is added with the program that manages them: %s', (_, chain, command) => {
  const stop = { how: 'dropped', chain, isMissing: true } as const
  expect(hintToPass(stop, [packet, { ...packet, port: 443 }])).toEqual([runCommand(command)])
})
