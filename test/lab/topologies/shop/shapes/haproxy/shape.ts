import type { BootedShape, Member } from '../../../booted/shape.ts'
import { threeServers } from '../../hosts.ts'
import { addDefaultRoute, clientRouter, startApplications } from '../back-ends.ts'

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  prepare: `${addDefaultRoute}
    install -D -m 600 -t /etc/haproxy/certs /srv/certificates/{blog,shop}.pem`,
  units: ['haproxy', 'keepalived'],
})

const startRedis = (settings: string): string =>
  `printf 'bind 0.0.0.0\\nprotected-mode no\\n${settings}\\n' >>/etc/redis/redis.conf; systemctl start redis-server`

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'HAProxy with two websites, an API and Redis. It logs to the journal, with option httplog',
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    web1: { address: '192.0.2.21', prepare: startRedis(''), units: [] },
    web2: { address: '192.0.2.22', prepare: startRedis('replicaof 192.0.2.21 6379'), units: [] },
    web3: { address: '192.0.2.23', units: [] },
    router: clientRouter,
  },
  certificates: { shop: ['shop.example.com'], blog: ['blog.example.com'] },
  beforeUnits: startApplications(threeServers),
  clients: {},
}
