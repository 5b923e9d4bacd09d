client-max-body-size:
  topology: nginx
  seed: 1
  changes:
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 1"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 1;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_child_ehash_entries
      title: net.ipv4.tcp_child_ehash_entries from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/tcp_child_ehash_entries
      repair: echo 0 >/proc/sys/net/ipv4/tcp_child_ehash_entries
      namedBy: [[tcp_child_ehash_entries]]
    - on: [lb1]
      kind: filter
      setting: POSTROUTING MASQUERADE
      cause: iptables -w -t nat -I POSTROUTING -p udp --dport 443 -j MASQUERADE
      repair: iptables -w -t nat -D POSTROUTING -p udp --dport 443 -j MASQUERADE
      namedBy: [[POSTROUTING, "443"], [POSTROUTING, MASQUERADE]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

listen:
  topology: nginx
  seed: 1
  changes:
    - on: [lb2]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "16"], [nginx, files, "16"]]
    - on: [lb1, lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1, lb2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:28 from "listen 443 ssl http2" to "listen 444 ssl http2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '28s|.*|    listen 444 ssl http2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:28], [listen, "444"]]
  clients: fail
  expect:
    state: WARNING
    rule: port-not-monitored
  knownMiss: it calls the clients served; not named

client-max-body-size-2:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.lo.anycast_delay from 100 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      namedBy: [[anycast_delay]]
    - on: [lb1]
      kind: program
      setting: LOCKS of nginx
      title: limit LOCKS of nginx from unlimited to 8
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=8: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [nginx, limit, "8"], [nginx, files, "8"]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
  clients: fail
  expect:
    state: WARNING
    rule: requests-failing
    on: 192.0.2.10

ssl-certificate:
  topology: nginx
  seed: 2
  changes:
    - on: [lb2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 192.0.2.10 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 192.0.2.10 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 192.0.2.10], [OUTPUT, MARK]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: ssl_certificate
      title: shop.conf:49 from "ssl_certificate /etc/nginx/certs/blog.pem" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 49d /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:49], [ssl_certificate]]
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

return:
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
    - on: [lb1]
      kind: link
      setting: txqueuelen
      cause: ip link set eth0 txqueuelen 100
      repair: |-
        ip link set eth0 txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, txqueuelen], [eth0, qlen]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: return
      title: shop.conf:24 from "return 301 https://$host$request_uri" to "return 31 https://$host$request_uri"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '24s|.*|    return 31 https://$host$request_uri;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:24], [return, "31"]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: anycast_delay
      title: net.ipv4.neigh.lo.anycast_delay from 100 to 1000
      cause: echo 1000 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      repair: echo 100 >/proc/sys/net/ipv4/neigh/lo/anycast_delay
      namedBy: [[anycast_delay]]
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

listen-2:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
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
    - on: [lb1]
      kind: sysctl
      setting: igmp_link_local_mcast_reports
      title: net.ipv4.igmp_link_local_mcast_reports from 1 to 8
      cause: echo 8 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      repair: echo 1 >/proc/sys/net/ipv4/igmp_link_local_mcast_reports
      namedBy: [[igmp_link_local_mcast_reports]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:28 from "listen 443 ssl http2" to "listen 444 ssl http2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '28s|.*|    listen 444 ssl http2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:28], [listen, "444"]]
  clients: fail
  expect:
    state: WARNING
    rule: port-not-monitored
  knownMiss: it calls the clients served; not named; only another change is reported

server-name:
  topology: nginx
  seed: 2
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: server_name
      title: shop.conf:29 from "server_name shop.example.com" to "server_name blog.example.com"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '29s|.*|    server_name blog.example.com;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:29], [server_name]]
    - on: [lb2]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -d 192.0.2.10 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -d 192.0.2.10 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 192.0.2.10], [OUTPUT, MARK]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1, lb2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:19 from "advert_int 1" to "advert_int 2"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '19s|.*|    advert_int 2|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:19], [advert_int]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

location:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 1gbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_accept
      title: net.ipv4.conf.all.arp_accept from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_accept
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_accept
      namedBy: [[arp_accept]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:53 from "location /" to "location /api/"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '53s|.*|    location /api/ {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:53], [location, /api/]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT TTL
      cause: iptables -w -t mangle -I OUTPUT -s 192.0.2.31 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D OUTPUT -s 192.0.2.31 -j TTL --ttl-set 1
      namedBy: [[OUTPUT, 192.0.2.31], [OUTPUT, TTL]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

client-max-body-size-3:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 00:00:5e:00:53:03 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

location-2:
  topology: nginx
  seed: 3
  changes:
    - on: [lb2]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 00:00:5e:00:53:03 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_fastopen
      title: net.ipv4.tcp_fastopen from 1 to 0
      cause: echo 0 >/proc/sys/net/ipv4/tcp_fastopen
      repair: echo 1 >/proc/sys/net/ipv4/tcp_fastopen
      namedBy: [[tcp_fastopen]]
    - on: [lb2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:18 from "priority 100" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 18d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:18], [priority, keepalived.conf]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:53 from "location /" to "location /api/"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '53s|.*|    location /api/ {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:53], [location, /api/]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

server-name-2:
  topology: nginx
  seed: 3
  changes:
    - on: [lb2]
      kind: keepalived
      setting: priority
      title: keepalived.conf:18 from "priority 100" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 18d /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:18], [priority, keepalived.conf]]
    - on: [lb1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 00:00:5e:00:53:03 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: server_name
      title: shop.conf:47 from "server_name blog.example.com" to "server_name shop.example.com"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '47s|.*|    server_name shop.example.com;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:47], [server_name]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

ssl-certificate-2:
  topology: nginx
  seed: 3
  changes:
    - on: [lb1]
      kind: link
      setting: qdisc
      cause: tc qdisc add dev lo root tbf rate 200kbit burst 64k latency 50ms
      repair: tc qdisc delete dev lo root
      namedBy: [[tbf], [lo, qdisc]]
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
      isHarmful: true
      kind: proxy
      setting: ssl_certificate
      title: shop.conf:49 from "ssl_certificate /etc/nginx/certs/blog.pem" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 49d /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:49], [ssl_certificate]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: txq_reselection_ms
      title: net.core.txq_reselection_ms from 1000 to 100
      cause: echo 100 >/proc/sys/net/core/txq_reselection_ms
      repair: echo 1000 >/proc/sys/net/core/txq_reselection_ms
      namedBy: [[txq_reselection_ms]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

client-max-body-size-4:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.10 dev lo
      repair: |-
        ip route delete 192.0.2.10 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.10]]
    - on: [lb1]
      kind: filter
      setting: INPUT ACCEPT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.10 -j ACCEPT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.10 -j ACCEPT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, ACCEPT]]
    - on: [web1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 21"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 21;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

server-name-3:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 1000
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=1000: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "1000"], [keepalived, files, "1000"]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 0
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: server_name
      title: shop.conf:47 from "server_name blog.example.com" to "server_name shop.example.com"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '47s|.*|    server_name shop.example.com;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:47], [server_name]]
    - on: [lb1]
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
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: it calls the clients served; not named; only another change is reported

location-3:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 0
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: location
      title: shop.conf:53 from "location /" to "location /api/"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '53s|.*|    location /api/ {|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:53], [location, /api/]]
    - on: [lb1]
      kind: filter
      setting: INPUT ACCEPT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.10 -j ACCEPT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.10 -j ACCEPT
      namedBy: [[INPUT, 192.0.2.10], [INPUT, ACCEPT]]
    - on: [lb2]
      kind: program
      setting: LOCKS of keepalived
      title: limit LOCKS of keepalived from unlimited to 1000
      cause: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=1000: || :; done"
      repair: "for pid in $(pgrep -x keepalived); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --locks=unlimited: || :; done"
      namedBy: [[LOCKS], [keepalived, limit, "1000"], [keepalived, files, "1000"]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

proxy-pass:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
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
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:37 from "proxy_pass http://shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 37d /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:37], [proxy_pass]]
    - on: [web1]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lb2]
      kind: filter
      setting: INPUT TTL
      cause: iptables -w -t mangle -I INPUT -p tcp --sport 8081 -j TTL --ttl-set 1
      repair: iptables -w -t mangle -D INPUT -p tcp --sport 8081 -j TTL --ttl-set 1
      namedBy: [[INPUT, "8081"], [INPUT, TTL]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

proxy-pass-2:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
      kind: keepalived
      setting: address
      title: keepalived.conf:21 from "192.0.2.10/24" to "192.0.2.10/3"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '21s|.*|        192.0.2.10/3|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:21], [192.0.2.10/3]]
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:54 from "proxy_pass http://blog" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 54d /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:54], [proxy_pass]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

client-max-body-size-5:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -p udp --dport 80 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -p udp --dport 80 -j REJECT
      namedBy: [[OUTPUT, "80"], [OUTPUT, REJECT]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 200"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 200;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb1, lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

listen-3:
  topology: nginx
  seed: 5
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:28 from "listen 443 ssl http2" to "listen 45 ssl http2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '28s|.*|    listen 45 ssl http2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        systemctl reload nginx
      namedBy: [[shop.conf:28], [listen, "45"]]
    - on: [lb1]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.lo.mcast_solicit from 3 to 30
      cause: echo 30 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/lo/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb1, lb2]
      kind: neighbour
      setting: neighbour 192.0.2.2
      cause: ip neighbour replace 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.2 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.2], [ARP entry, 192.0.2.2]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

ssl-certificate-3:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: ssl_certificate
      title: shop.conf:49 from "ssl_certificate /etc/nginx/certs/blog.pem" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 49d /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:49], [ssl_certificate]]
    - on: [web2]
      kind: neighbour
      setting: neighbour 192.0.2.31
      cause: ip neighbour replace 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.31 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.31], [ARP entry, 192.0.2.31]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

client-max-body-size-6:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.21 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.21 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.21], [PREROUTING, NOTRACK]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

listen-4:
  topology: nginx
  seed: 6
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING DROP
      cause: iptables -w -t mangle -I PREROUTING -p tcp --dport 8081 -j DROP
      repair: iptables -w -t mangle -D PREROUTING -p tcp --dport 8081 -j DROP
      namedBy: [[PREROUTING, "8081"], [PREROUTING, DROP]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.eth0.arp_ignore from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/eth0/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to "router_id lb22"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '2s|.*|    router_id lb22|' /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:22 from "listen 80 default_server" to "listen 800 default_server"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '22s|.*|    listen 800 default_server;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:22], [listen, "800"]]
  clients: fail
  expect:
    state: CRITICAL
    rule: service-down
    on: lb1

return-2:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [lb2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [web1, web2]
      kind: link
      setting: promisc
      cause: ip link set lo promisc on
      repair: |-
        ip link set lo promisc off || :
        ip -force -batch /run/routes
      namedBy: [[lo, promisc]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: return
      title: shop.conf:24 from "return 301 https://$host$request_uri" to "return 301"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '24s|.*|    return 301;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:24], [return, https://$host$request_uri, shop.conf]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

client-max-body-size-7:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.all.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
      namedBy: [[arp_ignore]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
  clients: fail
  expect:
    state: [WARNING, CRITICAL, UNKNOWN]
  knownMiss: the state is OK; not named

server-name-4:
  topology: nginx
  seed: 7
  hasManagement: true
  changes:
    - on: [lb2]
      kind: sysctl
      setting: retrans_time
      title: net.ipv4.neigh.eth0.retrans_time from 100 to 101
      cause: echo 101 >/proc/sys/net/ipv4/neigh/eth0/retrans_time
      repair: echo 100 >/proc/sys/net/ipv4/neigh/eth0/retrans_time
      namedBy: [[retrans_time]]
    - on: [web1, web2]
      kind: filter
      setting: FORWARD policy
      cause: iptables -w -t filter -P FORWARD DROP
      repair: iptables -w -t filter -P FORWARD ACCEPT
      namedBy: [[FORWARD, policy]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: server_name
      title: shop.conf:47 from "server_name blog.example.com" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 47d /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:47], [server_name]]
    - on: [web1]
      kind: neighbour
      setting: neighbour 192.0.2.32
      cause: ip neighbour replace 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.32 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.32], [ARP entry, 192.0.2.32]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

listen-5:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:28 from "listen 443 ssl http2" to "listen 45 ssl http2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '28s|.*|    listen 45 ssl http2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:28], [listen, "45"]]
    - on: [lb1, lb2]
      kind: filter
      setting: POSTROUTING MARK
      cause: iptables -w -t mangle -I POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D POSTROUTING -p tcp --dport 8081 -j MARK --set-mark 7
      namedBy: [[POSTROUTING, "8081"], [POSTROUTING, MARK]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
    - on: [lb2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

ssl-certificate-4:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 203.0.113.0/24], [OUTPUT, MARK]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: ssl_certificate
      title: shop.conf:49 from "ssl_certificate /etc/nginx/certs/blog.pem" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 49d /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:49], [ssl_certificate]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

proxy-pass-3:
  topology: nginx
  seed: 8
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:37 from "proxy_pass http://shop" to ""
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i 37d /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:37], [proxy_pass]]
    - on: [lb1]
      kind: filter
      setting: OUTPUT MARK
      cause: iptables -w -t mangle -I OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      repair: iptables -w -t mangle -D OUTPUT -s 203.0.113.0/24 -j MARK --set-mark 7
      namedBy: [[OUTPUT, 203.0.113.0/24], [OUTPUT, MARK]]
    - on: [lb2]
      kind: route
      setting: initcwnd
      cause: ip route replace default via 192.0.2.1 dev eth0 initcwnd 20
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lb1]
      kind: sysctl
      setting: tcp_min_snd_mss
      title: net.ipv4.tcp_min_snd_mss from 48 to 49
      cause: echo 49 >/proc/sys/net/ipv4/tcp_min_snd_mss
      repair: echo 48 >/proc/sys/net/ipv4/tcp_min_snd_mss
      namedBy: [[tcp_min_snd_mss]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: keepalived-not-running
    on: lb1
  knownMiss: it calls the clients served; not named

proxy-pass-4:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: proxy_pass
      title: shop.conf:41 from "proxy_pass http://api" to "proxy_pass http://api2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '41s|.*|        proxy_pass http://api2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:41], [proxy_pass]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: program
      setting: NPROC of nginx
      title: limit NPROC of nginx from 96345 to 16
      cause: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=16: || :; done"
      repair: "for pid in $(pgrep -x nginx); do /usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid --nproc=96345: || :; done"
      namedBy: [[NPROC], [nginx, limit, "16"], [nginx, files, "16"]]
    - on: [lb1, lb2]
      kind: filter
      setting: PREROUTING NOTRACK
      cause: iptables -w -t raw -I PREROUTING -d 192.0.2.141 -j NOTRACK
      repair: iptables -w -t raw -D PREROUTING -d 192.0.2.141 -j NOTRACK
      namedBy: [[PREROUTING, 192.0.2.141], [PREROUTING, NOTRACK]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: no-back-end
    on: lb2

listen-6:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb1]
      isHarmful: true
      kind: proxy
      setting: listen
      title: shop.conf:28 from "listen 443 ssl http2" to "listen 4430 ssl http2"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '28s|.*|    listen 4430 ssl http2;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:28], [listen, "4430"]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: mcast_solicit
      title: net.ipv4.neigh.eth0.mcast_solicit from 3 to 4
      cause: echo 4 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      repair: echo 3 >/proc/sys/net/ipv4/neigh/eth0/mcast_solicit
      namedBy: [[mcast_solicit]]
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
  clients: fail
  expect:
    state: CRITICAL
    rule: website-failed
    on: 192.0.2.10

return-3:
  topology: nginx
  seed: 9
  hasManagement: true
  changes:
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: return
      title: shop.conf:24 from "return 301 https://$host$request_uri" to "return 31 https://$host$request_uri"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '24s|.*|    return 31 https://$host$request_uri;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:24], [return, "31"]]
    - on: [lb2]
      kind: filter
      setting: FORWARD DROP
      cause: iptables -w -t filter -I FORWARD -p udp --dport 443 -j DROP
      repair: iptables -w -t filter -D FORWARD -p udp --dport 443 -j DROP
      namedBy: [[FORWARD, "443"], [FORWARD, DROP]]
    - on: [lb2]
      kind: keepalived
      setting: router_id
      title: keepalived.conf:2 from "router_id lb2" to ""
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i 2d /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:2], [router_id]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_ignore
      title: net.ipv4.conf.lo.arp_ignore from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/arp_ignore
      namedBy: [[arp_ignore]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

client-max-body-size-8:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1]
      kind: neighbour
      setting: neighbour 192.0.2.141
      cause: ip neighbour replace 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0
      repair: |-
        ip neighbour delete 192.0.2.141 lladdr 02:00:00:00:99:99 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[02:00:00:00:99:99], [neighbour, 192.0.2.141], [ARP entry, 192.0.2.141]]
    - on: [lb1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:33 from "client_max_body_size 20m" to "client_max_body_size 1"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '33s|.*|    client_max_body_size 1;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:33], [client_max_body_size]]
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: requests-failing
    on: 192.0.2.10

return-4:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: proxy
      setting: return
      title: shop.conf:24 from "return 301 https://$host$request_uri" to "return 31 https://$host$request_uri"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '24s|.*|    return 31 https://$host$request_uri;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:24], [return, "31"]]
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_retries1
      title: net.ipv4.tcp_retries1 from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_retries1
      repair: echo 3 >/proc/sys/net/ipv4/tcp_retries1
      namedBy: [[tcp_retries1]]
    - on: [lb2]
      kind: route
      setting: new route
      cause: ip route add 192.0.2.141 dev lo
      repair: |-
        ip route delete 192.0.2.141 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.141]]
  clients: fail
  expect:
    state: CRITICAL
    rule: malformed
    on: 192.0.2.10

server-name-5:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb2]
      kind: keepalived
      setting: state
      title: keepalived.conf:15 from "state BACKUP" to "state MASTER"
      cause: |-
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '15s|.*|    state MASTER|' /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      repair: |-
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf

        timeout 20 systemctl reload keepalived
      namedBy: [[keepalived.conf:15], [state, MASTER]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: tcp_retries1
      title: net.ipv4.tcp_retries1 from 3 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_retries1
      repair: echo 3 >/proc/sys/net/ipv4/tcp_retries1
      namedBy: [[tcp_retries1]]
    - on: [lb2]
      kind: route
      setting: rule from
      cause: ip rule add from 203.0.113.0/24 priority 100 prohibit
      repair: |-
        ip rule delete from 203.0.113.0/24 priority 100 prohibit || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, prohibit]]
    - on: [lb2]
      isHarmful: true
      kind: proxy
      setting: server_name
      title: shop.conf:29 from "server_name shop.example.com" to "server_name blog.example.com"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '29s|.*|    server_name blog.example.com;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[shop.conf:29], [server_name]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: [website-failed, clients-vanished]
    on: 192.0.2.10
