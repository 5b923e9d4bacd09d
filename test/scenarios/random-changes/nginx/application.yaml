application:
  topology: nginx
  seed: 7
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
    rule: status
    on: 192.0.2.10

application-2:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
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

application-3:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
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

application-4:
  topology: nginx
  seed: 8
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
    on: lb1

application-5:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [web2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [lb1, lb2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 0"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 0;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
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

application-6:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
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
    on: lb1

application-7:
  topology: nginx
  seed: 9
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

application-8:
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
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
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

application-9:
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
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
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

application-11:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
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
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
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
    on: lb1

application-12:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
    - on: [lb1]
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
    on: lb1
