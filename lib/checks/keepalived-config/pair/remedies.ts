import type { Remedies, Remedy, Step } from '../../../core/remedy.ts'
import { grantAccess } from '../../remedy-steps.ts'
import { addresses, adverts, checkJob, log, showAccess, showVip, table } from '../file/remedies/steps.ts'
import type { differenceRules, peerRules } from './rules.ts'

const bothMaster = 'Both become MASTER and answer for the same VIPs.'
const onlyOne = showVip('Run it on both directors: only one of them may have the VIP.')
const neverCopy =
  'Do not copy the whole file: priority, state, router_id and unicast addresses must stay different.'
const neverRemove =
  'Do not remove the VIP by hand while the files still differ: keepalived adds it again, and clients lose their connections twice.'

/** How to fix one difference: look at both files, change one, compare again, load it. */
function align(means: string, confirm: readonly Step[], fix: string, never?: string): Remedy {
  return {
    means,
    confirm: [
      {
        run: 'check_keepalived_config -v --peer FILE',
        text: 'It shows the lines of both directors. FILE is a fresh copy of keepalived.conf of the other director.',
      },
      ...confirm,
    ],
    fix: [
      { text: fix },
      { run: 'check_keepalived_config --peer FILE', text: 'The difference must be gone.' },
      {
        run: 'systemctl reload keepalived',
        text: 'Reload the director that you have changed. If you have changed both, reload the BACKUP first.',
      },
    ],
    never,
  }
}

export const pairRemedies: Remedies<typeof peerRules & typeof differenceRules> = {
  'peer-unreadable': {
    means: 'The check cannot compare the two directors. You would notice a difference at the next failover.',
    confirm: [showAccess('the file of --peer')],
    fix: [checkJob, grantAccess],
  },
  'peer-same': {
    means: 'The check compares the file with itself, and never finds a difference.',
    confirm: [
      {
        run: 'ls -li FILE /etc/keepalived/keepalived.conf',
        text: 'FILE is the file of --peer. The first number is the same if both are one file.',
      },
    ],
    fix: [
      {
        text: 'Use a copy of the file of the other director. If both directors share one file with @ lines, use --config-id and --peer-id.',
      },
    ],
  },
  'pair-instance': align(
    'Only one director has the VIPs of this instance. If it fails, nobody takes them over.',
    [],
    'Add the instance to the other file, with the same virtual_router_id, authentication, advert_int and VIPs, but a lower priority.',
    neverCopy,
  ),
  'pair-vrid': align(
    `The directors do not recognise each other in this instance. ${bothMaster} In a sync group, the other instances may hide this until a failover.`,
    [onlyOne, adverts('Both directors send adverts, each with its own vrid.')],
    'Use the virtual_router_id of the director that should be MASTER, and change only the other director. No other cluster in this network may use it.',
    neverRemove,
  ),
  'pair-vips': align(
    'The BACKUP refuses the adverts, or does not take over the VIP at a failover. Both may become MASTER.',
    [log('It contains: not present in MASTER advert, or: invalid ip number count.'), onlyOne],
    'Put the VIP into the same list on both directors, virtual_ipaddress or virtual_ipaddress_excluded. Or remove it from both.',
    neverRemove,
  ),
  'pair-vip-prefix': align(
    'The VIP works on both directors. But after a failover the director has another route, and may reach a network through another interface or source address.',
    [showVip('It shows the prefix length.')],
    'Write the same prefix length on both directors: usually /32 or /128.',
  ),
  'pair-authentication': align(
    `Each director refuses the adverts of the other. ${bothMaster}`,
    [log('It contains: invalid passwd, or the auth that it received and the one it expected.'), onlyOne],
    'Copy the whole authentication block from the director that should be MASTER to the other one. Only the first 8 characters of auth_pass matter.',
    neverRemove,
  ),
  'pair-hmac': align(
    'At least one director refuses the adverts of the other. Both can be MASTER at the same time, and answer for the same VIPs.',
    [
      log(
        'It contains: missing authentication trailer, invalid authentication HMAC, or unknown authentication key. A director without auth_hmac writes: vrrp packet too long.',
      ),
      onlyOne,
    ],
    'To start with auth_hmac, write the same keys and mode receive-only on both directors, then permissive on both, then enforce. To change a key, add it to both directors, then change active_key, and then remove the old one.',
    neverRemove,
  ),
  'pair-hmac-later': align(
    'The cluster works now. But both directors become MASTER as soon as one signs with this key, or as soon as a clock is corrected by more than time_window.',
    [],
    'Use the same keys and the same anti_replay on both directors.',
  ),
  'pair-advert-interval': align(
    `VRRP version 2 refuses adverts with another interval. ${bothMaster}`,
    [log('It contains: advertisement interval mismatch.'), onlyOne],
    'Write the same advert_int on both directors.',
    neverRemove,
  ),
  'pair-advert-interval-v3': align(
    'The cluster works. But how fast the BACKUP notices a failure depends on which director is MASTER.',
    [adverts('It shows the interval of the MASTER.')],
    'Write the same advert_int on both directors.',
  ),
  'pair-version': align(
    `Each director refuses the adverts of the other. ${bothMaster}`,
    [
      log('It contains: wrong version, or: invalid version.'),
      adverts('It shows the version of each director.'),
    ],
    'Write the same version in the instance, or the same vrrp_version in global_defs, on both directors. IPv6 needs version 3.',
    neverRemove,
  ),
  'pair-unicast': align(
    `Adverts of one director do not reach the other, or the other refuses them. ${bothMaster}`,
    [onlyOne, adverts('It shows source and destination of the adverts of each director.')],
    'Either remove unicast_peer on both directors, and use the same multicast group. Or give each director the address of the other in unicast_peer, and its own in unicast_src_ip.',
    neverRemove,
  ),
  'pair-priority': align(
    'The cluster works, and many tools write such files. But two standbys with the same priority take over at the same moment. Both are MASTER until the one with the lower address gives up.',
    [],
    'Give the director that should be MASTER a higher priority, such as 150, and the other one 100.',
  ),
  'pair-master': align(
    'When a director starts, it takes the VIPs at once, and gives them up when it hears the other one. Meanwhile clients lose connections.',
    [log('After a start, it shows MASTER and soon BACKUP.')],
    'Write state BACKUP on the director with the lower priority, or on both: the priority decides.',
  ),
  'pair-sync-group': align(
    'Addresses that belong together may be on different directors after a failover, such as the VIP of clients and the gateway of real servers.',
    [
      {
        run: 'grep -n -A8 vrrp_sync_group /etc/keepalived/keepalived.conf',
        text: 'Run it on both directors.',
      },
    ],
    'Use the same vrrp_sync_group blocks in both files. With NAT, put the instances of the VIPs and of the gateway into one group.',
    neverCopy,
  ),
  'pair-weight': align(
    'A weight only changes the priority. The BACKUP takes over if its own priority is then higher, and never with nopreempt. Otherwise the VIPs stay with the dead service. That does no harm if the script itself stops keepalived.',
    [
      {
        run: 'grep -n -E "priority|weight|nopreempt" /etc/keepalived/keepalived.conf',
        text: 'Run it on both directors. The weight must be larger than the difference of the priorities.',
      },
    ],
    'Use a larger weight on both directors. With nopreempt, use weight 0: a failure then puts the instance into FAULT state. If the weight is only a preference, use --preference NAME.',
  ),
  'pair-failover': align(
    'The two files fit together, but a failover would go wrong. The check has played each single failure with the rules of keepalived.',
    [
      {
        run: 'lvs-checks what-if --files-only FILE1 FILE2',
        text: 'It shows each failure with its result and the reason. With more directors, name all their files.',
      },
    ],
    'Give the members of a sync group the same order of priorities. With preempt_delay, track the service with weight 0.',
  ),
  'pair-host-name': align(
    'A mail or trap does not show which director sent it. VRRP itself does not use this name.',
    [],
    'Write the name of its host as router_id on each director.',
  ),
  'pair-virtual-server': align(
    'After a failover the service does not exist: the director answers for its address, but refuses the connections.',
    [table('Run it on both directors: only one has the virtual server.')],
    'Add the virtual server and all its real servers to both files, or remove it from both.',
    neverCopy,
  ),
  'pair-real-server': align(
    'The real server gets connections from one director only. After a failover, more or fewer servers share the load.',
    [table('Run it on both directors: only one has the real server.')],
    'Add the real server to both files. To remove a real server, remove it from both: stop its service first, and remove its VIP last.',
  ),
  'pair-forwarding': align(
    'A real server is prepared for one forwarding method. Behind the other director, its answers do not reach the clients.',
    [table('Run it on both directors. Route means DR, Masq means NAT, Tunnel means TUN.')],
    'On both directors, write the method for which the real server is prepared: lb_kind in the virtual server, or lvs_method in the real server.',
  ),
  'pair-setting': align(
    'After a failover the service behaves differently: other real servers get the load, clients do or do not stay with theirs, or the sorry server comes at another time.',
    [table('Run it on both directors, and compare scheduler, persistence and weights.')],
    'Find out which setting is correct, and write it on both directors.',
  ),
  'pair-sync-daemon': align(
    'The directors do not exchange their connections. A failover breaks the open ones, and persistent clients get another real server.',
    [
      {
        run: 'ipvsadm -L --daemon',
        text: 'Run it on both directors: one has a master daemon, the other a backup daemon, both with the same syncid.',
      },
      addresses('It shows which interface connects the directors.'),
    ],
    'Write lvs_sync_daemon IFACE INSTANCE id 1 into global_defs on both directors: the same id, and the interface of each host.',
  ),
}
