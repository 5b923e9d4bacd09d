new-address-on-eth0:
  topology: nginx
  seed: 2
  changes:
    - on: [lb2]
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
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.lo.anycast_delay from 100 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      namedBy: [[anycast_delay]]
    - on: [lb1]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.1/32 dev eth0
      repair: |-
        ip address delete 192.0.2.1/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.1/32], [address 192.0.2.1]]
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

new-address-on-eth0-2:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: txq_reselection_ms
      title: net.core.txq_reselection_ms from 1000 to 100
      cause: echo 100 >/proc/sys/net/core/txq_reselection_ms
      repair: echo 1000 >/proc/sys/net/core/txq_reselection_ms
      namedBy: [[txq_reselection_ms]]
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
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.1/32 dev eth0
      repair: |-
        ip address delete 192.0.2.1/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.1/32], [address 192.0.2.1]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10

new-address-on-eth0-3:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb2]
      kind: sysctl
      setting: tcp_fack
      title: net.ipv4.tcp_fack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_fack
      repair: echo 0 >/proc/sys/net/ipv4/tcp_fack
      namedBy: [[tcp_fack]]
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
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.1/32 dev eth0
      repair: |-
        ip address delete 192.0.2.1/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.1/32], [address 192.0.2.1]]
    - on: [lb1]
      kind: filter
      setting: INPUT ACCEPT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.10 -j ACCEPT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.10 -j ACCEPT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, ACCEPT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10
