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

  // Other programs. To remove such a line would end the alarm, but lose what it was meant to do.
  [
    'laddr_group_name local_address_group syn_proxy vip_bind_dev oneself_up oneself_down dpdk_interface est_timeout ' +
      'establish_timeout conn_timeout proxy_protocol quic limit_proportion hash_target expire_quiescent_conn ' +
      'blklst_addr_gname whtlst_addr_gname deny_address_group allow_address_group tunnel_entry',
    'It is from Alibaba LVS or dpvs: install their keepalived, or remove it',
  ],
  [
    'virtual real fallback checkinterval checktimeout negotiatetimeout checkcount failurecount checkport checktype ' +
      'checkcommand request receive httpmethod quiescent emailalert emailalertfrom autoreload callback cleanstop fork ' +
      'supervised logfile logfacility auto_failback initdead warntime respawn bcast ucast mcast udpport ' +
      'serial_no active backup_active backup_private primary_private heartbeat heartbeat_port keepalive deadtime ' +
      'debug_level monitor_links reentry use_regex load_monitor nat_router nat_nmask syncdaemon syncd_iface syncd_id ' +
      'vip_nmask pmask persistent scheduler send expect send_program expect_program quiesce_server',
    'It is from ldirectord, heartbeat or Piranha: look for its counterpart in man keepalived.conf',
  ],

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
