import { director, realServer, router, type Shape } from '../../topologies/shape/shape.ts'

const lan = (number: number) => ({ addresses: [`192.0.2.${number}/24`, `2001:db8::${number}/64`] })
const inner = (number: number) => ({
  segment: 'inner',
  addresses: [`198.51.100.${number}/24`, `2001:db8:1::${number}/64`],
})
const outside = (number: number) => ({
  segment: 'far',
  addresses: [`203.0.113.${number}/24`, `2001:db8:f::${number}/64`],
})
const routeBy = (four: string, six: string): string[] => [
  `route add default via ${four}`,
  `route add ::/0 via ${six}`,
]
const toRouter: string[] = routeBy('192.0.2.1', '2001:db8::1')
const forwarding: string[] = ['net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1']

/** With offloading, a virtual cable ignores the MTU. */
const withoutOffloading: string = 'ethtool -K eth0 tso off gso off >/dev/null'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'DR, TUN and NAT with both families, and a client with many addresses',
  hosts: {
    lvs1: director('', { links: [lan(2), inner(2)], sysctls: forwarding, ip: toRouter }),
    web1: realServer('', {
      links: [lan(21)],
      ports: [80, 81],
      sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
      ip: [...toRouter, 'address add 192.0.2.10/32 dev lo', 'address add 2001:db8::10/128 dev lo'],
      setup: `modprobe -a ipip ip6_tunnel
ip link set tunl0 up
ip link set ip6tnl0 up`,
    }),
    web2: realServer('', {
      links: [inner(22)],
      ports: [82],
      ip: routeBy('198.51.100.2', '2001:db8:1::2'),
      setup: `${withoutOffloading}
mkdir /run/www
head -c 30000 /dev/zero >/run/www/index.html
busybox httpd -p 83 -h /run/www`,
    }),
    router: router([lan(1), outside(1), inner(1)], {
      sysctls: forwarding,
      ip: ['route add 198.18.0.0/15 via 203.0.113.200', 'route add 2001:db8:c::/48 via 2001:db8:f::200'],
    }),
    client: {
      roles: ['client', 'monitor'],
      links: [outside(200)],
      sysctls: ['net.ipv6.ip_nonlocal_bind=1'],
      ip: [
        ...routeBy('203.0.113.1', '2001:db8:f::1'),
        'route add local 198.18.0.0/15 dev lo',
        'route add local 2001:db8:c::/48 dev lo',
      ],
      setup: withoutOffloading,
    },
  },
  urls: [80, 81, 82].flatMap(port => [`http://192.0.2.10:${port}/`, `http://[2001:db8::10]:${port}/`]),
  fromOutside: [],
}
