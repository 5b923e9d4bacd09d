script:
  topology: haproxy
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: ip_no_pmtu_disc
      title: net.ipv4.ip_no_pmtu_disc from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      repair: echo 0 >/proc/sys/net/ipv4/ip_no_pmtu_disc
      namedBy: [[ip_no_pmtu_disc]]
    - on: [lb1, lb2]
      kind: program
      setting: MEMLOCK of haproxy
      title: limit MEMLOCK of haproxy from 8388608 to 16
      cause: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=16: || :; done"
      repair: "for pid in $(pgrep -x haproxy); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [haproxy, limit, "16"], [haproxy, files, "16"]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: keepalived
      setting: script
      title: keepalived.conf:8 from "script "/usr/bin/killall -0 haproxy"" to "script "/usr/bin/killall -0 haproxy2""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '8s|.*|    script "/usr/bin/killall -0 haproxy2"|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:8], [script, haproxy2"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-takeover
    on: lb1

address:
  topology: haproxy
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/32 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/32 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/32]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 1001
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
    - on: [web2]
      kind: sysctl
      setting: tcp_plb_cong_thresh
      title: net.ipv4.tcp_plb_cong_thresh from 128 to 13
      cause: echo 13 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      repair: echo 128 >/proc/sys/net/ipv4/tcp_plb_cong_thresh
      namedBy: [[tcp_plb_cong_thresh]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 21d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/24, keepalived.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: site-outdated
