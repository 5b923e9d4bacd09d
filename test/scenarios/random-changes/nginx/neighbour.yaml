neighbour-192-0-2:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.21
      cause: ip neighbour replace 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.21], [ARP entry, 192.0.2.21]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

neighbour-192-0-2-2:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: vrrp_script
      title: keepalived.conf:7 from "vrrp_script check_nginx" to "vrrp_script check_nginx2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '7s|.*|vrrp_script check_nginx2 {|' /etc/keepalived/keepalived.conf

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

neighbour-192-0-2-3:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

neighbour-192-0-2-4:
  topology: nginx
  seed: 2
  changes:
    - on: [lb2]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.lo.anycast_delay from 100 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      namedBy: [[anycast_delay]]
    - on: [lb1]
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 100
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

neighbour-192-0-2-5:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.21
      cause: ip neighbour replace 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.21], [ARP entry, 192.0.2.21]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb2
  knownMiss: not named

neighbour-192-0-2-6:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 19d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lb1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

neighbour-192-0-2-7:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      kind: proxy
      setting: user
      title: nginx.conf:1 from "user www-data" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 1d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:1], [user, nginx.conf]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_min_rtt_wlen
      title: net.ipv4.tcp_min_rtt_wlen from 300 to 30
      cause: echo 30 >/proc/sys/net/ipv4/tcp_min_rtt_wlen
      repair: echo 300 >/proc/sys/net/ipv4/tcp_min_rtt_wlen
      namedBy: [[tcp_min_rtt_wlen]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: vrrp_script
      title: keepalived.conf:7 from "vrrp_script check_nginx" to "vrrp_script check_nginx2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '7s|.*|vrrp_script check_nginx2 {|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:7], [vrrp_script]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

neighbour-192-0-2-8:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
    - on: [lb1]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 19d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
    - on: [lb1]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

neighbour-192-0-2-9:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb2]
      kind: proxy
      setting: pid
      title: nginx.conf:3 from "pid /run/nginx.pid" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 3d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:3], [pid, nginx.conf]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 25 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 25 -j DROP
      namedBy: [[INPUT, "25"], [INPUT, DROP]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_fack
      title: net.ipv4.tcp_fack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_fack
      repair: echo 0 >/proc/sys/net/ipv4/tcp_fack
      namedBy: [[tcp_fack]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb1

neighbour-192-0-2-10:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb2]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/3"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/3|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/3]]
    - on: [lb1, lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.21
      cause: ip neighbour replace 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.21], [ARP entry, 192.0.2.21]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

neighbour-192-0-2-11:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [lb2]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/3"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/3|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/3]]
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_comp_sack_slack_ns
      title: net.ipv4.tcp_comp_sack_slack_ns from 10000 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      repair: echo 10000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      namedBy: [[tcp_comp_sack_slack_ns]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

neighbour-192-0-2-12:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_comp_sack_slack_ns
      title: net.ipv4.tcp_comp_sack_slack_ns from 10000 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      repair: echo 10000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      namedBy: [[tcp_comp_sack_slack_ns]]
    - on: [lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
    - on: [lb1]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb1" to "router_id lb12"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb12|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb2]
      kind: proxy
      setting: ssl_prefer_server_ciphers
      title: nginx.conf:34 from "ssl_prefer_server_ciphers on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 34d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:34], [ssl_prefer_server_ciphers]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-route-back
    on: lb2

neighbour-192-0-2-13:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [lb1]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_comp_sack_slack_ns
      title: net.ipv4.tcp_comp_sack_slack_ns from 10000 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      repair: echo 10000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      namedBy: [[tcp_comp_sack_slack_ns]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

neighbour-192-0-2-14:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
      kind: proxy
      setting: ssl_prefer_server_ciphers
      title: nginx.conf:34 from "ssl_prefer_server_ciphers on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 34d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:34], [ssl_prefer_server_ciphers]]
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_comp_sack_slack_ns
      title: net.ipv4.tcp_comp_sack_slack_ns from 10000 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      repair: echo 10000 >/proc/sys/net/ipv4/tcp_comp_sack_slack_ns
      namedBy: [[tcp_comp_sack_slack_ns]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

neighbour-192-0-2-15:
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
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named

neighbour-192-0-2-16:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.141 dev lo
      repair: |-
        ip route delete 192.0.2.141 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.141]]
    - on: [lb1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.21
      cause: ip neighbour replace 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.21 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.21], [ARP entry, 192.0.2.21]]
    - on: [lb1]
      kind: sysctl
      setting: retrans_time
      title: net.ipv4.neigh.lo.retrans_time from 100 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/retrans_time
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/retrans_time
      namedBy: [[retrans_time]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1
  knownMiss: not named
