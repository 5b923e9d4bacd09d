nginx:
  topology: nginx
  seed: 2
  changes:
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: nginx
      title: stop nginx
      cause: |-
        pkill -x nginx || :
        systemctl stop nginx
      repair: |-
        systemctl reset-failed
        systemctl start nginx
      namedBy: [[nginx, not running], [nginx, stopped], [nginx, listener]]
    - on: [lb1, lb2]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t filter -I INPUT -p tcp --sport 443 -j DROP
      repair: iptables -w -t filter -D INPUT -p tcp --sport 443 -j DROP
      namedBy: [[INPUT, "443"], [INPUT, DROP]]
    - on: [lb1]
      kind: link
      setting: multicast
      cause: ip link set eth0 multicast off
      repair: |-
        ip link set eth0 multicast on || :
        ip -force -batch /run/routes
      namedBy: [[eth0, multicast]]
    - on: [lb1, lb2]
      kind: sysctl
      setting: arp_accept
      title: net.ipv4.conf.all.arp_accept from 0 to 8
      cause: echo 8 >/proc/sys/net/ipv4/conf/all/arp_accept
      repair: echo 0 >/proc/sys/net/ipv4/conf/all/arp_accept
      namedBy: [[arp_accept]]
  clients: fail
  expect:
    state: CRITICAL
    rule: no-takeover
    on: lb1

nginx-2:
  topology: nginx
  seed: 4
  hasManagement: true
  changes:
    - on: [lb1]
      kind: filter
      setting: INPUT DROP
      cause: iptables -w -t mangle -I INPUT -p tcp --dport 25 -j DROP
      repair: iptables -w -t mangle -D INPUT -p tcp --dport 25 -j DROP
      namedBy: [[INPUT, "25"], [INPUT, DROP]]
    - on: [lb1, lb2]
      kind: link
      setting: txqueuelen
      cause: ip link set lo txqueuelen 0
      repair: |-
        ip link set lo txqueuelen 1000 || :
        ip -force -batch /run/routes
      namedBy: [[lo, txqueuelen], [lo, qlen]]
    - on: [lb2]
      isHarmful: true
      kind: program
      setting: nginx
      title: stop nginx
      cause: |-
        pkill -x nginx || :
        systemctl stop nginx
      repair: |-
        systemctl reset-failed
        systemctl start nginx
      namedBy: [[nginx, not running], [nginx, stopped], [nginx, listener]]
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
  needsFailover: true
  clients: fail
  expect:
    state: CRITICAL
  knownMiss: not named

nginx-3:
  topology: nginx
  seed: 10
  hasManagement: true
  changes:
    - on: [lb2]
      kind: proxy
      setting: proxy_set_header
      title: proxy_params:32 from "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for" to "proxy_set_header Host $proxy_add_x_forwarded_for"
      cause: |-
        cp /etc/nginx/proxy_params /run/before-proxy_params
        sed -i '32s|.*|proxy_set_header Host $proxy_add_x_forwarded_for;|' /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      repair: |-
        cp /run/before-proxy_params /etc/nginx/proxy_params
        nginx -qt
        timeout 20 systemctl reload nginx
      namedBy: [[proxy_params:32], [proxy_set_header]]
    - on: [lb1, lb2]
      isHarmful: true
      kind: program
      setting: nginx
      title: stop nginx
      cause: |-
        pkill -x nginx || :
        systemctl stop nginx
      repair: |-
        systemctl reset-failed
        systemctl start nginx
      namedBy: [[nginx, not running], [nginx, stopped], [nginx, listener]]
    - on: [lb1]
      kind: sysctl
      setting: app_solicit
      title: net.ipv4.neigh.lo.app_solicit from 0 to 2
      cause: echo 2 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      repair: echo 0 >/proc/sys/net/ipv4/neigh/lo/app_solicit
      namedBy: [[app_solicit]]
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
  clients: fail
  expect:
    state: CRITICAL
    rule: no-takeover
    on: lb2
