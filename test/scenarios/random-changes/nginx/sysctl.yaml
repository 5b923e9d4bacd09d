ip-local-port-range:
  topology: nginx
  seed: 1
  changes:
    - on: [lb2]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "16"], [nginx, files, "16"]]
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [lb1, lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: status
    on: 192.0.2.10
  knownMiss: not named

tcp-notsent-lowat:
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
    - on: [lb1]
      kind: filter
      setting: POSTROUTING MASQUERADE
      cause: iptables -w -t nat -I POSTROUTING -p udp --dport 443 -j MASQUERADE
      repair: iptables -w -t nat -D POSTROUTING -p udp --dport 443 -j MASQUERADE
      namedBy: [[POSTROUTING, "443"], [POSTROUTING, MASQUERADE]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb1, lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

ip-local-port-range-2:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lb1]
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
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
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
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

mcast-solicit:
  topology: nginx
  seed: 2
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
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb2]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [lb1, lb2]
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

ip-local-port-range-3:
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
    - on: [lb1]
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
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:33 from "proxy_set_header X-Forwarded-Proto $scheme" to ""
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i 33d /etc/nginx/proxy_params
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        systemctl reload nginx
      namedBy: [[proxy_params:33], [proxy_set_header]]
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

tcp-notsent-lowat-2:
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
    - on: [web1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

ip-local-port-range-4:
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
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
    - on: [lb1]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

arp-ignore:
  topology: nginx
  seed: 5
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb1]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-without-arp
    on: lb1

tcp-notsent-lowat-3:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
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
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "16"], [keepalived, files, "16"]]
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
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

tcp-notsent-lowat-4:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb1

tcp-notsent-lowat-5:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t raw -I PREROUTING -p udp --dport 8082 -j DROP
      repair: iptables -w -t raw -D PREROUTING -p udp --dport 8082 -j DROP
      namedBy: [[PREROUTING, "8082"], [PREROUTING, DROP]]
    - on: [lb1, lb2]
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
    - on: [web1]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

ip-local-port-range-5:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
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
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 32768 32768
      cause: echo 32768 32768 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: status
    on: 192.0.2.10
  knownMiss: not named

tcp-notsent-lowat-6:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

mcast-solicit-2:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2
  knownMiss: not named

tcp-notsent-lowat-7:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, "8081"], [POSTROUTING, MARK]]
    - on: [lb1, lb2]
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
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
    - on: [web2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

mcast-solicit-3:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [web2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.21 dev lo
      repair: |-
        ip route delete 192.0.2.21 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.21]]
    - on: [lb1, lb2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, "8081"], [POSTROUTING, MARK]]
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

tcp-notsent-lowat-8:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
    - on: [lb2]
      kind: proxy
      setting: worker_processes
      title: nginx.conf:2 from "worker_processes auto" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 2d /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[nginx.conf:2], [worker_processes]]
    - on: [web1, web2]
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

mcast-solicit-4:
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
    - on: [lb2]
      isHarmful: true
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.141 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.141 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, NOTRACK]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2

ip-local-port-range-6:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: sysctl
      setting: ip_local_port_range
      title: net.ipv4.ip_local_port_range from 32768 60999 to 60999 60999
      cause: echo 60999 60999 >/proc/sys/net/ipv4/ip_local_port_range
      repair: echo 32768 60999 >/proc/sys/net/ipv4/ip_local_port_range
      namedBy: [[ip_local_port_range]]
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
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

tcp-notsent-lowat-9:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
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
    - on: [web1, web2]
      isHarmful: true
      kind: sysctl
      setting: tcp_notsent_lowat
      title: net.ipv4.tcp_notsent_lowat from 4294967295 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_notsent_lowat
      repair: echo 4294967295 >/proc/sys/net/ipv4/tcp_notsent_lowat
      namedBy: [[tcp_notsent_lowat]]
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
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named
