import { director, type Member, monitor, type Shape } from '../../../shape/shape.ts'
import { clientRouter, makeServer } from '../real-servers.ts'

const defaultRoute: string = 'route add default via 192.0.2.1'

const withVip: Partial<Member> = {
  sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
  ip: [defaultRoute, 'address add 192.0.2.10/32 dev lo'],
}

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing to nginx on ports 80 and 443, with an application behind each nginx',
  hosts: {
    lvs1: director('192.0.2.2', { ip: [defaultRoute] }),
    lvs2: director('192.0.2.3', { ip: [defaultRoute] }),
    web1: makeServer('192.0.2.21', withVip),
    web2: makeServer('192.0.2.22', withVip),
    router: clientRouter,
    monitor: monitor('192.0.2.100'),
  },
  urls: [],
  fromOutside: [],
}
