import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import type { BootedShape, Client, Member } from '../../../lab/topologies/booted/shape.ts'
import { booted, type Monitored } from '../../../lab/topologies/booted/topology.ts'
import {
  failBackEnd,
  failEachDirector,
  staysHealthy,
  stopEachHost,
} from '../../../lab/topologies/booted/usual.ts'

const directors: readonly string[] = ['lb1', 'lb2']
const backEnds: readonly string[] = ['web1', 'web2']
const applications: string = '/etc/nginx/conf.d/applications.conf'

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  prepare: 'install -D -m 600 -t /etc/haproxy/certs /srv/certificates/{blog,docs,shop}.pem',
  units: ['haproxy', 'keepalived'],
})

const backEnd = (address: string): Member => ({ address, folders: ['web'], units: ['nginx'] })

function browse(url: string, vip: string, pool: string): Client {
  return { request: `curl -fsSL --connect-to ::${vip}: ${url} | grep '^${pool} on web'` }
}

const installCertificate = (file: string, website: string): string =>
  `install -m 600 /srv/certificates/${file}.pem /etc/haproxy/certs/${website}.pem; systemctl reload haproxy`

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'HAProxy with TLS websites by name, map and path, on two VIPs crosswise',
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    web1: backEnd('192.0.2.21'),
    web2: backEnd('192.0.2.22'),
  },
  certificates: {
    shop: ['shop.example.com', 'www.shop.example.com'],
    blog: ['blog.example.com'],
    docs: ['docs.example.org'],
    news: ['news.example.com'],
  },
  clients: {
    'shop, by the redirect': browse('http://shop.example.com/', '192.0.2.10', 'shop'),
    api: browse('https://shop.example.com/api/cart', '192.0.2.11', 'api'),
    blog: browse('https://blog.example.com/', '192.0.2.10', 'content'),
    docs: browse('https://docs.example.org/', '192.0.2.11', 'content'),
  },
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'HAProxy and keepalived are reloaded',
    topology,
    cause: onEach(directors, 'systemctl reload haproxy keepalived'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'log-rotation': {
    title: 'The logs are rotated',
    topology,
    cause: onEach(
      [...directors, ...backEnds],
      'logrotate --force /etc/logrotate.d/{haproxy,nginx}; journalctl --rotate',
    ),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'renewed-certificate': {
    title: 'The shop gets a new certificate',
    topology,
    cause: onEach(directors, installCertificate('shop-renewed', 'shop')),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'new-website': {
    title: 'The map gets a new website',
    topology,
    cause: [
      onEach(
        directors,
        `echo 'news.example.com   content' >>/etc/haproxy/websites.map; ${installCertificate('news', 'news')}`,
      ),
      {
        monitor: `curl -fsS --retry 5 --retry-all-errors --connect-to ::192.0.2.10: https://news.example.com/`,
      },
    ],
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'chk_haproxy', unit: 'haproxy', rule: 'script-failed' }),
  ...failBackEnd(shape, 'web1'),
  ...failBackEnd(shape, 'web2'),
  'content-stopped': {
    title: 'The application behind the blog and the docs has stopped on both backends',
    topology,
    cause: onEach(backEnds, `sed -i 's/listen 8083/listen 9083/' ${applications}; systemctl reload nginx`),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'no-back-end' },
    repair: onEach(backEnds, `sed -i 's/listen 9083/listen 8083/' ${applications}; systemctl reload nginx`),
  },
}
