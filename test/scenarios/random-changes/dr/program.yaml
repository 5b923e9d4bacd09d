nginx:
  topology: dr
  seed: 2
  changes:
    - on: [web2]
      kind: proxy
      setting: location
      title: shop.conf:10 from "location = /health" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '10s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:10], [location, /health, shop.conf]]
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
    - on: [web1, web2]
      isHarmful: true
      kind: program
      setting: nginx
      title: stop nginx
      cause: |-
        pkill -x nginx || :
        while pgrep -r R,S,D -x nginx; do sleep 0.3; done
      repair: nginx
      namedBy: [[nginx, not running], [nginx, stopped], [nginx, listener]]
    - on: [lvs2]
      kind: neighbour
      setting: neighbour 192.0.2.1
      cause: ip neighbour replace 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.1 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.1], [ARP entry, 192.0.2.1]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

keepalived:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
    - on: [lvs2]
      kind: keepalived
      setting: lb_algo
      title: keepalived.conf:18 from "lb_algo wrr" to "lb_algo lc"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '18s|.*|    lb_algo lc|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:18], [lb_algo]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: |-
        pkill -x keepalived || :
        while pgrep -r R,S,D -x keepalived; do sleep 0.3; done
      repair: |
        keepalived --log-detail
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lvs1

nginx-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: program
      setting: nginx
      title: stop nginx
      cause: |-
        pkill -x nginx || :
        while pgrep -r R,S,D -x nginx; do sleep 0.3; done
      repair: nginx
      namedBy: [[nginx, not running], [nginx, stopped], [nginx, listener]]
    - on: [lvs2]
      kind: keepalived
      setting: lb_algo
      title: keepalived.conf:18 from "lb_algo wrr" to "lb_algo lc"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '18s|.*|    lb_algo lc|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:18], [lb_algo]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: POSTROUTING TTL
      cause: iptables -w -t mangle -I POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D POSTROUTING -d 192.0.2.22 -j TTL --ttl-set 1
      namedBy: [[POSTROUTING, 192.0.2.22], [POSTROUTING, TTL]]
    - on: [lvs2]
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

nofile-of-nginx-2:
  topology: dr
  seed: 9
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [web2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -s 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -s 192.0.2.141 -j DROP
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, DROP]]
    - on: [web1]
      kind: sysctl
      setting: tcp_probe_threshold
      title: net.ipv4.tcp_probe_threshold from 8 to 80
      cause: echo 80 >/proc/sys/net/ipv4/tcp_probe_threshold
      repair: echo 8 >/proc/sys/net/ipv4/tcp_probe_threshold
      namedBy: [[tcp_probe_threshold]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-files
    on: web1

keepalived-2:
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
    - on: [lvs1]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: |-
        pkill -x keepalived || :
        while pgrep -r R,S,D -x keepalived; do sleep 0.3; done
      repair: |
        keepalived --log-detail
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lvs1

nofile-of-nginx-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to "access_log /var/log/nginx/access.log2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '40s|.*|	access_log /var/log/nginx/access.log2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
    - on: [web2]
      isHarmful: true
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "8"], [nginx, files, "8"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-files
    on: web2

keepalived-3:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 192.0.2.10 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 192.0.2.10 -j REJECT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, REJECT]]
    - on: [lvs1, lvs2]
      kind: route
      setting: no route default
      cause: ip route delete default via 192.0.2.1 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to "access_log /var/log/nginx/access.log2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '40s|.*|	access_log /var/log/nginx/access.log2;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:40], [access_log]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: program
      setting: keepalived
      title: stop keepalived
      cause: |-
        pkill -x keepalived || :
        while pgrep -r R,S,D -x keepalived; do sleep 0.3; done
      repair: |
        keepalived --log-detail
      namedBy: [[keepalived, not running], [keepalived, stopped], [keepalived, listener]]
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lvs1
