/**
 * Words from real configurations that keepalived 2.2.7 does not know in that place, and what to write instead.
 * They come from other programs, from forks, and from older versions of keepalived.
 */
const advice: readonly (readonly [words: string, advice: string])[] = [
  // Keywords of older versions and other builds of keepalived, from its documents or its code.
  ['lvs_id', 'lvs_id is from keepalived 1.0: write router_id NAME'],
  ['nat_mask net_mask', 'It is from keepalived 1.x and had no effect: remove it'],
  [
    'lvs_sync_daemon_inteface',
    'Remove it. To keep connections at a failover, write lvs_sync_daemon INTERFACE INSTANCE in global_defs',
  ],
  ['lb_kind', 'lb_kind belongs in virtual_server: in real_server write lvs_method'],
  ['sorry_server_lb_kind', 'Write sorry_server_lvs_method'],
  ['vrrp_unicast_bind', 'Write unicast_src_ip ADDRESS'],
  ['vrrp_unicast_peer', 'Write the address in a block: unicast_peer { ADDRESS }'],
  ['nb_get_retry', 'It is an old name: write retry COUNT'],
  ['vrrp_ipsets', 'This build of keepalived uses nftables, not iptables: remove it'],
  ['static_iprules', 'Write static_rules'],
  ['track_scripts', 'Write track_script'],

  // Alibaba's LVS and dpvs, which use keepalived's syntax.
  [
    'laddr_group_name local_address_group syn_proxy vip_bind_dev oneself_up oneself_down',
    'It needs the kernel of Alibaba LVS or dpvs: remove it and use NAT, DR or TUN',
  ],
  [
    'dpdk_interface est_timeout establish_timeout conn_timeout proxy_protocol quic limit_proportion hash_target ' +
      'expire_quiescent_conn blklst_addr_gname whtlst_addr_gname deny_address_group allow_address_group tunnel_entry',
    'It is from dpvs: remove it',
  ],

  // ldirectord.cf and ha.cf.
  ['virtual', 'virtual= is from ldirectord: write virtual_server ADDRESS PORT { … }'],
  ['real', 'real= is from ldirectord: write real_server ADDRESS PORT { … } in a virtual_server'],
  ['fallback', 'fallback= is from ldirectord: write sorry_server ADDRESS PORT in the virtual_server'],
  ['checkinterval', 'It is from ldirectord: write delay_loop SECONDS in the virtual_server'],
  ['checktimeout negotiatetimeout', 'It is from ldirectord: write connect_timeout SECONDS in the checker'],
  ['checkcount failurecount', 'It is from ldirectord: write retry COUNT in the checker'],
  ['checkport', 'It is from ldirectord: write connect_port PORT in the checker'],
  [
    'checktype',
    'It is from ldirectord: write TCP_CHECK, HTTP_GET or, for UDP, MISC_CHECK { … } in the real_server',
  ],
  ['checkcommand', 'It is from ldirectord: write misc_path "PROGRAM" in a MISC_CHECK'],
  [
    'request receive httpmethod',
    'It is from ldirectord: write url { path /… status_code 200 } in an HTTP_GET, each on a separate line',
  ],
  ['quiescent', 'It is from ldirectord: write inhibit_on_failure in the virtual_server'],
  ['emailalert', 'It is from ldirectord: write notification_email { ADDRESS } in global_defs'],
  ['emailalertfrom', 'It is from ldirectord: write notification_email_from ADDRESS in global_defs'],
  [
    'autoreload callback cleanstop fork supervised logfile logfacility auto_failback initdead warntime respawn ' +
      'bcast ucast mcast udpport',
    'It is from ldirectord or heartbeat, and keepalived has nothing like it: remove it',
  ],

  // lvs.cf of Piranha and the Red Hat Cluster Suite, whose lines are `word = value`.
  [
    'serial_no active backup_active backup_private primary_private heartbeat heartbeat_port keepalive deadtime ' +
      'debug_level monitor_links reentry use_regex load_monitor nat_router nat_nmask',
    'It is from lvs.cf of Piranha, and keepalived has nothing like it: remove it',
  ],
  [
    'syncdaemon syncd_iface syncd_id',
    'It is from lvs.cf of Piranha: write lvs_sync_daemon INTERFACE INSTANCE in global_defs',
  ],
  ['vip_nmask', 'It is from lvs.cf of Piranha: write ADDRESS/PREFIX in virtual_ipaddress'],
  ['pmask', 'It is from lvs.cf of Piranha: write persistence_granularity MASK'],
  ['persistent', 'It is from lvs.cf or ldirectord: write persistence_timeout SECONDS'],
  ['scheduler', 'It is from lvs.cf or ldirectord: write lvs_sched NAME'],
  [
    'send expect send_program expect_program',
    'It is from lvs.cf of Piranha: write TCP_CHECK or, for UDP, MISC_CHECK { … } in the real_server',
  ],
  ['quiesce_server', 'It is from lvs.cf of Piranha: write inhibit_on_failure'],

  // Common mistakes that are spelt too differently from the right keyword to find it by similarity.
  ['HTTP_CHECK HTTP_POST HTTP_HEAD', 'Write HTTP_GET'],
  ['HTTPS_CHECK HTTPS_GET SSL_CHECK', 'Write SSL_GET'],
  ['ICMP_CHECK', 'Write PING_CHECK'],
  ['SCRIPT_CHECK EXEC_CHECK', 'Write MISC_CHECK with misc_path "PROGRAM"'],
  ['lvs_scheduler lb_scheduler lb_method algorithm', 'Write lvs_sched'],
  ['vrid VRID', 'Write virtual_router_id'],
  ['passwd auth_password', 'Write auth_pass in authentication { … }'],
]

/** Keywords that have another name in older versions. */
const olderNames: ReadonlyMap<string, string> = new Map([
  ['track_file', 'vrrp_track_file'],
  ['lvs_flush_on_stop', 'lvs_flush_onstop'],
  ['checker_process_name', 'lvs_process_name'],
  ...['vrrp', 'checker', 'bfd'].map(of => [`${of}_rlimit_rttime`, `${of}_rlimit_rtime`] as const),
  ...[...'rmwba'].map(letter => [`include${letter}`, 'include'] as const),
])

/** Returns the advice for a keyword that only later versions know: write its older name, or remove it. */
export function adviseOlder(word: string): string {
  return olderNames.has(word) ? `write ${olderNames.get(word)}` : 'remove it'
}

/**
 * Keywords of older versions that can be ignored: they had no effect, or keepalived has a default.
 * keepalived's own manual has spread the misspelling lvs_sync_daemon_inteface.
 */
const harmless: readonly string[] = [
  'lvs_id',
  'nat_mask',
  'net_mask',
  'nb_get_retry',
  'vrrp_ipsets',
  'lvs_sync_daemon_inteface',
]

/** True if the word is an obsolete keyword whose line keepalived can ignore without any loss. */
export function isIgnorableKeyword(word: string): boolean {
  return harmless.includes(word)
}

/**
 * Returns what to write instead of a keyword of another program, a fork or an older version.
 * Lines of ldirectord are `word=value` or `word = value`, so an `=` and the text after it do not count.
 */
export function adviseForeign(word: string): string | undefined {
  const name = word.split('=', 1)[0] ?? ''
  return advice.find(([words]) => words.split(' ').includes(name))?.[1]
}
