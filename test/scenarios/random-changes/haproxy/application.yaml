application:
  topology: haproxy
  seed: 6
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

application-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1]
      kind: sysctl
      setting: udp_early_demux
      title: net.ipv4.udp_early_demux from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/udp_early_demux
      repair: echo 1 >/proc/sys/net/ipv4/udp_early_demux
      namedBy: [[udp_early_demux]]
    - on: [web2]
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.2 priority 100 unreachable
      repair: |-
        ip rule delete from 192.0.2.2 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.2], [rule, unreachable]]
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
    rule: server-outlier
    on: lb1

application-3:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: udp_early_demux
      title: net.ipv4.udp_early_demux from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/udp_early_demux
      repair: echo 1 >/proc/sys/net/ipv4/udp_early_demux
      namedBy: [[udp_early_demux]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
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
    on: lb1

application-4:
  topology: haproxy
  seed: 7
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
    rule: server-outlier
    on: lb1

application-5:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/25"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/25|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/25]]
    - on: [lb2]
      kind: name
      setting: address
      title: hosts:1 from "127.0.0.1 localhost" to "127.0.0.1 localhost2"
      cause: |-
        cp /etc/hosts /run/before-hosts
        sed -i '1s|.*|127.0.0.1 localhost2|' /etc/hosts

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-hosts /etc/hosts

        timeout 20 systemctl reload haproxy
      namedBy: [[hosts:1], [127.0.0.1, localhost2]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -d 192.0.2.141 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -d 192.0.2.141 -j ACCEPT
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, ACCEPT]]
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
    rule: server-outlier
    on: lb1

application-6:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/25"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/25|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/25]]
    - on: [lb1]
      kind: proxy
      setting: group
      title: haproxy.cfg:8 from "group haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 8d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:8], [group, haproxy.cfg]]
    - on: [lb2]
      kind: name
      setting: address
      title: hosts:1 from "127.0.0.1 localhost" to "127.0.0.1 localhost2"
      cause: |-
        cp /etc/hosts /run/before-hosts
        sed -i '1s|.*|127.0.0.1 localhost2|' /etc/hosts

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-hosts /etc/hosts

        timeout 20 systemctl reload haproxy
      namedBy: [[hosts:1], [127.0.0.1, localhost2]]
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
    rule: server-outlier
    on: lb1

application-7:
  topology: haproxy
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

application-8:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: keepalived
      setting: check_haproxy
      title: keepalived.conf:24 from "check_haproxy" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 24d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:24], [check_haproxy]]
    - on: [lb1, lb2]
      kind: proxy
      setting: ssl-default-bind-options
      title: haproxy.cfg:11 from "ssl-default-bind-options ssl-min-ver TLSv1.2 no-tls-tickets" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 11d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:11], [ssl-default-bind-options, haproxy.cfg]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_accept
      title: net.ipv4.conf.all.arp_accept from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_accept
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_accept
      namedBy: [[arp_accept]]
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
    rule: server-outlier
    on: lb1

application-9:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [web1, web2, web3]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "8082"], [FORWARD, TTL]]
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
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
    rule: server-outlier
    on: lb1

application-10:
  topology: haproxy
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
    on: lb1

application-11:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: user
      title: haproxy.cfg:7 from "user haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 7d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:7], [user, haproxy.cfg]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_time_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_time_wait from 120 to 0
      cause: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      namedBy: [[nf_conntrack_tcp_timeout_time_wait]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8081"], [PREROUTING, TTL]]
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
    rule: server-outlier
    on: lb1

application-12:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: user
      title: haproxy.cfg:7 from "user haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 7d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:7], [user, haproxy.cfg]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_time_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_time_wait from 120 to 0
      cause: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      namedBy: [[nf_conntrack_tcp_timeout_time_wait]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8081"], [PREROUTING, TTL]]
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
    on: lb1

application-13:
  topology: haproxy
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
    on: lb1

application-14:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1]
      kind: proxy
      setting: listen
      title: haproxy.cfg:57 from "listen redis" to "listen redis2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '57s|.*|listen redis2|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:57], [listen, redis2]]
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb1, lb2]
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.3 priority 100 unreachable
      repair: |-
        ip rule delete to 192.0.2.3 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.3], [rule, unreachable]]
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
    rule: server-outlier
    on: lb1

application-15:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2, web3]
      kind: sysctl
      setting: medium_id
      title: net.ipv4.conf.lo.medium_id from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/medium_id
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/medium_id
      namedBy: [[medium_id]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: virtual_router_id
      title: keepalived.conf:17 from "virtual_router_id 51" to "virtual_router_id 1"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '17s|.*|    virtual_router_id 1|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:17], [virtual_router_id]]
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
    rule: server-outlier
    on: lb1
