ip-local-port-range:
  topology: dr
  seed: 1
  changes:
    - on: [lvs2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:9 from "priority 100" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 9d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:9], [priority, keepalived.conf]]
    - on: [lvs1, lvs2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
  clients: fail
  expect:
    state: WARNING
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

tcp-notsent-lowat:
  topology: dr
  seed: 2
  changes:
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
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j ACCEPT
      namedBy: [[FORWARD, "443"], [FORWARD, ACCEPT]]
    - on: [lvs2]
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
  knownMiss: not named; a fix changes lvs1; a fix changes lvs2

arp-ignore:
  topology: dr
  seed: 2
  changes:
    - on: [web1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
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
    - on: [lvs1]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lvs2]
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
  knownMiss: not named

arp-ignore-2:
  topology: dr
  seed: 2
  changes:
    - on: [web2]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to "sendfile off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '18s|.*|	sendfile off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:18], [sendfile, off]]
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
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7988 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7988: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

tcp-notsent-lowat-2:
  topology: dr
  seed: 3
  changes:
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -p tcp --sport 443 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -p tcp --sport 443 -j NOTRACK
      namedBy: [[PREROUTING, "443"], [PREROUTING, NOTRACK]]
    - on: [web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [web1, web2]
      kind: proxy
      setting: worker_connections
      title: nginx.conf:8 from "worker_connections 768" to "worker_connections 769"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '8s|.*|	worker_connections 769;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:8], [worker_connections]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

ip-local-port-range-2:
  topology: dr
  seed: 3
  changes:
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lvs2]
      kind: keepalived
      setting: path
      title: keepalived.conf:37 from "path /health" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 37d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:37], [path, keepalived.conf]]
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 blackhole
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, blackhole]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

app-solicit-3:
  topology: dr
  seed: 3
  changes:
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.eth0.app_solicit from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/eth0/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:00:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lvs2]
      kind: keepalived
      setting: path
      title: keepalived.conf:37 from "path /health" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 37d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:37], [path, keepalived.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

ip-local-port-range-3:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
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
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
    rule: vip-failed
    on: 192.0.2.10

arp-ignore-3:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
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
    - on: [lvs2]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "8"], [keepalived, files, "8"]]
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
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: arp-silent
    on: web1

ip-local-port-range-4:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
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
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
  clients: fail
  expect:
    state: WARNING
    rule: persistence-differs
    on: lvs1
  knownMiss: it calls the clients served; not named; only another change is reported

ip-local-port-range-5:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
    - on: [web2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -s 192.0.2.10 -j DROP
      repair: iptables -w -t raw -D PREROUTING -s 192.0.2.10 -j DROP
      namedBy: [[PREROUTING, 192.0.2.10], [PREROUTING, DROP]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

tcp-notsent-lowat-3:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: scheduler
      cause: ipvsadm -E -t 192.0.2.10:443 -s rr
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
      namedBy: [[192.0.2.10:443, rr]]
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
    - on: [web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:10 from "advert_int 1" to "advert_int 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    advert_int 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:10], [advert_int]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

arp-ignore-4:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.1 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.1 -j DROP
      namedBy: [[PREROUTING, 192.0.2.1], [PREROUTING, DROP]]
    - on: [web1]
      kind: proxy
      setting: sendfile
      title: nginx.conf:18 from "sendfile on" to "sendfile off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '18s|.*|	sendfile off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:18], [sendfile, off]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1, lvs2]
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
    rule: vip-without-arp
    on: lvs1
