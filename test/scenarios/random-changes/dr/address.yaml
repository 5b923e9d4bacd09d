no-address-on-eth0:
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
    - on: [lvs2]
      kind: sysctl
      setting: tcp_syn_retries
      title: net.ipv4.tcp_syn_retries from 6 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_syn_retries
      repair: echo 6 >/proc/sys/net/ipv4/tcp_syn_retries
      namedBy: [[tcp_syn_retries]]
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
    - on: [web1]
      isHarmful: true
      kind: address
      setting: no address on eth0
      cause: ip address delete 192.0.2.21/24 dev eth0
      repair: |-
        ip address add 192.0.2.21/24 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.21/24], [address 192.0.2.21], [192.0.2.21, missing], [192.0.2.21, lacks]]
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named
