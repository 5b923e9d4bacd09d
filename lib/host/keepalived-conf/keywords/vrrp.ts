/**
 * The keyword tables of the VRRP process. `exitsWithout` and `ignoredWithout` say what keepalived does if the value is missing.
 * A name such as `'priority'` is the field that stores the value. `{}` is a keyword whose value no check needs.
 * `strict`: keepalived refuses `100x` instead of reading 100. `instead` replaces an invalid number. keyword.ts has the others.
 */

import {
  exitsWithout,
  ignoredWithout,
  type Keyword,
  type Keywords,
  type RootKeywords,
  valueList,
} from '../keyword.ts'
import { block } from '../reader.ts'
import { anySwitch, flag, garpInterfaces, oneOf, onOff, seconds, single, text, whole } from '../value.ts'
import { signedMax, unsignedMax } from '../values/numbers.ts'
import { notify } from '../values/scripts.ts'
import { excludedAddresses, virtualAddresses } from '../vrrp/address-line.ts'
import type { GroupDraft, HmacDraft, InstanceDraft, VrrpProcessDraft } from '../vrrp/draft.ts'
import { members, openGroup } from '../vrrp/group.ts'
import { hmacKey, hmacMode, openHmac } from '../vrrp/hmac.ts'
import {
  authPass,
  closeInstance,
  device,
  expiredTimer,
  nativeIpv6,
  openInstance,
  state,
  storeForStrictMode,
  syncDaemon,
  version,
} from '../vrrp/instance.ts'
import { refuseSecondGroup, refuseUnnamed } from '../vrrp/refuse.ts'
import { routes, rules } from '../vrrp/route.ts'
import {
  closeGarpGroup,
  closeTrackGroup,
  type GarpDraft,
  garpInterface,
  garpInterfaceList,
  interfaceDelays,
  linkbeatInterfaces,
  openGarpGroup,
  openTrackGroup,
  staticAddresses,
  trackMembers,
} from '../vrrp/static.ts'
import { tracks } from '../vrrp/track.ts'
import {
  closeScript,
  closeWatched,
  openTracked,
  scriptTime,
  scriptWeight,
  type TrackedDraft,
  takeQuorum,
  takeQuorumMax,
  trackedScript,
  trackedUser,
  trackedWeight,
} from '../vrrp/tracked.ts'
import { impliesUnicast, multicastGroup, peers, source } from '../vrrp/unicast.ts'
import { ipvlan, vmac, vrf } from '../vrrp/vmac.ts'

const script = exitsWithout(notify('script-refused'), { script: true, repeated: 'first' })
const garpRepeat = exitsWithout(whole(0, unsignedMax), { zeroIsOne: true })

/** Keywords of both vrrp_instance and vrrp_sync_group. */
const common: Keywords<InstanceDraft | GroupDraft> = {
  track_interface: valueList(tracks('interface')),
  track_script: valueList(tracks('script')),
  track_file: valueList(tracks('file')),
  track_process: valueList(tracks('process')),
  track_bfd: valueList(tracks('bfd')),
  notify_backup: script,
  notify_master: script,
  notify_fault: script,
  notify_stop: script,
  notify: script,
  smtp_alert: anySwitch,
  notify_priority_changes: anySwitch,
}

/** Keywords of a vrrp_instance: init_vrrp_keywords() of keepalived's vrrp_parser.c. */
const instance: Keywords<InstanceDraft> = {
  ...common,
  use_vmac: { value: vmac },
  use_vmac_addr: { since: '2.2.0', value: flag('vmacForAll') },
  vmac_xmit_base: { value: flag('transmitBase') },
  use_ipvlan: { repeated: 'first', value: ipvlan },
  unicast_peer: valueList(impliesUnicast(peers)),
  unicast_fault_no_peer: { since: '2.2.5', value: impliesUnicast(flag('faultWithoutPeers')) },
  check_unicast_src: { since: '2.1.0', value: impliesUnicast(flag()) },
  old_unicast_checksum: { value: impliesUnicast(oneOf(['never'])) },
  native_ipv6: { value: nativeIpv6 },
  state: exitsWithout(state),
  interface: exitsWithout(device),
  vrf: exitsWithout(vrf, { since: '2.2.5' }),
  dont_track_primary: {},
  mcast_src_ip: exitsWithout(source),
  unicast_src_ip: exitsWithout(impliesUnicast(source)),
  mcast_dst_ip: exitsWithout(multicastGroup, { since: '2.2.5' }),
  track_src_ip: {},
  virtual_router_id: exitsWithout(whole(1, 255, 'routerId'), { strict: true }),
  unicast_ttl: exitsWithout(whole(0, 255, 'unicastTtl'), { since: '2.1.0', strict: true }),
  version: exitsWithout(version),
  priority: exitsWithout(whole(1, 255, 'priority'), { strict: true, instead: 100 }),
  advert_int: exitsWithout(seconds(0.01, 255, 'advertInterval')),
  virtual_ipaddress: valueList(virtualAddresses),
  virtual_ipaddress_excluded: valueList(excludedAddresses),
  no_virtual_ipaddress: { since: '2.2.8', value: flag('withoutVips') },
  promote_secondaries: { value: flag('promoteSecondaries') },
  linkbeat_use_polling: {
    deprecated: 'Use a linkbeat_interfaces block outside of all blocks',
    value: flag(),
  },
  v3_checksum_as_v2: { since: '2.2.8', value: onOff() },
  virtual_routes: valueList(routes),
  virtual_rules: valueList(rules),
  accept: { value: flag('accept') },
  no_accept: { value: flag('accept', false) },
  skip_check_adv_addr: anySwitch,
  strict_mode: { value: onOff('strict') },
  preempt: { value: flag('nopreempt', false) },
  nopreempt: { value: flag('nopreempt') },
  preempt_delay: exitsWithout(seconds(0, 1000, 'preemptDelay'), { instead: 0 }),
  debug: exitsWithout(whole(0, 4)),
  notify_deleted: { since: '2.1.0', repeated: 'first', value: notify('script-refused') },
  notify_master_rx_lower_pri: script,
  lvs_sync_daemon_interface: exitsWithout(syncDaemon, { deprecated: 'Write lvs_sync_daemon in global_defs' }),
  garp_master_delay: exitsWithout(whole(0, 4294)),
  garp_master_refresh: exitsWithout(whole(0, unsignedMax)),
  garp_master_repeat: garpRepeat,
  garp_master_refresh_repeat: garpRepeat,
  garp_lower_prio_delay: exitsWithout(whole(0, 4294, storeForStrictMode)),
  garp_lower_prio_repeat: exitsWithout(whole(0, signedMax, storeForStrictMode)),
  down_timer_adverts: exitsWithout(whole(1, 100, storeForStrictMode), { since: '2.2.3' }),
  timer_expired_backup: { since: '2.2.8', value: expiredTimer, strict: true },
  thread_timer_expired: {
    since: '2.3.2',
    deprecated: 'Write timer_expired_backup',
    value: expiredTimer,
    strict: true,
  },
  garp_extra_if: { since: '2.2.3', value: garpInterfaces(0) },
  vmac_garp_intvl: { since: '2.2.0', deprecated: 'Write garp_extra_if', value: garpInterfaces(0) },
  lower_prio_no_advert: { value: onOff(storeForStrictMode) },
  higher_prio_send_advert: { value: onOff(storeForStrictMode) },
  owner_ignore_adverts: { since: '2.3.3', value: onOff('ignoresAdverts') },
  kernel_rx_buf_size: ignoredWithout(single(whole(0, unsignedMax)), { strict: true }),
  auth_hmac: {
    since: '2.4.0',
    ...block<InstanceDraft, HmacDraft>(
      {
        key: { repeated: 'all', value: hmacKey },
        active_key: exitsWithout(whole(1, 255, 'activeKey'), { strict: true }),
        anti_replay: exitsWithout(oneOf(['time', 'monotonic'], 'antiReplay')),
        time_window: exitsWithout(whole(1, 300), { strict: true }),
        mode: exitsWithout(hmacMode),
      },
      openHmac,
    ),
  },
  authentication: block<InstanceDraft, InstanceDraft>(
    {
      auth_type: exitsWithout(oneOf(['PASS', 'AH'], 'authType')),
      auth_pass: exitsWithout(authPass),
    },
    draft => draft,
  ),
}

const syncGroup: Keywords<GroupDraft> = {
  ...common,
  notify_priority_changes: { since: '2.2.0', value: onOff() },
  group: { shape: 'values', refuse: refuseSecondGroup, value: members },
  global_tracking: {
    deprecated: 'Put track_interface, track_script and track_file into the group',
    value: flag('weighted'),
  },
  sync_group_tracking_weight: { value: flag('weighted') },
}

const trackScript: Keywords<TrackedDraft> = {
  script: { value: trackedScript },
  interval: exitsWithout(scriptTime('interval'), { zeroIsOne: true }),
  timeout: exitsWithout(scriptTime(), { zeroIsOne: true }),
  weight: exitsWithout(scriptWeight),
  rise: exitsWithout(whole(1, signedMax), { instead: 1 }),
  fall: exitsWithout(whole(1, signedMax, 'fall'), { instead: 1 }),
  user: exitsWithout(trackedUser),
  init_fail: {},
}

const delay = exitsWithout(seconds(0.000001, 3600))

const trackProcess: Keywords<TrackedDraft> = {
  process: exitsWithout(text('subject'), { repeated: 'first' }),
  param_match: { value: oneOf(['initial', 'partial']) },
  weight: ignoredWithout(trackedWeight, { repeated: 'first', instead: 0 }),
  quorum: exitsWithout(whole(1, 65_535, takeQuorum)),
  quorum_max: exitsWithout(whole(0, 65_535, takeQuorumMax)),
  delay,
  terminate_delay: delay,
  fork_delay: delay,
  full_command: {},
}

const garpInterval: Keyword<GarpDraft> = exitsWithout(seconds(0, 2147.483647, 'interval'))

const garpGroup: Keywords<GarpDraft> = {
  garp_interval: garpInterval,
  gna_interval: garpInterval,
  interface: exitsWithout(garpInterface),
  interfaces: valueList(garpInterfaceList),
}

const processes = ['vrrp'] as const

/** Keywords that only the VRRP process reads. garp_group needs no name, and keepalived ignores one. */
export const vrrpKeywords: RootKeywords<VrrpProcessDraft> = {
  track_group: {
    processes,
    refuse: refuseUnnamed,
    ...block(
      { group: { shape: 'values', refuse: refuseSecondGroup, value: trackMembers } },
      openTrackGroup,
      closeTrackGroup,
    ),
  },
  static_ipaddress: { processes, shape: 'values', value: staticAddresses },
  static_routes: { processes, shape: 'values', value: routes },
  static_rules: { processes, shape: 'values', value: rules },
  vrrp_sync_group: { processes, refuse: refuseUnnamed, ...block(syncGroup, openGroup) },
  garp_group: { processes, ...block(garpGroup, openGarpGroup, closeGarpGroup) },
  linkbeat_interfaces: { processes, shape: 'values', value: linkbeatInterfaces },
  vrrp_instance: { processes, refuse: refuseUnnamed, ...block(instance, openInstance, closeInstance) },
  vrrp_script: { processes, missing: 'exits', ...block(trackScript, openTracked(0), closeScript) },
  vrrp_track_process: {
    processes,
    missing: 'exits',
    ...block(trackProcess, openTracked(0), closeWatched('process')),
  },
  interface_up_down_delays: { since: '2.2.3', processes, shape: 'values', value: interfaceDelays },
}
