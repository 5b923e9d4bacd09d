import { expect, test } from 'vitest'
import { hintToPass } from '../../../../lib/checks/shared/firewall/sentences.ts'
import type { Chain } from '../../../../lib/host/firewall/ruleset.ts'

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
    'firewall-cmd --zone=public --add-port=80/tcp --add-port=443/tcp; firewall-cmd --permanent --zone=public --add-port=80/tcp --add-port=443/tcp',
  ],
  [
    'nft',
    { ...input, table: 'nft inet wall' },
    'nft insert rule inet wall INPUT tcp dport { 80, 443 } accept',
  ],
])('a missing rule is added with the program that manages them: %s', (_, chain, command) => {
  const stop = { how: 'dropped', chain, isMissing: true } as const
  expect(hintToPass(stop, [packet, { ...packet, port: 443 }])).toMatchObject([{ command }])
})

const banned = [{ on: 'source', values: ['192.0.2.2/32'] }] as const

test.each([
  ['nft ip keepalived', 'in', 'handle 4', 'systemctl restart keepalived'],
  ['iptables filter', 'INPUT', '-m set --match-set keepalived dst -j DROP', 'systemctl restart keepalived'],
  ['iptables filter', 'f2b-nginx', '-s 192.0.2.2/32 -j REJECT', 'fail2ban-client unban 192.0.2.2'],
  ['nft inet f2b-table', 'f2b-chain', 'handle 4', 'fail2ban-client unban 192.0.2.2'],
  ['iptables filter', 'ufw-user-input', '-s 192.0.2.2/32 -j DROP', 'ufw status numbered'],
  ['ip6tables filter', 'ufw6-before-input', '-p tcp -j DROP', 'ufw reload'],
  ['nft inet firewalld', 'filter_IN_dmz_deny', 'handle 4', 'firewall-cmd --zone=dmz --list-all'],
  ['iptables filter', 'INPUT_direct', '-j DROP', 'firewall-cmd --direct --get-all-rules'],
  ['iptables nat', 'DOCKER', '-j DNAT', 'docker ps -a --filter publish=80'],
  ['iptables filter', 'DOCKER-USER', '-j DROP', 'iptables -D DOCKER-USER -j DROP'],
  ['iptables filter', 'KUBE-SERVICES', '-j REJECT', 'kubectl get services -A'],
])('a rule is removed through its owner: %s %s %s', (table, name, text, command) => {
  const rule = { text, conditions: banned, actions: [] }
  const stop = { how: 'dropped', chain: { ...input, table, name }, rule, isMissing: false } as const
  expect(hintToPass(stop, [packet])[0]?.command).toBe(command)
})
