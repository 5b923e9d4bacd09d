arp:
  topology: dr
  seed: 2
  changes:
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [lvs2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [web1]
      kind: proxy
      setting: worker_connections
      title: nginx.conf:8 from "worker_connections 768" to "worker_connections 77"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '8s|.*|	worker_connections 77;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:8], [worker_connections]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:45 from "virtual_server 192.0.2.10 443" to "virtual_server 192.0.2.10"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '45s|.*|virtual_server 192.0.2.10 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:45], [virtual_server]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-2:
  topology: dr
  seed: 2
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: scheduler
      cause: ipvsadm -E -t 192.0.2.10:443 -s sh
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:443 -s wrr
        -A -t 192.0.2.10:80 -s wrr
        -a -t 192.0.2.10:443 -r 192.0.2.21:443 -g -w 1
        -a -t 192.0.2.10:443 -r 192.0.2.22:443 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.21:80 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w 1
        END
      namedBy: [[192.0.2.10:443, sh]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:45 from "virtual_server 192.0.2.10 443" to "virtual_server 192.0.2.10"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '45s|.*|virtual_server 192.0.2.10 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:45], [virtual_server]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lvs1]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 12
      cause: echo 12 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named; a fix changes lvs1; a fix changes lvs2

state:
  topology: dr
  seed: 2
  changes:
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7988 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7988: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
    - on: [lvs1]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 12
      cause: echo 12 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
    - on: [web1, web2]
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

state-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [web1, web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 40d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-down
    on: lvs1

arp-3:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
    - on: [lvs1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lvs1]
      kind: sysctl
      setting: ip_dynaddr
      title: net.ipv4.ip_dynaddr from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_dynaddr
      repair: echo 0 >/proc/sys/net/ipv4/ip_dynaddr
      namedBy: [[ip_dynaddr]]
    - on: [web1, web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 40d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-neighbour
    on: lvs1

state-3:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: ipvs
      setting: scheduler
      cause: ipvsadm -E -t 192.0.2.10:80 -s wlc
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:443 -s wrr
        -A -t 192.0.2.10:80 -s wrr
        -a -t 192.0.2.10:443 -r 192.0.2.21:443 -g -w 1
        -a -t 192.0.2.10:443 -r 192.0.2.22:443 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.21:80 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w 1
        END
      namedBy: [[192.0.2.10:80, wlc]]
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7991 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7991: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '46s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
  clients: fail
  expect:
    state: CRITICAL
    rule: link-down
    on: web1

arp-4:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: ignore_routes_with_linkdown
      title: net.ipv4.conf.all.ignore_routes_with_linkdown from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      namedBy: [[ignore_routes_with_linkdown]]
    - on: [web1]
      kind: proxy
      setting: worker_connections
      title: nginx.conf:8 from "worker_connections 768" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 8d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:8], [worker_connections]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lvs2]
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:5 from "vrrp_instance VI_1" to "vrrp_instance VI_12"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '5s|.*|vrrp_instance VI_12 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:5], [vrrp_instance]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-real-server
    on: lvs1

arp-5:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs2]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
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
    rule: real-server-neighbour
    on: lvs1

arp-6:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
    - on: [lvs2]
      kind: ipvs
      setting: persistence
      cause: ipvsadm -E -t 192.0.2.10:443 -s wrr -p 1
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:443 -s wrr
        -A -t 192.0.2.10:80 -s wrr
        -a -t 192.0.2.10:443 -r 192.0.2.21:443 -g -w 1
        -a -t 192.0.2.10:443 -r 192.0.2.22:443 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.21:80 -g -w 1
        -a -t 192.0.2.10:80 -r 192.0.2.22:80 -g -w 1
        END
      namedBy: [[192.0.2.10:443, persistence], [persistence_timeout]]
    - on: [lvs2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 46d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-neighbour
    on: lvs2

arp-7:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p tcp --dport 80 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p tcp --dport 80 -j ACCEPT
      namedBy: [[FORWARD, "80"], [FORWARD, ACCEPT]]
    - on: [web2]
      kind: sysctl
      setting: drop_unicast_in_l2_multicast
      title: net.ipv4.conf.lo.drop_unicast_in_l2_multicast from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/lo/drop_unicast_in_l2_multicast
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/drop_unicast_in_l2_multicast
      namedBy: [[drop_unicast_in_l2_multicast]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth0 arp off
      repair: |-
        ip link set eth0 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, ARP], [eth0, NOARP]]
    - on: [web2]
      kind: proxy
      setting: return
      title: shop.conf:11 from "return 200 "ok\n"" to "return 200"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '11s|.*|        return 200;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:11], [return, '"ok\n"', shop.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-real-server
    on: lvs1

arp-8:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web1, web2]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to "default_type application/octet-stream2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '27s|.*|	default_type application/octet-stream2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:27], [default_type]]
    - on: [web1, web2]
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
    rule: no-real-server
    on: lvs1

state-4:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to "default_type application/octet-stream2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '27s|.*|	default_type application/octet-stream2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:27], [default_type]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web2]
      kind: sysctl
      setting: tcp_tso_rtt_log
      title: net.ipv4.tcp_tso_rtt_log from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      repair: echo 9 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      namedBy: [[tcp_tso_rtt_log]]
    - on: [lvs1, lvs2]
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
    on: lvs1

state-5:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      kind: proxy
      setting: location
      title: shop.conf:10 from "location = /health" to "location = /health2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '10s|.*|    location = /health2 {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:10], [location, /health2]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web2]
      kind: sysctl
      setting: tcp_tso_rtt_log
      title: net.ipv4.tcp_tso_rtt_log from 9 to 10
      cause: echo 10 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      repair: echo 9 >/proc/sys/net/ipv4/tcp_tso_rtt_log
      namedBy: [[tcp_tso_rtt_log]]
  clients: fail
  expect:
    state: CRITICAL
    rule: link-down
    on: web1

state-6:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: gzip
      title: nginx.conf:46 from "gzip on" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 46d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:46], [gzip, nginx.conf]]
    - on: [web1, web2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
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
    rule: link-down
    on: web1
