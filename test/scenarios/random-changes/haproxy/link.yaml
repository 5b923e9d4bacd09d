state:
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
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8082"], [PREROUTING, TTL]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: rise
      title: keepalived.conf:11 from "rise 1" to "rise 8"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '11s|.*|    rise 8|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:11], [rise, "8"]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_tso_win_divisor
      title: net.ipv4.tcp_tso_win_divisor from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      repair: echo 3 >/proc/sys/net/ipv4/tcp_tso_win_divisor
      namedBy: [[tcp_tso_win_divisor]]
    - on: [lb2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

qdisc:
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
    - on: [web1]
      kind: route
      setting: rule to
      cause: ip rule add to 192.0.2.10 priority 100 prohibit
      repair: |-
        ip rule delete to 192.0.2.10 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.10], [rule, prohibit]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 200kbit burst 64k latency 50ms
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
  knownMiss: not named

arp-2:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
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
    - on: [web1, web2, web3]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_synack_retries
      title: net.ipv4.tcp_synack_retries from 5 to 50
      cause: echo 50 >/proc/sys/net/ipv4/tcp_synack_retries
      repair: echo 5 >/proc/sys/net/ipv4/tcp_synack_retries
      namedBy: [[tcp_synack_retries]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-3:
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
    - on: [lb1]
      kind: sysctl
      setting: txrehash
      title: net.core.txrehash from 1 to 0
      cause: echo 0 >/proc/sys/net/core/txrehash
      repair: echo 1 >/proc/sys/net/core/txrehash
      namedBy: [[net.core.txrehash]]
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
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-2:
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
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/32 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/32 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/32]]
    - on: [web1, web2, web3]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.all.drop_gratuitous_arp from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-down
    on: lb1

state-3:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2, web3]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.23 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.23 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.23], [OUTPUT, REJECT]]
    - on: [web1, web2, web3]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [lb1]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [web2]
      kind: sysctl
      setting: tcp_plb_cong_thresh
      title: net.ipv4.tcp_plb_cong_thresh from 128 to 13
      cause: echo 13 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      repair: echo 128 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      namedBy: [[tcp_plb_cong_thresh]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-4:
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
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-4:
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
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
    - on: [lb2]
      kind: proxy
      setting: default-server
      title: haproxy.cfg:53 from "default-server inter 1500" to "default-server inter 150"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '53s|.*|    default-server inter 150|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:53], [default-server, "150"]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-down
    on: lb1

arp-5:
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
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-5:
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
    - on: [web1, web2, web3]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [lb2]
      kind: proxy
      setting: bind
      title: haproxy.cfg:28 from "bind :443 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1" to "bind :443 ssl crt /etc/haproxy/certs/ alpn h2,http/1.8"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '28s|.*|    bind :443 ssl crt /etc/haproxy/certs/ alpn h2,http/1.8|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:28], [bind, "h2,http/1.8"]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 429496730
      cause: echo 429496730 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-6:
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
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-6:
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
    - on: [lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8081"], [PREROUTING, TTL]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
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
    rule: interface-down
    on: lb1

arp-7:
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
    - on: [lb1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, "8081"], [PREROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

state-7:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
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
      kind: filter
      setting: OUTPUT REDIRECT
      cause: iptables -w -t nat -I OUTPUT -p tcp --sport 443 -j REDIRECT --to-ports 8999
      repair: iptables -w -t nat -D OUTPUT -p tcp --sport 443 -j REDIRECT --to-ports 8999
      namedBy: [[OUTPUT, "443"], [OUTPUT, REDIRECT]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: ip_dynaddr
      title: net.ipv4.ip_dynaddr from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_dynaddr
      repair: echo 0 >/proc/sys/net/ipv4/ip_dynaddr
      namedBy: [[ip_dynaddr]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-8:
  topology: haproxy
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p udp --dport 80 -j DROP
      repair: iptables -w -t filter -D INPUT -p udp --dport 80 -j DROP
      namedBy: [[INPUT, "80"], [INPUT, DROP]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
