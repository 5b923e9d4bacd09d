import type {
  DirectorPathFacts,
  Ipv6Loss,
  MtuRejections,
  ServerAnswers,
  ServerPathFacts,
  VirtualAnswers,
  VmacSettings,
} from '../../../lib/checks/lvs-director/path/facts.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import {
  backup,
  type Edit,
  known,
  lasting,
  loggedRole,
  master,
  syncsAlways,
  vip,
  vip6,
  withLocalServers,
  withoutVips,
  withProblems,
  withSyncDaemons,
} from './edits.ts'
import type { Problem } from './problems.ts'

/** The instance has use_vmac. Other settings are those that keepalived makes. */
function withVmac(settings: Partial<VmacSettings>): Edit {
  return facts => {
    for (const each of known(facts.expected).instances) {
      Object.assign(each, { ownInterface: 'vrrp.51', usesVmac: true, usesVmacForAdverts: true })
      for (const own of each.vips) Object.assign(own, { device: 'vrrp.51', prefix: 32 })
    }
    const usual = { rpFilter: 0, arpIgnore: 1, arpFilter: 0, arpIgnoreBelow: 1 }
    facts.vmacs = [{ instance: 'VI_1', interface: 'vrrp.51', ...usual, ...settings }]
  }
}

export function withPath(path: DirectorPathFacts): Edit {
  return facts => {
    Object.assign(facts, { path })
  }
}

const silentServer: ServerAnswers = {
  address: '192.0.2.22',
  unanswered: 4,
  witnessed: 4,
  clients: 1,
  pending: 0,
  answeredClients: 0,
  lostClients: 1,
}
export const server = (about: Partial<ServerAnswers>): ServerAnswers => ({ ...silentServer, ...about })
const well = (number: number, lostClients = 0) =>
  server({
    address: '192.0.2.21',
    unanswered: 0,
    witnessed: 0,
    clients: 0,
    answeredClients: number,
    lostClients,
  })
export const withAnswers = (...servers: readonly (readonly ServerAnswers[])[]) =>
  withPath({
    answers: success(
      servers.map((each, at) => ({
        virtual: ['192.0.2.10:80', '192.0.2.10:443', '192.0.2.10:8080'][at] ?? '',
        regulars: 1,
        answeredElsewhere: 0,
        cut: 0,
        method: 'DR',
        servers: each,
      })),
    ),
  })

/** Eight clients wait, and none of them had an answer before. */
export function withHalfOpen(about: Partial<VirtualAnswers>): Edit {
  const servers = [server({ unanswered: 45, witnessed: 0, clients: 8, lostClients: 8 })]
  const waiting = { clients: 8, waiting: '203.0.113.5', isNeverAnswered: true, servers }
  const unknown = { regulars: 0, answeredElsewhere: 0, cut: 0 }
  const method: string = about.usesNat ? 'NAT' : 'DR'
  return withPath({
    answers: success([{ virtual: '192.0.2.10:80', method, ...unknown, ...waiting, ...about }]),
  })
}

export function withRejections(about: Partial<MtuRejections>): Edit {
  const tunnel = {
    of: 'requests',
    family: 4,
    address: '192.0.2.22',
    link: 'eth0',
    mtu: 1480,
    setBy: 'tunnel',
  } as const
  const counted = { seconds: 3, errors: 24, rejected: 24, passed: 5_200 }
  return withPath({ rejections: [{ ...tunnel, services: ['TCP 192.0.2.10:80'], ...counted, ...about }] })
}

const way: ServerPathFacts = {
  address: '192.0.2.22',
  isUsed: false,
  route: success({ type: 'unicast', device: 'eth0', gateway: undefined, source: '192.0.2.2' }),
  entry: '192.0.2.0/24',
  network: { interface: 'eth0', isRunning: true, isWithoutArp: false },
}
export const withWays = (...ways: readonly Partial<ServerPathFacts>[]) =>
  withPath({ ways: ways.map(about => ({ ...way, ...about })) })
const refused = (reason: string) =>
  failure('unreachable', `ip -j route get 192.0.2.22 ended with exit code 2: 'RTNETLINK answers: ${reason}'`)
const onEth1 = success({ type: 'unicast', device: 'eth1', gateway: undefined, source: '198.51.100.2' })
const fixed = { address: '192.0.2.22', device: 'eth0', mac: '00:00:5e:00:53:77', state: 'PERMANENT' }
/** The VIPs of all instances are gone, and the log shows the FAULT state. */
const onlyIpv6Lost =
  (cause: Ipv6Loss['cause'], mtu: number): Edit =>
  facts => {
    withoutVips(vip, vip6)(facts)
    loggedRole('FAULT', 30)(facts)
    known(facts.network).withoutIpv6 = [{ interface: 'eth0', cause, mtu }]
  }
const noSockets = lasting({
  id: 'no-sockets',
  state: 'critical',
  text: 'keepalived cannot open sockets, so it does not check the real servers',
})

const full = {
  key: 'TCP 192.0.2.10:8000',
  vip: '192.0.2.10',
  isHashed: false,
  name: '192.0.2.21:8000',
  connections: 20,
  upper: 20,
  lower: 15,
  state: 'full',
} as const
const inner = '198.51.100.0/24'
const ofInnerNetwork = { interface: 'eth0', network: inner, networks: [inner], via: 'eth1', dropped: 4 }
const seven = [31, 32, 33, 34, 35, 36, 37].map(last => `192.0.2.${last}`)

const cable = { address: '192.0.2.22', link: 'eth0', mtu: 1500 }
const large = { ...cable, losesLarge: true } as const
const twin = { address: '192.0.2.2', mac: '00:00:5e:00:53:66' }

const deadServer = {
  service: 'TCP 192.0.2.10:80',
  virtual: '192.0.2.10:80',
  address: '192.0.2.22',
  port: 80,
  weight: 1,
  connections: 4,
  failure: 'refused',
} as const

const wayBack = { client: '203.0.113.5', server: '198.51.100.31', link: 'eth1' }

const offLink = (isRouter: boolean) =>
  master(facts => {
    const common = { of: '192.0.2.10 80', gateway: '192.0.2.254', seen: isRouter }
    known(facts.network).offLink = ['203.0.113.5', '203.0.113.6'].map(address => ({ address, ...common }))
  })

export const pathProblems = {
  'real-server-off-link': {
    'behind a router': {
      facts: offLink(true),
      names: ['203.0.113.5', '203.0.113.6', '192.0.2.10 80', '192.0.2.254'],
      hints: ['ip route get 203.0.113.5'],
    },
    'probably behind a router': { facts: offLink(false), state: 'WARNING', names: ['192.0.2.254'] },
  },
  'link-silent': {
    'the wrong VLAN': { facts: master(withPath({ silentLinks: ['eth1'] })), names: ['eth1', 'VLAN'] },
  },
  'nat-answers-lost': {
    'a routing rule': {
      facts: master(withPath({ wayBack: { ...wayBack, end: 'dropped' } })),
      names: ['203.0.113.5'],
      hints: ['ip route get 203.0.113.5 from 198.51.100.31 iif eth1'],
    },
    'a dead router': {
      facts: master(withPath({ wayBack: { ...wayBack, end: 'nobody', via: '192.0.2.1' } })),
      names: ['through 192.0.2.1'],
    },
    'a client beside the real server': {
      facts: master(withPath({ wayBack: { ...wayBack, client: '198.51.100.9', end: 'same network' } })),
      names: ['bypass'],
      hints: ['lb_kind DR'],
    },
  },
  'director-address-twice': {
    'a clone': {
      facts: master(withPath({ twin })),
      names: ['192.0.2.2', twin.mac],
    },
  },
  'slow-link': {
    'a forgotten test explains the lost pings': {
      facts: master(
        withPath({
          slow: [{ name: 'eth0', kind: 'netem', loss: 0.3, removal: 'tc qdisc del dev eth0 root' }],
          losses: [{ address: '192.0.2.22', sent: 5, received: 3 }],
        }),
      ),
      names: ['eth0', '30 %'],
      hints: ['tc qdisc del dev eth0 root'],
    },
  },
  'packets-delayed': {
    'a full link': {
      facts: master(withPath({ cables: [{ ...cable, delayMs: 400 }] })),
      names: ['192.0.2.22', '400 ms'],
    },
  },
  'large-packets-lost': {
    'to one real server': {
      facts: master(withPath({ cables: [large, { ...cable, address: '192.0.2.21' }] })),
      names: ['from 192.0.2.22', '192.0.2.21 answers'],
      hints: ['MTU of 192.0.2.22'],
    },
    'to one real server behind a router, but another site proves nothing': {
      facts: master(
        withPath({
          cables: [
            { ...large, address: '198.51.100.22', isRouted: true, losesMedium: true },
            { ...cable, address: '198.51.100.21', isRouted: true },
            { ...large, address: '203.0.113.23', isRouted: true },
          ],
        }),
      ),
      names: ['from 198.51.100.22 get', '198.51.100.21 answers'],
    },
    'all of them filter large pings': {
      facts: master(
        withPath({
          cables: ['192.0.2.21', '192.0.2.22'].map(address => ({ ...large, address, losesMedium: true })),
        }),
      ),
      state: 'OK',
      names: ['a filter'],
    },
    'to all of them': {
      facts: master(withPath({ cables: [large, { ...large, address: '192.0.2.21' }] })),
      names: ['192.0.2.22 and 192.0.2.21'],
      hints: ['switch port of eth0'],
    },
    'this director has a smaller MTU': {
      facts: master(withPath({ cables: [{ ...large, mtu: 1400 }] })),
      names: ['eth0', '1400'],
      hints: ['ip link set eth0 mtu 1500'],
    },
  },
  'large-packets-rejected': {
    'at a tunnel': {
      facts: master(withRejections({})),
      names: ['uploads to 192.0.2.10:80', 'MTU of the tunnel to 192.0.2.22 (1480)'],
      hints: ['fragmentation needed', 'MSS to 1420'],
    },
    'at a route to a real server, with IPv6': {
      facts: master(
        withRejections({
          family: 6,
          address: '2001:db8::22',
          mtu: 1400,
          setBy: 'route',
          services: ['TCP [2001:db8::10]:80'],
        }),
      ),
      names: ['MTU of the route to 2001:db8::22 (1400)'],
      hints: ['packet too big', 'MSS to 1340'],
    },
    'the answers with NAT, at the interface to the clients': {
      facts: master(withRejections({ of: 'answers', address: '203.0.113.5', mtu: 1492, setBy: 'link' })),
      names: ['downloads from 192.0.2.10:80', 'MTU of eth0 (1492)'],
      hints: ['the real servers accept', 'MSS to 1452'],
    },
  },
  'packets-for-former-vip': {
    'a router keeps the MAC address': {
      facts: backup(withPath({ late: { vips: [vip], perSecond: 5 } })),
      names: [vip, '5 packets a second'],
      hints: [`-eni eth0 dst host ${vip}`],
    },
  },
  'clients-unanswered': {
    'a dead server keeps its clients': {
      facts: master(withPath({ dead: [deadServer] })),
      names: ['192.0.2.10:80', '192.0.2.22', 'refuses connections'],
      hints: ['port 80'],
    },
    'the only real server behind NAT is dead, so its route is not the cause': {
      facts: master(withHalfOpen({ usesNat: true, isOneWay: true }), facts => {
        Object.assign(facts.path ?? {}, { dead: [{ ...deadServer, failure: 'unreachable' }] })
      }),
      names: ['192.0.2.22', 'is unreachable'],
    },
    'a dead server with weight 0 keeps its persistent clients': {
      facts: master(withPath({ dead: [{ ...deadServer, weight: 0, failure: 'timeout' }] })),
      names: ['192.0.2.22', 'weight 0'],
      hints: ['expire_quiescent_template=1'],
    },
    'NAT has never worked': {
      facts: master(withHalfOpen({ usesNat: true, isOneWay: true })),
      names: ['no client of 192.0.2.10:80', 'route back from 192.0.2.22'],
      hints: ['ip route get 203.0.113.5', 'SNAT'],
    },
    'NAT has never worked, and one client tries it': {
      facts: master(withHalfOpen({ usesNat: true, isOneWay: true, clients: 1 })),
      state: 'WARNING',
      names: ['the only client', 'route back'],
    },
    'NAT has never worked for clients that another virtual server answers': {
      facts: master(withHalfOpen({ usesNat: true, retries: { connections: 9, repeated: 4, witnessed: 4 } })),
      names: ['route back'],
    },
    'NAT has never worked for three clients whose addresses are not forged': {
      facts: master(withHalfOpen({ usesNat: true, provenClients: 3 })),
      names: ['route back'],
    },
    'DR has never worked': {
      facts: master(withHalfOpen({ retries: { connections: 9, repeated: 4, witnessed: 0 } })),
      names: ['no client of 192.0.2.10:80', '45 connections stay half-open'],
      hints: ['check_lvs_realserver'],
    },
    'one real server, although others answer the same client': {
      facts: master(withAnswers([silentServer, well(1)])),
      names: ['192.0.2.22', '192.0.2.10:80', '4 connections'],
      hints: ['check_lvs_realserver'],
    },
    'one real server, in several virtual servers': {
      facts: master(
        withAnswers(
          [server({ witnessed: 2, unanswered: 2 }), well(1)],
          [server({ witnessed: 1, unanswered: 1 }), well(1)],
        ),
      ),
      names: ['192.0.2.22', '192.0.2.10:80 and 192.0.2.10:443'],
    },
    'many real servers': {
      facts: master(withAnswers([...seven.map(address => server({ address })), well(1)])),
      names: ['and 2 more'],
    },
    'with persistence: none of its many clients gets an answer': {
      facts: master(withAnswers([server({ witnessed: 0, unanswered: 9, clients: 9 }), well(20, 1)])),
      names: ['192.0.2.22'],
    },
    'a whole virtual server, seen by its only client': {
      facts: master(withAnswers([server({ witnessed: 0 })])),
      state: 'WARNING',
      names: ['192.0.2.10:80'],
      hints: ['check_lvs_realserver --firewall'],
    },
    'the firewall drops all but the first packet': {
      facts: master(facts => {
        withAnswers([server({ witnessed: 0 })])(facts)
        for (const each of facts.path?.answers?.ok === true ? facts.path.answers.value : [])
          Object.assign(each, { regulars: 0, cut: 3 })
      }),
      names: ['this host drops', '192.0.2.10:80'],
      hints: ['iptables-save'],
    },
    'a whole virtual server, whose client gets answers from others': {
      facts: master(facts => {
        withAnswers([server({ witnessed: 0 })])(facts)
        for (const each of facts.path?.answers?.ok === true ? facts.path.answers.value : [])
          Object.assign(each, { answeredElsewhere: 1 })
      }),
    },
    'a whole virtual server': {
      facts: master(facts => {
        withAnswers([server({ witnessed: 0 })])(facts)
        for (const each of facts.path?.answers?.ok === true ? facts.path.answers.value : [])
          Object.assign(each, { regulars: 7 })
      }),
      names: ['192.0.2.10:80'],
    },
  },
  'real-server-unroutable': {
    'a blackhole route, so that keepalived cannot check it': {
      facts: master(
        noSockets,
        withWays({ isUsed: true, route: refused('Invalid argument'), entry: '192.0.2.22/32' }),
      ),
      names: ['192.0.2.22', 'blackhole'],
      hints: ['ip route del blackhole 192.0.2.22/32'],
    },
    'no route to many real servers': {
      facts: master(
        withWays(
          ...seven.map((address, at) => ({
            address,
            route: refused('Network is unreachable'),
            alike: at === 0 ? ['192.0.2.38'] : [],
          })),
        ),
      ),
      state: 'WARNING',
      names: ['and 2 more'],
    },
    'health checks have the VIP as their source': {
      facts: master(
        withWays({
          route: success({ type: 'unicast', device: 'eth0', gateway: undefined, source: vip }),
        }),
      ),
      state: 'WARNING',
      names: ['192.0.2.22', vip, 'source'],
    },
    'no route to two real servers': {
      facts: master(
        withWays(
          { route: refused('Network is unreachable'), entry: undefined },
          { address: '192.0.2.23', route: refused('Network is unreachable'), entry: undefined },
        ),
      ),
      state: 'WARNING',
      names: ['192.0.2.22'],
    },
    'the interface to it is down': {
      facts: master(withWays({ network: { interface: 'eth1', isRunning: false, isWithoutArp: false } })),
      state: 'WARNING',
      names: ['eth1', '192.0.2.22'],
      hints: ['ip link set eth1 up'],
    },
    'this host has its address too': {
      facts: master(withWays({ isHere: true })),
      state: 'WARNING',
      names: ['192.0.2.22'],
      hints: ['ip address show to 192.0.2.22'],
    },
    'a rule leads to a table with a wrong route': {
      facts: master(withWays({ route: onEth1, entry: undefined })),
      state: 'WARNING',
      names: ['192.0.2.22', 'eth1', 'eth0'],
      hints: ['ip rule'],
    },
    'a route to the wrong interface': {
      facts: master(withWays({ route: onEth1, entry: '192.0.2.22/32' })),
      state: 'WARNING',
      names: ['192.0.2.22', 'eth1', 'eth0'],
      hints: ['ip route del 192.0.2.22/32 dev eth1'],
    },
  },
  'real-server-neighbour': {
    'ARP is switched off': {
      facts: master(withWays({ network: { interface: 'eth0', isRunning: true, isWithoutArp: true } })),
      names: ['eth0', '192.0.2.22'],
      hints: ['ip link set eth0 arp on'],
    },
    'a new network card': {
      facts: master(withWays({ neighbour: fixed, isAlive: false })),
      names: ['192.0.2.22', '00:00:5e:00:53:77'],
      hints: ['ip neigh del 192.0.2.22 dev eth0'],
    },
  },
  'vmac-setting': {
    'a strict rp_filter for all interfaces': {
      facts: master(withVmac({ rpFilter: 1 })),
      names: ['VRRP adverts', vip, 'vrrp.51', 'rp_filter is 1'],
      hints: ['net.ipv4.conf.vrrp/51.rp_filter=2'],
    },
    'arp_filter for all interfaces': {
      facts: master(withVmac({ arpFilter: 1 })),
      names: ['does not answer ARP', 'arp_filter is 1'],
      hints: ['net.ipv4.conf.all.arp_filter=0'],
    },
    'arp_ignore 2 on the standby': {
      facts: backup(withVmac({ arpIgnore: 2, arpIgnoreBelow: 2 })),
      state: 'WARNING',
      names: ['arp_ignore is 2', 'after a failover'],
    },
  },
  'vmac-arp-mixed': {
    'the vmac answers for all addresses': {
      facts: backup(withVmac({ arpIgnore: 0 })),
      names: ['vrrp.51', 'arp_ignore'],
      hints: ['net.ipv4.conf.vrrp/51.arp_ignore=1'],
    },
    'the interface below answers for the VIP, so arp_filter does no harm': {
      facts: master(withVmac({ arpIgnoreBelow: 0, arpFilter: 1 })),
      argv: ['--strict'],
      names: ['MAC of eth0'],
      hints: ['net.ipv4.conf.eth0.arp_ignore=1'],
    },
  },
  'vip-without-arp': {
    'its local route is gone': {
      facts: master(withPath({ unrouted: [{ address: vip, interface: 'eth0' }] })),
      hints: [`ip route add local ${vip} dev eth0`],
    },
    'the local routes of two VIPs are gone': {
      facts: master(
        withPath({ unrouted: [vip, '192.0.2.11'].map(address => ({ address, interface: 'eth0' })) }),
      ),
    },
    'the settings of a real server were copied': {
      facts: master(withPath({ settings: { arpIgnore: [{ interface: 'eth0', value: 8 }] } })),
      names: [vip, 'eth0', 'arp_ignore is 8'],
      hints: ['net.ipv4.conf.eth0.arp_ignore=0'],
    },
  },
  'pings-ignored': {
    'a hardening guide': {
      facts: master(withPath({ settings: { ignoresPings: true } })),
      state: 'OK',
      names: ['icmp_echo_ignore_all'],
    },
  },
  'clients-filtered': {
    'one client': {
      facts: master(
        withPath({
          reversePath: { interface: 'eth0', network: '192.0.2.100/32', via: 'eth1', dropped: 4 },
        }),
      ),
      names: ['192.0.2.100', 'eth0', 'eth1'],
      hints: ['ip route del 192.0.2.100/32 dev eth1', 'sysctl -w net.ipv4.conf.eth0.rp_filter=2'],
    },
    'all clients': {
      facts: master(
        withPath({ reversePath: { interface: 'eth0', network: '0.0.0.0/0', via: 'eth1', dropped: 1 } }),
      ),
    },
    'the hosts of a second network': {
      facts: master(withPath({ reversePath: ofInnerNetwork })),
      state: 'WARNING',
      names: ['rp_filter', '198.51.100.0/24', 'eth0', 'eth1'],
      hints: ['sysctl -w net.ipv4.conf.eth0.rp_filter=2'],
    },
    'the drops may be on any interface': {
      facts: master(withPath({ reversePath: { ...ofInnerNetwork, isDoubtful: true } })),
      state: 'OK',
      names: ['the senders are unknown'],
    },
    'the senders may be strangers': {
      facts: master(
        withPath({
          reversePath: { interface: 'eth0', network: '0.0.0.0/0', via: 'eth1', dropped: 1, isDoubtful: true },
        }),
      ),
      state: 'OK',
      names: ['the senders are unknown'],
    },
  },
  'interface-without-ipv6': {
    'it is switched off': {
      facts: master(onlyIpv6Lost('disable_ipv6', 1500)),
      names: ['eth0', 'VI_1', 'disable_ipv6'],
      hints: ['sysctl -w net.ipv6.conf.eth0.disable_ipv6=0'],
    },
    'it has no link-local address': {
      facts: master(onlyIpv6Lost('link-local', 1500)),
      names: ['eth0', 'link-local'],
    },
    'the MTU is too small': {
      facts: master(onlyIpv6Lost('mtu', 576)),
      names: ['576', '1280'],
      hints: ['ip link set eth0 mtu 1500'],
    },
  },
  'packets-lost': {
    'to a real server that passes its health checks': {
      facts: master(withPath({ cables: [{ ...cable, loss: { sent: 15, received: 10 } }] })),
      names: ['192.0.2.22', '5 of 15'],
    },
    'to one real server': {
      facts: master(
        withPath({
          losses: [
            { address: '192.0.2.22', sent: 5, received: 3 },
            { address: '192.0.2.21', sent: 5, received: 5 },
          ],
        }),
      ),
      names: ['192.0.2.22', '2 of 5 pings'],
    },
    'to all': {
      facts: master(
        withPath({ losses: ['21', '22', '23'].map(last => ({ address: last, sent: 5, received: 3 })) }),
      ),
      names: ['this host', '6 of 15 pings'],
    },
  },
  'ipvs-drops': {
    'backup_only on a MASTER with both sync daemons': {
      facts: master(
        syncsAlways,
        withSyncDaemons('master', 'backup'),
        withPath({ settings: { backupOnly: 1 } }),
      ),
      state: 'CRITICAL',
      names: ['backup_only'],
      hints: ['sysctl -w net.ipv4.vs.backup_only=0'],
    },
    'backup_only on a director that is a real server too': {
      facts: master(
        syncsAlways,
        withSyncDaemons('master', 'backup'),
        withLocalServers('192.0.2.2'),
        withPath({ settings: { backupOnly: 1 } }),
      ),
      names: ['gets all clients itself'],
      hints: ['ipvsadm --stop-daemon backup'],
    },
    'drop_packet=3': {
      facts: master(withPath({ settings: { dropPacket: 3, dropRate: 2 } })),
      names: ['one of 2', 'drop_packet'],
      hints: ['sysctl -w net.ipv4.vs.drop_packet=0'],
    },
    'the memory is low': {
      facts: master(withPath({ settings: { dropPacket: 2, dropEntry: 2 } })),
      also: ['ipvs-drops'],
      names: ['drop_packet', 'memory'],
    },
    'clients notice it': {
      facts: master(facts => {
        withAnswers([server({ witnessed: 0 })])(facts)
        Object.assign(facts.path ?? {}, { settings: { dropPacket: 3, dropRate: 2 } })
      }),
      names: ['drop_packet'],
    },
  },
  'vip-misplaced': {
    'dev names the inner interface': {
      facts: master(facts => {
        known(facts.network).misplaced = [{ address: vip6, interface: 'eth1', network: 'eth0' }]
      }),
      names: [vip6, 'eth1', 'eth0'],
      hints: ['dev eth0'],
    },
  },
  'real-servers-full': {
    'many virtual servers': {
      facts: master(
        withPath({ full: seven.map(address => ({ ...full, key: `TCP ${address}:80`, vip: address })) }),
      ),
      names: ['and 4 more'],
    },
    'all have reached their limit': {
      facts: master(withPath({ full: [full] })),
      names: ['192.0.2.10:8000', 'limit of connections', 'uthreshold 20'],
      hints: ['ipvsadm -Ln --thresholds'],
    },
    'a hash leads to one that is full': {
      facts: master(withPath({ full: [{ ...full, isHashed: true }] })),
      names: ['192.0.2.21:8000 has reached'],
    },
    'an earlier run has seen them full': {
      facts: master(withPath({ full: [{ ...full, connections: 18, state: 'full earlier' }] })),
      state: 'WARNING',
      names: ['uthreshold 20', 'below 15'],
    },
    'no run has seen them full': {
      facts: master(withPath({ full: [{ ...full, connections: 18, state: 'unknown' }] })),
      state: 'OK',
      names: ['uthreshold 20', 'below 15'],
    },
    'no run has seen them full, but the kernel logs rejections': {
      facts: master(
        withPath({ full: [{ ...full, connections: 18, state: 'unknown' }] }),
        withProblems(
          { id: 'no-destination', subject: full.key, state: 'warning', text: 'IPVS rejected connections' },
          5,
        ),
      ),
      also: ['log-errors'],
      names: ['IPVS refuses', 'uthreshold 20'],
    },
  },
  'ipvs-timeout': {
    'somebody has changed the times with ipvsadm --set': {
      facts: master(withPath({ limits: { idleSeconds: 3 } })),
      names: ['is 3 s'],
      hints: ['ipvsadm --set 900 0 0'],
    },
  },
  'few-local-ports': {
    'all ports are reserved': {
      facts: master(noSockets, withPath({ settings: { localPorts: 0, reservedPorts: 28_232 } })),
      names: ['no port', 'ip_local_reserved_ports'],
      hints: ["ip_local_reserved_ports=''"],
    },
    'keepalived cannot check anything': {
      facts: master(noSockets, withPath({ settings: { localPorts: 2 } })),
      names: ['2 ports'],
      hints: ["ip_local_port_range='32768 60999'"],
    },
    'nothing has failed yet': {
      facts: master(withPath({ settings: { localPorts: 20 } })),
      state: 'WARNING',
    },
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, Problem>>>>

/** What must not alarm. */
export const quietPaths = {
  'a host scans the VIP and never answers': master(facts => {
    withAnswers([server({ witnessed: 0, unanswered: 40 }), well(0, 1)])(facts)
    for (const each of facts.path?.answers?.ok === true ? facts.path.answers.value : [])
      Object.assign(each, { regulars: 0 })
  }),
  'a flood from a thousand addresses': master(
    withAnswers([server({ witnessed: 0, unanswered: 400, clients: 400 }), well(9, 600)]),
  ),
  'one connection without an answer may be by chance': master(
    withAnswers([server({ witnessed: 1, unanswered: 1 }), well(1)]),
  ),
  'a real server is switched off, but the way to it is fine': master(
    withWays({
      neighbour: { address: '192.0.2.22', device: 'eth0', mac: undefined, state: 'FAILED' },
    }),
  ),
  'a container is a real server, behind an interface of its own': master(
    withWays({
      route: onEth1,
      entry: '192.0.2.22/32',
      neighbour: { address: '192.0.2.22', device: 'eth1', mac: '00:00:5e:00:53:12', state: 'REACHABLE' },
    }),
  ),
  'a MAC address was set by hand, and the real server answers': master(
    withWays({ neighbour: fixed, isAlive: true }),
  ),
  'a vmac as keepalived sets it up': master(withVmac({})),
  'a vmac with a loose rp_filter': master(withVmac({ rpFilter: 2 })),
  'a routed VIP needs no ARP': master(
    withPath({ settings: { arpIgnore: [{ interface: 'eth0', value: 8 }] } }),
    facts => {
      known(facts.network).interfaces = [
        { name: 'eth0', state: 'up', addresses: [{ address: '192.0.2.2', prefix: 24 }] },
      ]
    },
  ),
  'arp_ignore is 1, but the VIP is on the interface that receives the requests': master(
    withPath({ settings: { arpIgnore: [{ interface: 'eth0', value: 1 }] } }),
  ),
  'the defence of IPVS waits until the memory is low': master(
    withPath({ settings: { dropPacket: 1, dropEntry: 1, localPorts: 28_232 } }),
  ),
}
