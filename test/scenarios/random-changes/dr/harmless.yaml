harmless:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1, lvs2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
    - on: [lvs2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:9 from "priority 100" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 9d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:9], [priority, keepalived.conf]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-2:
  topology: dr
  seed: 2
  changes:
    - on: [web2]
      kind: sysctl
      setting: base_reachable_time_ms
      title: net.ipv4.neigh.lo.base_reachable_time_ms from 30000 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      repair: echo 30000 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      namedBy: [[base_reachable_time_ms]]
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
    - on: [web1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j ACCEPT
      namedBy: [[FORWARD, "443"], [FORWARD, ACCEPT]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-3:
  topology: dr
  seed: 2
  changes:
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
  clients: are served
  expect:
    state: [OK, WARNING]
    mails: none
  knownMiss: "mail: redundancy is WARNING (port-mismatch)"

harmless-4:
  topology: dr
  seed: 3
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 120 30
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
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
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -p tcp --sport 443 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -p tcp --sport 443 -j NOTRACK
      namedBy: [[PREROUTING, "443"], [PREROUTING, NOTRACK]]
  clients: are served
  expect:
    state: [OK, WARNING, CRITICAL]
    mails: none
  knownMiss: "mail: redundancy is WARNING (dropped-checker)"

harmless-5:
  topology: dr
  seed: 3
  changes:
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
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 blackhole
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, blackhole]]
    - on: [lvs2]
      kind: sysctl
      setting: tcp_syn_retries
      title: net.ipv4.tcp_syn_retries from 6 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_syn_retries
      repair: echo 6 >/proc/sys/net/ipv4/tcp_syn_retries
      namedBy: [[tcp_syn_retries]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-6:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 40d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-7:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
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
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
  clients: are served
  expect:
    state: [OK, WARNING]
    mails: none
  knownMiss: "mail: redundancy is WARNING (invalid-setting)"

harmless-8:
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
    - on: [web1, web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 205"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 205;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [web1, web2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7991 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7991: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-9:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: ignore_routes_with_linkdown
      title: net.ipv4.conf.all.ignore_routes_with_linkdown from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      namedBy: [[ignore_routes_with_linkdown]]
    - on: [lvs1]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '46s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs2]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "8"], [keepalived, files, "8"]]
  clients: are served
  expect:
    state: [OK, WARNING, CRITICAL]
    mails: none
  knownMiss: "mail: redundancy is WARNING (log-errors)"
