import { signedMax, unsignedMax } from '../values/numbers.ts'

/** What must follow a word of a route or rule. */
export type Operand =
  | { readonly kind: 'nothing' }
  /** Any word: names of tables and interfaces depend on the host. */
  | { readonly kind: 'word' }
  | { readonly kind: 'number'; readonly max: number; readonly lock?: boolean }
  | { readonly kind: 'address' | 'network' }
  | { readonly kind: 'one'; readonly of: readonly string[] }

const nothing: Operand = { kind: 'nothing' }
const word: Operand = { kind: 'word' }
const number: Operand = { kind: 'number', max: unsignedMax }
const lockable: Operand = { ...number, lock: true }
const network: Operand = { kind: 'network' }

/** The words of virtual_routes and static_routes, from keepalived's vrrp_iproute.c. */
export const routeWords: Readonly<Record<string, Operand>> = {
  inet: nothing,
  inet6: nothing,
  src: { kind: 'address' },
  via: { kind: 'address' },
  gw: { kind: 'address' },
  from: network,
  to: network,
  tos: word,
  dsfield: word,
  table: word,
  protocol: word,
  scope: word,
  metric: number,
  priority: number,
  preference: number,
  dev: word,
  oif: word,
  onlink: nothing,
  expires: number,
  mtu: lockable,
  hoplimit: { kind: 'number', max: 255 },
  advmss: lockable,
  rtt: word,
  rttvar: word,
  reordering: lockable,
  window: number,
  cwnd: lockable,
  ssthresh: lockable,
  realms: word,
  rto_min: word,
  initcwnd: number,
  initrwnd: number,
  features: { kind: 'one', of: ['ecn'] },
  quickack: { kind: 'number', max: 1 },
  congctl: word,
  pref: word,
  'ttl-propagate': { kind: 'one', of: ['enabled', 'disabled'] },
  fastopen_no_cookie: { kind: 'number', max: 1 },
  add: nothing,
  prepend: nothing,
  append: nothing,
  no_track: nothing,
  track_group: word,
  vrf: word,
}

export const routeTypes = [
  'unicast',
  'local',
  'broadcast',
  'anycast',
  'multicast',
  'blackhole',
  'unreachable',
  'prohibit',
  'throw',
  'nat',
  'xresolve',
]

/** The words of virtual_rules and static_rules, from keepalived's vrrp_iprule.c. */
export const ruleWords: Readonly<Record<string, Operand>> = {
  inet: nothing,
  inet6: nothing,
  from: network,
  to: network,
  table: word,
  lookup: word,
  not: nothing,
  preference: word,
  order: word,
  priority: word,
  tos: word,
  dsfield: word,
  fwmark: word,
  realms: word,
  suppress_prefixlength: { kind: 'number', max: signedMax },
  sup_pl: { kind: 'number', max: signedMax },
  suppress_ifgroup: word,
  sup_group: word,
  dev: word,
  iif: word,
  oif: word,
  'tunnel-id': word,
  uidrange: word,
  l3mdev: nothing,
  protocol: { kind: 'number', max: 255 },
  ipproto: word,
  sport: word,
  dport: word,
  no_track: nothing,
  track_group: word,
  type: nothing,
  goto: number,
  nop: nothing,
  blackhole: nothing,
  unreachable: nothing,
  prohibit: nothing,
}
