import { vips } from '../../../support/lan.ts'
import { block, password, vrrp } from '../config.ts'
import { type Scenes, type Stage, seconds } from '../scene.ts'
import { healSplit } from './repairs.ts'

const peer = (address: string) => block(address)
const second = '192.0.2.11'

/** Changes the TTL of all adverts that d1 sends, like a router between the directors. */
const routed =
  (ttl: number) =>
  async ({ d1 }: Stage) => {
    await d1.host.shell(
      `nft 'add table ip way; add chain ip way out { type filter hook output priority 0; }; add rule ip way out ip protocol 112 ip ttl set ${ttl}'`,
    )
    await seconds(8)
  }

/** An advert with a valid head and nothing else: version 2, VRID 51. Node.js has no raw sockets. */
const shortened = async ({ lan: { x } }: Stage) => {
  const send = `use Socket qw(:all); socket(S, AF_INET, SOCK_RAW, 112) or die;
    setsockopt(S, 0, IP_MULTICAST_IF, inet_aton('192.0.2.66')); setsockopt(S, 0, IP_MULTICAST_TTL, 255);
    send(S, pack('n4', 0x2133, 0x6401, 8, 0), 0, pack_sockaddr_in(0, inet_aton('224.0.0.18'))) or die`
  for (let count = 0; count < 4; count++) {
    await seconds(1.5)
    await x.run(['perl', '-e', send])
  }
}

/** One director does not accept the adverts of the other. */
export const refusals: Scenes = {
  'auth-type': { configs: { d1: vrrp({ authentication: password('one') }), d2: vrrp({ priority: 100 }) } },
  'auth-pass': {
    configs: {
      d1: vrrp({ authentication: password('one') }),
      d2: vrrp({ priority: 100, authentication: password('two') }),
    },
  },
  'advert-int': { configs: { d1: vrrp(), d2: vrrp({ priority: 100, advert_int: 2 }) } },
  'advert-int-v3': {
    configs: { d1: vrrp({ version: 3 }), d2: vrrp({ priority: 100, advert_int: 2, version: 3 }) },
  },
  version: { configs: { d1: vrrp({ version: 3 }), d2: vrrp({ priority: 100 }) } },
  vips: { configs: { d1: vrrp(), d2: vrrp({ priority: 100, virtual_ipaddress: block(second) }) } },
  'vip-counts': {
    configs: { d1: vrrp(), d2: vrrp({ priority: 100, virtual_ipaddress: block(vips[4], second) }) },
  },
  ttl: { configs: { d1: vrrp(), d2: vrrp({ priority: 100 }) }, steps: routed(254) },
  'ttl-range': {
    since: '2.1.0',
    configs: {
      d1: vrrp({ unicast_peer: peer('192.0.2.3') }),
      d2: vrrp({ priority: 100, unicast_peer: peer('192.0.2.2 min_ttl 254 max_ttl 255') }),
    },
    steps: routed(3),
  },
  'peer-unknown': {
    since: '2.1.0',
    configs: {
      d1: vrrp({ unicast_peer: peer('192.0.2.3') }),
      d2: vrrp({ priority: 100, unicast_peer: peer('192.0.2.4'), check_unicast_src: '' }),
    },
  },
  'unicast-and-multicast': {
    configs: { d1: vrrp({ unicast_peer: peer('192.0.2.3') }), d2: vrrp({ priority: 100 }) },
  },
  'two-owners': { configs: { d1: vrrp({ priority: 255 }), d2: vrrp({ priority: 255 }) } },
  'equal-priority': { configs: { d1: vrrp(), d2: vrrp() }, steps: healSplit },
  'short-packet': { configs: { d1: vrrp(), d2: vrrp({ priority: 100 }) }, steps: shortened },
}
