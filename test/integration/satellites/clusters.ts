/** The clusters that the satellites watch. The nginx of the master is their back end, and files switch its faults on. */
import { appendFileSync, writeFileSync } from 'node:fs'
import type { BootedHost } from '../../support/hosts/systemd.ts'

export interface Cluster {
  readonly name: string
  readonly vip: string
  readonly routerId: number
  readonly directors: readonly string[]
}

/** Icinga chooses a satellite by a hash of the name. These two names give each satellite one service Clients. */
export const shop: Cluster = { name: 'shop', vip: '192.0.2.10', routerId: 51, directors: ['lvs1', 'lvs2'] }
export const news: Cluster = { name: 'news', vip: '192.0.2.11', routerId: 52, directors: ['lvs3'] }

export const backEndAddress: string = '192.0.2.1'

const pools: readonly string[] = [shop, news].flatMap(({ name }) => [`${name}-web`, `${name}-api`])
const findPort = (pool: string): number => 8081 + pools.indexOf(pool)

/** With /run/shop-web-pool, all requests to that pool fail. With /run/shop-web-cart, only those of the visitors do. */
export async function startBackEnds(host: BootedHost): Promise<void> {
  const render = (pool: string): string => `server {
    listen ${findPort(pool)};
    access_log off;
    if (-f /run/${pool}-pool) { return 503; }
    location / { return 200 "well\\n"; }
    location /cart { if (-f /run/${pool}-cart) { return 500; } return 200 "well\\n"; }
  }\n`
  writeFileSync(host.path('/etc/nginx/sites-available/default'), pools.map(render).join(''))
  await host.shell('systemctl restart nginx')
}

export async function startDirector(
  host: BootedHost,
  { name, vip, routerId, directors }: Cluster,
): Promise<void> {
  const renderService = (pool: string, port: number): string => `
frontend ${pool}
  bind :${port}
  default_backend ${pool}
backend ${pool}
  option httpchk
  server ${pool}1 ${backEndAddress}:${findPort(`${name}-${pool}`)} check inter 1s fall 1 rise 1
`
  appendFileSync(host.path('/etc/haproxy/haproxy.cfg'), renderService('web', 80) + renderService('api', 8080))
  writeFileSync(
    host.path('/etc/keepalived/keepalived.conf'),
    `global_defs {
  router_id ${host.name}
  enable_script_security
  script_user nobody
}
vrrp_script chk_haproxy {
  script "/usr/bin/pgrep -x haproxy"
  interval 5
}
vrrp_instance VI {
  state BACKUP
  interface eth0
  virtual_router_id ${routerId}
  priority ${150 - 50 * directors.indexOf(host.name)}
  advert_int 3
  virtual_ipaddress {
    ${vip}/24
  }
  track_script {
    chk_haproxy
  }
}
`,
  )
  await host.shell(`SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q haproxy keepalived
    systemctl restart haproxy keepalived`)
}

/** They ask for the cart until the unit `visitors` stops. A few visitors cause no alarm, so each request has another address. */
export async function startVisitors(host: BootedHost, { vip }: Cluster): Promise<void> {
  const script: string = String.raw`use IO::Socket::INET;
    while (++$count) {
      my $socket = IO::Socket::INET->new(PeerAddr => "${vip}:80", LocalAddr => "192.0.2." . (100 + $count % 40)) or next;
      print $socket "GET /cart HTTP/1.0\r\n\r\n";
      my @answer = <$socket>;
    } continue { select(undef, undef, undef, 0.2) }`
  writeFileSync(host.path('/root/visit'), script)
  await host.shell(`for last in $(seq 100 139); do ip address add 192.0.2.$last/32 dev eth0; done
    systemd-run --unit visitors perl /root/visit`)
}
