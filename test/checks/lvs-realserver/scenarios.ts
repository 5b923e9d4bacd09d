import { failure, success } from '../../../lib/probe/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  addAddress,
  connections,
  editAddress,
  editInterface,
  expectOnly,
  filterWith,
  known,
  listenOn,
  replace,
  scene,
  setArp,
  unplug,
  vip,
  vip6,
} from './edit-facts.ts'

const unreadable = failure('denied', 'cannot read /proc/net/tcp: permission denied')
const noFilter = failure('denied', 'cannot run nft: permission denied, even with sudo -n')

/** VIPs, and what listens on them. */
export const vipScenarios: Scenarios = {
  'DR: all is well': { facts: scene('dr-well'), state: 'OK', names: [vip, vip6, 'lo', '80', 'eth0', '0.4'] },
  // Clients saw every second request lost.
  'the VIP is missing, the service still listens': {
    facts: scene('dr-vip-gone'),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
    hints: [`ip address add ${vip}/32 dev lo`],
  },
  'the VIP is missing, and ARP must be kept quiet before it is added': {
    facts: scene('dr-vip-gone', setArp('eth0', [0, 0], [0, 0])),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
    hints: [
      `sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2 && ip address add ${vip}/32 dev lo`,
    ],
  },
  // Clients saw nothing of it.
  'the service is stopped': {
    facts: scene('dr-service-down'),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: ['80', vip, vip6],
    hints: ['systemctl --failed'],
  },
  'the service is stopped and the VIPs are removed': {
    facts: scene('dr-drained'),
    state: 'WARNING',
    rules: ['drained'],
    names: [vip, vip6, '80'],
    hints: [`ip address add ${vip}/32 dev lo && ip address add ${vip6}/128 dev lo`, '--state drained=ok'],
  },
  'the VIP is missing, and a container has the service': {
    facts: scene('dr-drained', expectOnly(vip), connections({ '10.99.0.21:80': 'answers' })),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
  },
  'the VIP is missing, and no port is known': {
    facts: scene('dr-drained', expectOnly(vip), ({ expected }) => {
      for (const each of known(expected).targets) each.service = undefined
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip],
  },
  'many VIPs are missing: one problem': {
    facts: scene('dr-drained', listenOn('0.0.0.0', '::'), ({ expected }) => {
      const service = { protocol: 'TCP', port: 80 } as const
      for (let last = 101; last < 110; last++)
        known(expected).targets.push({ method: 'DR', vip: `10.99.0.${last}`, rip: '10.99.0.21', service })
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip, vip6, '10.99.0.101', '6 more'],
  },
  'another host has the IPv6 VIP': {
    facts: scene(
      'dr-drained',
      listenOn('::'),
      addAddress('eth0', vip6, { dadFailed: true, tentative: true, prefix: 64 }),
      expectOnly(vip6),
    ),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip6, 'eth0', 'dadfailed'],
  },
  'the IPv6 VIP is still tentative': {
    facts: scene(
      'dr-drained',
      listenOn('::'),
      addAddress('eth0', vip6, { tentative: true }),
      expectOnly(vip6),
    ),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip6, 'eth0', 'tentative'],
  },
  'the VIP is on lo, but lo is down': {
    facts: scene(
      'dr-drained',
      listenOn('0.0.0.0'),
      addAddress('lo', vip),
      editInterface('lo', { flags: ['LOOPBACK'] }),
      expectOnly(vip),
    ),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: [vip, 'lo is down'],
  },
  'the kernel accepts a whole network (AnyIP)': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      editInterface('lo', { addresses: [] }),
      replace({ routes: { 4: success([{ address: '10.99.0.96', prefix: 28, device: 'lo' }]) } }),
    ),
    state: 'OK',
    names: [vip, '10.99.0.96/28', '80'],
  },
  'the service listens on the address of the real server only': {
    facts: scene('dr-well', listenOn('10.99.0.21', '::'), connections({ [`${vip}:80`]: 'refuses' })),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['80', '10.99.0.21', 'IPv6', vip],
  },
  'the service listens on the loopback only': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      listenOn('127.0.0.1'),
      connections({ [`${vip}:80`]: 'refuses' }),
    ),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['80', '127.0.0.1', vip],
  },
  'the service listens on the VIP only': {
    facts: scene('dr-well', expectOnly(vip), listenOn(vip)),
    state: 'OK',
    names: ['80'],
  },
  'an IPv6 socket that may accept IPv4': {
    facts: scene('dr-well', listenOn('::')),
    state: 'OK',
    names: ['80'],
  },
  'no socket, but the packet filter forwards the port': {
    facts: scene('dr-well', expectOnly(vip), listenOn(), connections({ [`${vip}:80`]: 'answers' })),
    state: 'OK',
    names: ['80'],
  },
  'nobody accepts connections': {
    facts: scene('dr-well', ({ sockets }) => {
      const [socket] = known(sockets).sockets
      if (socket !== undefined) socket.waiting = 12
    }),
    state: 'WARNING',
    rules: ['not-accepted'],
    names: ['12', '80', '2 s'],
    hints: ["ss -lntp 'sport = :80'", 'ps -o pid,stat,wchan,cmd -p PID'],
  },
  // The director lost this real server.
  'the VIP has the prefix length of the network': {
    facts: scene('dr-wide-mask'),
    state: 'WARNING',
    rules: ['vip-netmask'],
    names: [vip, '24', '32', '10.99.0.0/24'],
    hints: [`ip address add ${vip}/32 dev lo && ip address del ${vip}/24 dev lo`],
  },
  'the IPv6 VIP has the prefix length of the network': {
    facts: scene('dr-well', editAddress('lo', vip6, { prefix: 64 })),
    state: 'WARNING',
    rules: ['vip-netmask'],
    names: [vip6, '64', '128', 'fd99::/64'],
    hints: [`ip address del ${vip6}/64 dev lo && ip address add ${vip6}/128 dev lo`],
  },
}

/** ARP and neighbour discovery. */
export const arpScenarios: Scenarios = {
  // Two hosts answered arping.
  'arp_ignore and arp_announce are off': {
    facts: scene('dr-arp-off'),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 0', 'arp_announce is 0'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2'],
  },
  'both are set for lo only': {
    facts: scene('dr-arp-off', setArp('lo', [0, 1], [0, 2])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'lo'],
  },
  'both are set for the interface only': {
    facts: scene('dr-well', setArp('eth0', [0, 1], [0, 2])),
    state: 'OK',
  },
  'arp_ignore 2': { facts: scene('dr-well', setArp('eth0', [0, 2])), state: 'OK' },
  'arp_ignore 3, the VIP has the scope global': {
    facts: scene('dr-well', setArp('eth0', [0, 3])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 3'],
  },
  'arp_ignore 3, the VIP has the scope host': {
    facts: scene('dr-well', setArp('eth0', [0, 3]), editAddress('lo', vip, { scope: 'host' })),
    state: 'OK',
  },
  'arp_ignore is too large for the interface': {
    facts: scene('dr-well', setArp('eth0', [1, 3])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_ignore is 3'],
    hints: ['sysctl -w net.ipv4.conf.eth0.arp_ignore=1'],
  },
  'arp_announce 1': {
    facts: scene('dr-well', setArp('eth0', [1, 0], [1, 0])),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip, 'arp_announce is 1'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_announce=2'],
  },
  'arp_announce 1, the VIP is in no network of the interface': {
    facts: scene(
      'dr-well',
      setArp('eth0', [1, 0], [1, 0]),
      editAddress('eth0', '10.99.0.21', { prefix: 27 }),
    ),
    state: 'OK',
  },
  'the VIP is on the interface itself': {
    facts: scene('dr-well', addAddress('eth0', vip, { prefix: 24 })),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip],
    hints: [`ip address del ${vip}/24 dev eth0 && ip address add ${vip}/32 dev lo`],
  },
  'the IPv6 VIP is on the interface itself': {
    facts: scene('dr-ipv6-on-eth0'),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip6],
    hints: [`ip address del ${vip6}/64 dev eth0 && ip address add ${vip6}/128 dev lo`],
  },
  'arp_ignore 8: no answer at all': {
    facts: scene('dr-well', setArp('eth0', [8, 0])),
    state: 'WARNING',
    rules: ['arp-silent'],
    names: ['eth0', 'arp_ignore is 8'],
    hints: ['sysctl -w net.ipv4.conf.all.arp_ignore=1'],
  },
  'the packet filter keeps ARP quiet instead': {
    facts: scene(
      'dr-arp-off',
      replace({ firewall: success({ asked: ['nft -j list ruleset'], ruleset: [], arpAddresses: [vip] }) }),
    ),
    state: 'OK',
  },
  'the active director is a real server too': {
    facts: scene('director-active'),
    state: 'OK',
    names: [vip, 'eth0', '80'],
  },
  'a director that does not balance the VIP must not have it': {
    facts: scene('director-active', replace({ director: undefined })),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip],
  },
  'a director that balances firewall marks may have any VIP': {
    facts: scene('director-active', ({ director }) => {
      if (director !== undefined) Object.assign(director, { vips: [], shared: [], marks: true })
    }),
    state: 'OK',
  },
  // Requests went in circles.
  'the backup director balances the VIP again': {
    facts: scene('director-backup'),
    state: 'WARNING',
    rules: ['director-loop'],
    names: [vip, 'net.ipv4.vs.backup_only is 0'],
    hints: ['sysctl -w net.ipv4.vs.backup_only=1'],
  },
  'the backup director with backup_only': {
    facts: scene('director-backup', ({ director }) => {
      if (director !== undefined) director.backupOnly = success(1)
    }),
    state: 'OK',
  },
}

/** Tunnels, the way back behind NAT, links, the packet filter, the load. */
export const networkScenarios: Scenarios = {
  'TUN: all is well': { facts: scene('tun-well'), state: 'OK', names: ['10.99.0.200', 'tunl0', '80'] },
  'the tunnel interface is missing': {
    facts: scene('tun-no-interface'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['tunl0', '10.99.0.200'],
    hints: ['modprobe ipip && ip link set tunl0 up'],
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
  'the packet filter checks the reverse path of unpacked packets': {
    facts: scene('tun-well', filterWith('-m rpfilter --invert -j DROP', 'PREROUTING', 'raw')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['rpfilter'],
  },
  'the IPv6 tunnel interface is down': {
    facts: scene('tun-ipv6-down'),
    state: 'CRITICAL',
    rules: ['tunnel-down'],
    names: ['ip6tnl0', 'fd99::200'],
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
  'NAT: all is well': { facts: scene('nat-well'), state: 'OK', names: ['8080', '10.99.0.254', '0.49'] },
  // Clients timed out.
  'NAT: the default route bypasses the director': {
    facts: scene('nat-other-gateway'),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['10.99.0.12', 'eth0', '10.99.0.254'],
    hints: ['ip route replace default via 10.99.0.254'],
  },
  'NAT: no default route': {
    facts: scene('nat-well', replace({ defaultRoutes: { 4: success([]) } })),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['IPv4', '10.99.0.254'],
    hints: ['ip route add default via 10.99.0.254'],
  },
  'NAT: the director is unknown': {
    facts: scene('nat-other-gateway', ({ expected }) => {
      known(expected).gateways = []
    }),
    state: 'OK',
    names: ['8080'],
  },
  'NAT: the service is stopped': {
    facts: scene('nat-well', ({ sockets }) => {
      known(sockets).sockets = []
    }),
    state: 'CRITICAL',
    rules: ['service-down'],
    names: ['8080'],
    hints: ['systemctl --failed'],
  },
  'NAT: the service listens on the loopback only': {
    facts: scene('nat-well', ({ sockets }) => {
      known(sockets).sockets = [{ protocol: 'TCP', family: 4, address: '127.0.0.1', port: 8080 }]
    }),
    state: 'CRITICAL',
    rules: ['service-not-on-vip'],
    names: ['8080', '127.0.0.1'],
  },
  'the interface to the directors is down': {
    facts: scene('dr-well', unplug('eth0', ['BROADCAST', 'MULTICAST'])),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['eth0', '10.99.0.21', 'fd99::21'],
    hints: ['ip link set eth0 up'],
  },
  'the interface to the directors has no link': {
    facts: scene('dr-well', unplug('eth0', ['NO-CARRIER', 'BROADCAST', 'MULTICAST', 'UP'])),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['eth0', '10.99.0.21', 'fd99::21'],
    hints: ['ethtool eth0'],
  },
  'the packet filter has no rule for the port': {
    facts: scene('dr-firewall'),
    state: 'CRITICAL',
    rules: ['firewall'],
    names: ['iptables INPUT', '80'],
    hints: ['iptables -I INPUT -p tcp --dport 80 -j ACCEPT'],
  },
  // Health checks do not meet this rule.
  'a packet filter rule blocks the VIP': {
    facts: scene('dr-well', filterWith('-d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP')),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['80', vip, 'iptables INPUT', '-d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP'],
    hints: ['iptables -D INPUT -d 10.99.0.100/32 -p tcp -m tcp --dport 80 -j DROP'],
  },
  'a packet filter rule blocks the port on every address': {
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
  },
  'a rule drops all ICMPv6': {
    facts: scene('dr-well', filterWith('-p ipv6-icmp -j DROP', 'INPUT', 'filter', 6)),
    state: 'CRITICAL',
    rules: ['firewall-refuses'],
    names: ['neighbour discovery', 'ip6tables INPUT'],
    hints: ['ip6tables -D INPUT -p ipv6-icmp -j DROP'],
  },
  'the packet filter bans a director': {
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
  'the packet filter bans some clients': {
    facts: scene('dr-well', filterWith(['-s 203.0.113.8/32 -j DROP', '-m set --match-set bad src -j DROP'])),
    state: 'OK',
  },
  'a packet filter rule for another port': {
    facts: scene('dr-well', filterWith('-p tcp -m tcp --dport 8080 -j DROP')),
    state: 'OK',
  },
  'the load over 5 minutes': {
    argv: ['-w', '2,0.05,2', '-c', '3'],
    facts: scene('dr-well'),
    state: 'WARNING',
    rules: ['load'],
    names: ['0.08', '5 min', '0.05'],
    hints: ['ps -eo pcpu,stat,comm --sort=-pcpu'],
  },
  'the worst of the three loads': {
    argv: ['-w', '0.01', '-c', '0.2'],
    facts: scene('dr-well'),
    state: 'CRITICAL',
    rules: ['load'],
    names: ['0.4', '1 min', '0.2'],
  },
}

/** What the check does not know. */
export const unknownScenarios: Scenarios = {
  'the sockets cannot be read': {
    facts: scene('dr-well', replace({ sockets: unreadable })),
    state: 'UNKNOWN',
    rules: ['sockets-unreadable'],
    names: ['/proc/net/tcp'],
  },
  'the sockets cannot be read, but another problem is certain': {
    facts: scene('dr-arp-off', replace({ sockets: unreadable })),
    state: 'CRITICAL',
    rules: ['arp-answers', 'sockets-unreadable'],
    names: ['eth0'],
  },
  'the routes cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        routes: { 4: failure('missing', 'ip is not installed', 'Install it: apt-get install iproute2') },
      }),
      expectOnly(vip),
    ),
    state: 'UNKNOWN',
    rules: ['addresses-unreadable'],
    names: ['ip is not installed'],
    hints: ['apt-get install iproute2'],
  },
  'the addresses cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        interfaces: failure('missing', 'ip is not installed', 'Install it: apt-get install iproute2'),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['addresses-unreadable'],
    names: ['ip is not installed'],
    hints: ['apt-get install iproute2'],
  },
  'an interface of --interface does not exist': {
    facts: scene(
      'dr-well',
      replace({
        arp: failure('missing', 'cannot read /proc/sys/net/ipv4/conf/eth9/arp_ignore: no such file'),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['settings-unreadable'],
    names: ['/proc/sys/net/ipv4/conf/eth9/arp_ignore'],
  },
  'settings of the kernel cannot be read': {
    facts: scene('tun-well', replace({ rpFilter: { tunl0: unreadable }, defaultRoutes: { 4: unreadable } })),
    state: 'UNKNOWN',
    rules: ['settings-unreadable', 'settings-unreadable'],
    names: ['tunl0'],
  },
  'keepalived.conf cannot be read': {
    facts: scene(
      'dr-well',
      replace({
        expected: failure('denied', 'cannot read /etc/keepalived/keepalived.conf: permission denied'),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['config-unreadable'],
    names: ['/etc/keepalived/keepalived.conf'],
  },
  'keepalived.conf has nothing for this host': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).targets = []
    }),
    state: 'UNKNOWN',
    rules: ['no-entry'],
    names: ['/etc/keepalived/keepalived.conf', vip, vip6, '10.99.0.21', 'fd99::21'],
  },
  'keepalived.conf has only firewall marks for this host': {
    facts: scene('dr-well', ({ expected }) => {
      Object.assign(known(expected), { targets: [], marks: [7, 8] })
    }),
    state: 'UNKNOWN',
    rules: ['mark-without-vip'],
    names: ['/etc/keepalived/keepalived.conf', '7', '8'],
    hints: ['--vip VIP'],
  },
  'the VIPs of a firewall mark are unknown': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).marks = [7]
    }),
    state: 'UNKNOWN',
    rules: ['mark-without-vip'],
    names: ['/etc/keepalived/keepalived.conf', '7'],
    hints: ['--vip VIP'],
  },
  'too many services': {
    facts: scene('dr-well', ({ expected }) => {
      known(expected).excess = true
    }),
    state: 'UNKNOWN',
    rules: ['too-many'],
    names: ['/etc/keepalived/keepalived.conf', '2'],
  },
  'the load cannot be read': {
    argv: ['-w', '2'],
    facts: scene('dr-well', replace({ load: failure('denied', 'cannot read /proc/loadavg') })),
    state: 'UNKNOWN',
    rules: ['load-unreadable'],
    names: ['/proc/loadavg'],
  },
  'the load cannot be read, and has no thresholds': {
    facts: scene('dr-well', replace({ load: failure('denied', 'cannot read /proc/loadavg') })),
    state: 'OK',
  },
  'the packet filter cannot be read, with --firewall': {
    argv: ['--firewall'],
    facts: scene('dr-well', replace({ firewall: noFilter })),
    state: 'UNKNOWN',
    rules: ['firewall-unreadable'],
    names: ['nft'],
  },
  'the packet filter cannot be read, without --firewall': {
    facts: scene('dr-well', replace({ firewall: noFilter })),
    state: 'OK',
  },
}
