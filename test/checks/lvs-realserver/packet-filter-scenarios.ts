import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { expectOnly, filterWith, replace, scene, vip } from './edit-facts.ts'

const noFilter = failure('denied', 'cannot run nft: permission denied, even with sudo -n')

const gap = failure(
  'missing',
  'the kernel has tables of iptables-legacy, but iptables-legacy-save is not installed',
)
const partly = success({ asked: ['nft -j list ruleset'], ruleset: [], gap })

export const packetFilterScenarios: Scenarios = {
  'the firewall checks the reverse path of unpacked packets': {
    facts: scene('tun-well', filterWith('-m rpfilter --invert -j DROP', 'PREROUTING', 'raw')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['rpfilter'],
  },
  'the firewall has no rule for the port': {
    facts: scene('dr-firewall'),
    state: 'CRITICAL',
    rules: ['firewall'],
    names: ['iptables INPUT', '80'],
    hints: ['iptables -I INPUT -p tcp --dport 80 -j ACCEPT'],
  },
  // Health checks do not meet this rule.
  'a firewall rule blocks the VIP': {
    facts: scene('dr-well', filterWith('-d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['80', vip, 'iptables INPUT', '-d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP'],
    hints: ['iptables -D INPUT -d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP'],
  },
  'clients connect, although a firewall rule seems to block the VIP': {
    facts: scene(
      'dr-well',
      filterWith('-d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP'),
      replace({ connected: [{ services: [`TCP ${vip}:80`], endpoint: `${vip}:80`, vip, connections: 5 }] }),
    ),
    state: 'WARNING',
    rules: ['firewall-refuses'],
    names: [`clients connect to ${vip}:80`, 'iptables INPUT'],
  },
  'a firewall rule blocks the port on every address': {
    facts: scene(
      'dr-well',
      filterWith('-p tcp -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable'),
    ),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['80', vip, '-j REJECT'],
  },
  'a rule drops the answers, whose source is the VIP': {
    facts: scene('dr-well', filterWith('! -s 10.99.0.21/32 -o eth0 -p tcp -j DROP', 'OUTPUT')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['answers from port 80', vip, 'iptables OUTPUT'],
    hints: ['iptables -D OUTPUT ! -s 10.99.0.21/32 -o eth0 -p tcp -j DROP'],
  },
  'a rule drops all packets after the first one': {
    facts: scene('dr-well', filterWith('-p tcp -m conntrack --ctstate ESTABLISHED -j DROP')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: [vip],
  },
  'a container takes the port, but does not answer': {
    facts: scene(
      'dr-well',
      filterWith('-p tcp -m tcp --dport 80 -j DNAT --to-destination 198.51.100.2:80', 'PREROUTING', 'nat'),
      replace({ redirects: { '198.51.100.2:80': 'no answer' } }),
    ),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['198.51.100.2:80', vip, 'iptables -t nat PREROUTING'],
  },
  'a container takes the port, and answers': {
    facts: scene(
      'dr-well',
      filterWith('-p tcp -m tcp --dport 80 -j DNAT --to-destination 198.51.100.2:80', 'PREROUTING', 'nat'),
      replace({ redirects: { '198.51.100.2:80': 'answers' } }),
    ),
    state: 'OK',
    names: ['the firewall sends port 80', '198.51.100.2:80'],
  },
  'the firewall lets in only clients with a low source port': {
    facts: scene(
      'dr-well',
      filterWith(['-p tcp -m tcp --sport 53 -j ACCEPT', '-p tcp -m tcp --dport 80 -j DROP']),
    ),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
  },
  'the firewall lets in only the clients of an ipset': {
    facts: scene(
      'dr-well',
      filterWith(['-m set --match-set good src -j ACCEPT', '-p tcp -m tcp --dport 80 -j DROP']),
    ),
    state: 'WARNING',
    rules: ['firewall-allowlist'],
    names: ['--match-set good'],
    hints: ['--state firewall-allowlist=ok'],
  },
  'the firewall lets in only one network, and none of many recent clients is in it': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      filterWith('! -s 10.99.0.0/24 -p tcp -m tcp --dport 80 -j DROP'),
      replace({ clients: { [vip]: Array.from({ length: 30 }, (_, at) => `203.0.113.${at}`) } }),
    ),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['all recent clients'],
  },
  'a rule drops all ICMPv6': {
    facts: scene('dr-well', filterWith('-p ipv6-icmp -j DROP', 'INPUT', 'filter', 6)),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['neighbour discovery', 'ip6tables INPUT'],
    hints: ['ip6tables -D INPUT -p ipv6-icmp -j DROP'],
  },
  'the firewall bans a director': {
    facts: scene('dr-well', filterWith('-s 10.99.0.11/32 -j DROP'), replace({ directors: ['10.99.0.11'] })),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['the director 10.99.0.11', 'health checks fail'],
    hints: ['iptables -D INPUT -s 10.99.0.11/32 -j DROP'],
  },
  'a limit of new connections is far too low': {
    facts: scene(
      'dr-well',
      filterWith([
        '-p tcp -m tcp --dport 80 --tcp-flags FIN,SYN,RST,ACK SYN -m limit --limit 1/min -j ACCEPT',
        '-p tcp -m tcp --dport 80 --tcp-flags FIN,SYN,RST,ACK SYN -j DROP',
      ]),
    ),
    state: 'WARNING',
    rules: ['firewall-limit'],
    names: [vip, '80', 'iptables INPUT'],
    hints: ['--limit 1/min'],
  },
  'the firewall bans some clients': {
    facts: scene('dr-well', filterWith(['-s 203.0.113.8/32 -j DROP', '-m set --match-set bad src -j DROP'])),
    state: 'OK',
  },
  'a firewall rule for another port': {
    facts: scene('dr-well', filterWith('-p tcp -m tcp --dport 8080 -j DROP')),
    state: 'OK',
  },
  'the firewall cannot be read, with --firewall': {
    argv: ['--firewall'],
    facts: scene('dr-well', replace({ firewall: noFilter })),
    state: 'UNKNOWN',
    rules: ['firewall-unreadable'],
    names: ['nft'],
  },
  'a part of the firewall cannot be read, with --firewall': {
    argv: ['--firewall'],
    facts: scene('dr-well', replace({ firewall: partly })),
    state: 'UNKNOWN',
    rules: ['firewall-unreadable'],
    names: ['iptables-legacy-save'],
  },
  'the firewall cannot be read, without --firewall': {
    facts: scene('dr-well', replace({ firewall: noFilter })),
    state: 'OK',
  },
}
