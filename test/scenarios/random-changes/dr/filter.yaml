prerouting-drop:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 12
      cause: echo 12 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -d 192.0.2.10 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -d 192.0.2.10 -j DROP
      namedBy: [[PREROUTING, 192.0.2.10], [PREROUTING, DROP]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lvs1

input-ttl:
  topology: dr
  seed: 2
  changes:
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
    - on: [web1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.22 dev lo
      repair: |-
        ip route delete 192.0.2.22 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.22]]
    - on: [lvs2]
      isHarmful: true
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 80 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 80 -j TTL --ttl-set 1
      namedBy: [[INPUT, "80"], [INPUT, TTL]]
    - on: [web2]
      kind: sysctl
      setting: base_reachable_time_ms
      title: net.ipv4.neigh.lo.base_reachable_time_ms from 30000 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      repair: echo 30000 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      namedBy: [[base_reachable_time_ms]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

input-policy:
  topology: dr
  seed: 2
  changes:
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
      kind: keepalived
      setting: state
      title: keepalived.conf:6 from "state MASTER" to "state BACKUP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '6s|.*|    state BACKUP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:6], [state, BACKUP]]
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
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

input-drop:
  topology: dr
  seed: 2
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --dport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --dport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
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
      kind: neighbour
      setting: neighbour 192.0.2.10
      cause: ip neighbour replace 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.10 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.10], [ARP entry, 192.0.2.10]]
    - on: [web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/28 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/28 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/28]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lvs1

input-reject:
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
    - on: [web2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 7988 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=7988: || :; done"
      namedBy: [[NPROC], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -s 203.0.113.0/24 -j REJECT
      repair: iptables -w -t filter -D INPUT -s 203.0.113.0/24 -j REJECT
      namedBy: [[INPUT, 203.0.113.0/24], [INPUT, REJECT]]
    - on: [web2]
      kind: sysctl
      setting: base_reachable_time_ms
      title: net.ipv4.neigh.lo.base_reachable_time_ms from 30000 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      repair: echo 30000 >/proc/sys/net/ipv4/neigh/lo/base_reachable_time_ms
      namedBy: [[base_reachable_time_ms]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

input-policy-2:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.22
      cause: ip neighbour replace 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.22 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.22], [ARP entry, 192.0.2.22]]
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
    - on: [lvs2]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 120 30
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

input-ttl-2:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 443 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 443 -j TTL --ttl-set 1
      namedBy: [[INPUT, "443"], [INPUT, TTL]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_sent
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_sent from 120 to 121
      cause: echo 121 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      repair: echo 120 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent
      namedBy: [[nf_conntrack_tcp_timeout_syn_sent]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-unanswered
    on: lvs1

postrouting-drop:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -m length --length 1400:65535 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -m length --length 1400:65535 -j DROP
      namedBy: [[POSTROUTING, 1400:65535], [POSTROUTING, DROP]]
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 blackhole
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, blackhole]]
    - on: [lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:59 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '59s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:59], [weight, "2"]]
    - on: [lvs2]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 120 30
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

output-drop:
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
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t raw -I OUTPUT -p tcp --dport 80 -j DROP
      repair: iptables -w -t raw -D OUTPUT -p tcp --dport 80 -j DROP
      namedBy: [[OUTPUT, "80"], [OUTPUT, DROP]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-refuses
    on: lvs1

prerouting-ttl:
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
    - on: [lvs1]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:40 from "connect_timeout 2" to "connect_timeout 0"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '40s|.*|            connect_timeout 0|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:40], [connect_timeout]]
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -s 203.0.113.0/24 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -s 203.0.113.0/24 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 203.0.113.0/24], [PREROUTING, TTL]]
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
    rule: clients-vanished
    on: 192.0.2.10

postrouting-drop-2:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: keepalived
      setting: connect_timeout
      title: keepalived.conf:40 from "connect_timeout 2" to "connect_timeout 0"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '40s|.*|            connect_timeout 0|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:40], [connect_timeout]]
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -m length --length 1400:65535 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -m length --length 1400:65535 -j DROP
      namedBy: [[POSTROUTING, 1400:65535], [POSTROUTING, DROP]]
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
    rule: large-packets-lost
    on: lvs1

output-policy:
  topology: dr
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1]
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
    - on: [lvs1]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_wmem
      title: net.ipv4.tcp_wmem from 4096 16384 4194304 to 4194304 4194304 4194304
      cause: echo 4194304 4194304 4194304 >/proc/sys/net/ipv4/tcp_wmem
      repair: echo 4096 16384 4194304 >/proc/sys/net/ipv4/tcp_wmem
      namedBy: [[tcp_wmem]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: web1

prerouting-drop-2:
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
    - on: [lvs1]
      kind: route
      setting: gateway
      cause: ip route replace default via 192.0.2.141 dev eth0
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [web1]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -p tcp --dport 8080 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -p tcp --dport 8080 -j DROP
      namedBy: [[PREROUTING, "8080"], [PREROUTING, DROP]]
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
    rule: server-outlier
    on: lvs1

output-policy-2:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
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
    - on: [web1, web2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-real-server
    on: lvs1

output-mark:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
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
      isHarmful: true
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 203.0.113.0/24], [OUTPUT, MARK]]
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
    rule: clients-vanished
    on: 192.0.2.10

postrouting-drop-3:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8080 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8080 -j DROP
      namedBy: [[POSTROUTING, "8080"], [POSTROUTING, DROP]]
    - on: [lvs2]
      kind: program
      setting: NOFILE of keepalived
      title: limit NOFILE of keepalived from 1024 to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [keepalived, limit, "8"], [keepalived, files, "8"]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: vip-failed
    on: 192.0.2.10

prerouting-ttl-2:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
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
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: PREROUTING TTL
      cause: iptables -w -t mangle -I PREROUTING -s 203.0.113.0/24 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D PREROUTING -s 203.0.113.0/24 -j TTL --ttl-set 1
      namedBy: [[PREROUTING, 203.0.113.0/24], [PREROUTING, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10

postrouting-drop-4:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: POSTROUTING DROP
      cause: iptables -w -t mangle -I POSTROUTING -s 203.0.113.0/24 -j DROP
      repair: iptables -w -t mangle -D POSTROUTING -s 203.0.113.0/24 -j DROP
      namedBy: [[POSTROUTING, 203.0.113.0/24], [POSTROUTING, DROP]]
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
    - on: [web1, web2]
      kind: proxy
      setting: return
      title: shop.conf:11 from "return 200 "ok\n"" to "return 20 "ok\n""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '11s|.*|        return 20 "ok\\n";|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:11], [return, "20"]]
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
    state: CRITICAL
    rule: no-real-server
    on: lvs1
  knownMiss: not named

input-policy-3:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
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
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-filtered
    on: lvs1

prerouting-drop-3:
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
    - on: [web1, web2]
      isHarmful: true
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -m length --length 1400:65535 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -m length --length 1400:65535 -j DROP
      namedBy: [[PREROUTING, 1400:65535], [PREROUTING, DROP]]
    - on: [web2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall-limit
    on: web1
