import { describe, expect, test } from 'vitest'
import { follow } from '../../../lib/host/firewall/follow.ts'
import type { Packet } from '../../../lib/host/firewall/packet.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { type Ruleset, removalOf } from '../../../lib/host/firewall/ruleset.ts'

/** A table as iptables-save shows it. */
function read(rules: readonly string[], policy = 'ACCEPT', table = 'filter', hook = 'INPUT'): Ruleset {
  const chains = new Set(rules.flatMap(rule => rule.split(' ')[1] ?? []))
  const own = [...chains].filter(name => name !== hook).map(name => `:${name} - [0:0]`)
  const lines = [`*${table}`, `:${hook} ${policy} [0:0]`, ...own, ...rules, 'COMMIT', '']
  const ruleset = parseIptablesSave(lines.join('\n'), 4)
  if (ruleset === undefined) throw new Error('not a ruleset')
  return ruleset
}

const syn: Packet = {
  family: 4,
  protocol: 'tcp',
  address: '192.0.2.10',
  place: 'local',
  port: 80,
  in: ['eth0'],
  states: ['new'],
  flags: ['syn'],
  mark: 0,
}

const notSyn = '-A INPUT -p tcp -m tcp ! --tcp-flags FIN,SYN,RST,ACK SYN -m conntrack --ctstate NEW -j DROP'
const setMark = '-A INPUT -d 192.0.2.10/32 -j MARK --set-xmark 0x1/0xffffffff'

describe('the first packet of a client', () => {
  const [stops, passes] = [true, false]
  // title, policy, rules, does it end here?
  const table: readonly [string, string, string[], boolean][] = [
    ['no rule', 'ACCEPT', [], passes],
    ['a policy without a rule', 'DROP', [], stops],
    ['a rule for another port', 'DROP', ['-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT'], stops],
    ['a rule for the port', 'DROP', ['-A INPUT -p tcp -m tcp --dport 80 -j ACCEPT'], passes],
    ['a port by its name', 'DROP', ['-A INPUT -p tcp -m tcp --dport http -j ACCEPT'], passes],
    ['another port by its name', 'DROP', ['-A INPUT -p tcp -m tcp --dport ssh -j ACCEPT'], stops],
    ['names in a list', 'ACCEPT', ['-A INPUT -p tcp -m multiport --dports 21,domain:https -j DROP'], stops],
    ['an unknown name may be the port', 'DROP', ['-A INPUT -p tcp -m tcp --dport www -j ACCEPT'], passes],
    ['a network by one of its hosts', 'DROP', ['-A INPUT -d 192.0.2.15/24 -j ACCEPT'], passes],
    ['a range', 'DROP', ['-A INPUT -p tcp -m tcp --dport 79:90 -j ACCEPT'], passes],
    ['a range without end', 'DROP', ['-A INPUT -p tcp -m tcp --dport 81: -j ACCEPT'], stops],
    ['a list of ports', 'DROP', ['-A INPUT -p tcp -m multiport --dports 22,80 -j ACCEPT'], passes],
    ['another protocol', 'DROP', ['-A INPUT -p udp -m udp --dport 80 -j ACCEPT'], stops],
    ['all but one port', 'DROP', ['-A INPUT -p tcp -m tcp ! --dport 22 -j ACCEPT'], passes],
    ['some clients are allowed', 'DROP', ['-A INPUT -s 192.0.2.0/24 -j ACCEPT'], passes],
    ['some clients are banned', 'ACCEPT', ['-A INPUT -s 203.0.113.8/32 -j DROP'], passes],
    ['all but some clients are banned', 'ACCEPT', ['-A INPUT ! -s 192.0.2.0/24 -j DROP'], passes],
    ['a set of clients is banned', 'ACCEPT', ['-A INPUT -m set --match-set bad src -j DROP'], passes],
    ['the loopback', 'DROP', ['-A INPUT -i lo -j ACCEPT'], stops],
    ['another interface', 'ACCEPT', ['-A INPUT -i eth1 -j DROP'], passes],
    ['its interface', 'ACCEPT', ['-A INPUT -i eth+ -j DROP'], stops],
    ['old connections', 'DROP', ['-A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT'], stops],
    ['new connections', 'DROP', ['-A INPUT -m state --state NEW -j ACCEPT'], passes],
    ['only packets that are not SYN', 'ACCEPT', [notSyn], passes],
    ['too many connections', 'ACCEPT', ['-A INPUT -p tcp -m connlimit --connlimit-above 9 -j DROP'], passes],
    ['the VIP', 'ACCEPT', ['-A INPUT -d 192.0.2.10/32 -j REJECT --reject-with icmp-port-unreachable'], stops],
    ['another address', 'ACCEPT', ['-A INPUT -d 192.0.2.21/32 -j DROP'], passes],
    ['an unknown target', 'DROP', ['-A INPUT -j NFQUEUE --queue-num 0'], passes],
    ['a log', 'DROP', ['-A INPUT -j LOG --log-prefix "all of them: "'], stops],
    ['accepted before', 'ACCEPT', ['-A INPUT -d 192.0.2.10/32 -j ACCEPT', '-A INPUT -j DROP'], passes],
    ['accepted after', 'ACCEPT', ['-A INPUT -d 192.0.2.10/32 -j DROP', '-A INPUT -j ACCEPT'], stops],
    [
      'another chain that accepts',
      'DROP',
      ['-A INPUT -j WEB', '-A WEB -p tcp -m tcp --dport 80 -j ACCEPT'],
      passes,
    ],
    ['a chain that returns', 'ACCEPT', ['-A INPUT -j WEB', '-A WEB -j RETURN', '-A WEB -j DROP'], passes],
    [
      'return before it is dropped',
      'DROP',
      ['-A INPUT -j WEB', '-A WEB -j RETURN', '-A INPUT -j ACCEPT'],
      passes,
    ],
    ['goto does not come back', 'DROP', ['-A INPUT -g WEB', '-A WEB -j RETURN', '-A INPUT -j ACCEPT'], stops],
    ['only foreign places', 'ACCEPT', ['-A INPUT -m addrtype ! --dst-type LOCAL -j DROP'], passes],
    ['a mark that a rule sets', 'ACCEPT', [setMark, '-A INPUT -m mark --mark 0x1 -j DROP'], stops],
    ['a mark that no rule sets', 'ACCEPT', ['-A INPUT -m mark --mark 0x1 -j DROP'], passes],
    [
      'a comment that looks like a rule',
      'ACCEPT',
      ['-A INPUT -m comment --comment "-j DROP" -j ACCEPT'],
      passes,
    ],
  ]
  test.each(table)('%s', (_, policy, rules, ends) => {
    expect(follow(read(rules, policy), ['prerouting', 'input'], syn) !== undefined).toBe(ends)
  })
})

test('the next packet of a client is new for IPVS', () => {
  const stop = follow(read([notSyn]), ['input'], { ...syn, flags: ['ack'] })
  expect(stop?.rule?.text).toBe(notSyn.slice('-A INPUT '.length))
})

test('the rule that leads to a chain for dropping is the one to remove', () => {
  const rules = ['-A INPUT -p tcp -m tcp --dport 80 -j LOGDROP', '-A LOGDROP -j LOG', '-A LOGDROP -j DROP']
  const stop = follow(read(rules), ['input'], syn)
  expect(stop?.rule && removalOf(stop.chain, stop.rule)).toBe(
    'iptables -D INPUT -p tcp -m tcp --dport 80 -j LOGDROP',
  )
})

test('a last rule for all packets acts like a policy', () => {
  const rules = ['-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT', '-A INPUT -j REJECT']
  expect(follow(read(rules), ['input'], syn)).toMatchObject({ how: 'dropped', isMissing: true })
})

describe('NAT', () => {
  const nat = read(
    [
      '-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER',
      '-A DOCKER -i docker0 -j RETURN',
      '-A DOCKER ! -i docker0 -p tcp -m tcp --dport 80 -j DNAT --to-destination 198.51.100.2:8080',
    ],
    'ACCEPT',
    'nat',
    'PREROUTING',
  )
  test('a container takes the port', () => {
    expect(follow(nat, ['prerouting', 'input'], syn)).toMatchObject({
      how: 'redirected',
      to: '198.51.100.2:8080',
    })
  })
  test('but not another port, and not a connection that is known', () => {
    expect(follow(nat, ['prerouting'], { ...syn, port: 443 })).toBeUndefined()
    expect(follow(nat, ['prerouting'], { ...syn, states: ['established'] })).toBeUndefined()
  })
})

test('a client is outside of some networks', () => {
  const rules = ['-A INPUT -s 198.51.100.0/24 -j ACCEPT', '-A INPUT -p tcp -j DROP']
  expect(follow(read(rules), ['input'], syn)).toBeUndefined()
  const stop = follow(read(rules), ['input'], { ...syn, outside: ['198.51.100.0/24'] })
  expect(stop).toMatchObject({ isMissing: true })
})

test('other text is not a ruleset', () => {
  expect(parseIptablesSave('iptables: No chain/target/match by that name.\n', 4)).toBeUndefined()
})
