/** A director with the real keepalived, and the real nginx or HAProxy. */
import { writeFileSync } from 'node:fs'
import type { Host } from '../../../support/hosts/host.ts'

export type ProxyName = 'nginx' | 'haproxy'

export const addresses = {
  vip: '192.0.2.10',
  lvs1: '192.0.2.2',
  lvs2: '192.0.2.3',
  app1: '192.0.2.21',
  app2: '192.0.2.22',
  visitors: '192.0.2.66',
  monitor: '192.0.2.100',
} as const

const nginx: string = `user www-data;
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events {}
http {
  log_format traffic '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" $host $upstream_addr $request_time';
  access_log /var/log/nginx/access.log traffic;
  upstream app {
    server ${addresses.app1}:80;
    server ${addresses.app2}:80;
  }
  server {
    listen 80;
    server_name shop.example.com;
    location / { proxy_pass http://app; }
  }
}
`

const haproxy: string = `global
  log /dev/log local0
  nbthread 1
  maxconn 500
  stats socket /run/haproxy.sock mode 660 level admin
defaults
  mode http
  log global
  option httplog
  option dontlognull
  timeout connect 10s
  timeout client 50s
  timeout server 50s
frontend web
  bind :80
  default_backend app
backend app
  balance roundrobin
  option httpchk GET /
  server app1 ${addresses.app1}:80 check inter 10s
  server app2 ${addresses.app2}:80 check inter 10s
`

const proxies = {
  nginx: { file: '/etc/nginx/nginx.conf', config: nginx, start: 'mkdir /var/log/nginx; /usr/sbin/nginx' },
  haproxy: {
    file: '/etc/haproxy/haproxy.cfg',
    config: haproxy,
    // The syslogd of BusyBox adds the priority to each line. Without it, the file looks like that of rsyslog.
    start: `(tail -F /var/log/messages | sed -un 's/ local0[.][a-z]* / /p') >/var/log/haproxy.log 2>/dev/null &
      /usr/sbin/haproxy -D -f /etc/haproxy/haproxy.cfg -p /run/haproxy.pid`,
  },
} as const

function makeKeepalivedConfig(name: string, proxy: ProxyName): string {
  return `global_defs {
  router_id ${name}
  vrrp_version 3
  enable_script_security
  script_user nobody
}
vrrp_script proxy {
  script "/usr/bin/pgrep -x ${proxy}"
  interval 5
  fall 2
  weight -60
}
vrrp_instance VI_SHOP {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority ${name === 'lvs1' ? 150 : 100}
  advert_int 1
  virtual_ipaddress {
    ${addresses.vip}/24
  }
  track_script {
    proxy
  }
}
`
}

/** The host must have its own /etc. */
export async function startDirector(host: Host, proxy: ProxyName): Promise<void> {
  const { file, config, start } = proxies[proxy]
  writeFileSync(host.path(file), config)
  writeFileSync(host.path('/etc/keepalived/keepalived.conf'), makeKeepalivedConfig(host.name, proxy))
  // The priority of keepalived prevents a failover that only the load of this machine would cause.
  await host.shell(`${start}\nnice -n -20 keepalived --vrrp --log-detail`)
}
