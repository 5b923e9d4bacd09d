import { director, type Member, monitor, type Shape } from '../../../shape/shape.ts'
import { clientRouter, makeServer } from '../real-servers.ts'

const makeDirector = (number: number): Member =>
  director('', {
    links: [
      { addresses: [`192.0.2.${number}/24`] },
      { segment: 'inner', addresses: [`198.51.100.${number}/24`] },
    ],
    sysctls: ['net.ipv4.ip_forward=1'],
    ip: ['route add default via 192.0.2.1'],
  })

const makeInnerServer = (address: string): Member =>
  makeServer(address, {
    links: [{ segment: 'inner', addresses: [`${address}/24`] }],
    ip: ['route add default via 198.51.100.1'],
  })

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT to nginx on port 80, with an application behind each nginx',
  hosts: {
    lvs1: makeDirector(2),
    lvs2: makeDirector(3),
    web1: makeInnerServer('198.51.100.21'),
    web2: makeInnerServer('198.51.100.22'),
    router: clientRouter,
    monitor: monitor('192.0.2.100', { ip: ['route add 198.51.100.0/24 via 192.0.2.10'] }),
  },
  urls: [],
  fromOutside: [],
}
