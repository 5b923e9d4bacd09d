method-tun:
  topology: dr
  seed: 1
  changes:
    - on: [lvs1, lvs2]
      kind: link
      setting: state
      cause: ip link set lo down
      repair: |-
        ip link set lo up || :
        ip -force -batch /run/routes
      namedBy: [[lo, down]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: run_estimation
      title: net.ipv4.vs.run_estimation from 1 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/run_estimation
      repair: echo 1 >/proc/sys/net/ipv4/vs/run_estimation
      namedBy: [[run_estimation]]
    - on: [lvs1, lvs2]
      kind: address
      setting: prefix
      cause: ip address add 127.0.0.1/24 dev lo; ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address delete 127.0.0.1/24 dev lo || :; ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/24]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -i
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
      namedBy: [[TUN]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

method-nat:
  topology: dr
  seed: 3
  changes:
    - on: [lvs1]
      kind: link
      setting: address
      cause: ip link set eth0 address 02:00:00:00:99:99
      repair: |-
        ip link set eth0 address 02:00:00:00:00:00 || :
        ip -force -batch /run/routes
      namedBy: [[eth0, MAC], [eth0, 02:00:00:00:99:99]]
    - on: [lvs2]
      kind: keepalived
      setting: weight
      title: keepalived.conf:59 from "weight 1" to "weight 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '59s|.*|        weight 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:59], [weight, "2"]]
    - on: [lvs2]
      kind: sysctl
      setting: tcp_syn_retries
      title: net.ipv4.tcp_syn_retries from 6 to 1
      cause: echo 1 >/proc/sys/net/ipv4/tcp_syn_retries
      repair: echo 6 >/proc/sys/net/ipv4/tcp_syn_retries
      namedBy: [[tcp_syn_retries]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: method NAT
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -m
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
      namedBy: [[NAT]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

service:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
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
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
    - on: [web1, web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 205"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 205;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [lvs1]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '46s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: virtual-server-missing
    on: lvs2

method-nat-2:
  topology: dr
  seed: 5
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: address
      setting: no address on lo
      cause: ip address delete 127.0.0.1/8 dev lo
      repair: |-
        ip address add 127.0.0.1/8 dev lo || :
        ip -force -batch /run/routes
      namedBy: [[127.0.0.1/8], [address 127.0.0.1], [127.0.0.1, missing], [127.0.0.1, lacks]]
    - on: [lvs1]
      kind: keepalived
      setting: delay_loop
      title: keepalived.conf:46 from "delay_loop 2" to "delay_loop 8"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '46s|.*|    delay_loop 8|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:46], [delay_loop]]
    - on: [web1, web2]
      kind: proxy
      setting: types_hash_max_size
      title: nginx.conf:20 from "types_hash_max_size 2048" to "types_hash_max_size 205"
      cause: |-
        cp /etc/nginx/nginx.conf /run/before-nginx.conf
        sed -i '20s|.*|	types_hash_max_size 205;|' /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-nginx.conf /etc/nginx/nginx.conf
        nginx -qt
        nginx -s reload
      namedBy: [[nginx.conf:20], [types_hash_max_size]]
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method NAT
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -m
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
      namedBy: [[NAT]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

method-tun-2:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -i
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
      namedBy: [[TUN]]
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
    - on: [web2]
      kind: sysctl
      setting: sync_sock_size
      title: net.ipv4.vs.sync_sock_size from 0 to 1
      cause: echo 1 >/proc/sys/net/ipv4/vs/sync_sock_size
      repair: echo 0 >/proc/sys/net/ipv4/vs/sync_sock_size
      namedBy: [[sync_sock_size]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

method-nat-3:
  topology: dr
  seed: 6
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: method NAT
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -m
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
      namedBy: [[NAT]]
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
    - on: [lvs2]
      kind: sysctl
      setting: drop_packet
      title: net.ipv4.vs.drop_packet from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/vs/drop_packet
      repair: echo 0 >/proc/sys/net/ipv4/vs/drop_packet
      namedBy: [[drop_packet]]
    - on: [web1, web2]
      kind: proxy
      setting: client_max_body_size
      title: shop.conf:8 from "client_max_body_size 20m" to "client_max_body_size 0"
      cause: |-
        cp /etc/nginx/conf.d/shop.conf /run/before-shop.conf
        sed -i '8s|.*|    client_max_body_size 0;|' /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      repair: |-
        cp /run/before-shop.conf /etc/nginx/conf.d/shop.conf
        nginx -qt
        nginx -s reload
      namedBy: [[shop.conf:8], [client_max_body_size]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

method-tun-3:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: route
      setting: hoplimit
      cause: ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 hoplimit 1
      repair: |-
        ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.3 || :
        ip -force -batch /run/routes
      namedBy: [[route, 192.0.2.0/24]]
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:10 from "advert_int 1" to "advert_int 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    advert_int 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:10], [advert_int]]
    - on: [lvs2]
      kind: address
      setting: new address on eth0
      cause: ip address add 192.0.2.150/32 dev eth0
      repair: |-
        ip address delete 192.0.2.150/32 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[192.0.2.150/32], [address 192.0.2.150]]
    - on: [lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.22:443 -i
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
      namedBy: [[TUN]]
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs2

service-2:
  topology: dr
  seed: 7
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      kind: keepalived
      setting: advert_int
      title: keepalived.conf:10 from "advert_int 1" to "advert_int 2"
      cause: |
        cp /etc/keepalived/keepalived.conf /run/before-keepalived.conf
        sed -i '10s|.*|    advert_int 2|' /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      repair: |
        cp /run/before-keepalived.conf /etc/keepalived/keepalived.conf
        kill -HUP $(cat /run/keepalived.pid)
      namedBy: [[keepalived.conf:10], [advert_int]]
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:80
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
      namedBy: [[192.0.2.10:80, missing], [192.0.2.10:80, removed], [192.0.2.10:80, lacks], [192.0.2.10:80, gone]]
    - on: [lvs2]
      kind: filter
      setting: OUTPUT REJECT
      cause: iptables -w -t filter -I OUTPUT -d 192.0.2.1 -j REJECT
      repair: iptables -w -t filter -D OUTPUT -d 192.0.2.1 -j REJECT
      namedBy: [[OUTPUT, 192.0.2.1], [OUTPUT, REJECT]]
    - on: [lvs1, lvs2]
      kind: route
      setting: rule to
      cause: ip rule add to 203.0.113.0/24 priority 100 unreachable
      repair: |-
        ip rule delete to 203.0.113.0/24 priority 100 unreachable || :
        ip -force -batch /run/routes
      namedBy: [[rule, 203.0.113.0/24], [rule, unreachable]]
  clients: fail
  expect:
    state: CRITICAL
    rule: virtual-server-missing
    on: lvs1

service-3:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:443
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
      namedBy: [[192.0.2.10:443, missing], [192.0.2.10:443, removed], [192.0.2.10:443, lacks], [192.0.2.10:443, gone]]
    - on: [web2]
      kind: filter
      setting: FORWARD ACCEPT
      cause: iptables -w -t filter -I FORWARD -p tcp --dport 80 -j ACCEPT
      repair: iptables -w -t filter -D FORWARD -p tcp --dport 80 -j ACCEPT
      namedBy: [[FORWARD, "80"], [FORWARD, ACCEPT]]
    - on: [web2]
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
    - on: [lvs1]
      kind: sysctl
      setting: proxy_arp
      title: net.ipv4.conf.lo.proxy_arp from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/conf/lo/proxy_arp
      repair: echo 0 >/proc/sys/net/ipv4/conf/lo/proxy_arp
      namedBy: [[proxy_arp]]
  clients: fail
  expect:
    state: CRITICAL
    rule: virtual-server-missing
    on: lvs1

method-tun-4:
  topology: dr
  seed: 8
  hasManagement: true
  changes:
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
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: method TUN
      cause: ipvsadm -e -t 192.0.2.10:443 -r 192.0.2.21:443 -i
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
      namedBy: [[TUN]]
    - on: [web1]
      kind: filter
      setting: INPUT REJECT
      cause: iptables -w -t filter -I INPUT -d 192.0.2.3 -j REJECT
      repair: iptables -w -t filter -D INPUT -d 192.0.2.3 -j REJECT
      namedBy: [[INPUT, 192.0.2.3], [INPUT, REJECT]]
    - on: [lvs1, lvs2]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
  clients: fail
  expect:
    state: CRITICAL
    rule: forward-differs
    on: lvs1

method-nat-5:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs1, lvs2]
      isHarmful: true
      kind: ipvs
      setting: method NAT
      cause: ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.21:80 -m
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
      namedBy: [[NAT]]
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
    - on: [web2]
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
    rule: forward-differs
    on: lvs1

service-4:
  topology: dr
  seed: 10
  hasManagement: true
  changes:
    - on: [lvs2]
      kind: sysctl
      setting: nf_conntrack_tcp_timeout_close_wait
      title: net.netfilter.nf_conntrack_tcp_timeout_close_wait from 60 to 1
      cause: echo 1 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      repair: echo 60 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait
      namedBy: [[nf_conntrack_tcp_timeout_close_wait]]
    - on: [web2]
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
    - on: [lvs1]
      isHarmful: true
      kind: ipvs
      setting: service
      cause: ipvsadm -D -t 192.0.2.10:443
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
      namedBy: [[192.0.2.10:443, missing], [192.0.2.10:443, removed], [192.0.2.10:443, lacks], [192.0.2.10:443, gone]]
    - on: [lvs1]
      kind: route
      setting: hoplimit
      cause: ip route replace default via 192.0.2.1 dev eth0 hoplimit 1
      repair: |-
        ip route replace default via 192.0.2.1 dev eth0 || :
        ip -force -batch /run/routes
      namedBy: [[route, default]]
  clients: fail
  expect:
    state: CRITICAL
    rule: virtual-server-missing
    on: lvs1
