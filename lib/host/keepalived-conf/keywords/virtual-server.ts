/**
 * The keyword tables of virtual_server and real_server. `exitsWithout` and `ignoredWithout` say what keepalived does if the
 * value is missing. A name such as `'retry'` is the field that stores the value. keyword.ts explains the other columns.
 */

import {
  type BlockDraft,
  exitsWithout,
  ignoredWithout,
  type Keywords,
  type RootKeywords,
  type Value,
} from '../keyword.ts'
import { block } from '../reader.ts'
import { noteFirst } from '../report.ts'
import type { Statement } from '../tree.ts'
import { anySwitch, flag, onOff, shortName, single, text, whole } from '../value.ts'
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
  CheckerProcessDraft,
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
  report('second-ssl', words[0].mark, text, 'Remove one of the two', noteFirst(first))
}

function openSsl(world: CheckerProcessDraft, statement: Statement): BlockDraft {
  reportSecond(world, statement)
  return { owner: 'SSL', taken: new Map(), report: world.report }
}

const tlsFile = ignoredWithout<BlockDraft>({ take: reportSecond }, { repeated: 'all' })

const tls: Keywords<BlockDraft> = {
  password: tlsFile,
  ca: tlsFile,
  certificate: tlsFile,
  key: tlsFile,
}

const script = exitsWithout(notify('unreadable-script'), { script: true, repeated: 'first' })

const takeNotifyDown: Value<RealServerDraft>['take'] = (draft, ...rest) => {
  const { length } = draft.scripts
  const result = script.value.take(draft, ...rest)
  if (draft.scripts.length > length) draft.notifiesDown = true
  return result
}

/** Settings that real servers inherit from their virtual server, and checkers from their real server. */
const common: Keywords<TimingDraft> = {
  retry: exitsWithout(whole(1, unsignedMax, 'retry'), { strict: true }),
  ...intervals,
  connect_timeout: connectTimeout,
  smtp_alert: anySwitch,
  virtualhost: ignoredWithout(text('virtualHost')),
  snmp_name: ignoredWithout(single(text()), { since: '2.2.3' }),
}

const realServer: Keywords<RealServerDraft> = {
  ...common,
  weight: exitsWithout(weight(0)),
  lvs_method: exitsWithout(forwarding),
  uthreshold: exitsWithout(whole(0, unsignedMax, 'upper')),
  lthreshold: exitsWithout(whole(0, unsignedMax, 'lower')),
  inhibit_on_failure: { value: onOff('inhibit') },
  notify_up: script,
  notify_down: { ...script, value: { ...script.value, take: takeNotifyDown } },
  alpha: { value: onOff('alpha') },
  ...checkerKeywords,
}

/** Keywords of a virtual_server: init_check_keywords() of keepalived's check_parser.c. */
const virtualServer: Keywords<VirtualServerDraft> = {
  ...common,
  ip_family: exitsWithout(family),
  inhibit_on_failure: { value: flag('inhibit') },
  lb_algo: exitsWithout(scheduler),
  lvs_sched: exitsWithout(scheduler, { as: 'lb_algo' }),
  hashed: { value: hashFlag(undefined) },
  ops: { value: flag('onePacket') },
  'flag-1': { value: flag(draft => draft.flags.add(1)) },
  'flag-2': { value: flag(draft => draft.flags.add(2)) },
  'flag-3': { value: flag(draft => draft.flags.add(3)) },
  'sh-port': { value: hashFlag('sh', 2) },
  'sh-fallback': { value: hashFlag('sh', 1) },
  'mh-port': { since: '2.0.20', value: hashFlag('mh', 2) },
  'mh-fallback': { since: '2.0.20', value: hashFlag('mh', 1) },
  lb_kind: exitsWithout(forwarding),
  lvs_method: exitsWithout(forwarding, { as: 'lb_kind' }),
  persistence_engine: exitsWithout(shortName('engine')),
  persistence_timeout: { value: persistence, strict: true, zeroIsUsual: true },
  persistence_granularity: exitsWithout(granularity),
  protocol: exitsWithout(protocol),
  ha_suspend: { value: flag('haSuspend') },
  alpha: { value: flag('alpha') },
  omega: { value: flag() },
  quorum_up: script,
  quorum_down: script,
  quorum: exitsWithout(whole(1, unsignedMax, 'quorum'), { instead: 1 }),
  hysteresis: exitsWithout(whole(0, unsignedMax, 'hysteresis')),
  weight: exitsWithout(weight(1)),
  sorry_server: exitsWithout(sorryServer),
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
export const virtualServerKeywords: RootKeywords<CheckerProcessDraft> = {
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
