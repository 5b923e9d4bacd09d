output-reject:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb1, lb2]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/0"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/0|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/0]]
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [web1, web2, web3]
      isHarmful: true
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j REJECT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, REJECT]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_keepalive_probes
      title: net.ipv4.tcp_keepalive_probes from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_keepalive_probes
      repair: echo 9 >/proc/sys/net/ipv4/tcp_keepalive_probes
      namedBy: [[tcp_keepalive_probes]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-policy:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.eth0.anycast_delay from 100 to 10
      cause: echo 10 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      namedBy: [[anycast_delay]]
    - on: [lb1, lb2]
      kind: link
      setting: mtu
      cause: ip link set lo mtu 1400
      repair: |-
        ip link set lo mtu 65536 || :
        ip -force -batch /run/routes
      namedBy: [[lo, MTU]]
    - on: [lb1, lb2]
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
  knownMiss: not named

output-policy:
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
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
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
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-reject-2:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j REJECT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, REJECT]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      kind: proxy
      setting: ssl-default-bind-options
      title: haproxy.cfg:11 from "ssl-default-bind-options ssl-min-ver TLSv1.2 no-tls-tickets" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 11d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:11], [ssl-default-bind-options, haproxy.cfg]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-policy-2:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web1, web2, web3]
      kind: neighbour
      setting: neighbour 192.0.2.150
      cause: ip neighbour replace 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.150], [ARP entry, 192.0.2.150]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-drop:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t filter -I OUTPUT -p tcp --sport 6379 -j DROP
      repair: iptables -w -t filter -D OUTPUT -p tcp --sport 6379 -j DROP
      namedBy: [[OUTPUT, "6379"], [OUTPUT, DROP]]
    - on: [web1, web2, web3]
      kind: neighbour
      setting: neighbour 192.0.2.150
      cause: ip neighbour replace 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.150], [ARP entry, 192.0.2.150]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: ip_no_pmtu_disc
      title: net.ipv4.ip_no_pmtu_disc from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      repair: echo 0 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      namedBy: [[ip_no_pmtu_disc]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb1

output-drop-2:
  topology: haproxy
  seed: 3
  changes:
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
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t mangle -I OUTPUT -s 192.0.2.10 -j DROP
      repair: iptables -w -t mangle -D OUTPUT -s 192.0.2.10 -j DROP
      namedBy: [[OUTPUT, 192.0.2.10], [OUTPUT, DROP]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_pacing_ca_ratio
      title: net.ipv4.tcp_pacing_ca_ratio from 120 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      repair: echo 120 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      namedBy: [[tcp_pacing_ca_ratio]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: fall
      title: keepalived.conf:10 from "fall 2" to "fall 1"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    fall 1|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:10], [fall, "1"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb2

output-policy-2:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1]
      kind: sysctl
      setting: tcp_tso_win_divisor
      title: net.ipv4.tcp_tso_win_divisor from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      repair: echo 3 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      namedBy: [[tcp_tso_win_divisor]]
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
    - on: [web3]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
  clients: fail
  expect:
    state: WARNING
  knownMiss: it calls the clients served; not named

output-reject-3:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p tcp --dport 8081 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p tcp --dport 8081 -j REJECT
      namedBy: [[OUTPUT, "8081"], [OUTPUT, REJECT]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: fall
      title: keepalived.conf:10 from "fall 2" to "fall 1"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    fall 1|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:10], [fall, "1"]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_pacing_ca_ratio
      title: net.ipv4.tcp_pacing_ca_ratio from 120 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      repair: echo 120 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      namedBy: [[tcp_pacing_ca_ratio]]
    - on: [web2]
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
    rule: no-back-end
    on: lb1

input-drop:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -s 192.0.2.21 -j DROP
      repair: iptables -w -t mangle -D INPUT -s 192.0.2.21 -j DROP
      namedBy: [[INPUT, 192.0.2.21], [INPUT, DROP]]
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: read-only
    on: 192.0.2.10

output-policy-3:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lb1, lb2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-policy-3:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: timeout
      title: haproxy.cfg:19 from "timeout client 50000" to "timeout connect 50000"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '19s|.*|    timeout connect 50000|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:19], [timeout, connect]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [web2]
      kind: sysctl
      setting: tcp_plb_cong_thresh
      title: net.ipv4.tcp_plb_cong_thresh from 128 to 13
      cause: echo 13 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      repair: echo 128 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      namedBy: [[tcp_plb_cong_thresh]]
    - on: [lb1, lb2]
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
    rule: no-back-end
    on: lb1

input-reject:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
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
    - on: [lb1]
      kind: sysctl
      setting: txrehash
      title: net.core.txrehash from 1 to 0
      cause: echo 0 >/proc/sys/net/core/txrehash
      repair: echo 1 >/proc/sys/net/core/txrehash
      namedBy: [[net.core.txrehash]]
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/32 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/32 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/32]]
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 203.0.113.0/24 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 203.0.113.0/24 -j REJECT
      namedBy: [[INPUT, 203.0.113.0/24], [INPUT, REJECT]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

postrouting-drop:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: medium_id
      title: net.ipv4.conf.eth0.medium_id from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/eth0/medium_id
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/medium_id
      namedBy: [[medium_id]]
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.21 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.21 -j DROP
      namedBy: [[POSTROUTING, 192.0.2.21], [POSTROUTING, DROP]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      kind: proxy
      setting: timeout
      title: haproxy.cfg:19 from "timeout client 50000" to "timeout connect 50000"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '19s|.*|    timeout connect 50000|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:19], [timeout, connect]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: read-only
    on: 192.0.2.10

prerouting-drop:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -p tcp --dport 443 -j DROP
      repair: iptables -w -t raw -D PREROUTING -p tcp --dport 443 -j DROP
      namedBy: [[PREROUTING, "443"], [PREROUTING, DROP]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:14 from "vrrp_instance VI_1" to "vrrp_instance VI_12"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '14s|.*|vrrp_instance VI_12 {|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:14], [vrrp_instance]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      kind: proxy
      setting: errorfile
      title: haproxy.cfg:21 from "errorfile 503 /etc/haproxy/errors/503.http" to "errorfile 504 /etc/haproxy/errors/503.http"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '21s|.*|    errorfile 504 /etc/haproxy/errors/503.http|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:21], [errorfile, "504"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb1

input-policy-4:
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
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-policy-5:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-reject-2:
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
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -p tcp --sport 8081 -j REJECT
      repair: iptables -w -t filter -D INPUT -p tcp --sport 8081 -j REJECT
      namedBy: [[INPUT, "8081"], [INPUT, REJECT]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
  knownMiss: not named

output-policy-4:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

output-policy-5:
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
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-reject-3:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_accept
      title: net.ipv4.conf.all.arp_accept from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_accept
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_accept
      namedBy: [[arp_accept]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -p tcp --sport 8082 -j REJECT
      repair: iptables -w -t filter -D INPUT -p tcp --sport 8082 -j REJECT
      namedBy: [[INPUT, "8082"], [INPUT, REJECT]]
    - on: [lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
    - on: [lb1]
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.2 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

output-drop-3:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.2 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t filter -I OUTPUT -s 192.0.2.2 -j DROP
      repair: iptables -w -t filter -D OUTPUT -s 192.0.2.2 -j DROP
      namedBy: [[OUTPUT, 192.0.2.2], [OUTPUT, DROP]]
    - on: [lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb1

output-policy-6:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [web1]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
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
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-policy-7:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_time_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_time_wait from 120 to 0
      cause: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      namedBy: [[nf_conntrack_tcp_timeout_time_wait]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-policy-6:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_time_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_time_wait from 120 to 0
      cause: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_time_wait
      namedBy: [[nf_conntrack_tcp_timeout_time_wait]]
    - on: [lb1]
      kind: proxy
      setting: http-request
      title: haproxy.cfg:30 from "http-request set-header X-Forwarded-Proto https" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 30d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:30], [http-request, haproxy.cfg]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-reject-4:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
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
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -p tcp --sport 8081 -j REJECT
      repair: iptables -w -t filter -D INPUT -p tcp --sport 8081 -j REJECT
      namedBy: [[INPUT, "8081"], [INPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
  knownMiss: not named

prerouting-drop-2:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -p tcp --sport 6379 -j DROP
      repair: iptables -w -t raw -D PREROUTING -p tcp --sport 6379 -j DROP
      namedBy: [[PREROUTING, "6379"], [PREROUTING, DROP]]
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

postrouting-drop-2:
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
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8083 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8083 -j DROP
      namedBy: [[POSTROUTING, "8083"], [POSTROUTING, DROP]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
  knownMiss: not named
