interface:
  topology: nat
  seed: 1
  changes:
    - on: [web1]
      kind: sysctl
      setting: arp_notify
      title: net.ipv4.conf.eth0.arp_notify from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth0/arp_notify
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_notify
      namedBy: [[arp_notify]]
    - on: [web1]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 27d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:27], [default_type]]
    - on: [web1, web2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 10000
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:14 from "interface eth0" to "interface lo"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '14s|.*|    interface lo|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:14], [interface, lo]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-name
    on: lvs1

protocol:
  topology: nat
  seed: 2
  changes:
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:38 from "protocol TCP" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 38d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:38], [protocol, keepalived.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-protocol
    on: lvs1
  knownMiss: the cause is unknown

virtual-server:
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
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:34 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.10 800"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|virtual_server 192.0.2.10 800 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [virtual_server]]
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
    - on: [lvs1, lvs2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 1400
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: refused
    on: 192.0.2.10

address:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:19 from "192.0.2.10" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 19d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:19], [192.0.2.10, keepalived.conf]]
    - on: [lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs2]
      kind: sysctl
      setting: somaxconn
      title: net.core.somaxconn from 4096 to 4097
      cause: echo 4097 >/proc/sys/net/core/somaxconn
      repair: echo 4096 >/proc/sys/net/core/somaxconn
      namedBy: [[net.core.somaxconn]]
    - on: [lvs1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-vips
    on: lvs1

vrrp-instance:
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
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:12 from "vrrp_instance OUTER" to "vrrp_instance INNER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '12s|.*|vrrp_instance INNER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:12], [vrrp_instance]]
    - on: [web1, web2]
      kind: proxy
      setting: tcp_nopush
      title: nginx.conf:19 from "tcp_nopush on" to "tcp_nopush off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '19s|.*|	tcp_nopush off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:19], [tcp_nopush]]
  clients: fail
  expect:
    state: CRITICAL
    rule: sync-member-unknown
    on: lvs1

protocol-2:
  topology: nat
  seed: 3
  changes:
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:38 from "protocol TCP" to "protocol UDP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '38s|.*|    protocol UDP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:38], [protocol, UDP]]
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
  clients: fail
  expect:
    state: CRITICAL
    rule: refused
    on: 192.0.2.10

vrrp-instance-2:
  topology: nat
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 7973 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7973: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "8"], [keepalived, files, "8"]]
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
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:12 from "vrrp_instance OUTER" to "vrrp_instance INNER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '12s|.*|vrrp_instance INNER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:12], [vrrp_instance]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: sync-member-unknown
    on: lvs2

interface-2:
  topology: nat
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:14 from "interface eth0" to "interface lo"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '14s|.*|    interface lo|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:14], [interface, lo]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
    - on: [web1]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 18d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:18], [sendfile, nginx.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-name
    on: lvs1

virtual-server-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:34 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.10 1"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|virtual_server 192.0.2.10 1 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [virtual_server]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1, web2]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-virtual-server
    on: lvs1

protocol-3:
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
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:38 from "protocol TCP" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 38d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:38], [protocol, keepalived.conf]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-protocol
    on: lvs2
  knownMiss: the cause is unknown; not named

virtual-server-3:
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:34 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.150 80"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|virtual_server 192.0.2.150 80 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [virtual_server]]
    - on: [web1, web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -p udp --dport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -p udp --dport 80 -j MARK --set-mark 7
      namedBy: [[OUTPUT, "80"], [OUTPUT, MARK]]
    - on: [web1, web2]
      kind: sysctl
      setting: udp_rmem_min
      title: net.ipv4.udp_rmem_min from 4096 to 410
      cause: echo 410 >/proc/sys/net/ipv4/udp_rmem_min
      repair: echo 4096 >/proc/sys/net/ipv4/udp_rmem_min
      namedBy: [[udp_rmem_min]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-in-no-instance
    on: lvs1

address-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:19 from "192.0.2.10" to "192.0.2.150"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|        192.0.2.150|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:19], [192.0.2.150]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-vips
    on: lvs1

interface-3:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:25 from "interface eth1" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 25d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:25], [interface, keepalived.conf]]
    - on: [web1, web2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -d 198.51.100.1 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 198.51.100.1], [PREROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

vrrp-instance-3:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:02:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:23 from "vrrp_instance INNER" to "vrrp_instance OUTER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '23s|.*|vrrp_instance OUTER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:23], [vrrp_instance]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-block-refused
    on: lvs2

vrrp-instance-4:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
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
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:23 from "vrrp_instance INNER" to "vrrp_instance OUTER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '23s|.*|vrrp_instance OUTER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:23], [vrrp_instance]]
    - on: [lvs2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -d 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D FORWARD -d 192.0.2.141 -j DROP
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, DROP]]
    - on: [web2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.150 dev lo
      repair: |-
        ip route delete 192.0.2.150 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.150]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-block-refused
    on: lvs1

address-3:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:19 from "192.0.2.10" to "192.0.2.150"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|        192.0.2.150|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:19], [192.0.2.150]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-in-no-instance
    on: lvs1

virtual-server-4:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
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
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:34 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.10 81"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|virtual_server 192.0.2.10 81 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [virtual_server]]
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-virtual-server
    on: lvs1

vrrp-instance-5:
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
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:12 from "vrrp_instance OUTER" to "vrrp_instance INNER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '12s|.*|vrrp_instance INNER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:12], [vrrp_instance]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: sync-member-unknown
    on: lvs2

address-4:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:30 from "198.51.100.1" to "198.51.100.141"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '30s|.*|        198.51.100.141|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:30], [198.51.100.141]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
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
    - on: [web2]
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
    rule: no-route-back
    on: web1

virtual-server-5:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
    - on: [lvs1]
      kind: sysctl
      setting: tcp_reordering
      title: net.ipv4.tcp_reordering from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/tcp_reordering
      repair: echo 3 >/proc/sys/net/ipv4/tcp_reordering
      namedBy: [[tcp_reordering]]
    - on: [web1]
      kind: proxy
      setting: pid
      title: nginx.conf:3 from "pid /run/nginx.pid" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 3d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:3], [pid, nginx.conf]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:34 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.10 1"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '34s|.*|virtual_server 192.0.2.10 1 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:34], [virtual_server]]
  clients: fail
  expect:
    state: CRITICAL
    rule: refused
    on: 192.0.2.10

vrrp-instance-6:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: conntrack
      title: net.ipv4.vs.conntrack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/conntrack
      repair: echo 0 >/proc/sys/net/ipv4/vs/conntrack
      namedBy: [[net.ipv4.vs.conntrack]]
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:23 from "vrrp_instance INNER" to "vrrp_instance OUTER"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '23s|.*|vrrp_instance OUTER {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:23], [vrrp_instance]]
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
    rule: vrrp-block-refused
    on: lvs1

interface-4:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:25 from "interface eth1" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 25d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:25], [interface, keepalived.conf]]
    - on: [lvs1]
      kind: sysctl
      setting: log_martians
      title: net.ipv4.conf.lo.log_martians from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/log_martians
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/log_martians
      namedBy: [[log_martians]]
    - on: [lvs1]
      kind: route
      setting: initcwnd
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 initcwnd 20
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 30 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

address-5:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: route
      setting: initcwnd
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 initcwnd 20
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:30 from "198.51.100.1" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 30d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:30], [198.51.100.1, keepalived.conf]]
    - on: [web1, web2]
      kind: sysctl
      setting: conntrack
      title: net.ipv4.vs.conntrack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/conntrack
      repair: echo 0 >/proc/sys/net/ipv4/vs/conntrack
      namedBy: [[net.ipv4.vs.conntrack]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-vips
    on: lvs1

protocol-4:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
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
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:38 from "protocol TCP" to "protocol UDP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '38s|.*|    protocol UDP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:38], [protocol, UDP]]
    - on: [web2]
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 65
      cause: echo 65 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-virtual-server
    on: lvs1

address-6:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: link
      setting: mtu
      cause: ip link set eth0 mtu 1280
      repair: |-
        ip link set eth0 mtu 1500 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MTU]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:19 from "192.0.2.10" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 19d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:19], [192.0.2.10, keepalived.conf]]
    - on: [web1]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-vips
    on: lvs1
