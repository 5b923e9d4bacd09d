/** A healthy host gives an empty answer to these questions too, so nobody can notice that it is missing. */
export const mayBeEmpty: RegExp =
  /tc (?:filter|class)|syn-recv|tcp_metrics|ss -Hlntp|xfrm policy|--daemon|if_inet6|ipv6_route|_tables_names|proc\/modules|\/children$|command keepalived|ipvsadm -Sn/

/** The verdict on a healthy host loses nothing without these sources. */
export const mayBeIgnored: readonly RegExp[] = [
  // /proc/net replaces them.
  /command netstat|command ss -Hlntu/,
  // Without these lists, the check asks nft and iptables anyway.
  /proc\/modules|_tables_names/,
  // They help to find keepalived and its file. The check has other ways.
  /keepalived\.service|default\/keepalived|\.pid$|\/children$|\/\d+\/(?:status|cmdline|cgroup)$|mountinfo$/,
  // The check then tries the usual rates of the kernel's clock.
  /osrelease|boot\/config/,
]

/** Nonsense from these sources is an alarm on a healthy host. */
export const mayAlarm: readonly RegExp[] = [
  // Each message of keepalived -t is a finding.
  /command keepalived -t/,
  // A process that ends has such files too.
  /\/\d+\/(?:stat|cmdline)$/,
]

/** These files read without lib/probe/host/sources.ts, and decide themselves whether they have understood. Do not add one lightly. */
export const directReaders: readonly string[] = [
  'balancers/proxy/change.ts',
  'balancers/proxy/files.ts',
  'balancers/proxy/running.ts',
  'checks/ipvs-drift/health/gather/address-owners.ts',
  'checks/keepalived-config/backup/gather.ts',
  'checks/keepalived-config/host/gather/accounts.ts',
  'checks/keepalived-config/host/gather/traps.ts',
  'checks/keepalived-config/keepalived-test/gather.ts',
  'checks/lvs-director/log/tracked-files.ts',
  'checks/lvs-realserver/also-director/gather/gather.ts',
  'checks/lvs-realserver/arp/gather-rules.ts',
  'checks/lvs-realserver/load/gather.ts',
  'checks/lvs-realserver/vip-script/gather.ts',
  'checks/vip-conflict/requests/gather/excuse.ts',
  // Without the command line, it still reports the full disk.
  'cluster/agent/resources/data-disks.ts',
  'checks/vip-service/http/gather/secrets.ts',
  'checks/vip-service/tls/gather.ts',
  'cluster/agent/boot/find/services.ts',
  'cluster/agent/describe/describe-self.ts',
  'probe/share-routes.ts',
  'cluster/agent/nrpe-calls.ts',
  'cluster/agent/own-host.ts',
  'cluster/agent/settings/proxies.ts',
  'cluster/agent/settings/readings.ts',
  // It only sums the bytes up, and sends no sum if a file is unreadable.
  'cluster/agent/settings/scripts.ts',
  'cluster/look/jump-host.ts',
  'cluster/look/shared.ts',
  'cluster/look/ssh.ts',
  'cluster/look/transport.ts',
  'cluster/site/file/read-cluster.ts',
  'cluster/site/file/setup-keys.ts',
  'probe/distrust.ts',
  'cluster/site/options/typed-words.ts',
  'probe/host/adverts.ts',
  'probe/host/arp.ts',
  'probe/host/boot/files.ts',
  'probe/host/boot/rules.ts',
  'probe/host/dmesg.ts',
  'probe/host/drop-ins.ts',
  'probe/host/filter-program.ts',
  'probe/host/firewall.ts',
  'probe/host/glance.ts',
  'probe/host/health/script.ts',
  'probe/host/idle-units.ts',
  'probe/host/iproute.ts',
  'probe/host/ipsec.ts',
  'probe/host/iptables.ts',
  'probe/host/ipvs-limits.ts',
  'probe/host/ipvs.ts',
  'probe/host/journal.ts',
  'probe/host/container.ts',
  'probe/host/keepalived-file.ts',
  'probe/host/keepalived-manager.ts',
  'probe/host/keepalived-memory.ts',
  'probe/host/keepalived-pid-files.ts',
  'probe/host/keepalived-family.ts',
  'probe/host/unit-log.ts',
  'probe/host/ipvs-rules.ts',
  'probe/host/keepalived-service.ts',
  'probe/host/keepalived.ts',
  'probe/host/link.ts',
  'probe/host/listeners.ts',
  'probe/host/local-addresses.ts',
  'probe/host/log-disk.ts',
  'probe/host/log-rotation.ts',
  'probe/host/log-route.ts',
  'probe/host/log.ts',
  'probe/host/modules.ts',
  'probe/host/privileged.ts',
  'probe/host/processes.ts',
  'probe/host/second-keepalived.ts',
  'probe/host/sockets.ts',
  'probe/host/sources.ts',
  'probe/host/sysctl.ts',
  'probe/host/systemd.ts',
  'probe/host/text-file.ts',
  'probe/host/traffic-control.ts',
  'probe/share.ts',
]
