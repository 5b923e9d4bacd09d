import type { BootedShape, Member } from '../../../booted/shape.ts'
import { twoServers } from '../../hosts.ts'
import { addDefaultRoute, clientRouter, startApplications } from '../back-ends.ts'

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  prepare: `${addDefaultRoute}
    printf '192.0.2.31 api1\\n192.0.2.32 api2\\n' >>/etc/hosts
    rm /etc/nginx/sites-enabled/default
    sed -i '/access_log/d' /etc/nginx/nginx.conf
    install -D -m 600 -t /etc/nginx/certs /srv/certificates/{blog,shop}.pem`,
  units: ['nginx', 'keepalived'],
})

/** The API has an address of its own, as a container would. */
const backEnd = (number: number): Member => ({
  address: `192.0.2.2${number}`,
  prepare: `ip address add 192.0.2.3${number}/24 dev eth0`,
  units: [],
})

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'nginx with two websites and an API. Its own log format has the upstream and the times',
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    web1: backEnd(1),
    web2: backEnd(2),
    router: clientRouter,
  },
  certificates: { shop: ['shop.example.com'], blog: ['blog.example.com'] },
  beforeUnits: startApplications(twoServers),
  clients: {},
}
