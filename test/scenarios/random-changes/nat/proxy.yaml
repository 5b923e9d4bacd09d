root:
  topology: nat
  seed: 3
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: tcp_tw_reuse
      title: net.ipv4.tcp_tw_reuse from 2 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_tw_reuse
      repair: echo 2 >/proc/sys/net/ipv4/tcp_tw_reuse
      namedBy: [[tcp_tw_reuse]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 15d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, shop.conf]]
    - on: [web2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 198.51.100.2 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 198.51.100.2], [OUTPUT, MARK]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

proxy-pass:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to "proxy_pass http://127.0.0.1:808"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '19s|.*|        proxy_pass http://127.0.0.1:808;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [web1, web2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [lvs2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

root-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 15d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, shop.conf]]
    - on: [lvs1]
      kind: keepalived
      setting: state
      title: keepalived.conf:13 from "state MASTER" to "state BACKUP"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '13s|.*|    state BACKUP|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:13], [state, BACKUP]]
    - on: [lvs1, lvs2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -p tcp --dport 8080 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -p tcp --dport 8080 -j NOTRACK
      namedBy: [[PREROUTING, "8080"], [PREROUTING, NOTRACK]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

location:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -d 198.51.100.21 -j TTL --ttl-set 1
      namedBy: [[INPUT, 198.51.100.21], [INPUT, TTL]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: INNER
      title: keepalived.conf:8 from "INNER" to ""
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 8d /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:8], [INNER, keepalived.conf]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:18 from "location /" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '18s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:18], [location, =]]
    - on: [web1]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

location-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [web1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:18 from "location /" to "location ="
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '18s|.*|    location = {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:18], [location, =]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

root-3:
  topology: nat
  seed: 6
  hasManagement: true
  changes:
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 15d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, shop.conf]]
    - on: [lvs1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
    - on: [lvs2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t mangle -I FORWARD -d 192.0.2.141 -j DROP
      repair: iptables -w -t mangle -D FORWARD -d 192.0.2.141 -j DROP
      namedBy: [[FORWARD, 192.0.2.141], [FORWARD, DROP]]
    - on: [lvs1, lvs2]
      kind: ipvs
      setting: threshold
      cause: ipvsadm -e -t 192.0.2.10:80 -r 198.51.100.22:80 -m -x 5000
      repair: |-
        ipvsadm -C
        ipvsadm -R <<END
        -A -t 192.0.2.10:80 -s rr
        -a -t 192.0.2.10:80 -r 198.51.100.21:80 -m -w 1
        -a -t 192.0.2.10:80 -r 198.51.100.22:80 -m -w 1
        END
      namedBy: [[threshold], [uthreshold]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10
  knownMiss: not named

root-4:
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
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to "root /var/www/shop2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '15s|.*|        root /var/www/shop2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, /var/www/shop2]]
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
    - on: [web1]
      kind: sysctl
      setting: tcp_adv_win_scale
      title: net.ipv4.tcp_adv_win_scale from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_adv_win_scale
      repair: echo 1 >/proc/sys/net/ipv4/tcp_adv_win_scale
      namedBy: [[tcp_adv_win_scale]]
  clients: fail
  expect:
    state: WARNING
    rule: server-outlier
    on: lvs1

root-5:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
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
    - on: [lvs2]
      kind: filter
      setting: INPUT MARK
      cause: iptables -w -t mangle -I INPUT -d 192.0.2.3 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D INPUT -d 192.0.2.3 -j MARK --set-mark 7
      namedBy: [[INPUT, 192.0.2.3], [INPUT, MARK]]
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
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: root
      title: shop.conf:15 from "root /var/www/shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 15d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:15], [root, shop.conf]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

proxy-pass-3:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: sysctl
      setting: conntrack
      title: net.ipv4.vs.conntrack from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/conntrack
      repair: echo 0 >/proc/sys/net/ipv4/vs/conntrack
      namedBy: [[net.ipv4.vs.conntrack]]
    - on: [web1, web2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 19d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
    - on: [lvs1]
      kind: ipvs
      setting: timeouts
      cause: ipvsadm --set 900 30 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
    - on: [lvs2]
      kind: route
      setting: rule from
      cause: ip rule add from 198.51.100.1 priority 100 blackhole
      repair: |-
        ip rule delete from 198.51.100.1 priority 100 blackhole || :
        ip -force -batch /run/routes
      namedBy: [[rule, 198.51.100.1], [rule, blackhole]]
  clients: fail
  expect:
    state: WARNING
    rule: connections-failed
    on: 192.0.2.10

proxy-pass-4:
  topology: nat
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_max_retrans
      title: net.netfilter.nf_conntrack_tcp_timeout_max_retrans from 300 to 3000
      cause: echo 3000 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      repair: echo 300 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_max_retrans
      namedBy: [[nf_conntrack_tcp_timeout_max_retrans]]
    - on: [web1]
      kind: filter
      setting: OUTPUT ACCEPT
      cause: iptables -w -t filter -I OUTPUT -d 198.51.100.21 -j ACCEPT
      repair: iptables -w -t filter -D OUTPUT -d 198.51.100.21 -j ACCEPT
      namedBy: [[OUTPUT, 198.51.100.21], [OUTPUT, ACCEPT]]
    - on: [web2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:19 from "proxy_pass http://127.0.0.1:8080" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 19d /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:19], [proxy_pass]]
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
    state: WARNING
    rule: server-outlier
    on: lvs1
