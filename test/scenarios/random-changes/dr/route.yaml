dead-route:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add prohibit 192.0.2.21
      repair: |-
        ip route delete prohibit 192.0.2.21 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.22 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.22 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.22], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-unroutable
    on: lvs1

rule-to:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.22 priority 100 blackhole
      repair: |-
        ip rule delete to 192.0.2.22 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.22], [rule, blackhole]]
    - on: [lvs1]
      kind: address
      setting: no address on eth0
      cause: ip address delete 192.0.2.10/32 dev eth0
      repair: |-
        ip address add 192.0.2.10/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.10/32], [address 192.0.2.10], [192.0.2.10, missing], [192.0.2.10, lacks]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:34 from "weight 1" to "weight 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|        weight 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [weight, "8"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-unroutable
    on: lvs1

no-route-default:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 12
      cause: echo 12 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:45 from "virtual_server 192.0.2.10 443" to "virtual_server 192.0.2.10"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '45s|.*|virtual_server 192.0.2.10 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:45], [virtual_server]]
    - on: [web2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web2]
      kind: proxy
      setting: location
      title: shop.conf:10 from "location = /health" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '10s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:10], [location, /health, shop.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web2

gateway:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:45 from "virtual_server 192.0.2.10 443" to "virtual_server 192.0.2.10"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '45s|.*|virtual_server 192.0.2.10 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:45], [virtual_server]]
    - on: [web2]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.10 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [web2]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1

no-route-192-0:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 7958 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7958: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 121
      cause: echo 121 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: no route 192.0.2.0/24
      cause: ip route delete 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lvs2]
      kind: keepalived
      setting: path
      title: keepalived.conf:37 from "path /health" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 37d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:37], [path, keepalived.conf]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

gateway-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
    - on: [web1]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.141 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs1]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:40 from "connect_timeout 2" to "connect_timeout 0"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '40s|.*|            connect_timeout 0|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:40], [connect_timeout]]
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1

dead-route-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
    - on: [web1]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add prohibit 203.0.113.0/24
      repair: |-
        ip route delete prohibit 203.0.113.0/24 || :
        ip -force -batch /run/routes
      namedBy: [[route, 203.0.113.0/24]]
    - on: [lvs1]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:40 from "connect_timeout 2" to "connect_timeout 0"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '40s|.*|            connect_timeout 0|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:40], [connect_timeout]]
    - on: [lvs1]
      kind: sysctl
      setting: ip_dynaddr
      title: net.ipv4.ip_dynaddr from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_dynaddr
      repair: echo 0 >/proc/sys/net/ipv4/ip_dynaddr
      namedBy: [[ip_dynaddr]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: web1

new-route:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:5 from "vrrp_instance VI_1" to "vrrp_instance VI_12"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '5s|.*|vrrp_instance VI_12 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:5], [vrrp_instance]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs2]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
    - on: [lvs2]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "8"], [keepalived, files, "8"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: log-errors
    on: lvs2
  knownMiss: not named

gateway-3:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7991 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7991: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1]
      kind: proxy
      setting: worker_connections
      title: nginx.conf:8 from "worker_connections 768" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 8d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:8], [worker_connections]]
    - on: [web2]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.10 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, 192.0.2.3], [POSTROUTING, MARK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1
