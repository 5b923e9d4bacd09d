import { director, type Member, monitor, realServer, type Shape } from '../../topologies/shape/shape.ts'

export const vip: string = '192.0.2.10'

const toClients: string = 'route add default via 192.0.2.100'

const makeWebServer = (address: string): Member =>
  realServer(address, {
    sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
    ip: [toClients, `address add ${vip}/32 dev lo`],
  })

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'one director with DR, and a monitoring host with the addresses of many clients',
  hosts: {
    lvs1: director('192.0.2.2', { ip: [toClients] }),
    web1: makeWebServer('192.0.2.21'),
    web2: makeWebServer('192.0.2.22'),
    monitor: monitor('192.0.2.100', { ip: ['route add local 198.18.0.0/16 dev lo'] }),
  },
  urls: [`http://${vip}/`],
  fromOutside: [],
}
