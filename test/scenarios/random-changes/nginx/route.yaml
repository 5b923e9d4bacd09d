gateway:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lb2]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.31 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

rule-from:
  topology: nginx
  seed: 2
  changes:
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to "advert_int 2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    advert_int 2|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.10 priority 100 blackhole
      repair: |-
        ip rule delete from 192.0.2.10 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, blackhole]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

no-route-192-0:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      kind: keepalived
      setting: vrrp_script
      title: keepalived.conf:7 from "vrrp_script check_nginx" to "vrrp_script check_nginx2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '7s|.*|vrrp_script check_nginx2 {|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:7], [vrrp_script]]
    - on: [web2]
      isHarmful: true
      kind: route
      setting: no route 192.0.2.0/24
      cause: ip route delete 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.22
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.22 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lb2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:33 from "proxy_set_header X-Forwarded-Proto $scheme" to ""
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i 33d /etc/nginx/proxy_params
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        systemctl reload nginx
      namedBy: [[proxy_params:33], [proxy_set_header]]
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 25 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 25 -j DROP
      namedBy: [[INPUT, "25"], [INPUT, DROP]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

new-route:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
    - on: [lb2]
      kind: proxy
      setting: pid
      title: nginx.conf:3 from "pid /run/nginx.pid" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 3d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:3], [pid, nginx.conf]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb1" to "router_id lb12"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb12|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

no-route-default:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb2]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/3"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/3|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/3]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

new-route-2:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 192.0.2.32 dev lo
      repair: |-
        ip route delete 192.0.2.32 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.32]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

rule-from-2:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to "sendfile off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '18s|.*|	sendfile off;|' /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:18], [sendfile, off]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb2]
      isHarmful: true
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.10 priority 100 unreachable
      repair: |-
        ip rule delete from 192.0.2.10 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, unreachable]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-answer
    on: 192.0.2.10

new-route-3:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: disable_xfrm
      title: net.ipv4.conf.lo.disable_xfrm from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/disable_xfrm
      repair: echo 1 >/proc/sys/net/ipv4/conf/lo/disable_xfrm
      namedBy: [[disable_xfrm]]
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

new-route-4:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 203.0.113.0/24 dev lo
      repair: |-
        ip route delete 203.0.113.0/24 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 203.0.113.0/24]]
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
    - on: [lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 96345 to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [nginx, limit, "16"], [nginx, files, "16"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10

no-route-192-0-2:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: server_name
      title: shop.conf:23 from "server_name shop.example.com blog.example.com" to "server_name shop.example.com blog.example.com2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '23s|.*|    server_name shop.example.com blog.example.com2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:23], [server_name]]
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [web1]
      isHarmful: true
      kind: route
      setting: no route 192.0.2.0/24
      cause: ip route delete 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.21
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.21 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named
