import type { Tunnel } from '../../../lib/host/ipvs/tunnel.ts'
import type { FouPort } from '../../../lib/host/network/parse/fou-port.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { type Edit, editInterface, filterWith, known, replace, scene, setArp } from './edit-facts.ts'

const rip = '10.99.0.21'
const gre: Tunnel = { type: 'gre' }
const gue: Tunnel = { type: 'gue', port: 6080 }

/** keepalived.conf has this tunnel for this host. */
const sending =
  (tunnel?: Tunnel): Edit =>
  ({ expected }) => {
    for (const target of known(expected).targets) Object.assign(target, { rip, tunnel })
  }

const withPorts = (...ports: readonly Partial<FouPort>[]): Edit =>
  replace({ fouPorts: success(ports.map(each => ({ port: 6080, family: 4, isGue: true, ...each }))) })

/** One more tunnel that is up. */
const withDevice =
  (name: string, kind: string, limits?: Interface['limits'], rpFilter = 0): Edit =>
  facts => {
    const link = { index: 9, flags: ['NOARP', 'UP'], mtu: 1400, operstate: 'UNKNOWN', mac: undefined }
    known(facts.interfaces).push({ ...link, name, kind, limits, addresses: [] })
    facts.rpFilter = { ...facts.rpFilter, [name]: success({ all: 0, own: rpFilter }) }
  }

const neverSetUp: Edit = facts => {
  facts.interfaces = success(known(facts.interfaces).filter(({ name }) => name !== 'tunl0'))
  facts.routes = { 4: success([]) }
  for (const setting of known(facts.arp)) setArp(setting.interface, [0, 0], [0, 0])(facts)
}

const gre0 = withDevice('gre0', 'gre')
const onlyProtocol = (accepted: string): Edit =>
  filterWith([`-i eth0 ${accepted} -j ACCEPT`, '-i eth0 ! -p tcp -j DROP'])

export const tunnelScenarios: Scenarios = {
  'TUN: all is well': { facts: scene('tun-well'), state: 'OK', names: ['10.99.0.200', 'tunl0', '80'] },
  'the tunnel interface is missing': {
    facts: scene('tun-no-interface'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['tunl0', '10.99.0.200'],
    hints: ['modprobe ipip && ip link set tunl0 up'],
  },
  'the tunnel was never set up': {
    facts: scene('tun-well', sending(gue), withPorts(), neverSetUp),
    state: 'CRITICAL',
    rules: ['vip-not-bound', 'tunnel-down'],
    hints: [
      'sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2 && modprobe ipip && modprobe fou && ip fou add port 6080 gue && ip link set tunl0 up && ip address add 10.99.0.200/32 dev tunl0 && sysctl -w net.ipv4.conf.tunl0.rp_filter=2',
    ],
  },
  'a new tunnel gets a VIP that the host has, but ARP is not quiet': {
    facts: scene('tun-no-interface', setArp('eth0', [0, 0], [0, 0])),
    state: 'CRITICAL',
    rules: ['arp-answers', 'tunnel-down'],
  },
  'the tunnel interface is down': {
    facts: scene('tun-well', editInterface('tunl0', { flags: ['NOARP'] })),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['tunl0', '10.99.0.200'],
    hints: ['ip link set tunl0 up'],
  },
  'the IPv6 tunnel interface unpacks only IPv4': {
    facts: scene('tun-ipv6-down', editInterface('ip6tnl0', { flags: ['UP'], carries: 4 })),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    hints: ['mode any'],
  },
  'the IPv6 tunnel interface is down': {
    facts: scene('tun-ipv6-down'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['ip6tnl0', 'fd99::200'],
  },
  'GRE: all is well': { facts: scene('tun-well', sending(gre), gre0), state: 'OK' },
  'the directors send GRE to a host that unpacks IPIP': {
    facts: scene('tun-well', sending(gre)),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['GRE', 'gre0'],
    hints: ['modprobe ip_gre && ip link set gre0 up'],
  },
  'the directors send IPIP to a host that unpacks GRE': {
    facts: scene('tun-well', sending(), gre0, editInterface('tunl0', { flags: ['NOARP'] })),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['IPIP', 'tunl0'],
    hints: ['ip link set tunl0 up'],
  },
  'gre0 is down, and its rp_filter would drop the packets next': {
    facts: scene(
      'tun-well',
      sending(gre),
      withDevice('gre0', 'gre', undefined, 2),
      editInterface('gre0', { flags: [] }),
    ),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    hints: ['ip link set gre0 up && ip address add 10.99.0.200/32 dev gre0'],
  },
  'GRE interfaces with a key, or for another address, do not count': {
    facts: scene(
      'tun-well',
      sending(gre),
      withDevice('vpn0', 'gre', { needsKey: true }),
      withDevice('vpn1', 'gre', { local: '203.0.113.5' }),
    ),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    hints: ['modprobe ip_gre'],
  },
  'gre0 drops GRE with a checksum': {
    facts: scene('tun-well', sending({ ...gre, checksum: 'csum' }), gre0),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['with a checksum', 'gre0'],
    hints: ['nocsum'],
  },
  'an interface for the local address takes GRE with a checksum': {
    facts: scene(
      'tun-well',
      sending({ ...gre, checksum: 'csum' }),
      gre0,
      withDevice('lvs0', 'gre', { local: rip, needsChecksum: true }),
    ),
    state: 'OK',
  },
  'it also takes GRE without a checksum away from gre0': {
    facts: scene(
      'tun-well',
      sending(gre),
      gre0,
      withDevice('lvs0', 'gre', { local: rip, needsChecksum: true }),
    ),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['without a checksum', 'lvs0'],
  },
  'a tunnel for another purpose has a strict rp_filter': {
    facts: scene('tun-well', withDevice('vpn0', 'ipip', { remote: '203.0.113.5' }, 1)),
    state: 'OK',
  },
  'GUE: all is well': { facts: scene('tun-well', sending(gue), withPorts({ local: rip })), state: 'OK' },
  'GUE has no port': {
    facts: scene('tun-well', sending(gue), withPorts()),
    state: 'CRITICAL',
    rules: ['gue-port-missing'],
    names: ['6080', '10.99.0.200'],
    hints: ['modprobe fou && ip fou add port 6080 gue'],
  },
  'GUE has another port, and the right one only for IPv6': {
    facts: scene('tun-well', sending(gue), withPorts({ port: 5555 }, { family: 6 })),
    state: 'CRITICAL',
    rules: ['gue-port-missing'],
    names: ['6080', '5555'],
    hints: ['ip fou add port 6080 gue'],
  },
  'the port expects packets without a GUE header': {
    facts: scene('tun-well', sending(gue), withPorts({ isGue: false })),
    state: 'CRITICAL',
    rules: ['gue-port-missing'],
    hints: ['free port'],
  },
  'the firewall allows GUE, but not IPIP': {
    facts: scene('tun-well', sending(gue), withPorts({}), onlyProtocol('-p udp -m udp --dport 6080')),
    state: 'OK',
  },
  'the firewall allows GRE, but not IPIP': {
    facts: scene('tun-well', sending(gre), gre0, onlyProtocol('-p 47')),
    state: 'OK',
  },
  'the firewall allows IPIP, but not GRE': {
    facts: scene('tun-well', sending(gre), gre0, onlyProtocol('-p 4')),
    state: 'CRITICAL',
    rules: ['firewall'],
    hints: ['-p gre -j ACCEPT'],
    names: ['the tunnel'],
  },
  // Clients timed out with both values, because tunl0 had no address.
  'rp_filter 1': {
    facts: scene('tun-rp-filter-1'),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', '10.99.0.200', 'rp_filter is 1'],
  },
  'rp_filter 2, but the tunnel has no address': {
    facts: scene('tun-rp-filter-2'),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', '10.99.0.200', 'rp_filter is 2'],
    hints: ['ip address add 10.99.0.200/32 dev tunl0 && sysctl -w net.ipv4.conf.tunl0.rp_filter=2'],
  },
  'rp_filter 1, and the tunnel has an address': {
    facts: scene('tun-well', replace({ rpFilter: { tunl0: success({ all: 1, own: 0 }) } })),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['tunl0', 'rp_filter is 1'],
    hints: ['sysctl -w net.ipv4.conf.tunl0.rp_filter=2'],
  },
  'the MTU of the tunnel is too large': {
    facts: scene('tun-well', editInterface('tunl0', { mtu: 1500 })),
    state: 'WARNING',
    rules: ['mtu'],
    names: ['tunl0', '1500', '1480', 'eth0'],
    hints: ['ip link set tunl0 mtu 1480'],
  },
}
