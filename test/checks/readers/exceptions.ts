/** A healthy host gives an empty answer to these questions too, so nobody can notice that it is missing. */
export const mayBeEmpty: RegExp =
  /tc (?:filter|class)|syn-recv|tcp_metrics|ss -Hlntp|xfrm policy|--daemon|if_inet6|ipv6_route|_tables_names|proc\/modules|\/children$|command keepalived|ipvsadm -Sn/

/** Older kernels lack this setting, so a recording may lack it too. */
export const mayBeAbsent: RegExp = /vs\/run_estimation$/

/** The verdict on a healthy host loses nothing without these sources. */
export const mayBeIgnored: readonly RegExp[] = [
  // /proc/net replaces them.
  /command netstat|command ss -Hlntu/,
  // Without these lists, the check asks nft and iptables anyway.
  /proc\/modules|_tables_names/,
  // They help to find keepalived and its file. The check has other ways.
  /keepalived\.service|default\/keepalived|\.pid$|\/children$|\/\d+\/(?:status|cmdline|cgroup)$|mountinfo$/,
  // It only tells the stored files of several hosts apart.
  /kernel\/hostname/,
  // The check then tries the usual rates of the kernel's clock.
  /osrelease|boot\/config/,
  // It only selects the file for the perfdata.
  mayBeAbsent,
]

/** Nonsense from these sources is an alarm on a healthy host. */
export const mayAlarm: readonly RegExp[] = [
  // Each message of keepalived -t is a finding.
  /command keepalived -t/,
  // A process that ends has such files too.
  /\/\d+\/(?:stat|cmdline)$/,
]

/** These files read without lib/host/probes/sources.ts, and decide themselves whether they have understood. Do not add one lightly. */
export const directReaders: readonly string[] = [
  'balancers/haproxy/log.ts',
  'balancers/proxy/change.ts',
  'balancers/proxy/files.ts',
  'balancers/proxy/running.ts',
  'checks/ipvs-drift/health/gather/address-owners.ts',
  'checks/shared/backup/gather.ts',
  'checks/keepalived-config/host/gather/accounts.ts',
  'checks/keepalived-config/host/gather/pitfalls.ts',
  'checks/keepalived-config/keepalived-test/gather.ts',
  'checks/lvs-director/log/tracked-files.ts',
  'checks/lvs-realserver/also-director/gather/gather.ts',
  'checks/lvs-realserver/arp/gather-rules.ts',
  'checks/lvs-realserver/load/gather.ts',
  'checks/lvs-realserver/vip-script/gather.ts',
  'host/requests/check-nrpe.ts',
  'checks/vip-conflict/requests/gather/missing-program.ts',
  // If it cannot read the mounts, the output keeps the alarm state.
  'cluster/save/alarm-state.ts',
  'checks/shared/requests/http/gather/secrets.ts',
  'checks/shared/requests/tls/gather.ts',
  'cluster/agent/boot/find/services.ts',
  'cluster/collect/share-routes.ts',
  'cluster/agent/nrpe-calls.ts',
  'cluster/agent/settings/proxies.ts',
  'cluster/agent/settings/probe-recorder.ts',
  // It only sums the bytes up, and sends no sum if a file is unreadable.
  'cluster/agent/settings/scripts.ts',
  'cluster/collect/jump-host.ts',
  'cluster/collect/shared.ts',
  'cluster/collect/ssh.ts',
  'cluster/collect/transport.ts',
  'cluster/load/file/read-cluster.ts',
  'cluster/load/file/setup-keys.ts',
  'host/probes/untrusted-source.ts',
  'cluster/load/options/positional-arguments.ts',
  'host/network/arp/capture-adverts.ts',
  'host/network/arp/send-requests.ts',
  'host/boot/probe/files.ts',
  'host/boot/probe/rules.ts',
  'host/system/probe/capabilities.ts',
  'host/system/probe/drop-ins.ts',
  'host/firewall/probe/program.ts',
  'host/firewall/probe/firewall.ts',
  'host/firewall/probe/iptables.ts',
  'host/network/arp/quick-neighbour-probe.ts',
  'host/keepalived/health/script.ts',
  'host/keepalived/scripts/user.ts',
  'host/system/probe/idle-units.ts',
  'host/network/probe/iproute.ts',
  'host/ipvs/probe/limits.ts',
  'host/ipvs/probe/table.ts',
  'host/log/probe/journal.ts',
  'host/keepalived-conf/probe/container.ts',
  'host/keepalived-conf/probe/running-file.ts',
  'host/keepalived/probe/manager.ts',
  'host/keepalived/probe/saved-state.ts',
  'host/keepalived/probe/pid-files.ts',
  'host/keepalived/probe/family.ts',
  'host/log/probe/unit-log.ts',
  'host/ipvs/probe/rules-file.ts',
  'host/keepalived/probe/service.ts',
  'host/keepalived/probe/find.ts',
  'host/network/probe/link.ts',
  'host/network/probe/listeners.ts',
  'host/network/probe/local-addresses.ts',
  'host/log/probe/log-silence.ts',
  'host/log/probe/log-rotation.ts',
  'host/log/probe/keepalived-log.ts',
  'host/log/probe/log-route.ts',
  'host/log/probe/log.ts',
  'host/system/probe/modules.ts',
  'host/probes/privileged.ts',
  'host/system/probe/processes.ts',
  'host/keepalived/probe/second-keepalived.ts',
  'host/network/probe/sockets.ts',
  'host/probes/sources.ts',
  'host/network/probe/sysctl.ts',
  'host/system/probe/systemd.ts',
  'host/files/text-file.ts',
  'host/network/probe/traffic-control.ts',
  'host/probes/share.ts',
]
