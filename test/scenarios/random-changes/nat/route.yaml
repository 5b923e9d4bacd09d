rule-from:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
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
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.10 priority 100 blackhole
      repair: |-
        ip rule delete from 192.0.2.10 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, blackhole]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

dead-route:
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
    - on: [lvs2]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add blackhole 198.51.100.22
      repair: |-
        ip route delete blackhole 198.51.100.22 || :
        ip -force -batch /run/routes
      namedBy: [[route, 198.51.100.22]]
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-unroutable
    on: lvs2

no-route-default:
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
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
    - on: [web2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 198.51.100.1 dev eth0
      repair: |-
        ip route replace default via 198.51.100.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    rule: gateway
    on: web2

new-route:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 203.0.113.0/24 dev lo
      repair: |-
        ip route delete 203.0.113.0/24 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 203.0.113.0/24]]
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
    - on: [web1, web2]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1, web2]
      kind: proxy
      setting: ssl_prefer_server_ciphers
      title: nginx.conf:34 from "ssl_prefer_server_ciphers on" to "ssl_prefer_server_ciphers off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '34s|.*|	ssl_prefer_server_ciphers off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:34], [ssl_prefer_server_ciphers]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1

no-route-default-2:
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
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
  clients: fail
  expect:
    state: CRITICAL
    rule: nat-answers-lost
    on: lvs1

no-route-default-3:
  topology: nat
  seed: 6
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
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_recv
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_recv from 60 to 6
      cause: echo 6 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_recv
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_recv
      namedBy: [[nf_conntrack_tcp_timeout_syn_recv]]
    - on: [web1, web2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 198.51.100.1 dev eth0
      repair: |-
        ip route replace default via 198.51.100.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1

dead-route-2:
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
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add prohibit 198.51.100.21
      repair: |-
        ip route delete prohibit 198.51.100.21 || :
        ip -force -batch /run/routes
      namedBy: [[route, 198.51.100.21]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-unroutable
    on: lvs1

no-route-default-4:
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
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
    - on: [lvs1]
      isHarmful: true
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
    rule: nat-answers-lost
    on: lvs1

rule-from-2:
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
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.10 priority 100 unreachable
      repair: |-
        ip rule delete from 192.0.2.10 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, unreachable]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth1.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth1/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1
  knownMiss: not named

no-route-default-5:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [web1]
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
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 198.51.100.1 dev eth0
      repair: |-
        ip route replace default via 198.51.100.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web2]
      kind: sysctl
      setting: unres_qlen_bytes
      title: net.ipv4.neigh.lo.unres_qlen_bytes from 212992 to 212993
      cause: echo 212993 >/proc/sys/net/ipv4/neigh/lo/unres_qlen_bytes
      repair: echo 212992 >/proc/sys/net/ipv4/neigh/lo/unres_qlen_bytes
      namedBy: [[unres_qlen_bytes]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1

no-route-default-6:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: sysctl
      setting: forwarding
      title: net.ipv4.conf.lo.forwarding from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/forwarding
      repair: echo 1 >/proc/sys/net/ipv4/conf/lo/forwarding
      namedBy: [[net.ipv4.conf.lo.forwarding]]
    - on: [lvs2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [web1]
      kind: proxy
      setting: location
      title: shop.conf:14 from "location /static/" to "location /static2/"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '14s|.*|    location /static2/ {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:14], [location, /static2/]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: nat-answers-lost
    on: lvs2

dead-route-3:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add unreachable 203.0.113.0/24
      repair: |-
        ip route delete unreachable 203.0.113.0/24 || :
        ip -force -batch /run/routes
      namedBy: [[route, 203.0.113.0/24]]
    - on: [web1]
      kind: proxy
      setting: location
      title: shop.conf:14 from "location /static/" to "location /static2/"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '14s|.*|    location /static2/ {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:14], [location, /static2/]]
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_max_retrans
      title: net.netfilter.nf_conntrack_tcp_timeout_max_retrans from 300 to 3000
      cause: echo 3000 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      repair: echo 300 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      namedBy: [[nf_conntrack_tcp_timeout_max_retrans]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: OUTPUT TTL
      cause: iptables -w -t mangle -I OUTPUT -s 192.0.2.3 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D OUTPUT -s 192.0.2.3 -j TTL --ttl-set 1
      namedBy: [[OUTPUT, 192.0.2.3], [OUTPUT, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: nat-answers-lost
    on: lvs1

no-route-default-7:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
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
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
    - on: [web1, web2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 198.51.100.1 dev eth0
      repair: |-
        ip route replace default via 198.51.100.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: gateway
    on: web1
