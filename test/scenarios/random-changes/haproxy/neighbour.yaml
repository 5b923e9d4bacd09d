neighbour-192-0-2:
  topology: haproxy
  seed: 4
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
    - on: [lb1]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 1000
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=1000: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "1000"], [haproxy, files, "1000"]]
    - on: [lb1, lb2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: vrrp_instance
      title: keepalived.conf:14 from "vrrp_instance VI_1" to "vrrp_instance VI_12"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '14s|.*|vrrp_instance VI_12 {|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:14], [vrrp_instance]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

neighbour-192-0-2-2:
  topology: haproxy
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1]
      kind: sysctl
      setting: udp_early_demux
      title: net.ipv4.udp_early_demux from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/udp_early_demux
      repair: echo 1 >/proc/sys/net/ipv4/udp_early_demux
      namedBy: [[udp_early_demux]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of keepalived
      title: limit NPROC of keepalived from 96345 to 16
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [keepalived, limit, "16"], [keepalived, files, "16"]]
    - on: [web1]
      isHarmful: true
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.150 -j DROP
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.150 -j DROP
      namedBy: [[INPUT, 192.0.2.150], [INPUT, DROP]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named
