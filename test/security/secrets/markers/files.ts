/** The files of a cluster with a marker in each place for a secret. The VIP is 192.0.2.10, and the real servers end with 21 and 22. */
import { mark, plant } from './markers.ts'

/** Each port echoes the request in its page and in a header. It answers 500 while /run/failing exists, and below /health/ for /run/sick. */
export const webServer: string = `pid /run/web.pid;
error_log /dev/null;
events {}
http {
  access_log off;
  server {
    listen 80; listen 81; listen 82; listen 83; listen 84;
    set $echo "$request_uri $http_authorization $http_proxy_authorization $http_x_api_key $http_cookie";
    add_header X-Echo $echo always;
    if (-f /run/failing) { return 500 $echo; }
    location /health/ { if (-f /run/sick) { return 500; } return 200; }
    location / { return 200 $echo; }
  }
}
`

const realServer = (address: string, port: number, check: string): string => `
  real_server ${address} ${port} {
    notify_down "/bin/true --token=@director:server-script@"
    ${check}
  }`
const virtualServer = (port: number, check: string, protocol = 'TCP'): string => `
virtual_server 192.0.2.10 ${port} {
  delay_loop 2
  lb_algo rr
  lb_kind DR
  protocol ${protocol}
  quorum_down "/bin/true @director:quorum-script@"${realServer('192.0.2.21', port, check)}${realServer('192.0.2.22', port, check)}
}`
const page = (path: string): string => `HTTP_GET {\n      url {\n        path ${path}\n      }\n    }`

export const keepalivedConf = (name: string, priority: number): string =>
  plant(`# The password of the switch is @director:comment@
$HOOK=https://chat.example.com/hooks/@director:definition@
global_defs {
  router_id ${name}
  script_user root
}
vrrp_script chk_db {
  script "/bin/sh -xc 'test ! -e /run/failing -a -p@director:tracked-script@'"
  interval 2
  weight -60
}
vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 51
  priority ${priority}
  advert_int 1
  authentication {
    auth_type PASS
    auth_pass ${mark('director:auth-pass').slice(0, 8)}
  }
  track_script {
    chk_db
  }
  notify_master "/bin/true $HOOK"
  notify_backup "/usr/bin/env KEY=@director:notify-script@ /bin/true"
  virtual_ipaddress {
    192.0.2.10
  }
}
${virtualServer(80, page('/HealthCheck'))}
${virtualServer(81, page('/health/@director:health-path@'))}
${virtualServer(82, page('/health?token=@director:health-query@'))}
${virtualServer(83, 'MISC_CHECK {\n      misc_path "/bin/sh -xc \'test ! -e /run/failing -a @director:misc-check@\'"\n    }')}
${virtualServer(84, page('/@director:health-file@.html'))}
${virtualServer(161, `UDP_CHECK {\n      payload ${Buffer.from(mark('director:udp-payload')).toString('hex')}\n    }`, 'UDP')}
`)

/** Adds lines that keepalived does not understand, and changes a secret. */
export const breakConfig = (config: string): string =>
  plant(
    config
      .replace(
        'advert_int 1',
        'advert_int 1\n  auth_pas @director:typo@\n  notify_fault "/bin/true @director:open-quote@',
      )
      .replace(mark('director:health-path'), '@director:new-health-path@ status_code 200'),
  )

export const haproxyCfg: string = plant(`global
  stats socket /run/haproxy.sock mode 666
defaults
  mode http
  timeout connect 2s
  timeout client 9s
  timeout server 9s
userlist admins
  user admin insecure-password @director:haproxy-user@
listen shop
  bind :8080
  stats auth admin:@director:haproxy-stats@
  acl is_hook path_beg /hook/@director:haproxy-acl@
  http-request deny if is_hook
  option httpchk GET /ready/@director:haproxy-check@
  server web1 192.0.2.21:80 check inter 1s fall 1
`)

/** What the user adds to the site file. */
export const siteOptions: string = plant(`services:
  "192.0.2.10:80":
    options:
      url: /status/@site:url-path@?key=@site:url-query@
      authorization: "monitor:@site:authorization@"
      proxy-authorization: "monitor:@site:proxy-authorization@"
      header: ["X-Api-Key: @site:header@", "Cookie: sid=@site:cookie@"]
      post: "pin=@site:post@"
  "192.0.2.10:83":
    check: tcp
    options: { send: 'GET /@site:send@ HTTP/1.0\\r\\n\\r\\n', escape: true, expect: ["200 OK"], quit: "BYE @site:quit@" }
  "192.0.2.10:8080":
    check: http
    options: { header: ["X-Api-Key: @site:proxy-header@"] }
websites:
  shop.example.com: { url: "/cart/@site:website-path@?key=@site:website-query@", service: "192.0.2.10:8080" }
options:
  check_lvs_cluster:
    call: ["check_vip_service -I 192.0.2.21 -a monitor:@site:call@ -u /x/@site:call-path@"]
`)
