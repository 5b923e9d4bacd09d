neighbour-192-0-2:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 30 120 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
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
    - on: [lvs1, lvs2]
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
    rule: clients-vanished
    on: 192.0.2.10
  knownMiss: not named

neighbour-198-51-100:
  topology: nat
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: lb_algo
      title: keepalived.conf:36 from "lb_algo rr" to "lb_algo sh"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '36s|.*|    lb_algo sh|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:36], [lb_algo]]
    - on: [web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 198.51.100.1
      cause: ip neighbour replace 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 198.51.100.1], [ARP entry, 198.51.100.1]]
    - on: [web1]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 8d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

neighbour-192-0-2-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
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
      setting: virtual_router_id
      title: keepalived.conf:15 from "virtual_router_id 51" to "virtual_router_id 52"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    virtual_router_id 52|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:15], [virtual_router_id]]
    - on: [web1, web2]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10

neighbour-198-51-100-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [web1, web2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 198.51.100.1
      cause: ip neighbour replace 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 198.51.100.1], [ARP entry, 198.51.100.1]]
    - on: [web1, web2]
      kind: sysctl
      setting: udp_rmem_min
      title: net.ipv4.udp_rmem_min from 4096 to 410
      cause: echo 410 >/proc/sys/net/ipv4/udp_rmem_min
      repair: echo 4096 >/proc/sys/net/ipv4/udp_rmem_min
      namedBy: [[udp_rmem_min]]
    - on: [web1, web2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 198.51.100.1], [PREROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1

neighbour-198-51-100-4:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [web2]
      kind: proxy
      setting: return
      title: shop.conf:11 from "return 200 "ok\n"" to "return 200"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '11s|.*|        return 200;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:11], [return, '"ok\n"', shop.conf]]
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 198.51.100.1
      cause: ip neighbour replace 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 198.51.100.1], [ARP entry, 198.51.100.1]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:35 from "delay_loop 2" to "delay_loop 1"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '35s|.*|    delay_loop 1|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:35], [delay_loop]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1

neighbour-192-0-2-3:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [web2]
      kind: proxy
      setting: return
      title: shop.conf:11 from "return 200 "ok\n"" to "return 200"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '11s|.*|        return 200;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:11], [return, '"ok\n"', shop.conf]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:35 from "delay_loop 2" to "delay_loop 1"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '35s|.*|    delay_loop 1|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:35], [delay_loop]]
    - on: [lvs1]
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
    rule: clients-unanswered
    on: lvs1
  knownMiss: not named

neighbour-192-0-2-4:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      kind: sysctl
      setting: proxy_arp_pvlan
      title: net.ipv4.conf.lo.proxy_arp_pvlan from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/proxy_arp_pvlan
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/proxy_arp_pvlan
      namedBy: [[proxy_arp_pvlan]]
    - on: [web2]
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
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -m -x 5000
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
    rule: clients-vanished
    on: 192.0.2.10

neighbour-198-51-100-5:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 198.51.100.1
      cause: ip neighbour replace 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 198.51.100.1], [ARP entry, 198.51.100.1]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:50 from "connect_timeout 2" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 50d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:50], [connect_timeout]]
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_max_retrans
      title: net.netfilter.nf_conntrack_tcp_timeout_max_retrans from 300 to 3000
      cause: echo 3000 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      repair: echo 300 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      namedBy: [[nf_conntrack_tcp_timeout_max_retrans]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1
