# Functions for the scripts of the guest. All hosts have a bond of two links, with VLANs on it.
# VLAN 10, 192.0.2.0/24: the client m, the directors d1 and d2, and r1 (DR and TUN). VLAN 20, 198.51.100.0/24: n1 (NAT).

# on HOST COMMAND...
on() {
  case $1 in
  d1) "${@:2}" ;;
  m) ip netns exec m unshare --uts sh -c 'hostname m && exec "$@"' sh "${@:2}" ;;
  *) nsenter --all --target "$(pgrep -x systemd -P "$(systemctl show -P MainPID "host@$1")")" "${@:2}" ;;
  esac
}

# connect HOST VLAN:ADDRESS...
connect() {
  local host=$1 link each
  shift
  if [ "$host" = d1 ]; then ip netns attach d1 1; else ip netns add "$host"; fi
  for link in 0 1; do
    ip -n switch link add "$host-$link" up master br0 type veth peer name "eth$link" netns "$host"
  done
  {
    printf 'link %s\n' 'set lo up' 'add bond0 type bond mode active-backup miimon 100' 'set eth'{0,1}' master bond0' 'set bond0 up'
    for each; do
      echo "link add link bond0 name bond0.${each%:*} up type vlan id ${each%:*}"
      echo "address add ${each#*:}/24 dev bond0.${each%:*}"
    done
  } | ip -n "$host" -batch -
}

make_lan() {
  modprobe bonding max_bonds=0
  modprobe ipip
  ip netns add switch
  ip -n switch link add br0 up type bridge mcast_snooping 0
  connect m 10:192.0.2.100 20:198.51.100.100
  connect d1 10:192.0.2.2 20:198.51.100.2
  connect d2 10:192.0.2.3 20:198.51.100.3
  connect r1 10:192.0.2.21
  connect n1 20:198.51.100.31
  printf '%s\n' 'address add 192.0.2.'{10,11}'/32 dev lo' 'address add 192.0.2.13/32 dev tunl0' 'link set tunl0 up' | ip -n r1 -batch -
  ip -n n1 route add default via 198.51.100.1
}

# print_service NAME METHOD SCHEDULER REAL-SERVER
print_service() {
  cat <<END
virtual_server $1 {
  delay_loop 6
  lb_kind $2
  lb_algo $3
  protocol TCP
  real_server $4 {
    weight 1
    HTTP_GET {
      url {
        path /
        status_code 200
      }
      connect_port 80
      connect_timeout 5
    }
  }
}
END
}

# print_instance NAME INTERFACE ID PRIORITY VIP...
print_instance() {
  printf 'vrrp_instance %s {\n  state BACKUP\n  interface %s\n  virtual_router_id %s\n  priority %s\n  virtual_ipaddress {\n' "${@:1:4}"
  printf '    %s/24\n' "${@:5}"
  printf '  }\n}\n'
}

# print_config PRIORITY [direct] [nat]
print_config() {
  printf 'global_defs {\n  router_id lvs%s\n  lvs_sync_daemon bond0.20 inst FRONT id 7\n}\n' "$1"
  printf 'vrrp_sync_group BOTH {\n  group {\n    FRONT\n    BACK\n  }\n}\n'
  print_instance FRONT bond0.10 51 "$1" 192.0.2.{10,11,12,13}
  print_instance BACK bond0.20 52 "$1" 198.51.100.1
  if [[ $* = *direct* ]]; then
    print_service '192.0.2.10 80' DR mh '192.0.2.21 80'
    print_service 'fwmark 1' DR wlc '192.0.2.21 0'
    print_service '192.0.2.13 80' TUN wrr '192.0.2.21 80'
  fi
  [[ $* != *nat* ]] || print_service '192.0.2.12 80' NAT rr '198.51.100.31 80'
}

# wait_until COMMAND...
wait_until() {
  local try
  for try in {1..120}; do "$@" && return; sleep 1; done
  echo "still false after $try tries: $*" >&2
  return 1
}

# is_serving HOST NUMBER: the director has the VIPs, and so many real servers in its table.
is_serving() {
  [[ $(ip -n "$1" -o address show to 192.0.2.10) ]] && [ "$(ip netns exec "$1" grep -c -- '-> [0-9A-F]*:' /proc/net/ip_vs)" = "$2" ]
}

# try_service ADDRESS:PORT: prints what a client gets. Its socket stays in FIN-WAIT-1 if nobody confirms its FIN.
try_service() {
  local port
  port=$(ip netns exec m curl -sf -m 3 -o /dev/null -w '%{local_port}' "http://$1/") || { echo 'no answer'; return; }
  sleep 1
  if [[ $(ip netns exec m ss -Htn state fin-wait-1 "sport = :$port") ]]; then echo 'never ends'; else echo works; fi
}
