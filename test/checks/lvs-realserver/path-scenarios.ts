import type { ClientPath, ClientPathFacts } from '../../../lib/checks/lvs-realserver/path/facts.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  editAddress,
  editInterface,
  expectOnly,
  filterWith,
  known,
  replace,
  scene,
  vip,
  vip6,
} from './edit-facts.ts'

// The ways are what -vvv printed on hosts in network namespaces, with these faults.

const client = '10.99.0.77'
const near: ClientPath = {
  client,
  isKnown: true,
  served: vip,
  link: 'eth0',
  isNear: true,
  clients: 1,
  all: 1,
  answer: success({ type: 'unicast', device: 'eth0', gateway: undefined, source: undefined }),
}
const beyond: ClientPath = { ...near, client: '203.0.113.5', isNear: false }
const leave = (device: string, gateway?: string) =>
  success({ type: 'unicast', device, gateway, source: undefined })
const refuse = (message: string) =>
  failure('unreachable', `ip -j route get ended with exit code 2: 'RTNETLINK answers: ${message}'`)

const shaper = { name: 'eth0', removal: 'tc qdisc del dev eth0 root' }

const withPath = (path: Partial<ClientPathFacts>) =>
  scene('dr-well', replace({ path: { ways: [near], beyond: [], ...path } }))
const withWays = (...ways: readonly ClientPath[]) => withPath({ ways })
const natWith = (way: Partial<ClientPath>) =>
  scene(
    'nat-well',
    replace({ path: { beyond: [], ways: [{ ...near, served: '10.99.0.21', isBehindNat: true, ...way }] } }),
  )

export const pathScenarios: Scenarios = {
  'the way to a client and back is well': { facts: withWays(near, beyond), state: 'OK' },
  'the switch separates this host from a client, or a gateway does not exist': {
    facts: withPath({ lost: { neighbour: client, link: 'eth0', connections: 2 } }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: [client, 'ARP on eth0', '2 connections'],
    hints: ['the switch'],
  },
  'a blackhole route for the only client': {
    facts: withWays({ ...near, special: `${client}/32`, answer: refuse('Invalid argument') }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: [client, 'blackhole'],
    hints: [`ip route del blackhole ${client}/32`],
  },
  'a blackhole route for one of many clients in this network': {
    facts: withWays({ ...near, all: 9, special: `${client}/32`, answer: refuse('Invalid argument') }),
    state: 'WARNING',
    rules: ['no-route-back'],
    names: [client],
  },
  'a client from elsewhere is banned on purpose': {
    facts: withWays({ ...beyond, all: 9, special: '203.0.113.5/32', answer: refuse('Invalid argument') }),
    state: 'OK',
  },
  'most clients are behind an unreachable route': {
    facts: withWays({
      ...beyond,
      clients: 30,
      all: 40,
      special: '203.0.113.0/24',
      answer: refuse('No route to host'),
    }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['203.0.113.5 and 29 more clients', 'unreachable'],
    hints: ['ip route del unreachable 203.0.113.0/24'],
  },
  'policy routing refuses': {
    facts: withWays({ ...beyond, answer: refuse('Permission denied') }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['prohibit'],
    hints: ['ip rule'],
  },
  'policy routing refuses a client with IPv6': {
    facts: withWays({
      ...beyond,
      client: '2001:db8:1::5',
      served: vip6,
      answer: refuse('Permission denied'),
    }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    hints: ['ip -6 rule; ip -6 route get 2001:db8:1::5 from'],
  },
  'no default route': {
    facts: withWays({ ...beyond, answer: refuse('Network is unreachable') }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['203.0.113.5', vip],
    hints: ['Find the gateway in the network settings'],
  },
  'no default route, and no client has ever had an answer': {
    facts: withPath({ beyond: [{ family: 4, link: 'eth0' }], rises: { ListenDrops: 9, OutNoRoutes: 7 } }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['IPv4', '7'],
  },
  'no default route, and only programs of this host need one': {
    facts: withPath({ beyond: [{ family: 4, link: 'eth0' }], rises: { OutNoRoutes: 7 } }),
    state: 'OK',
  },
  'the gateway does not exist': {
    facts: withWays({ ...beyond, answer: leave('eth0', '10.99.0.253'), nextHop: 'FAILED' }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['203.0.113.5', '10.99.0.253'],
    hints: ['ip rule; ip route get 203.0.113.5 from'],
  },
  'docker0 has the network of the clients': {
    facts: withWays(
      { ...near, special: '10.99.0.64/26', answer: leave('docker0'), isDead: true },
      { ...near, isKnown: false, answer: leave('docker0'), isDead: true },
    ),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: [client, 'docker0', 'eth0'],
    hints: ['ip route del 10.99.0.64/26 dev docker0'],
  },
  'answers leave by another interface, and arrive': {
    facts: withWays({ ...beyond, answer: leave('eth1', '198.51.100.1'), nextHop: 'REACHABLE' }),
    state: 'OK',
  },
  'DR: rp_filter 1, and answers leave by another interface': {
    facts: withWays({
      ...beyond,
      answer: leave('eth1', '198.51.100.1'),
      nextHop: 'REACHABLE',
      rpFilter: { all: 1, own: 0 },
      arrival: refuse('Invalid argument'),
    }),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['eth0', '203.0.113.5', 'rp_filter is 1', 'eth1'],
    hints: ['sysctl -w net.ipv4.conf.eth0.rp_filter=2'],
  },
  'DR: rp_filter 1, and a wrong route to a client in this network': {
    facts: withWays({
      ...near,
      special: `${client}/32`,
      answer: leave('tun7'),
      nextHop: 'FAILED',
      rpFilter: { all: 1, own: 0 },
      arrival: refuse('Invalid argument'),
    }),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['eth0', client, 'tun7'],
    hints: [`ip route del ${client}/32 dev tun7`],
  },
  'DR: rp_filter 1, and no client has ever had an answer': {
    facts: withPath({
      beyond: [{ family: 4, link: 'eth0', leaves: 'eth1', rpFilter: { all: 1, own: 1 } }],
      rises: { IPReversePathFilter: 5 },
    }),
    state: 'CRITICAL',
    rules: ['rp-filter'],
    names: ['eth0', 'eth1', '5 packets'],
  },
  'a container of this host is a client too': {
    facts: withWays(
      { ...beyond, special: '172.17.0.0/16', answer: leave('docker0'), isDead: true },
      {
        ...beyond,
        special: '172.18.0.0/16',
        answer: leave('br-1'),
        nextHop: 'STALE',
        rpFilter: { all: 1, own: 0 },
        arrival: refuse('Invalid argument'),
      },
    ),
    state: 'OK',
  },
  'no default route, but connections are only dropped because a queue is full': {
    facts: withPath({
      beyond: [{ family: 4, link: 'eth0' }],
      rises: { ListenDrops: 9, ListenOverflows: 9, OutNoRoutes: 7 },
    }),
    state: 'OK',
  },
  'the interface belongs to a VRF': {
    facts: withWays({ ...near, vrf: 'blue', arrival: refuse('No route to host') }),
    state: 'CRITICAL',
    rules: ['vrf'],
    names: ['eth0', 'blue', vip],
    hints: ['ip link set eth0 nomaster'],
  },
  'IPv6 is disabled': {
    facts: scene(
      'dr-well',
      expectOnly(vip),
      replace({
        path: {
          ways: [],
          beyond: [],
          ipv6: { vips: [vip6], disabled: { lo: 1, eth0: 1 }, narrow: {} },
        },
      }),
    ),
    state: 'CRITICAL',
    rules: ['ipv6-off'],
    names: ['lo and eth0', vip6],
    hints: ['net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.lo.disable_ipv6=0'],
  },
  'the kernel was started without IPv6': {
    facts: withPath({
      ipv6: { vips: [vip6], disabled: { lo: undefined, eth0: undefined }, narrow: {} },
    }),
    state: 'CRITICAL',
    rules: ['ipv6-off'],
    names: [vip6],
    hints: ['ipv6.disable=1'],
  },
  'the MTU is too small for IPv6': {
    facts: withPath({ ipv6: { vips: [vip6], disabled: { eth0: undefined }, narrow: { eth0: 900 } } }),
    state: 'CRITICAL',
    rules: ['ipv6-off'],
    names: ['eth0', '900', '1280', vip6],
    hints: ['ip link set eth0 mtu 1500'],
  },
  'the IPv6 address of the real server is lost': {
    facts: withPath({ ipv6: { vips: [vip6], disabled: {}, narrow: {}, lacking: ['eth0'] } }),
    state: 'CRITICAL',
    rules: ['ipv6-off'],
    names: ['eth0', vip6],
  },
  'the MAC address of a client that waits was entered by hand': {
    facts: withWays({ ...near, waitsFor: 80, nextHop: 'PERMANENT' }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: [client],
    hints: [`ip neigh del ${client} dev eth0`],
  },
  'answers to a near client that waits leave through a router': {
    facts: withWays({
      ...near,
      waitsFor: 80,
      special: `${client}/32`,
      nextHop: 'REACHABLE',
      answer: leave('eth0', '192.0.2.66'),
    }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: [client, '192.0.2.66'],
    hints: [`ip route del ${client}/32 via 192.0.2.66 dev eth0`],
  },
  'the interface loses packets on purpose': {
    facts: withPath({ slow: [{ ...shaper, kind: 'netem', loss: 0.3 }] }),
    state: 'WARNING',
    rules: ['slow-link'],
    names: ['eth0', '30 %'],
    hints: ['tc qdisc del dev eth0 root'],
  },
  'the interface delays packets on purpose': {
    facts: withPath({ slow: [{ ...shaper, kind: 'netem', delay: 0.8 }] }),
    state: 'WARNING',
    rules: ['slow-link'],
    names: ['eth0', '800 ms'],
  },
  'packets of this host may pass only one router': {
    facts: withPath({ ttl: 1 }),
    state: 'CRITICAL',
    rules: ['short-ttl'],
    names: ['ip_default_ttl is 1'],
    hints: ['sysctl -w net.ipv4.ip_default_ttl=64'],
  },
  'a flood meets a host without SYN cookies': {
    facts: withPath({ rises: { TCPReqQFullDrop: 7 } }),
    state: 'WARNING',
    rules: ['not-accepted'],
    hints: ['tcp_syncookies=1'],
  },
  'the interface is limited': {
    facts: withPath({ slow: [{ ...shaper, kind: 'tbf', rate: 1000 }] }),
    state: 'WARNING',
    rules: ['slow-link'],
    names: ['eth0', '8 kbit/s'],
  },
  'the limit of the interface is high': {
    facts: withPath({ slow: [{ ...shaper, kind: 'tbf', rate: 100_000_000 }] }),
    state: 'OK',
  },
  'the interface has half duplex': {
    facts: withPath({ slow: [{ name: 'eth0', halfDuplex: 100 }] }),
    state: 'WARNING',
    rules: ['slow-link'],
    names: ['eth0', '100 Mbit/s'],
  },
  'the service has no free file descriptor': {
    facts: withPath({ files: [{ pid: 812, name: 'nginx', open: 1024, most: 1024 }] }),
    state: 'CRITICAL',
    rules: ['no-files'],
    names: ['nginx', '812', '1024 of 1024'],
    hints: ['prlimit --pid 812 --nofile=4096:4096'],
  },
  'the service has no free file descriptor, so connections wait': {
    facts: scene(
      'dr-well',
      replace({
        path: { ways: [], beyond: [], files: [{ pid: 812, name: 'nginx', open: 1024, most: 1024 }] },
      }),
      each => {
        const [socket] = known(each.sockets).sockets
        if (socket !== undefined) socket.waiting = 129
      },
    ),
    state: 'CRITICAL',
    rules: ['no-files'],
  },
  'the service has few free file descriptors': {
    facts: withPath({ files: [{ pid: 812, name: 'nginx', open: 950, most: 1024 }] }),
    state: 'WARNING',
    rules: ['no-files'],
    names: ['950 of 1024'],
  },
  'connection tracking is full': {
    facts: withPath({ conntrack: { count: 100, max: 100 }, rises: { drop: 12 } }),
    state: 'CRITICAL',
    rules: ['conntrack-full'],
    names: ['100 of 100', '12 packets'],
    hints: ['sysctl -w net.netfilter.nf_conntrack_max=200'],
  },
  'connection tracking is nearly full': {
    facts: withPath({ conntrack: { count: 85, max: 100 } }),
    state: 'WARNING',
    rules: ['conntrack-full'],
    names: ['85 of 100'],
  },
  'connection tracking was full between two runs': {
    facts: scene(
      'dr-well',
      replace({ losses: { conntrack: { by: 1200, seconds: 60, limit: 100 }, links: [] } }),
    ),
    state: 'WARNING',
    rules: ['conntrack-drops'],
    names: ['1200 connections'],
    hints: ['nf_conntrack_max=200'],
  },
  'a bond has lost a link': {
    facts: scene(
      'dr-well',
      replace({ losses: { links: [{ name: 'eth1', bond: 'bond0', isDown: true, failures: 1 }] } }),
    ),
    state: 'WARNING',
    rules: ['bond-link-lost'],
    names: ['bond0', 'eth1'],
  },
  'connection tracking is half full': {
    facts: withPath({ conntrack: { count: 60, max: 100 } }),
    state: 'OK',
  },
  'a cloned machine has the IPv6 address of this real server': {
    facts: scene('dr-well', editAddress('eth0', 'fd99::21', { dadFailed: true, tentative: true })),
    state: 'CRITICAL',
    rules: ['address-twice'],
    names: ['fd99::21', 'eth0'],
    hints: ['ip address del fd99::21/64 dev eth0'],
  },
  'ARP is switched off': {
    facts: scene(
      'dr-well',
      editInterface('eth0', ({ flags }) => {
        flags.push('NOARP')
      }),
    ),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['eth0', 'ARP'],
    hints: ['ip link set eth0 arp on'],
  },
  'somebody has removed the local route of the VIP': {
    facts: scene('dr-well', ({ routes }) => {
      routes[4] = success([])
    }),
    state: 'CRITICAL',
    rules: ['vip-not-bound'],
    names: [vip, 'its local route is missing'],
    hints: [`ip address add ${vip}/32 dev lo`],
  },
  'lo is down': {
    facts: scene(
      'dr-well',
      editInterface('lo', ({ flags, addresses }) => {
        flags.splice(0, flags.length, 'LOOPBACK')
        addresses.splice(1)
      }),
      ({ routes }) => {
        routes[6] = success([])
      },
    ),
    state: 'CRITICAL',
    rules: ['link-down'],
    names: ['lo is down', vip6],
    hints: [`ip link set lo up; ip address replace ${vip6}/128 dev lo`],
  },
  'the VIP has the prefix length of the network, and a client gets no answer': {
    facts: scene(
      'dr-well',
      editAddress('lo', vip, { prefix: 24 }),
      replace({
        path: {
          ways: [
            {
              ...near,
              answer: success({ type: 'local', device: 'lo', gateway: undefined, source: undefined }),
            },
          ],
          beyond: [],
        },
      }),
    ),
    state: 'CRITICAL',
    rules: ['vip-netmask'],
    names: [vip, client],
  },
  'the accept queue is full': {
    facts: scene(
      'dr-well',
      replace({ path: { ways: [], beyond: [], rises: { ListenOverflows: 40 } } }),
      each => {
        const [socket] = known(each.sockets).sockets
        if (socket !== undefined) socket.waiting = 129
      },
    ),
    state: 'WARNING',
    rules: ['not-accepted'],
    names: ['129', '40'],
  },
  'NAT: a special route bypasses the director': {
    facts: natWith({
      client: '192.0.2.10',
      isKnown: false,
      special: '192.0.2.0/24',
      answer: leave('eth0', '10.99.0.12'),
    }),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['192.0.2.10', '10.99.0.12', '10.99.0.254'],
    hints: ['ip route del 192.0.2.0/24 via 10.99.0.12 dev eth0'],
  },
  'NAT: a second network card bypasses the director': {
    facts: natWith({ client: '192.0.2.100', special: '192.0.2.0/24', answer: leave('eth1') }),
    state: 'WARNING',
    rules: ['gateway'],
    names: ['192.0.2.100', 'eth1'],
    hints: ['ip route del 192.0.2.0/24 dev eth1'],
  },
  'NAT: somebody has pinned the MAC address of the gateway': {
    facts: scene(
      'nat-well',
      replace({
        path: {
          ways: [],
          beyond: [],
          pinned: [{ address: '10.99.0.254', device: 'eth0', mac: '00:00:5e:00:53:e1', state: 'PERMANENT' }],
        },
      }),
    ),
    state: 'WARNING',
    rules: ['gateway'],
    hints: ['ip neigh del 10.99.0.254 dev eth0'],
  },
  'NAT: all clients are banned': {
    facts: natWith({ isNear: false, special: `${client}/32`, answer: refuse('Invalid argument') }),
    state: 'CRITICAL',
    rules: ['no-route-back'],
    names: ['blackhole'],
  },
  'the hypervisor drops answers from the VIP': {
    facts: scene(
      'dr-well',
      filterWith([]),
      replace({ path: { ways: [{ ...near, waitsFor: 80, allWait: true }], beyond: [] } }),
    ),
    state: 'WARNING',
    rules: ['no-route-back'],
    names: [vip, 'anti-spoofing'],
  },
  'NAT: a routing rule leads to the director, but the default route does not': {
    facts: scene(
      'nat-well',
      replace({
        defaultRoutes: { 4: success([{ gateway: '10.99.0.1', device: 'eth0', metric: 0 }]) },
        waysBack: { 4: { route: { destination: 'default', gateway: '10.99.0.254', table: '100' } } },
        path: { beyond: [], ways: [{ ...beyond, isBehindNat: true, answer: leave('eth0', '10.99.0.254') }] },
      }),
    ),
    state: 'OK',
  },
  'NAT: the return path leads through the director': {
    facts: natWith({ client: '192.0.2.100', answer: leave('eth0', '10.99.0.254') }),
    state: 'OK',
  },
}
