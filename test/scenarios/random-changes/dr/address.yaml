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

prefix:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: prefix
      cause: ip address add 192.0.2.10/16 dev lo; ip address delete 192.0.2.10/32 dev lo
      repair: |-
        ip address delete 192.0.2.10/16 dev lo || :; ip address add 192.0.2.10/32 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.10/16]]
    - on: [web1]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.21:443 -g -x 1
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
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: ignore_routes_with_linkdown
      title: net.ipv4.conf.all.ignore_routes_with_linkdown from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/ignore_routes_with_linkdown
      namedBy: [[ignore_routes_with_linkdown]]
  clients: fail
  expect:
    state: WARNING
  knownMiss: the clients are served

no-address-on-eth0-2:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: sysctl
      setting: ip_early_demux
      title: net.ipv4.ip_early_demux from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/ip_early_demux
      repair: echo 1 >/proc/sys/net/ipv4/ip_early_demux
      namedBy: [[ip_early_demux]]
    - on: [web1]
      isHarmful: true
      kind: address
      setting: no address on eth0
      cause: ip address delete 192.0.2.21/24 dev eth0
      repair: |-
        ip address add 192.0.2.21/24 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.21/24], [address 192.0.2.21], [192.0.2.21, missing], [192.0.2.21, lacks]]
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
  clients: fail
  expect:
    state: WARNING
  knownMiss: the clients are served
