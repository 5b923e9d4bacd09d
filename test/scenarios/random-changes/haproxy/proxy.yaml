server:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_keepalive_probes
      title: net.ipv4.tcp_keepalive_probes from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_keepalive_probes
      repair: echo 9 >/proc/sys/net/ipv4/tcp_keepalive_probes
      namedBy: [[tcp_keepalive_probes]]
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
      kind: link
      setting: mtu
      cause: ip link set lo mtu 1400
      repair: |-
        ip link set lo mtu 65536 || :
        ip -force -batch /run/routes
      namedBy: [[lo, MTU]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: server
      title: haproxy.cfg:63 from "server web1 192.0.2.21:6379 check" to "server web1 192.0.2.23:8083 check"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '63s|.*|    server web1 192.0.2.23:8083 check|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:63], [server, 192.0.2.23:8083]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: read-only
    on: 192.0.2.10

blog-example-com:
  topology: haproxy
  seed: 1
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 2d /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, websites.map]]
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
      kind: link
      setting: mtu
      cause: ip link set lo mtu 1400
      repair: |-
        ip link set lo mtu 65536 || :
        ip -force -batch /run/routes
      namedBy: [[lo, MTU]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.eth0.anycast_delay from 100 to 10
      cause: echo 10 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/eth0/anycast_delay
      namedBy: [[anycast_delay]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

timeout:
  topology: haproxy
  seed: 2
  changes:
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
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: timeout
      title: haproxy.cfg:20 from "timeout server 50000" to "timeout server 1"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '20s|.*|    timeout server 1|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:20], [timeout, "1"]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
  clients: fail
  expect:
    state: CRITICAL
    rule: status
    on: 192.0.2.10

bind:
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
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: bind
      title: haproxy.cfg:24 from "bind :80" to "bind :443"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '24s|.*|    bind :443|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:24], [bind, :443]]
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
    rule: service-down
    on: lb1

mode:
  topology: haproxy
  seed: 2
  changes:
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
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 59d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, haproxy.cfg]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-value
    on: lb1

frontend:
  topology: haproxy
  seed: 2
  changes:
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
      kind: sysctl
      setting: ip_no_pmtu_disc
      title: net.ipv4.ip_no_pmtu_disc from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      repair: echo 0 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      namedBy: [[ip_no_pmtu_disc]]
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
      isHarmful: true
      kind: proxy
      setting: frontend
      title: haproxy.cfg:27 from "frontend https" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 27d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:27], [frontend, haproxy.cfg]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named; only another change is reported

blog-example-com-2:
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
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_comp_sack_slack_ns
      title: net.ipv4.tcp_comp_sack_slack_ns from 10000 to 100000
      cause: echo 100000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      repair: echo 10000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      namedBy: [[tcp_comp_sack_slack_ns]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to "blog.example.com blog2"
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i '2s|.*|blog.example.com blog2|' /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, blog2]]
  clients: fail
  expect:
    state: WARNING
  knownMiss: it calls the clients served; not named; only another change is reported

backend:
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
      isHarmful: true
      kind: proxy
      setting: backend
      title: haproxy.cfg:50 from "backend blog" to "backend blog2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '50s|.*|backend blog2|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:50], [backend, blog2]]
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
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

blog-example-com-3:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to "blog.example.com blog2"
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i '2s|.*|blog.example.com blog2|' /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, blog2]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

backend-2:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8081 -j DROP
      namedBy: [[FORWARD, "8081"], [FORWARD, DROP]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: backend
      title: haproxy.cfg:50 from "backend blog" to "backend blog2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '50s|.*|backend blog2|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:50], [backend, blog2]]
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth0 root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth0 root
      namedBy: [[tbf], [eth0, qdisc]]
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
    rule: website-failed
    on: 192.0.2.10

bind-2:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: bind
      title: haproxy.cfg:28 from "bind :443 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1" to "bind :45 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '28s|.*|    bind :45 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:28], [bind, :45]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_pacing_ca_ratio
      title: net.ipv4.tcp_pacing_ca_ratio from 120 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      repair: echo 120 >/proc/sys/net/ipv4/tcp_pacing_ca_ratio
      namedBy: [[tcp_pacing_ca_ratio]]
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
    rule: service-down
    on: lb2

shop-example-com:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: shop.example.com
      title: websites.map:1 from "shop.example.com shop" to "shop.example.com shop2"
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i '1s|.*|shop.example.com shop2|' /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:1], [shop.example.com, shop2]]
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p tcp --dport 6379 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "6379"], [FORWARD, TTL]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

chroot:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: chroot
      title: haproxy.cfg:4 from "chroot /var/lib/haproxy" to "chroot /var/lib/haproxy2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '4s|.*|    chroot /var/lib/haproxy2|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:4], [chroot, /var/lib/haproxy2]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

blog-example-com-4:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 2d /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, websites.map]]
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
  clients: fail
  expect:
    state: UNKNOWN
    rule: requests-failing
    on: 192.0.2.10

timeout-2:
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
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 1000
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=1000: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "1000"], [haproxy, files, "1000"]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: timeout
      title: haproxy.cfg:20 from "timeout server 50000" to "timeout server 1"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '20s|.*|    timeout server 1|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:20], [timeout, "1"]]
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
    rule: status
    on: 192.0.2.10

mode-2:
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
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 1000
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=1000: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "1000"], [haproxy, files, "1000"]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 59d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, haproxy.cfg]]
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10
  knownMiss: not named

blog-example-com-5:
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
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 1001
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 2d /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, websites.map]]
    - on: [web1, web2, web3]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.all.drop_gratuitous_arp from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
  clients: fail
  expect:
    state: WARNING
    rule: requests-failing
    on: 192.0.2.10

shop-example-com-2:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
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
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: shop.example.com
      title: websites.map:1 from "shop.example.com shop" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 1d /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:1], [shop.example.com, websites.map]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: status
    on: 192.0.2.10

backend-3:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: backend
      title: haproxy.cfg:34 from "backend shop" to "backend shop2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '34s|.*|backend shop2|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:34], [backend, shop2]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

frontend-2:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: frontend
      title: haproxy.cfg:27 from "frontend https" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 27d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:27], [frontend, haproxy.cfg]]
    - on: [web1, web2, web3]
      kind: sysctl
      setting: drop_gratuitous_arp
      title: net.ipv4.conf.all.drop_gratuitous_arp from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/drop_gratuitous_arp
      namedBy: [[drop_gratuitous_arp]]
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
    - on: [lb2]
      kind: filter
      setting: FORWARD REJECT
      cause: iptables -w -t filter -I FORWARD -p tcp --sport 8083 -j REJECT
      repair: iptables -w -t filter -D FORWARD -p tcp --sport 8083 -j REJECT
      namedBy: [[FORWARD, "8083"], [FORWARD, REJECT]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

mode-3:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [lb1]
      kind: sysctl
      setting: txrehash
      title: net.core.txrehash from 1 to 0
      cause: echo 0 >/proc/sys/net/core/txrehash
      repair: echo 1 >/proc/sys/net/core/txrehash
      namedBy: [[net.core.txrehash]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 59d /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, haproxy.cfg]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10
  knownMiss: not named

mode-4:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j ACCEPT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, ACCEPT]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to "mode http"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '59s|.*|    mode http|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, http]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

chroot-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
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
      isHarmful: true
      kind: proxy
      setting: chroot
      title: haproxy.cfg:4 from "chroot /var/lib/haproxy" to "chroot /var/lib/haproxy2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '4s|.*|    chroot /var/lib/haproxy2|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:4], [chroot, /var/lib/haproxy2]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

shop-example-com-3:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [web2]
      kind: route
      setting: rule from
      cause: ip rule add from 192.0.2.2 priority 100 unreachable
      repair: |-
        ip rule delete from 192.0.2.2 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 192.0.2.2], [rule, unreachable]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j ACCEPT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, ACCEPT]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: shop.example.com
      title: websites.map:1 from "shop.example.com shop" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 1d /etc/haproxy/websites.map

        systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        systemctl reload haproxy
      namedBy: [[websites.map:1], [shop.example.com, websites.map]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_max_tw_buckets
      title: net.ipv4.tcp_max_tw_buckets from 131072 to 13108
      cause: echo 13108 >/proc/sys/net/ipv4/tcp_max_tw_buckets
      repair: echo 131072 >/proc/sys/net/ipv4/tcp_max_tw_buckets
      namedBy: [[tcp_max_tw_buckets]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

mode-5:
  topology: haproxy
  seed: 7
  hasManagement: true
  changes:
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
    - on: [lb1, lb2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -d 192.0.2.141 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -d 192.0.2.141 -j ACCEPT
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, ACCEPT]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to "mode http"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '59s|.*|    mode http|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, http]]
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

backend-4:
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
      isHarmful: true
      kind: proxy
      setting: backend
      title: haproxy.cfg:34 from "backend shop" to "backend shop2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '34s|.*|backend shop2|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:34], [backend, shop2]]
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
    rule: requests-failing
    on: 192.0.2.10

shop-example-com-4:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: shop.example.com
      title: websites.map:1 from "shop.example.com shop" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 1d /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      namedBy: [[websites.map:1], [shop.example.com, websites.map]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

blog-example-com-6:
  topology: haproxy
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [web1, web2, web3]
      kind: filter
      setting: FORWARD TTL
      cause: iptables -w -t mangle -I FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D FORWARD -p udp --dport 8082 -j TTL --ttl-set 1
      namedBy: [[FORWARD, "8082"], [FORWARD, TTL]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 2d /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, websites.map]]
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
    rule: website-failed
    on: 192.0.2.10

bind-3:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: bind
      title: haproxy.cfg:28 from "bind :443 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1" to "bind :45 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '28s|.*|    bind :45 ssl crt /etc/haproxy/certs/ alpn h2,http/1.1|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:28], [bind, :45]]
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
    rule: service-down
    on: lb1

mode-6:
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
    - on: [lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -p udp --dport 8081 -j REJECT
      repair: iptables -w -t filter -D INPUT -p udp --dport 8081 -j REJECT
      namedBy: [[INPUT, "8081"], [INPUT, REJECT]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:15 from "mode http" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 15d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:15], [mode, haproxy.cfg]]
  clients: fail
  expect:
    state: CRITICAL
    rule: broken-off
    on: 192.0.2.10

mode-7:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: mode
      title: haproxy.cfg:59 from "mode tcp" to ""
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i 59d /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:59], [mode, haproxy.cfg]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: ip_dynaddr
      title: net.ipv4.ip_dynaddr from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_dynaddr
      repair: echo 0 >/proc/sys/net/ipv4/ip_dynaddr
      namedBy: [[ip_dynaddr]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT NOTRACK
      cause: iptables -w -t raw -I OUTPUT -d 203.0.113.0/24 -j NOTRACK
      repair: iptables -w -t raw -D OUTPUT -d 203.0.113.0/24 -j NOTRACK
      namedBy: [[OUTPUT, 203.0.113.0/24], [OUTPUT, NOTRACK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

bind-4:
  topology: haproxy
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: bind
      title: haproxy.cfg:24 from "bind :80" to "bind :6379"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '24s|.*|    bind :6379|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:24], [bind, :6379]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 1001
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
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
    rule: service-down
    on: lb1

blog-example-com-7:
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
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to ""
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i 2d /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, websites.map]]
    - on: [lb1]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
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
    rule: requests-failing
    on: 192.0.2.10

shop-example-com-5:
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
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: shop.example.com
      title: websites.map:1 from "shop.example.com shop" to "shop.example.com shop2"
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i '1s|.*|shop.example.com shop2|' /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      namedBy: [[websites.map:1], [shop.example.com, shop2]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

blog-example-com-8:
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
    - on: [web1, web2, web3]
      kind: sysctl
      setting: medium_id
      title: net.ipv4.conf.lo.medium_id from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/medium_id
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/medium_id
      namedBy: [[medium_id]]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: blog.example.com
      title: websites.map:2 from "blog.example.com blog" to "blog.example.com blog2"
      cause: |-
        cp /etc/haproxy/websites.map /run/before-websites.map
        sed -i '2s|.*|blog.example.com blog2|' /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-websites.map /etc/haproxy/websites.map

        timeout 20 systemctl reload haproxy
      namedBy: [[websites.map:2], [blog.example.com, blog2]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

backend-5:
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
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: backend
      title: haproxy.cfg:50 from "backend blog" to "backend blog2"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '50s|.*|backend blog2|' /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        timeout 20 systemctl reload haproxy
      namedBy: [[haproxy.cfg:50], [backend, blog2]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10
