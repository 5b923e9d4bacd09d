import { type BootedShape, type Client, type Event, type Member, onEach } from '../../booted/shape.ts'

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
const deathsOfPorts: [scene: string, Event][] = backEnds.flatMap(host =>
  [8081, 8082, 8083].map((port): [string, Event] => [
    `fail-${host}:${port}`,
    { cause: { [host]: movePort(port, port + 1000) }, repair: { [host]: movePort(port + 1000, port) } },
  ]),
)

export const shape: BootedShape = {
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
  trackers: { check_nginx: 'nginx' },
  tasks: {
    reload: {
      title: 'nginx and keepalived are reloaded',
      work: onEach(directors, 'systemctl reload nginx keepalived'),
    },
    'log-rotation': {
      title: 'The logs are rotated',
      work: onEach(directors, 'logrotate --force /etc/logrotate.d/nginx; journalctl --rotate'),
    },
    'renewed-certificate': {
      title: 'The shop gets a new certificate',
      work: onEach(directors, installCertificate('shop-renewed', 'shop')),
    },
    'new-website': {
      title: 'Another website is enabled',
      work: [
        onEach(
          directors,
          'ln -s ../sites-available/outlet.example.com /etc/nginx/sites-enabled; systemctl reload nginx',
        ),
        {
          monitor: `curl -fsS --retry 5 --retry-all-errors --connect-to ::192.0.2.10: https://outlet.example.com/`,
        },
      ],
    },
    strangers: {
      title: 'A scanner asks for the address, and for unknown names',
      work: {
        monitor: `for url in http{,s}://{192.0.2.10,other.example.net}/{,.env,admin}; do
          if curl -sk --connect-to ::192.0.2.10: $url; then exit 1; fi
        done`,
      },
    },
  },
  failures: Object.fromEntries(deathsOfPorts),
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
  faults: {
    'wiki-stopped': {
      title: 'The wiki has stopped on both back ends',
      cause: onEach(backEnds, movePort(8083, 9083)),
      repair: onEach(backEnds, movePort(9083, 8083)),
      clients: 'fail',
      named: { rule: 'no-back-end' },
    },
  },
}
