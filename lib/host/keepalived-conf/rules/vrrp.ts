import { atRunTime, type ConfigRules, notReported } from '../config-rule.ts'

/**
 * Problems of the blocks of the VRRP process: lib/host/keepalived-conf/vrrp. `breaks` lists the cluster components that fail;
 * with `[]`, the problem cannot explain a symptom. `explains` lists rules that follow from it. `isFatal`: the process ends.
 * `leavesBlock`: the effect may concern the whole file. `silence`: why the rule matters although `keepalived -t` is silent.
 */
export const vrrpRules = {
  'vrrp-block-refused': {
    state: 'CRITICAL',
    breaks: ['adverts'],
    leavesBlock: true,
    when: 'a vrrp_instance, vrrp_sync_group or track_group has no name or one that is taken, so keepalived skips it',
  },
  'vrrp-stops': {
    state: 'CRITICAL',
    isFatal: true,
    breaks: ['instance', 'keepalived', 'adverts'],
    explains: ['vip-bound-without-keepalived'],
    leavesBlock: true,
    when: 'a vrrp_instance lacks what VRRP needs, or has unicast peers in strict mode (before 2.2.5, and since 2.4.0), so the VRRP process ends and keepalived binds no VIP',
  },
  'vrrp-value': {
    state: 'WARNING',
    when: 'keepalived does not accept a value in a block of VRRP',
  },
  'vrrp-state': {
    state: 'advice',
    when: 'the state of a vrrp_instance is neither MASTER nor BACKUP, or set twice',
  },
  'vrrp-address': {
    state: 'CRITICAL',
    breaks: ['adverts'],
    when: 'keepalived does not accept an address of a vrrp_instance other than a VIP: a peer, a source',
  },
  'vip-refused': {
    state: 'CRITICAL',
    breaks: ['adverts'],
    when: 'keepalived ignores an entry of virtual_ipaddress or virtual_ipaddress_excluded',
  },
  'vip-option': {
    state: 'WARNING',
    when: 'keepalived ignores an option or the prefix length of a VIP',
  },
  'too-many-vips': {
    state: 'WARNING',
    breaks: ['adverts'],
    when: 'a vrrp_instance has more VIPs than an advert has room for with an MTU of 1500',
  },
  'no-vip': { state: 'advice', when: 'a vrrp_instance of VRRP version 2 has no VIP' },
  'duplicate-vrid': {
    state: 'CRITICAL',
    isFatal: true,
    breaks: ['instance', 'keepalived', 'adverts'],
    leavesBlock: true,
    when: 'two instances have the same virtual_router_id on one interface and address family',
  },
  'auth-pass-cut': {
    state: 'advice',
    when: 'an auth_pass has more than the 8 characters that keepalived uses',
  },
  'authentication-ignored': {
    state: 'advice',
    when: 'keepalived ignores the authentication because of VRRP version 3, strict mode, auth_hmac or a missing password',
  },
  'hmac-off': {
    state: 'CRITICAL',
    breaks: ['adverts'],
    when: 'active_key of auth_hmac names no valid key, so keepalived does not sign its adverts: both directors become MASTER',
  },
  'hmac-ipv6': {
    state: 'CRITICAL',
    breaks: ['adverts'],
    when: 'an IPv6 instance has auth_hmac, but keepalived is older than 2.4.2: both directors become MASTER',
    silence: 'keepalived 2.4.0 and 2.4.1 sign the adverts of IPv6, but no director accepts them.',
  },
  'hmac-upgrade': {
    state: 'advice',
    when: 'an instance has auth_hmac, and keepalived is older than 2.4.2: later versions do not understand its signature',
    silence: 'keepalived does not know the version of the other director.',
  },
  'nopreempt-ignored': {
    state: 'advice',
    breaks: ['roles'],
    when: 'nopreempt is set with state MASTER or priority 255, so keepalived ignores it',
  },
  'preempt-delay-ignored': {
    state: 'advice',
    breaks: ['roles'],
    when: 'preempt_delay is set with state MASTER or strict mode, so keepalived ignores it',
  },
  'advert-interval': {
    state: 'advice',
    when: 'the VRRP version cannot express an advert_int, so keepalived changes it',
  },
  'version-conflict': {
    state: 'advice',
    when: 'a VRRP version contradicts another one or the address family',
  },
  'strict-conflict': {
    state: 'advice',
    when: 'strict mode does not allow a setting of a vrrp_instance',
  },
  'unicast-conflict': {
    state: 'advice',
    breaks: ['adverts'],
    when: 'a vrrp_instance has unicast keywords but no peers, so keepalived sends multicast',
  },
  'vmac-conflict': {
    state: 'advice',
    when: 'use_vmac or use_ipvlan of a vrrp_instance contradicts another setting',
  },
  'ipvlan-without-source': {
    state: 'CRITICAL',
    breaks: ['instance', 'adverts'],
    when: 'a vrrp_instance stays in FAULT because use_ipvlan has no source address',
  },
  'unicast-fault': {
    state: 'CRITICAL',
    breaks: ['instance', 'adverts'],
    when: 'a vrrp_instance stays in FAULT because unicast_fault_no_peer is set without a unicast peer',
    silence: 'keepalived logs it, but not as an error of the configuration.',
  },
  'track-unknown': {
    state: 'CRITICAL',
    breaks: ['tracker'],
    when: 'an instance or a sync group tracks something that is not defined above it, so keepalived does not track it',
  },
  'track-option': {
    state: 'WARNING',
    breaks: ['tracker'],
    when: 'keepalived does not accept an entry of a track block as it is written',
  },
  'track-weight-ignored': {
    state: 'WARNING',
    breaks: ['tracker'],
    when: 'keepalived ignores a weight, or what has it, because of a sync group or priority 255',
  },
  'given-twice': {
    state: 'WARNING',
    when: 'a setting that counts once has two values, and keepalived ignores the later one',
  },
  'script-refused': {
    state: 'CRITICAL',
    breaks: ['tracker'],
    when: 'keepalived cannot read a script line, or a vrrp_script has none, so the script never runs',
  },
  'script-arguments': {
    state: 'CRITICAL',
    breaks: ['tracker', 'health check'],
    traits: ['script misleads'],
    when: 'arguments of a script are outside of the quotes, so it does not get them',
    silence:
      'keepalived -t does not report it. After a notify or quorum script, keepalived reads the arguments as a user.',
  },
  'sync-member-unknown': {
    state: 'CRITICAL',
    breaks: ['roles', 'NAT'],
    when: 'a vrrp_sync_group names a vrrp_instance that does not exist or is in another group',
  },
  'sync-group-empty': {
    state: 'CRITICAL',
    breaks: ['roles', 'NAT'],
    when: 'a vrrp_sync_group has no members',
  },
  'sync-group-single': { state: 'advice', when: 'a vrrp_sync_group has only one member' },
  'sync-group-mixed': {
    state: 'WARNING',
    breaks: ['roles', 'NAT'],
    when: 'a vrrp_sync_group has members with priority 255 and others',
  },
  'vrrp-deprecated': { state: 'advice', when: 'a keyword of VRRP is deprecated' },
  'route-entry': {
    state: 'WARNING',
    when: 'keepalived does not accept a line of routes or rules as it is written',
  },
  'route-default': {
    state: 'advice',
    when: 'a route has no interface, so keepalived does not track it, or a rule has no preference, so keepalived chooses one',
  },
  'vip-twice': {
    state: 'CRITICAL',
    breaks: ['holder', 'sole owner'],
    when: 'two instances have the same VIP',
    silence: notReported,
  },
  'vip-prefix': {
    state: 'advice',
    when: 'an IPv6 VIP is wider than /128',
    silence: 'keepalived does not report it. It only binds a /128 as deprecated.',
  },
  'priority-missing': {
    state: 'advice',
    when: 'a vrrp_instance with state MASTER has no priority, so keepalived uses 255',
    silence: notReported,
  },
  'interface-name': {
    state: 'CRITICAL',
    isFatal: true,
    breaks: ['interface', 'instance', 'keepalived', 'adverts'],
    when: 'no interface can have the name in interface or use_vmac',
  },
  'strict-unicast': {
    state: 'advice',
    when: 'strict mode is set with unicast peers',
    silence: 'keepalived accepts it from 2.2.5 to 2.3.4. Other versions do not start VRRP.',
  },
  'script-may-not-run': {
    state: 'advice',
    when: 'keepalived before 2.2.0 may ignore a tracker: the script of an instance in a sync group or with priority 255, or the process of a sync group',
    silence: 'Only a running keepalived logs that the script is not used. It logs nothing about the process.',
  },
  'first-vip-global': {
    state: 'advice',
    when: 'the first IPv6 VIP of an instance is not link-local, and keepalived is older than 2.2.0',
  },
  'track-name-twice': {
    state: 'WARNING',
    breaks: ['tracker'],
    when: 'two vrrp_script, vrrp_track_process or track_file blocks have the same name',
    silence: notReported,
  },
  'script-unused': {
    state: 'WARNING',
    breaks: ['tracker'],
    when: 'nothing tracks a vrrp_script',
    silence: atRunTime,
  },
  'sync-daemon-instance': {
    state: 'WARNING',
    breaks: [],
    when: 'lvs_sync_daemon names a vrrp_instance that does not exist',
    silence: atRunTime,
  },
  'unicast-source-missing': {
    state: 'advice',
    when: 'unicast_peer is set without unicast_src_ip',
    silence:
      'keepalived uses the first address of the interface; the peer ignores the adverts if it expects another one.',
  },
} as const satisfies ConfigRules
