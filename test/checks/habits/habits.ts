/** What tutorials and sample files write into keepalived.conf. `npm run record -- habits` plays each with the real keepalived. */

/** One change of the plain file. */
export type Habit = readonly [from: string | RegExp, to: string]

export const plain: string = `global_defs {
    router_id lvs1
}
vrrp_instance VI_1 {
    state MASTER
    interface eth0
    virtual_router_id 51
    priority 100
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass 1111
    }
    virtual_ipaddress {
        192.0.2.10
    }
}
virtual_server 192.0.2.10 80 {
    delay_loop 6
    lb_algo rr
    lb_kind DR
    protocol TCP
    real_server 192.0.2.21 80 {
        weight 1
        TCP_CHECK {
            connect_timeout 3
        }
    }
    real_server 192.0.2.22 80 {
        weight 1
        TCP_CHECK {
            connect_timeout 3
        }
    }
}
`

const after = (line: string, ...lines: readonly string[]): Habit => [line, [line, ...lines].join('\n')]
const inGlobals = (...lines: readonly string[]): Habit => after('global_defs {', ...lines)
const inInstance = (...lines: readonly string[]): Habit => after('advert_int 1', ...lines)
const inVirtualServer = (...lines: readonly string[]): Habit => after('protocol TCP', ...lines)
const inRealServers = (...lines: readonly string[]): Habit => after('weight 1', ...lines)
const inChecks = (...lines: readonly string[]): Habit => after('connect_timeout 3', ...lines)
const atEnd = (...lines: readonly string[]): Habit => [/$/g, `${lines.join('\n')}\n`]
const vip = (line: string): Habit => [/192\.0\.2\.10$/gm, line]

const mailTo = (server: string): readonly string[] => [
  'notification_email {\nroot@example.org\n}',
  'notification_email_from lvs@example.org',
  `smtp_server ${server}`,
  'smtp_connect_timeout 1',
]
const tracked = (...lines: readonly string[]): Habit => [
  'vrrp_instance VI_1 {',
  `vrrp_script check {\n${lines.join('\n')}\n}\nvrrp_instance VI_1 {\ntrack_script {\ncheck\n}`,
]

/** The director gets its VIP, and balances as with the plain file. */
export const harmless: Readonly<Record<string, Habit>> = {
  'nothing special': ['lvs1', 'lvs1'],
  'a mail server that is not running': inGlobals(...mailTo('127.0.0.1'), 'smtp_alert'),
  'a mail server without a route': inGlobals(...mailTo('203.0.113.1'), 'smtp_alert'),
  'a mail server that does not answer': inGlobals(...mailTo('192.0.2.200'), 'smtp_alert'),
  'a mail server whose name is unknown': inGlobals(...mailTo('mail.invalid')),
  'a mail server without recipients': inGlobals('smtp_server 127.0.0.1'),
  'an empty list of recipients': inGlobals('notification_email {', '}'),
  'a recipient on the line of its block': inGlobals('notification_email { root@example.org }'),
  'smtp_alert without a mail server': inInstance('smtp_alert'),
  'router_id LVS_DEVEL': ['lvs1', 'LVS_DEVEL'],
  'a router_id of two words': ['lvs1', 'LVS 1'],
  'no global_defs': [/global_defs.*?\}\n/gs, ''],
  lvs_id: ['router_id lvs1', 'lvs_id lvs1'],
  vrrp_skip_check_adv_addr: inGlobals('vrrp_skip_check_adv_addr'),
  'intervals of 0': inGlobals('vrrp_garp_interval 0', 'vrrp_gna_interval 0'),
  vrrp_mcast_group4: inGlobals('vrrp_mcast_group4 224.0.100.19'),
  vrrp_iptables: inGlobals('vrrp_iptables'),
  'script_user root': inGlobals('script_user root', 'enable_script_security'),
  'state SLAVE': ['state MASTER', 'state SLAVE'],
  'state Master': ['state MASTER', 'state Master'],
  'state backup': ['state MASTER', 'state backup'],
  'nopreempt with state MASTER': inInstance('nopreempt'),
  'preempt_delay with state MASTER': inInstance('preempt_delay 300'),
  preempt: inInstance('preempt'),
  'debug with a level': inInstance('debug 1'),
  lvs_sync_daemon_interface: inInstance('lvs_sync_daemon_interface eth0'),
  lvs_sync_daemon_inteface: inInstance('lvs_sync_daemon_inteface eth0'),
  mcast_src_ip: inInstance('mcast_src_ip 192.0.2.2'),
  'unicast_src_ip without peers': inInstance('unicast_src_ip 192.0.2.2'),
  garp_master_delay: inInstance('garp_master_delay 10', 'dont_track_primary'),
  'its own interface is tracked': inInstance('track_interface {', 'eth0', '}'),
  'an empty track_script': inInstance('track_script {', '}'),
  'a long auth_pass': ['auth_pass 1111', 'auth_pass 1111222233334444'],
  'auth_type AH': ['auth_type PASS', 'auth_type AH'],
  'a VIP with /24': vip('192.0.2.10/24'),
  'a VIP with dev and label': vip('192.0.2.10/24 dev eth0 label eth0:1'),
  'a VIP with brd': vip('192.0.2.10/32 brd 192.0.2.10 dev eth0 label eth0:0'),
  'a VIP with scope': vip('192.0.2.10 dev eth0 scope global'),
  'a sync group of one': atEnd('vrrp_sync_group VG_1 {', 'group {', 'VI_1', '}', '}'),
  'a script without enable_script_security': tracked('script "/bin/true"', 'interval 2', 'weight -20'),
  'a script with a positive weight': tracked('script "/bin/true"', 'interval 2', 'weight 2'),
  'a script with a timeout above its interval': tracked('script "/bin/true"', 'interval 1', 'timeout 5'),
  'notify scripts': inInstance('notify_master "/bin/true master"', 'notify_backup "/bin/true backup"'),
  nat_mask: inVirtualServer('nat_mask 255.255.255.0'),
  net_mask: inVirtualServer('net_mask 255.255.255.0'),
  'persistence_timeout 0': inVirtualServer('persistence_timeout 0'),
  'persistence_timeout 50': inVirtualServer('persistence_timeout 50'),
  'protocol tcp': ['protocol TCP', 'protocol tcp'],
  'a sorry server on the director': inVirtualServer('sorry_server 127.0.0.1 80'),
  'weight 100': ['weight 1', 'weight 100'],
  notify_down: inRealServers('notify_down /bin/true'),
  nb_get_retry: inChecks('nb_get_retry 3', 'delay_before_retry 3'),
  connect_port: inChecks('connect_port 80'),
  'HTTP_GET with nb_get_retry': [
    'TCP_CHECK {',
    'HTTP_GET {\nurl {\npath /\nstatus_code 200\n}\nnb_get_retry 3',
  ],
  'no blank before a brace': [' {', '{'],
  'a brace on its own line': [' {', '\n{'],
  'a closing brace too many at the end': atEnd('}'),
  tabs: [/ +/g, '\t'],
  'Chinese comments': ['\n', '  #注释，不起作用\n'],
  'a Chinese comment without #': inInstance('以下是认证配置'),
  'a comment with //': inInstance('// the same on both directors'),
  'a comment with // after a value': [/(priority 100|weight 1|lb_kind DR|interface eth0)/g, '$1  //注释'],
  'a comment with // after a brace': ['80 {', '80 {  //注释'],
  'a comment with // after a VIP': vip('192.0.2.10  //虚拟IP'),
  'a comment without a blank': [/(priority 100|weight 1|lb_kind DR)/g, '$1#注释'],
  'a semicolon after a weight': ['weight 1', 'weight 1;'],
  'a semicolon after a brace': [/\}$/gm, '};'],
  'line ends of Windows': ['\n', '\r\n'],
}

/** keepalived does something else than the file means, and logs a complaint. */
export const mistakes: Readonly<Record<string, Habit>> = {
  'a mistyped real_server': ['real_server 192.0.2.22', 'real_sever 192.0.2.22'],
  'a mistyped health check': ['TCP_CHECK', 'TCP_CHEK'],
  'a mistyped keyword': ['lb_algo', 'lb_allgo'],
  'lb_kind dr': ['lb_kind DR', 'lb_kind dr'],
  'a semicolon after a scheduler': ['lb_algo rr', 'lb_algo rr;'],
  'a mistyped real_server beside nat_mask': [
    /protocol TCP\s+real_server/g,
    'protocol TCP\nnat_mask 0\nrealserver',
  ],
  'a semicolon after a time': [/(delay_loop 6|connect_timeout 3|advert_int 1)/g, '$1;'],
  'seconds with their unit': [/(delay_loop 6|connect_timeout 3|advert_int 1)/g, '$1s'],
  'auth_type pass': ['auth_type PASS', 'auth_type pass'],
  'a lost brace': [/\}\nvirtual_server/g, 'virtual_server'],
  'a closing brace too early': after('protocol TCP', '}'),
  'a translated keyword': ['priority 100', '优先级 100'],
  'a semicolon after a priority': ['priority 100', 'priority 150;'],
  'priority 0': ['priority 100', 'priority 0'],
  'notify_down in an instance': inInstance('notify_down /bin/true'),
  'a script that does not exist': tracked('script "/etc/keepalived/check.sh"'),
}

export function applyHabit([from, to]: Habit): string {
  return plain.replaceAll(from, to)
}
