no-address-on-lo:
  topology: nat
  seed: 3
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: tcp_mtu_probing
      title: net.ipv4.tcp_mtu_probing from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/tcp_mtu_probing
      repair: echo 0 >/proc/sys/net/ipv4/tcp_mtu_probing
      namedBy: [[tcp_mtu_probing]]
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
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
    rule: connections-failed
    on: 192.0.2.10

new-address-on-eth0:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: vrrp_sync_group
      title: keepalived.conf:5 from "vrrp_sync_group BOTH" to "vrrp_sync_group BOTH2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '5s|.*|vrrp_sync_group BOTH2 {|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:5], [vrrp_sync_group]]
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 198.51.100.2/32 dev eth0
      repair: |-
        ip address delete 198.51.100.2/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1, web2]
      kind: sysctl
      setting: udp_rmem_min
      title: net.ipv4.udp_rmem_min from 4096 to 410
      cause: echo 410 >/proc/sys/net/ipv4/udp_rmem_min
      repair: echo 4096 >/proc/sys/net/ipv4/udp_rmem_min
      namedBy: [[udp_rmem_min]]
  clients: fail
  expect:
    state: CRITICAL
    rule: director-address-twice
    on: lvs1

no-address-on-lo-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 80 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 80 -j MARK --set-mark 7
      namedBy: [[INPUT, "80"], [INPUT, MARK]]
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:48 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '48s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:48], [weight, "2"]]
    - on: [web1]
      isHarmful: true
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
    rule: server-outlier
    on: lvs1

no-address-on-lo-3:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: ipfrag_high_thresh
      title: net.ipv4.ipfrag_high_thresh from 4194304 to 41943040
      cause: echo 41943040 >/proc/sys/net/ipv4/ipfrag_high_thresh
      repair: echo 4194304 >/proc/sys/net/ipv4/ipfrag_high_thresh
      namedBy: [[ipfrag_high_thresh]]
    - on: [web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 20d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [web2]
      isHarmful: true
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

no-address-on-lo-4:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web2]
      kind: proxy
      setting: return
      title: shop.conf:11 from "return 200 "ok\n"" to "return 200"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '11s|.*|        return 200;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:11], [return, '"ok\n"', shop.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: connections-failed
    on: 192.0.2.10

new-address-on-eth0-2:
  topology: nat
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:35 from "delay_loop 2" to "delay_loop 1"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '35s|.*|    delay_loop 1|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:35], [delay_loop]]
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 198.51.100.2/32 dev eth0
      repair: |-
        ip address delete 198.51.100.2/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p udp --dport 8080 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8080"], [INPUT, TTL]]
    - on: [web1, web2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 0
      cause: echo 0 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: director-address-twice
    on: lvs1

new-address-on-eth0-3:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 198.51.100.1/32 dev eth0
      repair: |-
        ip address delete 198.51.100.1/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.1/32], [address 198.51.100.1]]
    - on: [web1]
      kind: proxy
      setting: pid
      title: nginx.conf:3 from "pid /run/nginx.pid" to ""
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i 3d /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:3], [pid, nginx.conf]]
    - on: [lvs2]
      kind: sysctl
      setting: ip_forward
      title: net.ipv4.ip_forward from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/ip_forward
      repair: echo 1 >/proc/sys/net/ipv4/ip_forward
      namedBy: [[ip_forward]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: new server
      cause: ipvsadm -a -t 192.0.2.10:80 -r 198.51.100.22:0 -m
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[198.51.100.22:0]]
  clients: fail
  expect:
    state: CRITICAL
    rule: realserver-answers
    on: lvs1
  knownMiss: a fix changes lvs1; a fix changes lvs2

no-address-on-lo-5:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [web2]
      kind: proxy
      setting: server_name
      title: shop.conf:4 from "server_name shop.example.com" to "server_name shop.example.com2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '4s|.*|    server_name shop.example.com2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:4], [server_name]]
    - on: [web1, web2]
      kind: sysctl
      setting: conntrack
      title: net.ipv4.vs.conntrack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/conntrack
      repair: echo 0 >/proc/sys/net/ipv4/vs/conntrack
      namedBy: [[net.ipv4.vs.conntrack]]
    - on: [web1]
      isHarmful: true
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 30 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: connections-failed
    on: 192.0.2.10

new-address-on-eth0-4:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: new address on eth0
      cause: ip address add 198.51.100.1/32 dev eth0
      repair: |-
        ip address delete 198.51.100.1/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.1/32], [address 198.51.100.1]]
    - on: [web2]
      kind: sysctl
      setting: ip_default_ttl
      title: net.ipv4.ip_default_ttl from 64 to 65
      cause: echo 65 >/proc/sys/net/ipv4/ip_default_ttl
      repair: echo 64 >/proc/sys/net/ipv4/ip_default_ttl
      namedBy: [[ip_default_ttl]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [lvs1]
      kind: link
      setting: mtu
      cause: ip link set eth0 mtu 1280
      repair: |-
        ip link set eth0 mtu 1500 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MTU]]
  clients: fail
  expect:
    state: CRITICAL
    rule: realserver-answers
    on: lvs1

no-address-on-lo-6:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1]
      kind: link
      setting: mtu
      cause: ip link set eth0 mtu 1280
      repair: |-
        ip link set eth0 mtu 1500 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MTU]]
    - on: [web1, web2]
      isHarmful: true
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [web1]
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
    - on: [lvs1]
      kind: route
      setting: rule from
      cause: ip rule add from 198.51.100.3 priority 100 prohibit
      repair: |-
        ip rule delete from 198.51.100.3 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 198.51.100.3], [rule, prohibit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: connections-failed
    on: 192.0.2.10
  knownMiss: not named
