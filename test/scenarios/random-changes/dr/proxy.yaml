proxy-pass:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.22 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.22 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.22], [INPUT, MARK]]
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.1:1"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.1:1;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

root:
  topology: dr
  seed: 2
  changes:
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 15d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, shop.conf]]
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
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
  clients: fail
  expect:
    state: WARNING
  knownMiss: it calls the clients served; not named; only another change is reported

client-max-body-size:
  topology: dr
  seed: 2
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 21"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 21;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [lvs1]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 12
      cause: echo 12 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j ACCEPT
      namedBy: [[FORWARD, "443"], [FORWARD, ACCEPT]]
  clients: fail
  expect:
    state: WARNING
    rule: requests-failing
    on: 192.0.2.10

proxy-pass-2:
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
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.1:808"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.1:808;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [web2]
      kind: sysctl
      setting: base_reachable_time_ms
      title: net.ipv4.neigh.lo.base_reachable_time_ms from 30000 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      repair: echo 30000 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      namedBy: [[base_reachable_time_ms]]
    - on: [web1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

location:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_time_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_time_wait from 120 to 1200
      cause: echo 1200 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      namedBy: [[nf_conntrack_tcp_timeout_time_wait]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:18 from "location /" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '18s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:18], [location, =]]
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/28 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/28 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/28]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

listen:
  topology: dr
  seed: 3
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 120 30
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:3 from "listen 443 ssl default_server" to "listen 1 ssl default_server"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '3s|.*|    listen 1 ssl default_server;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:3], [listen, "1"]]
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
    rule: service-down
    on: web1

client-max-body-size-2:
  topology: dr
  seed: 3
  changes:
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:59 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '59s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:59], [weight, "2"]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING MASQUERADE
      cause: iptables -w -t nat -I POSTROUTING -p tcp --sport 443 -j MASQUERADE
      repair: iptables -w -t nat -D POSTROUTING -p tcp --sport 443 -j MASQUERADE
      namedBy: [[POSTROUTING, "443"], [POSTROUTING, MASQUERADE]]
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
  clients: fail
  expect:
    state: WARNING
    rule: pair-setting
    on: lvs1
  knownMiss: it calls the clients served; not named; only another change is reported

client-max-body-size-3:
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
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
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
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 21"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 21;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

client-max-body-size-4:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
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
    - on: [web1, web2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 21"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 21;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

proxy-pass-3:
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
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.1:8081"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.1:8081;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [lvs1]
      kind: ipvs
      setting: scheduler
      cause: ipvsadm -E -t 192.0.2.10:80 -s wlc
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
      namedBy: [[192.0.2.10:80, wlc]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, 192.0.2.3], [POSTROUTING, MARK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

location-2:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:18 from "location /" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '18s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:18], [location, =]]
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
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

client-max-body-size-5:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [lvs1]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1]
      kind: sysctl
      setting: tcp_l3mdev_accept
      title: net.ipv4.tcp_l3mdev_accept from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_l3mdev_accept
      repair: echo 0 >/proc/sys/net/ipv4/tcp_l3mdev_accept
      namedBy: [[tcp_l3mdev_accept]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

proxy-pass-4:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p tcp --dport 80 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p tcp --dport 80 -j ACCEPT
      namedBy: [[FORWARD, "80"], [FORWARD, ACCEPT]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web1, web2]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.all.drop_gratuitous_arp from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
    - on: [web1]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 19d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

root-2:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to "root /var/www/shop2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '15s|.*|        root /var/www/shop2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, /var/www/shop2]]
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

listen-2:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.22:80 -g -x 1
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
      namedBy: [[threshold], [uthreshold]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:2 from "listen 80 default_server" to "listen 800 default_server"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '2s|.*|    listen 800 default_server;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:2], [listen, "800"]]
    - on: [lvs1]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: service-down
    on: web1

location-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:18 from "location /" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '18s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:18], [location, =]]
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1, web2]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 192.0.2.10 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 192.0.2.10 -j REJECT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, REJECT]]
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

root-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to "root /var/www/shop2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '15s|.*|        root /var/www/shop2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, /var/www/shop2]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -s 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -s 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

listen-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -s 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -s 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
    - on: [lvs1, lvs2]
      kind: route
      setting: dead route
      cause: ip route add prohibit 192.0.2.141
      repair: |-
        ip route delete prohibit 192.0.2.141 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.141]]
    - on: [web1, web2]
      isHarmful: true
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
  clients: fail
  expect:
    state: CRITICAL
    rule: service-down
    on: web1
