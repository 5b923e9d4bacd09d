neighbour-192-0-2:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 blackhole
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, blackhole]]
    - on: [web1, web2]
      kind: proxy
      setting: worker_connections
      title: nginx.conf:8 from "worker_connections 768" to "worker_connections 769"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '8s|.*|	worker_connections 769;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:8], [worker_connections]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 46d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
    - on: [web1, web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1

neighbour-192-0-2-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[INPUT, 192.0.2.22], [INPUT, TTL]]
    - on: [web1, web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1

neighbour-192-0-2-3:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 0"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 0;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [lvs2]
      kind: ipvs
      setting: persistence
      cause: ipvsadm -E -t 192.0.2.10:443 -s wrr -p 1
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:443 -s wrr
        -A -t 192.0.2.10:80 -s wrr
        -a -t 192.0.2.10:443 -r 192.0.2.21:443 -g -w 1
        -a -t 192.0.2.10:443 -r 192.0.2.22:443 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.21:80 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w 1
        END
      namedBy: [[192.0.2.10:443, persistence], [persistence_timeout]]
    - on: [web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 46d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web2

neighbour-192-0-2-4:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [web1]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to "sendfile off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '18s|.*|	sendfile off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:18], [sendfile, off]]
    - on: [web1]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.3 -j REJECT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.3 -j REJECT
      namedBy: [[INPUT, 192.0.2.3], [INPUT, REJECT]]
    - on: [lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web2

neighbour-192-0-2-5:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to "default_type application/octet-stream2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '27s|.*|	default_type application/octet-stream2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:27], [default_type]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1

neighbour-192-0-2-6:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lvs1, lvs2]
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [web1, web2]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 192.0.2.10 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 192.0.2.10 -j REJECT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1
