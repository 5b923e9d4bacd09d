input-reject:
  topology: nat
  seed: 1
  changes:
    - on: [web1]
      kind: address
      setting: prefix
      cause: ip address add 198.51.100.21/32 dev eth0; ip address delete 198.51.100.21/24 dev eth0
      repair: |-
        ip address delete 198.51.100.21/32 dev eth0 || :; ip address add 198.51.100.21/24 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.21/32]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:41 from "weight 1" to "weight 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '41s|.*|        weight 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:41], [weight, "8"]]
    - on: [lvs2]
      kind: route
      setting: dead route
      cause: ip route add blackhole 192.0.2.150
      repair: |-
        ip route delete blackhole 192.0.2.150 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.150]]
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -m length --length 1400:65535 -j REJECT
      repair: iptables -w -t filter -D INPUT -m length --length 1400:65535 -j REJECT
      namedBy: [[INPUT, 1400:65535], [INPUT, REJECT]]
  clients: fail
  expect:
    state: WARNING
    rule: firewall-limit
    on: lvs1

output-policy:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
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
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

forward-policy:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1]
      kind: proxy
      setting: ssl_protocols
      title: nginx.conf:33 from "ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3" to "ssl_protocols TLSv1 TLSv1.1 TLSv1.1 TLSv1.3"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '33s|.*|	ssl_protocols TLSv1 TLSv1.1 TLSv1.1 TLSv1.3;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:33], [ssl_protocols]]
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: lvs1

forward-drop:
  topology: nat
  seed: 2
  changes:
    - on: [lvs2]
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
      cause: ipvsadm --set 30 120 300
      repair: ipvsadm --set 900 120 300
      namedBy: [[timeout, "30"], [timeouts, "30"]]
    - on: [lvs2]
      isHarmful: true
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -d 203.0.113.0/24 -j DROP
      repair: iptables -w -t filter -D FORWARD -d 203.0.113.0/24 -j DROP
      namedBy: [[FORWARD, 203.0.113.0/24], [FORWARD, DROP]]
    - on: [lvs1, lvs2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: clients-vanished
    on: 192.0.2.10
  knownMiss: not named

output-drop:
  topology: nat
  seed: 2
  changes:
    - on: [lvs1, lvs2]
      kind: route
      setting: mtu
      cause: ip route replace default via 192.0.2.1 dev eth0 mtu 1400
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev eth1 root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev eth1 root
      namedBy: [[tbf], [eth1, qdisc]]
    - on: [web2]
      kind: sysctl
      setting: igmpv2_unsolicited_report_interval
      title: net.ipv4.conf.lo.igmpv2_unsolicited_report_interval from 10000 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      repair: echo 10000 >/proc/sys/net/ipv4/conf/lo/igmpv2_unsolicited_report_interval
      namedBy: [[igmpv2_unsolicited_report_interval]]
    - on: [web2]
      isHarmful: true
      kind: filter
      setting: OUTPUT DROP
      cause: iptables -w -t mangle -I OUTPUT -p tcp --sport 8080 -j DROP
      repair: iptables -w -t mangle -D OUTPUT -p tcp --sport 8080 -j DROP
      namedBy: [[OUTPUT, "8080"], [OUTPUT, DROP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: server-outlier
    on: lvs1

forward-policy-2:
  topology: nat
  seed: 3
  changes:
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1]
      kind: program
      setting: MEMLOCK of nginx
      title: limit MEMLOCK of nginx from 8388608 to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --memlock=8388608: || :; done"
      namedBy: [[MEMLOCK], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [web1, web2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/16 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/16 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/16]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: lvs1

output-reject:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -m length --length 1400:65535 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -m length --length 1400:65535 -j REJECT
      namedBy: [[OUTPUT, 1400:65535], [OUTPUT, REJECT]]
    - on: [lvs2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 8
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "8"], [keepalived, files, "8"]]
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
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK

output-policy-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
    - on: [web1, web2]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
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
    rule: real-server-filtered
    on: lvs1

input-policy:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: program
      setting: NOFILE of nginx
      title: limit NOFILE of nginx from 1024 to 1000
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1000: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nofile=1024: || :; done"
      namedBy: [[NOFILE], [nginx, limit, "1000"], [nginx, files, "1000"]]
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
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [lvs1, lvs2]
      kind: address
      setting: new address on eth1
      cause: ip address add 198.51.100.2/32 dev eth1
      repair: |-
        ip address delete 198.51.100.2/32 dev eth1 || :
        ip -force -batch /run/routes
      namedBy: [[198.51.100.2/32], [address 198.51.100.2]]
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: web1

output-reject-2:
  topology: nat
  seed: 4
  hasManagement: true
  changes:
    - on: [web1]
      isHarmful: true
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p tcp --dport 8080 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p tcp --dport 8080 -j REJECT
      namedBy: [[OUTPUT, "8080"], [OUTPUT, REJECT]]
    - on: [web1]
      kind: route
      setting: dead route
      cause: ip route add prohibit 192.0.2.10
      repair: |-
        ip route delete prohibit 192.0.2.10 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [web2]
      kind: proxy
      setting: tcp_nopush
      title: nginx.conf:19 from "tcp_nopush on" to "tcp_nopush off"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '19s|.*|	tcp_nopush off;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:19], [tcp_nopush]]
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
    rule: server-outlier
    on: lvs1

output-ttl:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [web2]
      isHarmful: true
      kind: filter
      setting: OUTPUT TTL
      cause: iptables -w -t mangle -I OUTPUT -p tcp --sport 80 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D OUTPUT -p tcp --sport 80 -j TTL --ttl-set 1
      namedBy: [[OUTPUT, "80"], [OUTPUT, TTL]]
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
    - on: [lvs2]
      kind: sysctl
      setting: secure_redirects
      title: net.ipv4.conf.eth1.secure_redirects from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      repair: echo 1 >/proc/sys/net/ipv4/conf/eth1/secure_redirects
      namedBy: [[secure_redirects]]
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
    rule: clients-unanswered
    on: lvs1

input-policy-2:
  topology: nat
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: filter
      setting: INPUT policy
      cause: iptables -w -t filter -P INPUT DROP
      repair: iptables -w -t filter -P INPUT ACCEPT
      namedBy: [[INPUT, policy]]
    - on: [web1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:02:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [web1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [web1, web2]
      kind: proxy
      setting: access_log
      title: nginx.conf:40 from "access_log /var/log/nginx/access.log" to "access_log /var/log/nginx/access.log2"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '40s|.*|	access_log /var/log/nginx/access.log2;|' /etc/nginx/nginx.conf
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
    rule: real-server-filtered
    on: lvs1

forward-policy-3:
  topology: nat
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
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
    - on: [web1, web2]
      kind: sysctl
      setting: ucast_solicit
      title: net.ipv4.neigh.lo.ucast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/ucast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/ucast_solicit
      namedBy: [[ucast_solicit]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: lvs2

output-policy-3:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: filter
      setting: OUTPUT policy
      cause: iptables -w -t filter -P OUTPUT DROP
      repair: iptables -w -t filter -P OUTPUT ACCEPT
      namedBy: [[OUTPUT, policy]]
    - on: [lvs1]
      kind: sysctl
      setting: log_martians
      title: net.ipv4.conf.lo.log_martians from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/log_martians
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/log_martians
      namedBy: [[log_martians]]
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
    rule: real-server-filtered
    on: lvs2

forward-policy-4:
  topology: nat
  seed: 9
  hasManagement: true
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web2]
      kind: sysctl
      setting: proxy_arp_pvlan
      title: net.ipv4.conf.lo.proxy_arp_pvlan from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/proxy_arp_pvlan
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/proxy_arp_pvlan
      namedBy: [[proxy_arp_pvlan]]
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
    - on: [web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 1"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 1;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: firewall
    on: lvs2
