output-redirect:
  topology: nginx
  seed: 1
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT REDIRECT
      cause: iptables -w -t nat -I OUTPUT -p tcp --dport 8081 -j REDIRECT --to-ports 8999
      repair: iptables -w -t nat -D OUTPUT -p tcp --dport 8081 -j REDIRECT --to-ports 8999
      namedBy: [[OUTPUT, "8081"], [OUTPUT, REDIRECT]]
    - on: [lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      kind: proxy
      setting: tcp_nopush
      title: nginx.conf:19 from "tcp_nopush on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 19d /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[nginx.conf:19], [tcp_nopush]]
    - on: [lb2]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "16"], [nginx, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-policy:
  topology: nginx
  seed: 1
  changes:
    - on: [lb1, lb2]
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
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_child_ehash_entries
      title: net.ipv4.tcp_child_ehash_entries from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_child_ehash_entries
      repair: echo 0 >/proc/sys/net/ipv4/tcp_child_ehash_entries
      namedBy: [[tcp_child_ehash_entries]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

prerouting-drop:
  topology: nginx
  seed: 2
  changes:
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.10 -j DROP
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.10 -j DROP
      namedBy: [[PREROUTING, 192.0.2.10], [PREROUTING, DROP]]
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb2

input-policy-2:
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
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_ignore_invalid_rst
      title: net.netfilter.nf_conntrack_tcp_ignore_invalid_rst from 0 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      repair: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      namedBy: [[nf_conntrack_tcp_ignore_invalid_rst]]
    - on: [lb1]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-policy-3:
  topology: nginx
  seed: 3
  changes:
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
    - on: [lb2]
      kind: sysctl
      setting: nf_conntrack_tcp_ignore_invalid_rst
      title: net.netfilter.nf_conntrack_tcp_ignore_invalid_rst from 0 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      repair: echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_ignore_invalid_rst
      namedBy: [[nf_conntrack_tcp_ignore_invalid_rst]]
    - on: [lb1, lb2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 600
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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

output-policy:
  topology: nginx
  seed: 3
  changes:
    - on: [lb2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:18 from "priority 100" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 18d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:18], [priority, keepalived.conf]]
    - on: [lb1, lb2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 600
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: txq_reselection_ms
      title: net.core.txq_reselection_ms from 1000 to 100
      cause: echo 100 >/proc/sys/net/core/txq_reselection_ms
      repair: echo 1000 >/proc/sys/net/core/txq_reselection_ms
      namedBy: [[txq_reselection_ms]]
    - on: [lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-policy-4:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lb2]
      kind: sysctl
      setting: tcp_fack
      title: net.ipv4.tcp_fack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_fack
      repair: echo 0 >/proc/sys/net/ipv4/tcp_fack
      namedBy: [[tcp_fack]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 0
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

input-policy-5:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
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
    - on: [lb2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 1000
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=1000: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "1000"], [keepalived, files, "1000"]]
    - on: [web1]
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

output-policy-2:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 1000
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=1000: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "1000"], [keepalived, files, "1000"]]
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
    - on: [web2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-drop:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 443 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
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
    - on: [lb1, lb2]
      kind: sysctl
      setting: accept_redirects
      title: net.ipv4.conf.eth0.accept_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth0/accept_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth0/accept_redirects
      namedBy: [[accept_redirects]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lb1

output-policy-3:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lb1, lb2]
      kind: link
      setting: mtu
      cause: ip link set lo mtu 9000
      repair: |-
        ip link set lo mtu 65536 || :
        ip -force -batch /run/routes
      namedBy: [[lo, MTU]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: lb1

input-policy-6:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: disable_xfrm
      title: net.ipv4.conf.lo.disable_xfrm from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/disable_xfrm
      repair: echo 1 >/proc/sys/net/ipv4/conf/lo/disable_xfrm
      namedBy: [[disable_xfrm]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
    - on: [lb2]
      kind: proxy
      setting: ssl_protocols
      title: nginx.conf:33 from "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3" to "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.1"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '33s|.*|	ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.1;|' /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:33], [ssl_protocols]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-policy-4:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
    - on: [lb2]
      kind: sysctl
      setting: retrans_time
      title: net.ipv4.neigh.eth0.retrans_time from 100 to 101
      cause: echo 101 >/proc/sys/net/ipv4/neigh/eth0/retrans_time
      repair: echo 100 >/proc/sys/net/ipv4/neigh/eth0/retrans_time
      namedBy: [[retrans_time]]
    - on: [lb2]
      kind: proxy
      setting: ssl_protocols
      title: nginx.conf:33 from "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3" to "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.1"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '33s|.*|	ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.1;|' /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:33], [ssl_protocols]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

prerouting-drop-2:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [lb1]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:30 from "proxy_set_header Host $host" to "proxy_set_header Host2 $host"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '30s|.*|proxy_set_header Host2 $host;|' /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[proxy_params:30], [proxy_set_header]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -p tcp --sport 8081 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -p tcp --sport 8081 -j DROP
      namedBy: [[PREROUTING, "8081"], [PREROUTING, DROP]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1
  knownMiss: not named

prerouting-drop-3:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      kind: proxy
      setting: server_name
      title: shop.conf:23 from "server_name shop.example.com blog.example.com" to "server_name shop.example.com blog.example.com2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '23s|.*|    server_name shop.example.com blog.example.com2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:23], [server_name]]
    - on: [lb2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -s 192.0.2.22 -j DROP
      repair: iptables -w -t raw -D PREROUTING -s 192.0.2.22 -j DROP
      namedBy: [[PREROUTING, 192.0.2.22], [PREROUTING, DROP]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
  clients: fail
  expect:
    state: CRITICAL
    rule: back-end-down
    on: lb1

input-policy-7:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [web2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [lb1, lb2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 0"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 0;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-policy-8:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb2]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to "sendfile off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '18s|.*|	sendfile off;|' /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:18], [sendfile, off]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 96345 to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [nginx, limit, "16"], [nginx, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-redirect-2:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: proxy
      setting: server_name
      title: shop.conf:23 from "server_name shop.example.com blog.example.com" to "server_name shop.example.com2 blog.example.com"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '23s|.*|    server_name shop.example.com2 blog.example.com;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:23], [server_name]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb2]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 prohibit
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, prohibit]]
    - on: [lb1]
      isHarmful: true
      kind: filter
      setting: OUTPUT REDIRECT
      cause: iptables -w -t nat -I OUTPUT -p tcp --dport 8081 -j REDIRECT --to-ports 8999
      repair: iptables -w -t nat -D OUTPUT -p tcp --dport 8081 -j REDIRECT --to-ports 8999
      namedBy: [[OUTPUT, "8081"], [OUTPUT, REDIRECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

output-policy-5:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_retries1
      title: net.ipv4.tcp_retries1 from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_retries1
      repair: echo 3 >/proc/sys/net/ipv4/tcp_retries1
      namedBy: [[tcp_retries1]]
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
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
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
    rule: firewall
    on: lb1
