harmless:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb2]
      kind: name
      setting: address
      title: hosts:4 from "192.0.2.21 web1" to ""
      cause: |-
        cp /etc/hosts /run/before-hosts
        sed -i 4d /etc/hosts

        systemctl reload haproxy
      repair: |-
        cp /run/before-hosts /etc/hosts

        systemctl reload haproxy
      namedBy: [[hosts:4], [192.0.2.21, hosts]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_keepalive_probes
      title: net.ipv4.tcp_keepalive_probes from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_keepalive_probes
      repair: echo 9 >/proc/sys/net/ipv4/tcp_keepalive_probes
      namedBy: [[tcp_keepalive_probes]]
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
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
  clients: are served
  expect:
    state: OK
    mails: none

harmless-2:
  topology: haproxy
  seed: 2
  changes:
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
    - on: [lb1]
      kind: name
      setting: address
      title: hosts:4 from "192.0.2.21 web1" to "192.0.2.21 web12"
      cause: |-
        cp /etc/hosts /run/before-hosts
        sed -i '4s|.*|192.0.2.21 web12|' /etc/hosts

        systemctl reload haproxy
      repair: |-
        cp /run/before-hosts /etc/hosts

        systemctl reload haproxy
      namedBy: [[hosts:4], [192.0.2.21, web12]]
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
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
  clients: are served
  expect:
    state: [OK, WARNING]
    mails: none
  knownMiss: "mail: redundancy is WARNING (vrrp-value)"

harmless-3:
  topology: haproxy
  seed: 2
  changes:
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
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
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: ip_no_pmtu_disc
      title: net.ipv4.ip_no_pmtu_disc from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      repair: echo 0 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      namedBy: [[ip_no_pmtu_disc]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-4:
  topology: haproxy
  seed: 3
  changes:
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
    - on: [web1]
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.10 priority 100 prohibit
      repair: |-
        ip rule delete to 192.0.2.10 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, prohibit]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_pacing_ca_ratio
      title: net.ipv4.tcp_pacing_ca_ratio from 120 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      repair: echo 120 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      namedBy: [[tcp_pacing_ca_ratio]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-5:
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
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-6:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: keepalived
      setting: fall
      title: keepalived.conf:10 from "fall 2" to "fall 8"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    fall 8|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:10], [fall, "8"]]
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
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-7:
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
    - on: [lb1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "16"], [keepalived, files, "16"]]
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
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "6379"], [FORWARD, TTL]]
  clients: are served
  expect:
    state: OK
    mails: none

harmless-8:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: txrehash
      title: net.core.txrehash from 1 to 0
      cause: echo 0 >/proc/sys/net/core/txrehash
      repair: echo 1 >/proc/sys/net/core/txrehash
      namedBy: [[net.core.txrehash]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 1001
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/32 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/32 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/32]]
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
  clients: are served
  expect:
    state: OK
    mails: none

harmless-9:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
      kind: filter
      setting: FORWARD REJECT
      cause: iptables -w -t filter -I FORWARD -p tcp --sport 8083 -j REJECT
      repair: iptables -w -t filter -D FORWARD -p tcp --sport 8083 -j REJECT
      namedBy: [[FORWARD, "8083"], [FORWARD, REJECT]]
    - on: [web1, web2, web3]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.all.drop_gratuitous_arp from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state MASTER" to "state BACKUP"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state BACKUP|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, BACKUP]]
  clients: are served
  expect:
    state: OK
    mails: none
