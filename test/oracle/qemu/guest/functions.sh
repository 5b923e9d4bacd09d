# Functions for the scripts of the hosts.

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

# is_serving NUMBER: this director has the VIPs, and so many real servers in its table.
is_serving() {
  [[ $(ip -o address show to 192.0.2.10) ]] && [ "$(grep -c -- '-> [0-9A-F]*:' /proc/net/ip_vs)" = "$1" ]
}

# try_service ADDRESS:PORT: prints what a client gets. Its socket stays in FIN-WAIT-1 if nobody confirms its FIN.
try_service() {
  local port
  port=$(curl -sf -m 3 -o /dev/null -w '%{local_port}' "http://$1/") || { echo 'no answer'; return; }
  sleep 1
  if [[ $(ss -Htn state fin-wait-1 "sport = :$port") ]]; then echo 'never ends'; else echo works; fi
}
