new-address-on-eth0:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [web1, web2, web3]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.10/32 dev eth0
      repair: |-
        ip address delete 192.0.2.10/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.10/32], [address 192.0.2.10]]
    - on: [lb1, lb2]
      kind: proxy
      setting: maxconn
      title: haproxy.cfg:10 from "maxconn 4000" to "maxconn 0"
      cause: |-
        cp /etc/haproxy/haproxy.cfg /run/before-haproxy.cfg
        sed -i '10s|.*|    maxconn 0|' /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      repair: |-
        cp /run/before-haproxy.cfg /etc/haproxy/haproxy.cfg

        systemctl reload haproxy
      namedBy: [[haproxy.cfg:10], [maxconn, "0"]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to "advert_int 0"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    advert_int 0|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

no-address-on-eth0:
  topology: haproxy
  seed: 2
  changes:
    - on: [web1]
      isHarmful: true
      kind: address
      setting: no address on eth0
      cause: ip address delete 192.0.2.21/24 dev eth0
      repair: |-
        ip address add 192.0.2.21/24 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.21/24], [address 192.0.2.21], [192.0.2.21, missing], [192.0.2.21, lacks]]
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lb1]
      kind: name
      setting: address
      title: hosts:4 from "192.0.2.21 web1" to "192.0.2.21 web12"
      cause: |-
        cp /etc/hosts /run/before-hosts
        sed -i '4s|.*|192.0.2.21 web12|' /etc/hosts

        systemctl reload haproxy
      repair: |-
        cp /run/before-hosts /etc/hosts

        systemctl reload haproxy
      namedBy: [[hosts:4], [192.0.2.21, web12]]
    - on: [lb1, lb2]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

new-address-on-eth0-2:
  topology: haproxy
  seed: 3
  changes:
    - on: [lb2]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: fall
      title: keepalived.conf:10 from "fall 2" to "fall 1"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    fall 1|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:10], [fall, "1"]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_base_mss
      title: net.ipv4.tcp_base_mss from 1024 to 103
      cause: echo 103 >/proc/sys/net/ipv4/tcp_base_mss
      repair: echo 1024 >/proc/sys/net/ipv4/tcp_base_mss
      namedBy: [[tcp_base_mss]]
    - on: [web1, web2, web3]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.10/32 dev eth0
      repair: |-
        ip address delete 192.0.2.10/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.10/32], [address 192.0.2.10]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named
