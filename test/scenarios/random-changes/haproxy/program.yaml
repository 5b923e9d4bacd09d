haproxy:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.eth0.drop_gratuitous_arp from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth0/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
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
    - on: [web1, web2, web3]
      kind: neighbour
      setting: neighbour 192.0.2.150
      cause: ip neighbour replace 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.150], [ARP entry, 192.0.2.150]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: haproxy
      title: stop haproxy
      cause: systemctl stop haproxy
      repair: |-
        systemctl reset-failed
        systemctl start haproxy
      namedBy: [[haproxy, not running], [haproxy, stopped], [haproxy, listener]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-takeover
    on: lb1

nofile-of-haproxy:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: NOFILE of haproxy
      title: limit NOFILE of haproxy from 8052 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8052: || :; done"
      namedBy: [[NOFILE], [haproxy, limit, "16"], [haproxy, files, "16"]]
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
    rule: no-files
    on: lb1

haproxy-2:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1]
      kind: sysctl
      setting: tcp_pacing_ca_ratio
      title: net.ipv4.tcp_pacing_ca_ratio from 120 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      repair: echo 120 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      namedBy: [[tcp_pacing_ca_ratio]]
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
      isHarmful: true
      kind: program
      setting: haproxy
      title: stop haproxy
      cause: systemctl stop haproxy
      repair: |-
        systemctl reset-failed
        systemctl start haproxy
      namedBy: [[haproxy, not running], [haproxy, stopped], [haproxy, listener]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-takeover
    on: lb1

haproxy-3:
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
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb2]
      isHarmful: true
      kind: program
      setting: haproxy
      title: stop haproxy
      cause: systemctl stop haproxy
      repair: |-
        systemctl reset-failed
        systemctl start haproxy
      namedBy: [[haproxy, not running], [haproxy, stopped], [haproxy, listener]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

keepalived:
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
    - on: [lb1]
      kind: sysctl
      setting: txrehash
      title: net.core.txrehash from 1 to 0
      cause: echo 0 >/proc/sys/net/core/txrehash
      repair: echo 1 >/proc/sys/net/core/txrehash
      namedBy: [[net.core.txrehash]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: systemctl stop keepalived
      repair: |-
        systemctl reset-failed
        systemctl start keepalived
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1

haproxy-4:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: haproxy
      title: stop haproxy
      cause: systemctl stop haproxy
      repair: |-
        systemctl reset-failed
        systemctl start haproxy
      namedBy: [[haproxy, not running], [haproxy, stopped], [haproxy, listener]]
    - on: [lb1]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    rule: no-takeover
    on: lb1

keepalived-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p tcp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p tcp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: systemctl stop keepalived
      repair: |-
        systemctl reset-failed
        systemctl start keepalived
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
    - on: [lb2]
      kind: sysctl
      setting: xfrm_larval_drop
      title: net.core.xfrm_larval_drop from 1 to 2
      cause: echo 2 >/proc/sys/net/core/xfrm_larval_drop
      repair: echo 1 >/proc/sys/net/core/xfrm_larval_drop
      namedBy: [[xfrm_larval_drop]]
    - on: [web2]
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.2 priority 100 unreachable
      repair: |-
        ip rule delete from 192.0.2.2 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.2], [rule, unreachable]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1

nofile-of-haproxy-2:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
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
    - on: [lb2]
      isHarmful: true
      kind: program
      setting: NOFILE of haproxy
      title: limit NOFILE of haproxy from 8052 to 8
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8052: || :; done"
      namedBy: [[NOFILE], [haproxy, limit, "8"], [haproxy, files, "8"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-files
    on: lb2

keepalived-3:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -d 192.0.2.141 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -d 192.0.2.141 -j ACCEPT
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, ACCEPT]]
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
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: systemctl stop keepalived
      repair: |-
        systemctl reset-failed
        systemctl start keepalived
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1

haproxy-5:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: haproxy
      title: stop haproxy
      cause: systemctl stop haproxy
      repair: |-
        systemctl reset-failed
        systemctl start haproxy
      namedBy: [[haproxy, not running], [haproxy, stopped], [haproxy, listener]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8081"], [PREROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: script-failed
    on: lb1

keepalived-4:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2, web3]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 192.0.2.141 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 192.0.2.141 -j REJECT
      namedBy: [[INPUT, 192.0.2.141], [INPUT, REJECT]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: systemctl stop keepalived
      repair: |-
        systemctl reset-failed
        systemctl start keepalived
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 429496730
      cause: echo 429496730 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
