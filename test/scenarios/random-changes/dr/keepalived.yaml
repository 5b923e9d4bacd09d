lb-kind:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.22 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.22 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.22], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to "lb_kind TUN"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|    lb_kind TUN|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1

interface:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:7 from "interface eth0" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 7d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:7], [interface, keepalived.conf]]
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
    - on: [web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/28 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/28 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/28]]
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

lb-kind-2:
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
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to "lb_kind TUN"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|    lb_kind TUN|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j ACCEPT
      namedBy: [[FORWARD, "443"], [FORWARD, ACCEPT]]
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7988 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7988: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1

address:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING MASQUERADE
      cause: iptables -w -t nat -I POSTROUTING -p tcp --sport 443 -j MASQUERADE
      repair: iptables -w -t nat -D POSTROUTING -p tcp --sport 443 -j MASQUERADE
      namedBy: [[POSTROUTING, "443"], [POSTROUTING, MASQUERADE]]
    - on: [lvs1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:00:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:12 from "192.0.2.10" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 12d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:12], [192.0.2.10, keepalived.conf]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 121
      cause: echo 121 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

lb-kind-3:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 blackhole
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, blackhole]]
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 48d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
    - on: [lvs1, lvs2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 7958 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7958: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING MASQUERADE
      cause: iptables -w -t nat -I POSTROUTING -p tcp --sport 443 -j MASQUERADE
      repair: iptables -w -t nat -D POSTROUTING -p tcp --sport 443 -j MASQUERADE
      namedBy: [[POSTROUTING, "443"], [POSTROUTING, MASQUERADE]]
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-forwarding
    on: lvs1

interface-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:7 from "interface eth0" to "interface lo"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '7s|.*|    interface lo|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:7], [interface, lo]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-name
    on: lvs1

virtual-router-id:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_router_id
      title: keepalived.conf:8 from "virtual_router_id 51" to "virtual_router_id 510"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '8s|.*|    virtual_router_id 510|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [virtual_router_id]]
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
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
    rule: vrrp-stops
    on: lvs1

address-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:12 from "192.0.2.10" to "192.0.2.150"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '12s|.*|        192.0.2.150|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:12], [192.0.2.150]]
    - on: [lvs1]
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
    rule: vip-in-no-instance
    on: lvs1

protocol:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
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
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:20 from "protocol TCP" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 20d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:20], [protocol, keepalived.conf]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-protocol
    on: lvs2
  knownMiss: the cause is unknown

virtual-router-id-2:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_router_id
      title: keepalived.conf:8 from "virtual_router_id 51" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 8d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [virtual_router_id]]
    - on: [web1, web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 205"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 205;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: ignore_routes_with_linkdown
      title: net.ipv4.conf.all.ignore_routes_with_linkdown from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      namedBy: [[ignore_routes_with_linkdown]]
    - on: [lvs1, lvs2]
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
    rule: vrrp-stops
    on: lvs1

lb-kind-4:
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
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to "lb_kind TUN"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|    lb_kind TUN|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-forwarding
    on: lvs1

protocol-2:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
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
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:20 from "protocol TCP" to "protocol UDP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '20s|.*|    protocol UDP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:20], [protocol, UDP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-virtual-server
    on: lvs1

lb-kind-5:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: ipvs
      setting: persistence
      cause: ipvsadm -E -t 192.0.2.10:80 -s wrr -p 1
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
      namedBy: [[192.0.2.10:80, persistence], [persistence_timeout]]
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
    - on: [web1, web2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 0"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 0;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [lvs1]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to "lb_kind TUN"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|    lb_kind TUN|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
  clients: fail
  expect:
    state: CRITICAL
    rule: pair-forwarding
    on: lvs1

lb-kind-6:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [web2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:31 from "proxy_set_header X-Real-IP $remote_addr" to "proxy_set_header X-Real-IP2 $remote_addr"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '31s|.*|proxy_set_header X-Real-IP2 $remote_addr;|' /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      namedBy: [[proxy_params:31], [proxy_set_header]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to "lb_kind TUN"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|    lb_kind TUN|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

protocol-3:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:49 from "protocol TCP" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 49d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:49], [protocol, keepalived.conf]]
    - on: [lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [web2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:31 from "proxy_set_header X-Real-IP $remote_addr" to "proxy_set_header X-Real-IP2 $remote_addr"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '31s|.*|proxy_set_header X-Real-IP2 $remote_addr;|' /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        nginx -s reload
      namedBy: [[proxy_params:31], [proxy_set_header]]
    - on: [lvs2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-protocol
    on: lvs2
  knownMiss: the cause is unknown; not named

virtual-router-id-3:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_router_id
      title: keepalived.conf:8 from "virtual_router_id 51" to "virtual_router_id 510"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '8s|.*|    virtual_router_id 510|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [virtual_router_id]]
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
    - on: [lvs2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [web1]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j REJECT
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j REJECT
      namedBy: [[INPUT, "443"], [INPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

virtual-router-id-4:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_router_id
      title: keepalived.conf:8 from "virtual_router_id 51" to "virtual_router_id 0"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '8s|.*|    virtual_router_id 0|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [virtual_router_id]]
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
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.eth0.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      namedBy: [[app_solicit]]
    - on: [web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p tcp --dport 80 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p tcp --dport 80 -j ACCEPT
      namedBy: [[FORWARD, "80"], [FORWARD, ACCEPT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

lb-kind-7:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: route
      setting: mtu
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 mtu 1400
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.2 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.eth0.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 48d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
    - on: [web1]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.3 -j REJECT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.3 -j REJECT
      namedBy: [[INPUT, 192.0.2.3], [INPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1

protocol-4:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.22:80 -g -x 1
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
      namedBy: [[threshold], [uthreshold]]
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
    - on: [lvs2]
      isHarmful: true
      kind: keepalived
      setting: protocol
      title: keepalived.conf:49 from "protocol TCP" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 49d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:49], [protocol, keepalived.conf]]
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-protocol
    on: lvs2
  knownMiss: the cause is unknown

virtual-server:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.22:80 -g -x 1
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
      namedBy: [[threshold], [uthreshold]]
    - on: [web2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:45 from "virtual_server 192.0.2.10 443" to "virtual_server 192.0.2.10 80"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '45s|.*|virtual_server 192.0.2.10 80 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:45], [virtual_server]]
  clients: fail
  expect:
    state: CRITICAL
    rule: duplicate-virtual-server
    on: lvs1
  knownMiss: the cause is unknown

lb-kind-8:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 8d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
    - on: [web2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:48 from "lb_kind DR" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 48d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [lb_kind]]
  clients: fail
  expect:
    state: CRITICAL
    rule: ip-forward-off
    on: lvs1

interface-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: interface
      title: keepalived.conf:7 from "interface eth0" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 7d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:7], [interface, keepalived.conf]]
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vrrp-stops
    on: lvs1

lb-kind-9:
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
    - on: [lvs1]
      kind: sysctl
      setting: tcp_abort_on_overflow
      title: net.ipv4.tcp_abort_on_overflow from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/tcp_abort_on_overflow
      repair: echo 0 >/proc/sys/net/ipv4/tcp_abort_on_overflow
      namedBy: [[tcp_abort_on_overflow]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: lb_kind
      title: keepalived.conf:19 from "lb_kind DR" to "lb_kind NAT"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    lb_kind NAT|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:19], [lb_kind]]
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
    rule: ip-forward-off
    on: lvs1

virtual-server-2:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: keepalived
      setting: virtual_server
      title: keepalived.conf:16 from "virtual_server 192.0.2.10 80" to "virtual_server 192.0.2.10 81"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '16s|.*|virtual_server 192.0.2.10 81 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:16], [virtual_server]]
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
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
  clients: fail
  expect:
    state: CRITICAL
    rule: port-mismatch
    on: lvs1
