application:
  topology: dr
  seed: 7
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

application-2:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [web2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:31 from "proxy_set_header X-Real-IP $remote_addr" to "proxy_set_header X-Real-IP2 $remote_addr"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '31s|.*|proxy_set_header X-Real-IP2 $remote_addr;|' /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      namedBy: [[proxy_params:31], [proxy_set_header]]
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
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

application-3:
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
    - on: [web2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:31 from "proxy_set_header X-Real-IP $remote_addr" to "proxy_set_header X-Real-IP2 $remote_addr"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '31s|.*|proxy_set_header X-Real-IP2 $remote_addr;|' /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      namedBy: [[proxy_params:31], [proxy_set_header]]
    - on: [lvs2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -s 192.0.2.10 -j DROP
      repair: iptables -w -t raw -D PREROUTING -s 192.0.2.10 -j DROP
      namedBy: [[PREROUTING, 192.0.2.10], [PREROUTING, DROP]]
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
  topology: dr
  seed: 8
  hasManagement: true
  changes: []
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

application-5:
  topology: dr
  seed: 8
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
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.eth0.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      namedBy: [[app_solicit]]
    - on: [web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p tcp --dport 80 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p tcp --dport 80 -j ACCEPT
      namedBy: [[FORWARD, "80"], [FORWARD, ACCEPT]]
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

application-6:
  topology: dr
  seed: 8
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
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.3 -j REJECT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.3 -j REJECT
      namedBy: [[INPUT, 192.0.2.3], [INPUT, REJECT]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
  areOlder: true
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

application-7:
  topology: dr
  seed: 9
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

application-8:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      kind: proxy
      setting: location
      title: shop.conf:10 from "location = /health" to "location = /health2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '10s|.*|    location = /health2 {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:10], [location, /health2]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web2]
      kind: sysctl
      setting: tcp_tso_rtt_log
      title: net.ipv4.tcp_tso_rtt_log from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      repair: echo 9 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      namedBy: [[tcp_tso_rtt_log]]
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
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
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

application-10:
  topology: dr
  seed: 10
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

application-11:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
    - on: [web2]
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
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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

application-12:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: gzip
      title: nginx.conf:46 from "gzip on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 46d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:46], [gzip, nginx.conf]]
    - on: [lvs1]
      kind: sysctl
      setting: tcp_abort_on_overflow
      title: net.ipv4.tcp_abort_on_overflow from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/tcp_abort_on_overflow
      repair: echo 0 >/proc/sys/net/ipv4/tcp_abort_on_overflow
      namedBy: [[tcp_abort_on_overflow]]
    - on: [lvs1, lvs2]
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  areOlder: true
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
