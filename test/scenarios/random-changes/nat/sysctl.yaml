arp-ignore:
  topology: nat
  seed: 1
  changes:
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:41 from "weight 1" to "weight 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '41s|.*|        weight 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:41], [weight, "8"]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [web2]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 16
      cause: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "16"], [nginx, files, "16"]]
    - on: [web1, web2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 10000
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

ip-forward:
  topology: nat
  seed: 1
  changes:
    - on: [web1]
      kind: address
      setting: prefix
      cause: ip address add 198.51.100.21/32 dev eth0; ip address delete 198.51.100.21/24 dev eth0
      repair: |-
        ip address delete 198.51.100.21/32 dev eth0 || :; ip address add 198.51.100.21/24 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.21/32]]
    - on: [lvs2]
      isHarmful: true
      kind: sysctl
      setting: ip_forward
      title: net.ipv4.ip_forward from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/ip_forward
      repair: echo 1 >/proc/sys/net/ipv4/ip_forward
      namedBy: [[ip_forward]]
    - on: [web1, web2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 10000
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:41 from "weight 1" to "weight 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '41s|.*|        weight 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:41], [weight, "8"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs2

ip-local-port-range:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: program
      setting: MEMLOCK of keepalived
      title: limit MEMLOCK of keepalived from 8388608 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1]
      kind: proxy
      setting: ssl_protocols
      title: nginx.conf:33 from "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3" to "ssl_protocols TLSv1 TLSv1.1 TLSv1.1 TLSv1.3"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '33s|.*|	ssl_protocols TLSv1 TLSv1.1 TLSv1.1 TLSv1.3;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:33], [ssl_protocols]]
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

mcast-solicit:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
    - on: [lvs1, lvs2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lvs1]
      kind: keepalived
      setting: state
      title: keepalived.conf:13 from "state MASTER" to "state BACKUP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '13s|.*|    state BACKUP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:13], [state, BACKUP]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

forwarding:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: sysctl
      setting: forwarding
      title: net.ipv4.conf.all.forwarding from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/all/forwarding
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/forwarding
      namedBy: [[net.ipv4.conf.all.forwarding], [ip_forward]]
    - on: [lvs1, lvs2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 1400
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 30 120 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs2
  knownMiss: blames qdisc

mcast-solicit-2:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: program
      setting: MEMLOCK of keepalived
      title: limit MEMLOCK of keepalived from 8388608 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [web1]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 1"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 1;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [lvs1, lvs2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 1400
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth1.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: connections-failed
    on: 192.0.2.10

ip-default-ttl:
  topology: nat
  seed: 2
  changes:
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set eth0 promisc on
      repair: |-
        ip link set eth0 promisc off || :
        ip -force -batch /run/routes
      namedBy: [[eth0, promisc]]
    - on: [lvs1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
    - on: [lvs2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lvs2" to "router_id lvs22"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lvs22|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:2], [router_id]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

ip-forward-2:
  topology: nat
  seed: 3
  changes:
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: ip_forward
      title: net.ipv4.ip_forward from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/ip_forward
      repair: echo 1 >/proc/sys/net/ipv4/ip_forward
      namedBy: [[ip_forward]]
    - on: [web1, web2]
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.141:8080"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.141:8080;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1

arp-ignore-2:
  topology: nat
  seed: 3
  changes:
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth1.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth1/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth1/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-without-arp
    on: lvs1

ip-forward-3:
  topology: nat
  seed: 4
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
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
    - on: [lvs1]
      isHarmful: true
      kind: sysctl
      setting: ip_forward
      title: net.ipv4.ip_forward from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/ip_forward
      repair: echo 1 >/proc/sys/net/ipv4/ip_forward
      namedBy: [[ip_forward]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1

ip-local-port-range-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1, web2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: INNER
      title: keepalived.conf:8 from "INNER" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 8d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [INNER, keepalived.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

forwarding-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: listen
      title: shop.conf:3 from "listen 443 ssl default_server" to "listen 444 ssl default_server"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '3s|.*|    listen 444 ssl default_server;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:3], [listen, "444"]]
    - on: [lvs2]
      isHarmful: true
      kind: sysctl
      setting: forwarding
      title: net.ipv4.conf.all.forwarding from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/all/forwarding
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/forwarding
      namedBy: [[net.ipv4.conf.all.forwarding], [ip_forward]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: vrrp_sync_group
      title: keepalived.conf:5 from "vrrp_sync_group BOTH" to "vrrp_sync_group BOTH2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '5s|.*|vrrp_sync_group BOTH2 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:5], [vrrp_sync_group]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs2

ip-forward-4:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 198.51.100.1], [PREROUTING, TTL]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:48 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [weight, "2"]]
    - on: [lvs2]
      isHarmful: true
      kind: sysctl
      setting: ip_forward
      title: net.ipv4.ip_forward from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/ip_forward
      repair: echo 1 >/proc/sys/net/ipv4/ip_forward
      namedBy: [[ip_forward]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs2

tcp-notsent-lowat:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [web1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:02:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [web1, web2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 198.51.100.1], [PREROUTING, TTL]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:48 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [weight, "2"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: connections-failed
    on: 192.0.2.10
  knownMiss: not named

forwarding-3:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: forwarding
      title: net.ipv4.conf.all.forwarding from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/all/forwarding
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/forwarding
      namedBy: [[net.ipv4.conf.all.forwarding], [ip_forward]]
    - on: [web1, web2]
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.141:8080"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.141:8080;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -m -x 1
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[threshold], [uthreshold]]
    - on: [lvs1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1

mcast-solicit-3:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.150 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.150 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.150], [OUTPUT, REJECT]]
    - on: [web1, web2]
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.141:8080"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.141:8080;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [web2]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -m -x 5000
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[threshold], [uthreshold]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1

forwarding-4:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: ipvs
      setting: weight
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 2
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[weight, "2"]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:35 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '35s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:35], [delay_loop]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: forwarding
      title: net.ipv4.conf.all.forwarding from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/all/forwarding
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/forwarding
      namedBy: [[net.ipv4.conf.all.forwarding], [ip_forward]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1
