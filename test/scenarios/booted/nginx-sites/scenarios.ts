import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import type { Event } from '../../../lab/topologies/booted/failures.ts'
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
const upstreams: string = '/etc/nginx/conf.d/upstreams.conf'

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  prepare: `rm /etc/nginx/sites-enabled/default
    install -D -m 600 -t /etc/nginx/certs /srv/certificates/{shop,wiki,outlet}.{crt,key}`,
  units: ['nginx', 'keepalived'],
})

const backEnd = (address: string): Member => ({ address, folders: ['web'], units: ['nginx'] })

function browse(url: string, pool: string): Client {
  return { request: `curl -fsSL --connect-to ::192.0.2.10: ${url} | grep '^${pool} on web'` }
}

const installCertificate = (file: string, website: string): string =>
  `for end in crt key; do install -m 600 /srv/certificates/${file}.$end /etc/nginx/certs/${website}.$end; done
  systemctl reload nginx`

const movePort = (from: number, to: number): string =>
  `sed -i 's/listen ${from}/listen ${to}/' ${applications}; systemctl reload nginx`

/** nginx has no names for its servers, so `what-if` also predicts the death of each port. */
const deathsOfPorts: [name: string, Event][] = backEnds.flatMap(host =>
  [8081, 8082, 8083].map((port): [string, Event] => [
    `${host}:${port}`,
    { cause: { [host]: movePort(port, port + 1000) }, repair: { [host]: movePort(port + 1000, port) } },
  ]),
)

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'nginx with sites-enabled, snippets, upstreams by name, and a default server that rejects strangers',
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    web1: backEnd('192.0.2.21'),
    web2: backEnd('192.0.2.22'),
  },
  certificates: {
    shop: ['shop.example.com', 'www.shop.example.com'],
    wiki: ['wiki.example.com'],
    outlet: ['outlet.example.com'],
  },
  clients: {
    'shop, by the redirect': browse('http://shop.example.com/', 'shop'),
    api: browse('https://shop.example.com/api/cart', 'api'),
    wiki: browse('https://wiki.example.com/', 'wiki'),
  },
  byHand: [
    {
      step: /add down to/,
      work: host => onEach(directors, `sed -i '/server ${host}:/s/;/ down;/' ${upstreams}`),
    },
    {
      step: /remove down from/,
      work: host => onEach(directors, `sed -i '/server ${host}:/s/ down;/;/' ${upstreams}`),
    },
  ],
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'nginx and keepalived are reloaded',
    topology,
    cause: onEach(directors, 'systemctl reload nginx keepalived'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'log-rotation': {
    title: 'The logs are rotated',
    topology,
    cause: onEach(directors, 'logrotate --force /etc/logrotate.d/nginx; journalctl --rotate'),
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
    title: 'Another website is enabled',
    topology,
    cause: [
      onEach(
        directors,
        'ln -s ../sites-available/outlet.example.com /etc/nginx/sites-enabled; systemctl reload nginx',
      ),
      {
        monitor: `curl -fsS --retry 5 --retry-all-errors --connect-to ::192.0.2.10: https://outlet.example.com/`,
      },
    ],
    clients: 'are served',
    expect: { state: 'OK' },
  },
  strangers: {
    title: 'A scanner asks for the address, and for unknown names',
    topology,
    cause: {
      monitor: `for url in http{,s}://{192.0.2.10,other.example.net}/{,.env,admin}; do
          if curl -sk --connect-to ::192.0.2.10: $url; then exit 1; fi
        done`,
    },
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'check_nginx', unit: 'nginx', rule: 'script-failed' }),
  ...failBackEnd(shape, 'web1'),
  ...failBackEnd(shape, 'web2'),
  ...Object.assign({}, ...deathsOfPorts.map(([name, event]) => failBackEnd(shape, name, event))),
  'wiki-stopped': {
    title: 'The wiki has stopped on both backends',
    topology,
    cause: onEach(backEnds, movePort(8083, 9083)),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'no-back-end' },
    repair: onEach(backEnds, movePort(9083, 8083)),
  },
}
