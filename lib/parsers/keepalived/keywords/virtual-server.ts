import type { BlockDraft, Keywords, RootKeywords, Value } from '../keyword.ts'
import { block } from '../reader.ts'
import type { Statement } from '../tree.ts'
import { flag, onOff, shortName, single, text, whole } from '../value.ts'
import { unsignedMax } from '../values/numbers.ts'
import { notify } from '../values/scripts.ts'
import {
  forwarding,
  granularity,
  hashFlag,
  persistence,
  protocol,
  scheduler,
  weight,
} from '../virtual-server/balance.ts'
import type {
  CheckerWorld,
  RealServerDraft,
  TimingDraft,
  VirtualServerDraft,
} from '../virtual-server/draft.ts'
import { closeVirtualServer, family } from '../virtual-server/family.ts'
import { groupEntries } from '../virtual-server/group.ts'
import { openVirtualServer, refuseVirtualServer } from '../virtual-server/header.ts'
import { closeRealServer, openRealServer, refuseRealServer } from '../virtual-server/real-server.ts'
import { sorryInhibit, sorryMethod, sorryServer } from '../virtual-server/sorry.ts'
import { checkerKeywords, connectTimeout, intervals } from './checkers.ts'

/**
 * Reports a repeated SSL block, or a repeated line in it. keepalived logs that it uses the last one: check_parser.c.
 */
function reportSecond({ taken, report }: BlockDraft, { keyword, words }: Statement): void {
  const first = taken.get(keyword)?.words[0].mark
  if (first === undefined) return
  const text = `${keyword} is set twice: keepalived uses the second one (SSL)`
  report('second-ssl', words[0].mark, text, 'Remove one of the two', { mark: first, text: 'the first one' })
}

function openSsl(world: CheckerWorld, statement: Statement): BlockDraft {
  reportSecond(world, statement)
  return { owner: 'SSL', taken: new Map(), report: world.report }
}

const tlsFile: Value<BlockDraft> = { expected: 'a word', take: reportSecond }

const tls: Keywords<BlockDraft> = {
  password: { missing: 'ignored', repeated: 'all', value: tlsFile },
  ca: { missing: 'ignored', repeated: 'all', value: tlsFile },
  certificate: { missing: 'ignored', repeated: 'all', value: tlsFile },
  key: { missing: 'ignored', repeated: 'all', value: tlsFile },
}

const script = {
  missing: 'exits',
  script: true,
  repeated: 'first',
  value: notify('unreadable-script'),
} as const

const takeNotifyDown: Value<RealServerDraft>['take'] = (draft, ...rest) => {
  const { length } = draft.scripts
  const result = script.value.take(draft, ...rest)
  if (draft.scripts.length > length) draft.notifiesDown = true
  return result
}

/** Settings that real servers inherit from their virtual server, and checkers from their real server. */
const common: Keywords<TimingDraft> = {
  retry: { missing: 'exits', value: whole(1, unsignedMax, 'retry'), strict: true },
  ...intervals,
  connect_timeout: connectTimeout,
  smtp_alert: { value: onOff() },
  virtualhost: { missing: 'ignored', value: text('virtualHost') },
  snmp_name: { since: '2.2.3', missing: 'ignored', value: single(text()) },
}

const realServer: Keywords<RealServerDraft> = {
  ...common,
  weight: { missing: 'exits', value: weight(0) },
  lvs_method: { missing: 'exits', value: forwarding },
  uthreshold: { missing: 'exits', value: whole(0, unsignedMax, 'upper') },
  lthreshold: { missing: 'exits', value: whole(0, unsignedMax, 'lower') },
  inhibit_on_failure: { value: onOff('inhibit') },
  notify_up: script,
  notify_down: { ...script, value: { ...script.value, take: takeNotifyDown } },
  alpha: { value: onOff('alpha') },
  ...checkerKeywords,
}

/** init_check_keywords() of keepalived's check_parser.c. */
const virtualServer: Keywords<VirtualServerDraft> = {
  ...common,
  ip_family: { missing: 'exits', value: family },
  inhibit_on_failure: { value: flag('inhibit') },
  lb_algo: { missing: 'exits', value: scheduler },
  lvs_sched: { missing: 'exits', as: 'lb_algo', value: scheduler },
  hashed: { value: hashFlag(undefined) },
  ops: { value: flag('onePacket') },
  'flag-1': { value: flag(draft => draft.flags.add(1)) },
  'flag-2': { value: flag(draft => draft.flags.add(2)) },
  'flag-3': { value: flag(draft => draft.flags.add(3)) },
  'sh-port': { value: hashFlag('sh', 2) },
  'sh-fallback': { value: hashFlag('sh', 1) },
  'mh-port': { since: '2.0.20', value: hashFlag('mh', 2) },
  'mh-fallback': { since: '2.0.20', value: hashFlag('mh', 1) },
  lb_kind: { missing: 'exits', value: forwarding },
  lvs_method: { missing: 'exits', as: 'lb_kind', value: forwarding },
  persistence_engine: { missing: 'exits', value: shortName('engine') },
  persistence_timeout: { value: persistence, strict: true, zeroIsUsual: true },
  persistence_granularity: { missing: 'exits', value: granularity },
  protocol: { missing: 'exits', value: protocol },
  ha_suspend: { value: flag('haSuspend') },
  alpha: { value: flag('alpha') },
  omega: { value: flag() },
  quorum_up: script,
  quorum_down: script,
  quorum: { missing: 'exits', value: whole(1, unsignedMax, 'quorum'), instead: 1 },
  hysteresis: { missing: 'exits', value: whole(0, unsignedMax, 'hysteresis') },
  weight: { missing: 'exits', value: weight(1) },
  sorry_server: { missing: 'exits', value: sorryServer },
  sorry_server_inhibit: { value: sorryInhibit },
  sorry_server_lvs_method: { value: sorryMethod },
  real_server: {
    missing: 'exits',
    refuse: refuseRealServer,
    ...block(realServer, openRealServer, closeRealServer),
  },
}

const processes = ['checker'] as const

/**
 * Keywords that only the checker process reads. If the value after `virtual_server group` or `virtual_server
 * fwmark` is missing, keepalived crashes (SIGSEGV), even with -t.
 */
export const virtualServerKeywords: RootKeywords<CheckerWorld> = {
  SSL: { processes, ...block(tls, openSsl) },
  virtual_server_group: {
    processes,
    shape: 'values',
    named: true,
    missing: 'exits',
    value: groupEntries,
  },
  virtual_server: {
    processes,
    missing: 'exits',
    refuse: refuseVirtualServer,
    ...block(virtualServer, openVirtualServer, closeVirtualServer),
  },
}
