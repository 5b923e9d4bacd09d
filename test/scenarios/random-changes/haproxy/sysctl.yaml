arp-ignore:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb2]
      kind: proxy
      setting: group
      title: haproxy.cfg:8 from "group haproxy" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 8d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:8], [group, haproxy.cfg]]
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
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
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

tcp-notsent-lowat:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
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
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

tcp-notsent-lowat-2:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8082"], [PREROUTING, TTL]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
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
  knownMiss: not named

arp-ignore-2:
  topology: haproxy
  seed: 2
  changes:
    - on: [web1, web2, web3]
      kind: neighbour
      setting: neighbour 192.0.2.150
      cause: ip neighbour replace 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.150 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.150], [ARP entry, 192.0.2.150]]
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
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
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
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

mcast-solicit:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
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
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

ip-local-port-range:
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
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

arp-ignore-3:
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
    - on: [web1]
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.10 priority 100 prohibit
      repair: |-
        ip rule delete to 192.0.2.10 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, prohibit]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

tcp-notsent-lowat-3:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
    - on: [web1]
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.10 priority 100 prohibit
      repair: |-
        ip rule delete to 192.0.2.10 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, prohibit]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

mcast-solicit-2:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "6379"], [FORWARD, TTL]]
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

mcast-solicit-3:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/32 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/32 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/32]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

tcp-notsent-lowat-4:
  topology: haproxy
  seed: 5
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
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
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 1001
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
  knownMiss: not named

ip-local-port-range-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb2]
      kind: proxy
      setting: frontend
      title: haproxy.cfg:23 from "frontend http" to "frontend tcp"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '23s|.*|frontend tcp|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:23], [frontend, tcp]]
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
  knownMiss: not named

ip-local-port-range-3:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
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
    - on: [web1, web2, web3]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "8082"], [FORWARD, TTL]]
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
    rule: no-back-end
    on: lb1

tcp-notsent-lowat-5:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb1]
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.2 dev eth0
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
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "8082"], [FORWARD, TTL]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
  knownMiss: not named

ip-local-port-range-4:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT NOTRACK
      cause: iptables -w -t raw -I OUTPUT -d 203.0.113.0/24 -j NOTRACK
      repair: iptables -w -t raw -D OUTPUT -d 203.0.113.0/24 -j NOTRACK
      namedBy: [[OUTPUT, 203.0.113.0/24], [OUTPUT, NOTRACK]]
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
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
  knownMiss: not named

tcp-notsent-lowat-6:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REDIRECT
      cause: iptables -w -t nat -I OUTPUT -p tcp --sport 443 -j REDIRECT --to-ports 8999
      repair: iptables -w -t nat -D OUTPUT -p tcp --sport 443 -j REDIRECT --to-ports 8999
      namedBy: [[OUTPUT, "443"], [OUTPUT, REDIRECT]]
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
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
