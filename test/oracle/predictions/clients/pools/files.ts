/** The files of a pair with a proxy. Each has a redirect and a pool for ACME too, which no client uses. */
import { addresses, directors, type Name } from '../design.ts'
import { addressOf, findServer, type Pool, type PoolsDesign, vip } from './design.ts'

export function renderSite({ writers }: PoolsDesign): string {
  const hosts = directors.map(name => `  - { name: ${name}, address: ${addresses[name]} }\n`)
  const services = `  "${vip}:80": { check: http }\n${writers ? `  "${vip}:5000": { check: tcp }\n` : ''}`
  return `cluster: shop\ntransport: ssh\nssh: { user: nobody }\ndirectors:\n${hosts.join('')}services:\n${services}`
}

export function renderKeepalived(name: Name): string {
  return `global_defs {
  router_id ${name}
}
vrrp_instance WEB {
  state BACKUP
  interface eth0
  virtual_router_id 1
  priority ${name === 'd1' ? 150 : 100}
  virtual_ipaddress {
    ${vip}/32
  }
}
`
}

export function renderProxy(design: PoolsDesign, name: Name): string {
  const { proxy, pools, fault } = design
  const own = fault?.kind === 'no website' && fault.on === name ? pools.slice(1) : pools
  return proxy === 'haproxy' ? renderHaproxy(design, own) : renderNginx(design, own)
}

function isOff({ fault }: PoolsDesign, server: string): boolean {
  return fault?.kind === 'maintenance' && fault.server === server
}

function renderHaproxy(design: PoolsDesign, pools: readonly Pool[]): string {
  const { hasHealthChecks, hasDefault, writers } = design
  const listServers = ({ servers, backup }: Omit<Pool, 'name'>): string =>
    servers
      .map(each => {
        const words = [
          hasHealthChecks && 'check',
          each === backup && 'backup',
          isOff(design, each) && 'disabled',
        ]
        return `  server ${each} ${addressOf(findServer(design, each))} ${words.filter(Boolean).join(' ')}\n`
      })
      .join('')
  const routes = pools.map(({ name }) => `  use_backend ${name} if { hdr(host) -i ${name}.example.com }\n`)
  const backends = pools.map(
    pool => `backend ${pool.name}\n  option httpchk GET /health\n${listServers(pool)}`,
  )
  const database =
    writers &&
    `listen writers\n  mode tcp\n  bind :5000\n  option httpchk GET /primary\n${listServers({ servers: writers })}`
  return `global
  log /dev/log local0
  stats socket /run/proxy/admin.sock level admin
  nbthread 1
  maxconn 200
  daemon
defaults
  mode http
  log global
  retries 0
  timeout connect 700ms
  timeout client 9s
  timeout server 9s
  default-server inter 1s fall 2
frontend web
  bind :80
  http-request redirect prefix http://shop.example.com if { hdr(host) -i old.example.com }
  use_backend acme if { path_beg /.well-known/acme-challenge/ }
${routes.join('')}  default_backend ${hasDefault ? 'shop' : 'nothing'}
${backends.join('')}backend nothing
  http-request return status 200 content-type text/plain string nothing
backend acme
  server certbot 127.0.0.1:8888
${database ?? ''}`
}

function renderNginx(design: PoolsDesign, pools: readonly Pool[]): string {
  const blocks = pools.map(({ name, servers, backup }) => {
    const lines = servers.map(each => {
      const words = [
        addressOf(findServer(design, each)),
        each === backup && 'backup',
        isOff(design, each) && 'down',
      ]
      return `    server ${words.filter(Boolean).join(' ')};\n`
    })
    return `  upstream ${name} {
${lines.join('')}  }
  server {
    listen 80${design.hasDefault && name === 'shop' ? ' default_server' : ''};
    server_name ${name}.example.com;
    location / { proxy_pass http://${name}; }
    location /.well-known/acme-challenge/ { proxy_pass http://127.0.0.1:8888; }
  }
`
  })
  return `pid /run/proxy/nginx.pid;
error_log /var/log/error.log;
events {}
http {
  access_log off;
  proxy_connect_timeout 500ms;
${design.hasDefault ? '' : '  server { listen 80 default_server; return 200 nothing; }\n'}  server { listen 80; server_name old.example.com; return 301 http://shop.example.com; }
${blocks.join('')}}
`
}
