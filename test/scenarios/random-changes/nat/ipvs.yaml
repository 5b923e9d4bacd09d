new-server:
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
    - on: [lvs2]
      kind: route
      setting: dead route
      cause: ip route add blackhole 192.0.2.150
      repair: |-
        ip route delete blackhole 192.0.2.150 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.150]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:81 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.22:81]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-stray
    on: lvs1

method-tun:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -i
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[TUN]]
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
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
    - on: [lvs2]
      kind: program
      setting: MEMLOCK of keepalived
      title: limit MEMLOCK of keepalived from 8388608 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [keepalived, limit, "8"], [keepalived, files, "8"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2
  knownMiss: blames qdisc

new-server-2:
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
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:81 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.22:81]]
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
    rule: real-server-stray
    on: lvs1

method-dr:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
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
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method DR
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -g
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[DR]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

service:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
    - on: [lvs1, lvs2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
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
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
  clients: fail
  expect:
    state: CRITICAL
    rule: table-empty
    on: lvs1

service-2:
  topology: nat
  seed: 3
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: table-empty
    on: lvs1

method-tun-2:
  topology: nat
  seed: 3
  changes:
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
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -i
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[TUN]]
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

new-server-3:
  topology: nat
  seed: 3
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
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
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:1 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.22:1]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-stray
    on: lvs1

service-3:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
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
    rule: table-empty
    on: lvs1

method-dr-2:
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
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method DR
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -g
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[DR]]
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
    rule: forward-differs
    on: lvs1

new-server-4:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:1 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.22:1]]
    - on: [web2]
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
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -p tcp --dport 8080 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -p tcp --dport 8080 -j NOTRACK
      namedBy: [[PREROUTING, "8080"], [PREROUTING, NOTRACK]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-stray
    on: lvs2

method-tun-3:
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
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -i
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[TUN]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

method-dr-3:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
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
    - on: [web1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method DR
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -g
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[DR]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

service-4:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -d 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D FORWARD -d 192.0.2.141 -j DROP
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, DROP]]
    - on: [lvs1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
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
    rule: table-empty
    on: lvs1

method-dr-4:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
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
    - on: [web1]
      kind: sysctl
      setting: tcp_early_retrans
      title: net.ipv4.tcp_early_retrans from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_early_retrans
      repair: echo 3 >/proc/sys/net/ipv4/tcp_early_retrans
      namedBy: [[tcp_early_retrans]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method DR
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -g
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[DR]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

new-server-5:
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
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth1.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      namedBy: [[mcast_solicit]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.21:1 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.21:1]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-stray
    on: lvs1

new-server-6:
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
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:50 from "connect_timeout 2" to "connect_timeout 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '50s|.*|            connect_timeout 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:50], [connect_timeout]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.162:80 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.162:80]]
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
    rule: real-server-stray
    on: lvs1

service-5:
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
      kind: route
      setting: initcwnd
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 initcwnd 20
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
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
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: table-empty
    on: lvs2
  knownMiss: not named

method-tun-4:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: sysctl
      setting: log_martians
      title: net.ipv4.conf.lo.log_martians from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/log_martians
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/log_martians
      namedBy: [[log_martians]]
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
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -i
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[TUN]]
    - on: [lvs2]
      kind: route
      setting: rule from
      cause: ip rule add from 198.51.100.1 priority 100 blackhole
      repair: |-
        ip rule delete from 198.51.100.1 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 198.51.100.1], [rule, blackhole]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

method-dr-5:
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
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method DR
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -g
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[DR]]
    - on: [web2]
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 65
      cause: echo 65 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

method-tun-5:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_max_retrans
      title: net.netfilter.nf_conntrack_tcp_timeout_max_retrans from 300 to 3000
      cause: echo 3000 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      repair: echo 300 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      namedBy: [[nf_conntrack_tcp_timeout_max_retrans]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -i
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[TUN]]
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 198.51.100.3 priority 100 prohibit
      repair: |-
        ip rule delete from 198.51.100.3 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 198.51.100.3], [rule, prohibit]]
    - on: [lvs1]
      kind: link
      setting: mtu
      cause: ip link set eth0 mtu 1280
      repair: |-
        ip link set eth0 mtu 1500 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MTU]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

new-server-7:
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
    - on: [lvs1, lvs2]
      kind: filter
      setting: OUTPUT TTL
      cause: iptables -w -t mangle -I OUTPUT -s 192.0.2.3 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D OUTPUT -s 192.0.2.3 -j TTL --ttl-set 1
      namedBy: [[OUTPUT, 192.0.2.3], [OUTPUT, TTL]]
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.21:8 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.21:8]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-stray
    on: lvs1
