no-route-default:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.eth0.anycast_delay from 100 to 10
      cause: echo 10 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      namedBy: [[anycast_delay]]
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb2]
      kind: keepalived
      setting: vrrp_script
      title: keepalived.conf:7 from "vrrp_script check_haproxy" to "vrrp_script check_haproxy2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '7s|.*|vrrp_script check_haproxy2 {|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:7], [vrrp_script]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

no-route-default-2:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: maxconn
      title: haproxy.cfg:10 from "maxconn 4000" to "maxconn 0"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '10s|.*|    maxconn 0|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:10], [maxconn, "0"]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to "advert_int 0"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    advert_int 0|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [lb1, lb2]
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
    rule: no-route-back
    on: lb1

rule-to:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to "advert_int 0"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    advert_int 0|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.21 priority 100 blackhole
      repair: |-
        ip rule delete to 192.0.2.21 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.21], [rule, blackhole]]
    - on: [lb1]
      kind: proxy
      setting: daemon
      title: haproxy.cfg:9 from "daemon" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 9d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:9], [daemon, haproxy.cfg]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-value
    on: lb1
  knownMiss: not named

no-route-default-3:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1]
      kind: proxy
      setting: stats
      title: haproxy.cfg:6 from "stats timeout 30s" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 6d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:6], [stats, haproxy.cfg]]
    - on: [lb1]
      kind: keepalived
      setting: script
      title: keepalived.conf:8 from "script "/usr/bin/killall -0 haproxy"" to "script "/usr/bin/killall -1 haproxy""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '8s|.*|    script "/usr/bin/killall -1 haproxy"|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:8], [script, "-1"]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_tso_win_divisor
      title: net.ipv4.tcp_tso_win_divisor from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      repair: echo 3 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      namedBy: [[tcp_tso_win_divisor]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb2

no-route-default-4:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1, lb2]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1]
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
    rule: no-route-back
    on: lb1

gateway:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.141 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: enable_script_security
      title: keepalived.conf:3 from "enable_script_security" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 3d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:3], [enable_script_security]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

dead-route:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb2]
      kind: keepalived
      setting: rise
      title: keepalived.conf:11 from "rise 1" to "rise 0"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '11s|.*|    rise 0|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:11], [rise, "0"]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_synack_retries
      title: net.ipv4.tcp_synack_retries from 5 to 50
      cause: echo 50 >/proc/sys/net/ipv4/tcp_synack_retries
      repair: echo 5 >/proc/sys/net/ipv4/tcp_synack_retries
      namedBy: [[tcp_synack_retries]]
    - on: [web1]
      isHarmful: true
      kind: route
      setting: dead route
      cause: ip route add unreachable 192.0.2.2
      repair: |-
        ip route delete unreachable 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.2]]
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

no-route-192-0:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: no route 192.0.2.0/24
      cause: ip route delete 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_synack_retries
      title: net.ipv4.tcp_synack_retries from 5 to 50
      cause: echo 50 >/proc/sys/net/ipv4/tcp_synack_retries
      repair: echo 5 >/proc/sys/net/ipv4/tcp_synack_retries
      namedBy: [[tcp_synack_retries]]
    - on: [lb1, lb2]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1]
      kind: proxy
      setting: user
      title: haproxy.cfg:7 from "user haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 7d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:7], [user, haproxy.cfg]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

new-route:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [web1]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p tcp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p tcp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: enable_script_security
      title: keepalived.conf:3 from "enable_script_security" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 3d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:3], [enable_script_security]]
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: read-only
    on: 192.0.2.10
  knownMiss: not named

no-route-default-5:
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
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j ACCEPT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, ACCEPT]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb2

gateway-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.3 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j ACCEPT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, ACCEPT]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK

no-route-default-6:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -d 192.0.2.141 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -d 192.0.2.141 -j ACCEPT
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, ACCEPT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

new-route-2:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [web1, web2, web3]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "8082"], [FORWARD, TTL]]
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
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: new route
      cause: ip route add 203.0.113.0/24 dev lo
      repair: |-
        ip route delete 203.0.113.0/24 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 203.0.113.0/24]]
  clients: fail
  expect:
    state: WARNING
  knownMiss: it calls the clients served; not named; only another change is reported

no-route-default-7:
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
      kind: sysctl
      setting: arp_accept
      title: net.ipv4.conf.all.arp_accept from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_accept
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_accept
      namedBy: [[arp_accept]]
    - on: [lb1]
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
    rule: no-route-back
    on: lb1

no-route-default-8:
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
      isHarmful: true
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb2]
      kind: proxy
      setting: chroot
      title: haproxy.cfg:4 from "chroot /var/lib/haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 4d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:4], [chroot, haproxy.cfg]]
    - on: [web1, web2, web3]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 192.0.2.141 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 192.0.2.141 -j REJECT
      namedBy: [[INPUT, 192.0.2.141], [INPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

gateway-3:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb2]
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
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.22 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
  clients: fail
  wait: 35
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10

no-route-192-0-2:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: route
      setting: no route 192.0.2.0/24
      cause: ip route delete 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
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
    - on: [web1, web2, web3]
      kind: sysctl
      setting: medium_id
      title: net.ipv4.conf.lo.medium_id from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/medium_id
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/medium_id
      namedBy: [[medium_id]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
