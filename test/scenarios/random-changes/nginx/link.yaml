arp:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.lo.anycast_delay from 100 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      namedBy: [[anycast_delay]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

qdisc:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: xfrm4_gc_thresh
      title: net.ipv4.xfrm4_gc_thresh from 32768 to 3277
      cause: echo 3277 >/proc/sys/net/ipv4/xfrm4_gc_thresh
      repair: echo 32768 >/proc/sys/net/ipv4/xfrm4_gc_thresh
      namedBy: [[xfrm4_gc_thresh]]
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
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-answer
    on: 192.0.2.10

state:
  topology: nginx
  seed: 3
  changes:
    - on: [lb2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:18 from "priority 100" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 18d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:18], [priority, keepalived.conf]]
    - on: [lb1, lb2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 600
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_ignore_invalid_rst
      title: net.netfilter.nf_conntrack_tcp_ignore_invalid_rst from 0 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      repair: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      namedBy: [[nf_conntrack_tcp_ignore_invalid_rst]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-2:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1, lb2]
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
    - on: [lb1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb1]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -s 192.0.2.1 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -s 192.0.2.1 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.1], [INPUT, MARK]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-3:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 25 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 25 -j DROP
      namedBy: [[INPUT, "25"], [INPUT, DROP]]
    - on: [lb2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 1000
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=1000: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "1000"], [keepalived, files, "1000"]]
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-2:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 25 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 25 -j DROP
      namedBy: [[INPUT, "25"], [INPUT, DROP]]
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [web1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-down
    on: lb1

arp-4:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-5:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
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
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -p tcp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -p tcp --dport 8081 -j DROP
      namedBy: [[PREROUTING, "8081"], [PREROUTING, DROP]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

qdisc-2:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
    - on: [lb2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, "8081"], [POSTROUTING, MARK]]
    - on: [lb1, lb2]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to "default_type application/octet-stream2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '27s|.*|	default_type application/octet-stream2;|' /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:27], [default_type]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

arp-6:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
    - on: [lb2]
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
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

qdisc-3:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
    - on: [lb1]
      kind: proxy
      setting: server_name
      title: shop.conf:23 from "server_name shop.example.com blog.example.com" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 23d /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:23], [server_name]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-answer
    on: 192.0.2.10

qdisc-4:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
    - on: [lb1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lb2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:32 from "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for" to "proxy_set_header Host $proxy_add_x_forwarded_for"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '32s|.*|proxy_set_header Host $proxy_add_x_forwarded_for;|' /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[proxy_params:32], [proxy_set_header]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-answer
    on: 192.0.2.10
