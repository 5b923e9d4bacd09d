/** Declares each file that a check saves for later runs. The names are released, so they never change. */

/**
 * A Shape describes JSON without zod, which agents and quick starts must not load. An array with one shape is a list, and a longer
 * one is a tuple. A key that ends with `?` is optional. An `amount` is a number that is not negative.
 */
export type Shape =
  | 'string'
  | 'number'
  | 'amount'
  | RegExp
  | readonly Shape[]
  | { readonly [key: string]: Shape }

/** One kind of file in the state directory: its name, its schema, its readers and its lifetime. */
export interface StateFileDeclaration<Schema = 'text' | 'wire' | Shape> {
  /** The file name. The caller's key replaces `*`, and tells clusters, hosts or network namespaces apart. */
  readonly name: string
  /** The format of the content. `text` is not JSON. For `wire`, the caller passes a parser. */
  readonly schema: Schema
  /** The number in the key `format` of its JSON. The default is 1, which needs no such key. */
  readonly format?: 2
  /**
   * `owner`: each user has a private file. `monitoring`: root and the monitoring system continue each other's file.
   * `not root`: the monitoring system loads the file of root, but no other user loads that of the monitoring system.
   */
  readonly readers: 'owner' | 'monitoring' | 'not root'
  /** Milliseconds for which an entry is valid. By default, it is valid until it is replaced. */
  readonly lifetime?: number
  /** Milliseconds that an entry may be in the future. A later time shows that the clock has been set back. */
  readonly maxAhead?: number
  /** The default is 1 MB. */
  readonly maxBytes?: number
  /** Set if the file is in /var/tmp, even if the state directory is switched off. */
  readonly isOutsideStore?: true
  /**
   * The lasting fault that a run misses without this file.
   * A failed save is always reported as a gap with this subject, even if the state directory is switched off.
   */
  readonly gap?: string
}

const MB: number = 1_000_000
const hour: number = 3_600_000
const day: number = 24 * hour

const counters: Shape = [['string', 'number', [['number', 'number', 'number']]]]
const keepalived: Shape = {
  'path?': 'string',
  'namespace?': 'string',
  'manager?': { 'engine?': /^(?:docker|podman|cri)$/, 'id?': 'string', 'pod?': 'string', 'unit?': 'string' },
}
const logLines: Shape = {
  run: 'string',
  until: 'number',
  'started?': 'number',
  'holders?': ['string'],
  lines: [{ text: 'string', time: 'number' }],
}
const takeover: Shape = [
  {
    last: /^(?:master|working standby|lacking standby)$/,
    'proven?': 'number',
    'demoted?': 'number',
    'workedUnder?': 'string',
  },
]
const bucket: Shape = {
  age: 'amount',
  seconds: 'amount',
  requests: 'amount',
  failed: 'amount',
  'ms?': 'amount',
}
const traffic: Shape = {
  time: 'number',
  subjects: [
    ['string', { buckets: [bucket], 'past?': [bucket], 'usual?': { 'share?': 'amount', 'ms?': 'amount' } }],
  ],
}

const visitors: Shape = {
  time: 'number',
  pages: [['amount', 'number', 'amount']],
  groups: [
    { keys: ['string'], outcome: 'string', rows: [['number', 'amount', 'amount', 'amount', 'amount']] },
  ],
}

/** The kinds of files that the checks save for later runs. */
export const storedFiles = {
  counters: { name: '*', schema: counters, readers: 'monitoring', lifetime: hour, maxAhead: 1_000 },
  latePackets: {
    name: 'late-packets-*',
    schema: { time: 'number', vips: ['string'], dropped: 'amount', rate: 'amount' },
    readers: 'monitoring',
    lifetime: hour,
  },
  /**
   * The path, namespace and manager of keepalived. root does not load the agent's file: the agent must not choose what root
   * reads or pastes.
   */
  keepalived: { name: 'keepalived-of-*', schema: keepalived, readers: 'not root' },
  /** The configuration that keepalived has loaded, without secrets. */
  loadedConfig: {
    name: 'loaded-config-*',
    schema: {
      version: 'string',
      'readAt?': 'number',
      model: { global: {}, instances: [{}], syncGroups: [{}], virtualServers: [{}] },
    },
    readers: 'not root',
    maxBytes: 16 * MB,
  },
  /** The included files of a keepalived.conf, when keepalived had these sockets. */
  includes: {
    name: 'includes-of-*',
    schema: { sockets: 'string', paths: ['string'] },
    readers: 'owner',
    maxBytes: 4 * MB,
  },
  /** The version of the packets that an NRPE agent needs. */
  nrpeVersion: { name: 'nrpe-*', schema: 'text', readers: 'monitoring' },
  /** The last answer of a director about its pools, for all services that need it. */
  directorPools: {
    name: 'director-pools-*',
    schema: { 'last?': { time: 'number', answer: {} }, 'claim?': { time: 'number', id: 'number' } },
    readers: 'owner',
    maxBytes: 16 * MB,
  },
  /** Exists while a real server fails a request of the monitoring host. */
  failingServer: { name: 'failing-server-*', schema: 'text', readers: 'owner' },
  vipsOnLink: { name: 'vips-on-link', schema: ['string'], readers: 'owner' },
  /** The VIPs, sockets and ARP settings that a real server has had. */
  realServer: { name: 'real-server-*', schema: ['string'], readers: 'monitoring' },
  logLines: { name: 'states-of-keepalived-*', schema: logLines, readers: 'not root' },
  /** The pools of a proxy that have had a backend or a client. */
  usedPools: { name: 'own-pools-*', schema: ['string'], readers: 'owner' },
  takeover: { name: 'takeover-*', schema: takeover, readers: 'monitoring' },
  traffic: { name: 'traffic-*', schema: traffic, format: 2, readers: 'owner', maxBytes: 8 * MB },
  visitors: { name: 'visitors-*', schema: visitors, readers: 'owner', maxBytes: 8 * MB },
  ipvsEntries: {
    name: 'ipvs-entries',
    schema: 'text',
    readers: 'owner',
    lifetime: 30 * day,
    maxAhead: 30 * day,
    maxBytes: 4 * MB,
    gap: 'real servers that have left the IPVS table',
  },
  /**
   * What sudo has allowed. It expires, because the rules may come from a directory server, which shows no change.
   * Without this file, sudo may send an e-mail in each run.
   */
  sudo: {
    name: 'lvs-checks-sudo-*',
    schema: { rules: 'string', 'commands?': {} },
    readers: 'owner',
    lifetime: day,
    isOutsideStore: true,
  },
} as const satisfies Record<string, StateFileDeclaration>
