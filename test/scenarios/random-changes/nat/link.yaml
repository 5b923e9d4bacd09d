arp:
  topology: nat
  seed: 1
  changes:
    - on: [web1]
      kind: proxy
      setting: default_type
      title: nginx.conf:27 from "default_type application/octet-stream" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 27d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:27], [default_type]]
    - on: [web2]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 16
      cause: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "16"], [nginx, files, "16"]]
    - on: [web1]
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t mangle -I OUTPUT -d 192.0.2.10 -j DROP
      repair: iptables -w -t mangle -D OUTPUT -d 192.0.2.10 -j DROP
      namedBy: [[OUTPUT, 192.0.2.10], [OUTPUT, DROP]]
    - on: [lvs2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth1 arp off
      repair: |-
        ip link set eth1 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth1, ARP], [eth1, NOARP]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-neighbour
    on: lvs2

state:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lvs2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [web1]
      kind: sysctl
      setting: pmtu_disc
      title: net.ipv4.vs.pmtu_disc from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/vs/pmtu_disc
      repair: echo 1 >/proc/sys/net/ipv4/vs/pmtu_disc
      namedBy: [[pmtu_disc]]
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 30 120 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

arp-2:
  topology: nat
  seed: 3
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth1 arp off
      repair: |-
        ip link set eth1 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth1, ARP], [eth1, NOARP]]
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [web1]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-neighbour
    on: lvs1

state-2:
  topology: nat
  seed: 3
  changes:
    - on: [web1, web2]
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.141:8080"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.141:8080;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [web1, web2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.3 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.3 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.3], [PREROUTING, NOTRACK]]
    - on: [lvs2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth0 down
      repair: |-
        ip link set eth0 up || :
        ip -force -batch /run/routes
      namedBy: [[eth0, down]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.21:80 -m -x 5000
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[threshold], [uthreshold]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

state-3:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: link
      setting: state
      cause: ip link set eth1 down
      repair: |-
        ip link set eth1 up || :
        ip -force -batch /run/routes
      namedBy: [[eth1, down]]
    - on: [web1, web2]
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.141:8080"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.141:8080;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_syn_recv
      title: net.netfilter.nf_conntrack_tcp_timeout_syn_recv from 60 to 6
      cause: echo 6 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_recv
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_recv
      namedBy: [[nf_conntrack_tcp_timeout_syn_recv]]
  clients: fail
  expect:
    state: CRITICAL
    rule: interface-down
    on: lvs1

arp-3:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: link
      setting: arp
      cause: ip link set eth1 arp off
      repair: |-
        ip link set eth1 arp on || :
        ip -force -batch /run/routes
      namedBy: [[eth1, ARP], [eth1, NOARP]]
    - on: [lvs1]
      kind: ipvs
      setting: weight
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 2
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[weight, "2"]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:35 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '35s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:35], [delay_loop]]
  clients: fail
  expect:
    state: CRITICAL
    rule: real-server-neighbour
    on: lvs1
