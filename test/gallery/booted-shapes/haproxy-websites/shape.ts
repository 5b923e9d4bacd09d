import { type BootedShape, type Client, type Member, onEach } from '../../booted/shape.ts'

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
  trackers: { chk_haproxy: 'haproxy' },
  tasks: {
    reload: {
      title: 'HAProxy and keepalived are reloaded',
      work: onEach(directors, 'systemctl reload haproxy keepalived'),
    },
    'log-rotation': {
      title: 'The logs are rotated',
      work: onEach(
        [...directors, ...backEnds],
        'logrotate --force /etc/logrotate.d/{haproxy,nginx}; journalctl --rotate',
      ),
    },
    'renewed-certificate': {
      title: 'The shop gets a new certificate',
      work: onEach(directors, installCertificate('shop-renewed', 'shop')),
    },
    'new-website': {
      title: 'The map gets a new website',
      work: [
        onEach(
          directors,
          `echo 'news.example.com   content' >>/etc/haproxy/websites.map; ${installCertificate('news', 'news')}`,
        ),
        {
          monitor: `curl -fsS --retry 5 --retry-all-errors --connect-to ::192.0.2.10: https://news.example.com/`,
        },
      ],
    },
  },
  faults: {
    'content-stopped': {
      title: 'The application behind the blog and the docs has stopped on both back ends',
      cause: onEach(backEnds, `sed -i 's/listen 8083/listen 9083/' ${applications}; systemctl reload nginx`),
      repair: onEach(backEnds, `sed -i 's/listen 9083/listen 8083/' ${applications}; systemctl reload nginx`),
      clients: 'fail',
      named: { rule: 'no-back-end' },
    },
  },
}
