import { vrrpRules } from '../../../../parsers/keepalived/rules/vrrp.ts'
import {
  addresses,
  adverts,
  completeRemedies,
  keepalivedRuns,
  log,
  neverLoad,
  showVersion,
  showVip,
} from './steps.ts'

const left = addresses('If keepalived has ended, VIPs that are still here do harm.')
const bothAtOnce = 'Reload both directors within seconds: as long as they differ, both are MASTER.'
const showFault = log('It contains: Entering FAULT STATE.')

export const vrrpRemedies = completeRemedies(vrrpRules, {
  'vrrp-block-refused': {
    means:
      'keepalived ignores the whole block. The VIPs of such an instance are missing, or the instances of such a sync group do not move together.',
    confirm: [addresses('The VIPs of the ignored instance are missing.')],
    fix: 'Give each block a unique name: vrrp_instance INSTANCE {. Put all members of a sync group into one group block.',
  },
  'vrrp-stops': {
    means:
      'Because of this one instance, keepalived ends: it binds no VIP and balances no service. If it already runs and loads this file, it ends without removing its VIPs.',
    confirm: [keepalivedRuns, left],
    fix: [
      'Add what the instance lacks: virtual_router_id 51, interface IFACE, and a VIP in virtual_ipaddress. Or remove the instance.',
      'With unicast peers, remove vrrp_strict or strict_mode on both directors.',
    ],
    load: 'restart',
    never: neverLoad,
  },
  'duplicate-vrid': {
    means:
      'keepalived does not accept this, and ends: it binds no VIP and balances no service. If it already runs and loads this file, it ends without removing its VIPs.',
    confirm: [keepalivedRuns, left],
    fix: 'Give one of the two instances another virtual_router_id, the same on both directors. No other cluster in this network may use it.',
    load: 'restart',
    never: neverLoad,
  },
  'vrrp-value': {
    means:
      'keepalived ignores this line, or uses the value that the alarm names: another priority, another time, another script.',
    fix: 'Write a value as the alarm suggests. Or remove the line to use the default.',
  },
  'vrrp-state': {
    means:
      'The instance starts as BACKUP, or with the first of two states. After that, the priority decides.',
    fix: 'Write state MASTER or state BACKUP once, in upper case. With auth_type AH only BACKUP is possible.',
  },
  'given-twice': {
    means:
      'keepalived uses the first of the two lines. A script, weight or interface that somebody added later has no effect.',
    fix: 'Keep the correct line, and remove the other one. It may be in an included file.',
  },
  'auth-pass-cut': {
    means:
      'Only the first 8 characters protect the adverts. The directors understand each other as long as these are the same.',
    fix: 'Write only the first 8 characters, on every director. Nothing changes on the network.',
  },
  'authentication-ignored': {
    means:
      'Adverts contain no password, whatever this block says. Anybody who can send on this network can take the VIPs.',
    confirm: [adverts('With VRRP version 2 it shows authtype none.')],
    fix: [
      'Remove the authentication block on every director. If you need a password, use VRRP version 2 without vrrp_strict, and an auth_pass.',
      bothAtOnce,
    ],
  },
  'hmac-off': {
    means:
      'This director neither signs its adverts nor verifies those of others. A director that signs refuses them, and both become MASTER.',
    confirm: [
      log('It contains: active_key, and: disabling extension.'),
      showVip('Only one director may have the VIP.'),
    ],
    fix: [
      {
        run: 'openssl rand -hex 32',
        text: 'Create a key if you have none. A key has 32 to 64 bytes.',
      },
      'Write the same key line on every director, such as key 1 and the key. Write its id after active_key.',
      bothAtOnce,
    ],
  },
  'hmac-ipv6': {
    means: 'Each director refuses the adverts of the other. Both become MASTER and answer for the same VIPs.',
    confirm: [showVersion, log('It contains: invalid authentication HMAC, or: invalid authentication MAC.')],
    fix: 'Install keepalived 2.4.2 or later on every director: older versions do not understand its signature. Until then, remove auth_hmac from IPv6 instances on every director.',
    load: 'restart',
  },
  'hmac-upgrade': {
    means:
      'The directors understand each other as long as both are older than 2.4.2. During an upgrade of one after the other, both are MASTER.',
    confirm: [showVersion],
    fix: 'Install keepalived 2.4.2 or later on both directors, and restart both within seconds.',
    load: 'nothing',
  },
  'nopreempt-ignored': {
    means: 'A director that comes back takes the VIPs at once, although nopreempt should prevent it.',
    confirm: [log('It contains: nopreempt will not work.')],
    fix: 'Write state BACKUP and a priority below 255 on every director. The priority alone then decides which is MASTER first.',
  },
  'preempt-delay-ignored': {
    means: 'A director that comes back takes the VIPs at once, perhaps before its services are ready.',
    fix: 'Write state BACKUP on every director, and remove nopreempt and vrrp_strict.',
  },
  'advert-interval': {
    means:
      'The director sends adverts at the interval that the alarm names. With VRRP version 2, both directors become MASTER if their intervals differ.',
    confirm: [adverts('It shows the interval of the adverts.')],
    fix: [
      'Write the same advert_int on both directors: whole seconds with VRRP version 2, hundredths of a second with version 3. Less than 1 s needs version 3.',
      bothAtOnce,
    ],
  },
  'version-conflict': {
    means:
      'keepalived chooses the VRRP version. If the other director has another version, both refuse the adverts of the other and become MASTER.',
    confirm: [adverts('It shows the VRRP version of each director.')],
    fix: [
      'Write version once in the instance, the same on both directors. IPv6 needs version 3. Remove native_ipv6 if the addresses are IPv4.',
      bothAtOnce,
    ],
  },
  'strict-conflict': {
    means: 'Strict mode cancels this setting, and the instance behaves differently from its configuration.',
    fix: [
      'Remove vrrp_strict on both directors, unless you need strict RFC 5798. If you need it, remove the setting.',
      bothAtOnce,
    ],
  },
  'priority-missing': {
    means:
      'With priority 255, the director takes the VIPs whenever it starts, even with nopreempt. If something that it tracks fails, its weight does not make the director give up the VIPs.',
    confirm: [adverts('The adverts of this director have prio 255.')],
    fix: 'Write priority 150 into the instance, and a lower priority on the other director.',
  },
  'no-vip': {
    means: 'This instance has no address to take over. Either nobody needs it, or its VIPs are lost.',
    fix: 'Add the VIPs in a virtual_ipaddress block on both directors, or remove the instance.',
  },
  'sync-member-unknown': {
    means:
      'One instance of the group does not move with the others. After a failure, VIPs may be on both directors.',
    fix: 'Write the name of an existing vrrp_instance: upper and lower case matter. Each instance can be in one group, once.',
  },
  'sync-group-empty': {
    means: 'The group does not exist, and each of its instances moves on its own.',
    fix: 'Add at least two instances: group { INSTANCE, each on its own line, and }.',
  },
  'sync-group-single': {
    means: 'The group has no effect. Perhaps somebody has removed or renamed the other instance.',
    fix: 'Add the other instance, or remove the group.',
  },
  'sync-group-mixed': {
    means:
      'An instance with priority 255 never gives up its VIPs, but another one has to: the group cannot move together.',
    fix: 'Give all instances of the group a priority below 255.',
  },
  'vrrp-deprecated': {
    means: 'The keyword still works, or does nothing. A later version of keepalived may not know it.',
    confirm: [showVersion],
    fix: 'Write what the alarm names instead.',
  },
  'ipvlan-without-source': {
    means: 'The instance is in FAULT state from its start, and never takes its VIPs on this director.',
    confirm: [showFault],
    fix: 'Write an address for the interface after the keyword: use_ipvlan 192.0.2.3/24.',
  },
  'vrrp-address': {
    means:
      'Adverts go to other addresses than configured, or come from another one. A director that is not a peer hears no adverts, and becomes MASTER too.',
    confirm: [adverts('It shows source and destination of the adverts.')],
    fix: 'Write one address on each line, in numbers, of the family of the instance. A group needs a multicast address, such as 224.0.0.18 or ff02::12.',
  },
  'vip-refused': {
    means: 'keepalived never binds this VIP. Users cannot reach its services, and a failover does not help.',
    confirm: [showVip('No director has it.')],
    fix: [
      'Write the address in numbers: 192.0.2.10/32 dev IFACE. A label has at most 15 characters, and IPv6 has no brd.',
      'Move an address of the other family to virtual_ipaddress_excluded, or to its own instance.',
    ],
    never: 'Do not bind the VIP by hand: it does not move at the next failover.',
  },
  'vip-option': {
    means: 'keepalived binds the VIP without this word, or with the prefix length that the alarm names.',
    confirm: [showVip('It shows how the VIP is bound.')],
    fix: 'Correct or remove the word: ADDRESS/32 dev IFACE scope global label NAME.',
  },
  'too-many-vips': {
    means:
      'keepalived binds the other VIPs too, but adverts do not contain them. It does not notice if the other director has different ones.',
    fix: 'Move them to virtual_ipaddress_excluded, the same on every director, or to another instance.',
  },
  'vip-twice': {
    means:
      'When one of the two places gives up the address, it is gone for the other one too. Clients lose the VIP although a director is MASTER.',
    confirm: [showVip('It shows whether the VIP is here at all.')],
    fix: 'Remove the VIP from one of the two places, on both directors.',
  },
  'vip-prefix': {
    means:
      'The director may use this VIP as source address for its own connections. Health checks then come from the VIP, may fail or be filtered, and change with each failover.',
    confirm: [showVip('With /128 it is deprecated. Any other prefix makes it a source address.')],
    fix: 'Write the VIP with /128, or add preferred_lft 0.',
  },
  'interface-name': {
    means:
      'No interface can have this name. If the instance itself uses it, keepalived does not run. If it is the name of a VMAC, keepalived uses vrrp. and the virtual_router_id instead.',
    confirm: [{ run: 'ip -br link', text: 'It shows all interfaces.' }],
    fix: 'Write the name of an interface: at most 15 characters, no label such as :1, and not lo.',
    load: 'restart',
    never:
      'Do not reload keepalived with this mistake: an instance without an interface ends it at once, and its VIPs stay bound.',
  },
  'unicast-conflict': {
    means:
      'keepalived sends its adverts by multicast instead of unicast. If the network filters multicast, both directors are MASTER.',
    confirm: [adverts('It shows to which address the adverts go.')],
    fix: 'Name the other director: unicast_peer {, its address on its own line, and }. Or remove the unicast keywords.',
  },
  'unicast-fault': {
    means: 'The instance is in FAULT state from its start, and never takes its VIPs on this director.',
    confirm: [showFault],
    fix: 'Name the other director: unicast_peer {, its address on its own line, and }. Or remove unicast_fault_no_peer.',
  },
  'strict-unicast': {
    means:
      'This works from keepalived 2.2.5 to 2.3.4. After an upgrade to 2.4.0 or later VRRP does not start, and no VIP is bound.',
    confirm: [showVersion],
    fix: 'Remove vrrp_strict on both directors before an upgrade.',
  },
  'script-may-not-run': {
    means:
      'If the script or the process fails, the VIPs may not move. Your distribution may have fixed this bug. Otherwise check_lvs_director finds such a script in the log.',
    confirm: [showVersion],
    fix: 'Move track_script into the vrrp_sync_group, and use a priority below 255. Move track_process into the instances. Or install keepalived 2.2.0 or later.',
  },
  'first-vip-global': {
    means:
      'VRRP expects a link-local address as the first IPv6 VIP. This keepalived works without one, but keepalived -t reports an error.',
    confirm: [showVersion],
    fix: 'Put the same address from fe80::/10 first into virtual_ipaddress on both directors, and reload both within seconds.',
  },
  'unicast-source-missing': {
    means: 'This works as long as the peer expects the first address of the interface.',
    confirm: [{ run: 'ip -br address show IFACE', text: 'Adverts come from the first address.' }],
    fix: 'Add unicast_src_ip with the address of this director to the instance.',
  },
  'vmac-conflict': {
    means:
      'keepalived uses no VMAC, or another setting. The VIPs may be on another interface or MAC address than expected.',
    confirm: [{ run: 'ip -d link show', text: 'It shows which interfaces are macvlan or ipvlan.' }],
    fix: 'Follow the hint. With unicast, add vmac_xmit_base and an interface. Write use_vmac for the instance or for the address, not for both, and give each VMAC a unique name.',
  },
  'route-entry': {
    means: 'keepalived does not add this route or rule on the MASTER, so packets may take another way.',
    confirm: [
      { run: 'ip route show table all', text: 'On the MASTER, the route is missing.' },
      { run: 'ip rule show', text: 'On the MASTER, the rule is missing.' },
    ],
    fix: 'Write it as for ip route or ip rule: 198.51.100.0/24 via 192.0.2.254 dev IFACE.',
  },
  'track-unknown': {
    means: 'If the tracked object fails, the VIPs do not move to the other director.',
    fix: 'Correct the name: upper and lower case matter. Put its block above the instance: vrrp_script, track_file, vrrp_track_process or bfd_instance.',
  },
  'track-option': {
    means: 'keepalived does not track this entry, or tracks it with another weight.',
    fix: 'Write the name, followed by weight and a number from -253 to 253. The interface of the instance is always tracked.',
  },
  'track-weight-ignored': {
    means:
      'A failure does not lower the priority. The VIPs stay where they are, or the instance goes to FAULT state at once. In a sync group, an interface does lower the priority of its own instance, although keepalived logs the opposite.',
    fix: 'Use weight 0 on all directors. To keep the weight, move the tracker to the vrrp_sync_group, and use a priority below 255.',
  },
  'track-name-twice': {
    means: 'keepalived tracks only the first of the two. Nobody notices if the second one fails.',
    confirm: [{ run: 'grep -rn NAME /etc/keepalived', text: 'NAME is the one in the alarm. It shows both.' }],
    fix: 'Give each a unique name, and add both names to the track blocks.',
  },
  'script-unused': {
    means: 'The script never runs, so nobody notices the failures that it should find.',
    confirm: [log('After a start it contains a message that the script is not used.')],
    fix: 'Add it to a track_script block of the instance or the sync group, or remove it.',
  },
  'route-default': {
    means: 'The route or rule works. keepalived only does not notice when the interface of the route fails.',
    fix: 'Write dev and the interface into the route, or a preference into the rule.',
  },
  'script-refused': {
    means: 'The script never runs: it tracks nothing, and nobody gets its messages.',
    fix: 'Put the full path of the program and its arguments into one pair of double quotes: script "/usr/local/sbin/check-lvs arg".',
  },
  'script-arguments': {
    means:
      'A vrrp_script or misc_path runs without its arguments, and may test nothing. A notify or quorum script does not run at all.',
    confirm: [log('For a notify script, it may contain a message about an unknown user.')],
    fix: 'Put the program and its arguments into one pair of double quotes: misc_path "/usr/local/sbin/check-web 192.0.2.21 80".',
  },
  'sync-daemon-instance': {
    means: 'No sync daemon runs. A failover breaks all open connections.',
    confirm: [
      { run: 'ipvsadm -L --daemon', text: 'It shows no daemon.' },
      log('It names the instance that does not exist.'),
    ],
    fix: 'Write the name of an existing vrrp_instance: lvs_sync_daemon IFACE INSTANCE id 1. Upper and lower case matter.',
  },
})
