harmless:
  topology: nat
  seed: 1
  changes:
    - on: [web1, web2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 10000
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [web2]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 16
      cause: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "16"], [nginx, files, "16"]]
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
    - on: [lvs2]
      kind: route
      setting: dead route
      cause: ip route add blackhole 192.0.2.150
      repair: |-
        ip route delete blackhole 192.0.2.150 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.150]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-2:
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
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 1400
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    - on: [lvs2]
      kind: program
      setting: MEMLOCK of keepalived
      title: limit MEMLOCK of keepalived from 8388608 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [keepalived, limit, "8"], [keepalived, files, "8"]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-3:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1, lvs2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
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
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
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
  clients: are served
  expect:
    state: [OK, WARNING]
    mails: none
  knownMiss: "mail: redundancy is WARNING (slow-link)"

harmless-4:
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
  clients: are served
  expect:
    state: OK
    mails: none

harmless-5:
  topology: nat
  seed: 3
  changes:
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
    - on: [lvs2]
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 65
      cause: echo 65 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-6:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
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
    - on: [web1, web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to "access_log /var/log/nginx/access.log2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '40s|.*|	access_log /var/log/nginx/access.log2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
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
  clients: are served
  expect:
    state: [OK, WARNING]
    mails: none
  knownMiss: "mail: redundancy is WARNING (gateway-would-part)"

harmless-7:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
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
    - on: [web1, web2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-8:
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
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -p udp --dport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -p udp --dport 80 -j MARK --set-mark 7
      namedBy: [[OUTPUT, "80"], [OUTPUT, MARK]]
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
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
  clients: are served
  expect:
    state: OK
    mails: none

harmless-9:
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
    - on: [web1, web2]
      kind: sysctl
      setting: udp_rmem_min
      title: net.ipv4.udp_rmem_min from 4096 to 410
      cause: echo 410 >/proc/sys/net/ipv4/udp_rmem_min
      repair: echo 4096 >/proc/sys/net/ipv4/udp_rmem_min
      namedBy: [[udp_rmem_min]]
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
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
  clients: are served
  expect:
    state: OK
    mails: none
