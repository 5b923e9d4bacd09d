/**
 * The keyword tables of the global settings. `exitsWithout` and `ignoredWithout` say what keepalived does if the value is
 * missing. A name such as `'routerId'` is the field that stores the value. `{}` is a keyword whose value no check needs.
 * keyword.ts explains the other columns. The limit 4294 is 2^32 microseconds in seconds.
 */

import type { GlobalDraft } from '../global/draft.ts'
import { syncDaemon, timeouts } from '../global/lvs.ts'
import {
  dynamicInterfaces,
  emailAddresses,
  includeCheck,
  ipvsNamespace,
  multicastGroup,
  nftablesForIpvs,
  nftablesTable,
  processors,
  receiveBuffers,
  scriptUser,
  smtpServer,
  startScript,
  umask,
  versionDependentSwitch,
} from '../global/values.ts'
import { exitsWithout, ignoredWithout, type Keywords, type RootKeywords, valueList } from '../keyword.ts'
import { block } from '../reader.ts'
import {
  anySwitch,
  flag,
  garpInterfaces,
  oneOf,
  onOff,
  seconds,
  shortName,
  signed,
  single,
  text,
  whole,
} from '../value.ts'
import { signedMax, unsignedMax } from '../values/numbers.ts'

const processes = ['parent'] as const

const processName = exitsWithout(shortName())
const processPriority = ignoredWithout(signed(-20, 19))
const realtimePriority = ignoredWithout(signed(1, 99), { strict: true })
const affinity = ignoredWithout(processors)
const realtimeLimit = exitsWithout(whole(1, unsignedMax))
const buffers = ignoredWithout(whole(0, unsignedMax))
const garpInterval = exitsWithout(seconds(0.000001, 4294.967295), { zeroIsUsual: true })
const fifo = ignoredWithout(text(), { repeated: 'first' })
const script = ignoredWithout(startScript, { repeated: 'first' })
const path = ignoredWithout(single(text<GlobalDraft>()))
const statsInterval = exitsWithout(seconds(0.001, 30), { since: '2.3.0' })

/**
 * Keywords of global_defs: init_global_keywords() of keepalived's global_parser.c. Debian builds 2.2.7 without
 * iptables, so the keywords for it (`vrrp_ipsets`) are not in this list.
 */
const globalDefinitions: Keywords<GlobalDraft> = {
  process_names: {},
  set_supplementary_groups: { since: '2.4.4' },
  process_name: processName,
  vrrp_process_name: processName,
  checker_process_name: { since: '2.2.0', ...processName },
  lvs_process_name: processName,
  bfd_process_name: processName,
  use_symlink_paths: { since: '2.3.0', value: onOff() },
  router_id: ignoredWithout(text('routerId')),
  notification_email_from: ignoredWithout(text()),
  smtp_server: exitsWithout(smtpServer),
  smtp_helo_name: {},
  smtp_connect_timeout: exitsWithout(whole(0, 4294), { zeroIsOne: true }),
  notification_email: valueList(emailAddresses),
  smtp_alert: anySwitch,
  startup_script: { since: '2.1.0', ...script },
  startup_script_timeout: ignoredWithout(whole(1, 1000), { since: '2.1.0' }),
  shutdown_script: { since: '2.1.0', ...script },
  shutdown_script_timeout: ignoredWithout(whole(1, 1000), { since: '2.1.0' }),
  max_auto_priority: { since: '2.1.0', value: signed(-1, 99) },
  min_auto_priority_delay: ignoredWithout(signed(1, 10_000_000), { since: '2.1.0' }),
  smtp_alert_vrrp: anySwitch,
  smtp_alert_checker: anySwitch,
  checker_log_all_failures: anySwitch,
  dynamic_interfaces: { value: dynamicInterfaces },
  no_email_faults: {},
  default_interface: ignoredWithout(text()),
  disable_local_igmp: { since: '2.2.0' },
  v3_checksum_as_v2: { since: '2.2.8' },
  lvs_timeouts: { value: timeouts },
  lvs_flush: {},
  lvs_flush_on_stop: { since: '2.2.0', value: oneOf(['VS']) },
  lvs_flush_onstop: { value: oneOf(['VS']) },
  lvs_sync_daemon: { repeated: 'first', value: syncDaemon },
  vrrp_mcast_group4: exitsWithout(multicastGroup(4)),
  vrrp_mcast_group6: exitsWithout(multicastGroup(6)),
  vrrp_garp_master_delay: exitsWithout(whole(0, 4294)),
  vrrp_garp_master_repeat: exitsWithout(whole(0, unsignedMax), { zeroIsOne: true }),
  vrrp_garp_master_refresh: exitsWithout(whole(0, unsignedMax)),
  vrrp_garp_master_refresh_repeat: exitsWithout(whole(0, unsignedMax), { zeroIsOne: true }),
  vrrp_garp_lower_prio_delay: exitsWithout(whole(0, 4294)),
  vrrp_garp_lower_prio_repeat: exitsWithout(whole(0, signedMax)),
  vrrp_down_timer_adverts: exitsWithout(whole(1, 100), { since: '2.2.3' }),
  vrrp_garp_interval: garpInterval,
  vrrp_gna_interval: garpInterval,
  vrrp_min_garp: anySwitch,
  vrrp_garp_extra_if: { since: '2.2.3', value: garpInterfaces(1) },
  vrrp_vmac_garp_intvl: { since: '2.2.0', deprecated: 'Write vrrp_garp_extra_if', value: garpInterfaces(1) },
  vrrp_lower_prio_no_advert: anySwitch,
  vrrp_higher_prio_send_advert: anySwitch,
  vrrp_version: exitsWithout(signed(2, 3, 'version'), { strict: true }),
  vrrp_iptables: { deprecated: 'Write nftables', as: 'nftables', value: text() },
  nftables: { repeated: 'first', value: nftablesTable },
  nftables_priority: exitsWithout(signed(-signedMax - 1, signedMax)),
  nftables_ifindex: {},
  vrrp_check_unicast_src: {},
  vrrp_skip_check_adv_addr: { value: versionDependentSwitch() },
  vrrp_strict: { value: versionDependentSwitch('strict') },
  vrrp_priority: processPriority,
  vrrp_no_swap: {},
  vrrp_rt_priority: realtimePriority,
  vrrp_cpu_affinity: affinity,
  vrrp_rlimit_rttime: { since: '2.1.0', ...realtimeLimit },
  vrrp_rlimit_rtime: realtimeLimit,
  nftables_ipvs: { since: '2.2.2', repeated: 'first', value: nftablesForIpvs },
  nftables_ipvs_priority: exitsWithout(signed(-signedMax - 1, signedMax), { since: '2.2.2' }),
  nftables_ipvs_start_fwmark: exitsWithout(whole(1, unsignedMax, 'nftablesStart'), {
    since: '2.2.2',
    strict: true,
  }),
  nftables_counters: {},
  notify_fifo: fifo,
  notify_fifo_script: script,
  vrrp_notify_fifo: fifo,
  vrrp_notify_fifo_script: script,
  vrrp_notify_priority_changes: anySwitch,
  fifo_write_vrrp_states_on_reload: { since: '2.2.5' },
  lvs_notify_fifo: fifo,
  lvs_notify_fifo_script: script,
  checker_priority: processPriority,
  checker_no_swap: {},
  checker_rt_priority: realtimePriority,
  checker_cpu_affinity: affinity,
  checker_rlimit_rttime: { since: '2.1.0', ...realtimeLimit },
  checker_rlimit_rtime: realtimeLimit,
  bfd_priority: processPriority,
  bfd_no_swap: {},
  bfd_rt_priority: realtimePriority,
  bfd_cpu_affinity: affinity,
  bfd_rlimit_rttime: { since: '2.1.0', ...realtimeLimit },
  bfd_rlimit_rtime: realtimeLimit,
  snmp_socket: ignoredWithout(single(text()), { repeated: 'first' }),
  enable_traps: {},
  enable_snmp_vrrp: {},
  enable_snmp_keepalived: {},
  enable_snmp_rfc: {},
  enable_snmp_rfcv2: {},
  enable_snmp_rfcv3: {},
  enable_snmp_checker: {},
  snmp_vs_stats_update_interval: statsInterval,
  snmp_rs_stats_update_interval: statsInterval,
  enable_dbus: {},
  dbus_service_name: ignoredWithout(text()),
  dbus_no_interface_name: ignoredWithout(text(), { since: '2.3.0' }),
  script_user: ignoredWithout(scriptUser),
  enable_script_security: { value: flag('security') },
  vrrp_netlink_cmd_rcv_bufs: buffers,
  vrrp_netlink_cmd_rcv_bufs_force: anySwitch,
  vrrp_netlink_monitor_rcv_bufs: buffers,
  vrrp_netlink_monitor_rcv_bufs_force: anySwitch,
  process_monitor_rcv_bufs: buffers,
  process_monitor_rcv_bufs_force: anySwitch,
  lvs_netlink_cmd_rcv_bufs: buffers,
  lvs_netlink_cmd_rcv_bufs_force: anySwitch,
  lvs_netlink_monitor_rcv_bufs: buffers,
  lvs_netlink_monitor_rcv_bufs_force: anySwitch,
  rs_init_notifies: anySwitch,
  no_checker_emails: anySwitch,
  vrrp_rx_bufs_policy: ignoredWithout(receiveBuffers),
  vrrp_rx_bufs_multiplier: ignoredWithout(single(whole(1, unsignedMax)), { strict: true }),
  vrrp_startup_delay: exitsWithout(seconds(0.001, 4294.967295, 'startupDelay')),
  vrrp_delay_after_boot: exitsWithout(seconds(0.001, 4294.967295, 'delayAfterBoot'), { since: '2.4.0' }),
  log_unknown_vrids: {},
  vrrp_owner_ignore_adverts: { since: '2.3.3', value: onOff() },
  vmac_prefix: exitsWithout(text('vmacPrefix'), { since: '2.2.0', repeated: 'first' }),
  vmac_addr_prefix: exitsWithout(text(), { since: '2.2.0', repeated: 'first' }),
  umask: exitsWithout(umask),
  random_seed: exitsWithout(whole(0, unsignedMax)),
  reload_check_config: { since: '2.2.0' },
  reload_time_file: ignoredWithout(single(text()), { since: '2.1.0' }),
  reload_repeat: { since: '2.1.0' },
  reload_file: { since: '2.2.0' },
  include_check: { since: '2.2.0', value: includeCheck },
  config_save_dir: { since: '2.2.3', missing: 'exits' },
  tmp_config_directory: ignoredWithout(text(), { since: '2.2.0', repeated: 'first' }),
  data_use_instance: { since: '2.2.3', value: onOff() },
  json_version: ignoredWithout(whole(1, 2), { since: '2.2.8', strict: true }),
  iproute_usr_dir: { ...path, since: '2.3.2' },
  iproute_etc_dir: { ...path, since: '2.3.2' },
  state_dump_file: { ...path, since: '2.3.3' },
  stats_dump_file: { ...path, since: '2.3.3' },
  json_dump_file: { ...path, since: '2.3.3' },
}

/**
 * Top-level keywords that are not blocks, and global_defs. At a start, only the parent process reads them, and
 * so does `keepalived -t`. The children inherit the result, and skip the block by counting braces
 * (`init_global_keywords(reload)`). On a reload, the children read them too.
 */
export const globalKeywords: RootKeywords<GlobalDraft> = {
  linkbeat_use_polling: { processes },
  net_namespace: {
    processes,
    missing: 'ignored',
    repeated: 'first',
    value: text('netNamespace'),
  },
  net_namespace_ipvs: { since: '2.1.0', processes, repeated: 'first', value: ipvsNamespace },
  namespace_with_ipsets: { processes },
  use_pid_dir: { processes },
  instance: { processes, missing: 'ignored', repeated: 'first', value: text('instance') },
  child_wait_time: { processes, missing: 'exits', value: whole(0, unsignedMax) },
  global_defs: { processes, ...block(globalDefinitions, draft => draft) },
}
