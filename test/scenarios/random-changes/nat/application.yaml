application:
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
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-2:
  topology: nat
  seed: 7
  hasManagement: true
  changes: []
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-3:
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
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-4:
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
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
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
  areOlder: true
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-5:
  topology: nat
  seed: 8
  hasManagement: true
  changes: []
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-6:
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
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-7:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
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
  areOlder: true
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-8:
  topology: nat
  seed: 9
  hasManagement: true
  changes: []
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-9:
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
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-10:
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
  areOlder: true
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-11:
  topology: nat
  seed: 10
  hasManagement: true
  changes: []
  fault:
    on: [web1, web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","crashes":true}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

application-12:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [web2]
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 65
      cause: echo 65 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [lvs1]
      kind: link
      setting: mtu
      cause: ip link set eth0 mtu 1280
      repair: |-
        ip link set eth0 mtu 1500 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MTU]]
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

application-13:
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
  areOlder: true
  fault:
    on: [web2]
    cause: |-
      cat >/run/application.json.new <<'END'
      [{"when":"","status":500}]
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
    repair: |-
      cat >/run/application.json.new <<'END'
      []
      END
      mv /run/application.json.new /run/application.json
      kill -HUP $(cat /run/application.pid)
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1
