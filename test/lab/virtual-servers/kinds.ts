import { type HostName, markPort, vips } from '../topologies/lvs/network.ts'

const { web, web6, mark, mark6 } = vips

/** A virtual server of the directors. */
interface Kind {
  readonly title: string
  /** Values in its line of check_ipvs_drift with -v. */
  readonly drift: readonly string[]
  /** Missing for UDP. */
  readonly url?: string
  readonly servedBy: readonly HostName[]
  /** With persistence or the scheduler sh, a client always reaches the same real server. */
  readonly stays?: boolean
  /** The report of check_lvs_realserver about this service on one of its real servers. */
  readonly onRealServer: string
}

const four: readonly HostName[] = ['r1', 'r2', 'r3', 'r4']
const two: readonly HostName[] = ['r1', 'r2']

export const kinds: readonly Kind[] = [
  {
    title: 'DR, IPv4, with a quorum',
    drift: [`${web}:80 TCP`, '4 of 4', 'rr', 'DR'],
    url: `http://${web}/`,
    servedBy: four,
    onRealServer: `${web}:80 TCP open`,
  },
  {
    title: 'DR, IPv6',
    drift: [`[${web6}]:80 TCP`, '4 of 4', 'rr', 'DR'],
    url: `http://[${web6}]/`,
    servedBy: four,
    onRealServer: `[${web6}]:80 TCP open`,
  },
  {
    title: 'persistence, with inhibit_on_failure',
    drift: [`${web}:8080 TCP`, '2 of 2', 'wlc', 'DR', '60 s'],
    url: `http://${web}:8080/`,
    servedBy: two,
    stays: true,
    onRealServer: `${web}:8080 TCP open`,
  },
  {
    title: 'a sorry server, which has nothing to do',
    drift: [`${web}:8000 TCP`, '2 of 2', 'wrr', 'DR'],
    url: `http://${web}:8000/`,
    servedBy: two,
    onRealServer: `${web}:8000 TCP open`,
  },
  {
    title: 'a virtual_server_group with TLS, by its first address',
    drift: [`${web}:443 TCP`, '2 of 2', 'rr', 'DR'],
    url: `https://${web}/`,
    servedBy: two,
    onRealServer: `${web}:443 TCP open`,
  },
  {
    title: 'a virtual_server_group with TLS, by its second address',
    drift: [`${mark}:443 TCP`, '2 of 2', 'rr', 'DR'],
    url: `https://${mark}/`,
    servedBy: two,
    onRealServer: `${mark}:443 TCP open`,
  },
  {
    title: 'UDP, packet by packet',
    drift: [`${web}:53 UDP`, '2 of 2', 'rr', 'DR'],
    servedBy: two,
    onRealServer: `${web}:53 UDP open`,
  },
  {
    title: 'a firewall mark, IPv4',
    drift: ['FWM 1', '2 of 2', 'sh', 'DR'],
    url: `http://${mark}:${markPort}/`,
    servedBy: two,
    stays: true,
    onRealServer: `${mark}:${markPort} TCP open`,
  },
  {
    title: 'a firewall mark, IPv6',
    drift: ['FWM 2 IPv6', '2 of 2', 'rr', 'DR'],
    url: `http://[${mark6}]:${markPort}/`,
    servedBy: two,
    onRealServer: `[${mark6}]:${markPort} TCP open`,
  },
  {
    title: 'NAT, IPv4',
    drift: [`${web}:8081 TCP`, '1 of 1', 'rr', 'NAT'],
    url: `http://${web}:8081/`,
    servedBy: ['n1'],
    onRealServer: '198.51.100.1',
  },
  {
    title: 'NAT, IPv6',
    drift: [`[${web6}]:8081 TCP`, '1 of 1', 'rr', 'NAT'],
    url: `http://[${web6}]:8081/`,
    servedBy: ['n1'],
    onRealServer: '2001:db8:1::1',
  },
  {
    title: 'TUN, IPv4',
    drift: [`${web}:8082 TCP`, '2 of 2', 'lc', 'TUN'],
    url: `http://${web}:8082/`,
    servedBy: two,
    onRealServer: `${web}:8082 TCP open`,
  },
  {
    title: 'TUN, IPv6',
    drift: [`[${web6}]:8082 TCP`, '2 of 2', 'lc', 'TUN'],
    url: `http://[${web6}]:8082/`,
    servedBy: two,
    onRealServer: `[${web6}]:8082 TCP open`,
  },
]
