/** This table declares each file that a run saves for later runs. The names are released, so they never change. */
import { limits } from '#core/limits.ts'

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

export interface Declaration {
  /** The caller's key replaces `*`. It tells clusters, hosts or network namespaces apart. */
  readonly name: string
  /** `text` is not JSON. `wire` becomes a part of a snapshot, so the caller passes the schema of that part. */
  readonly schema: 'text' | 'wire' | Shape
  /**
   * `owner`: each user has a private file. `monitoring`: root and the monitoring system continue each other's file.
   * `not root`: the monitoring system loads the file of root, but no other user loads that of the monitoring system.
   */
  readonly readers: 'owner' | 'monitoring' | 'not root'
  /** Milliseconds for which an entry counts. By default, it counts until it is replaced. */
  readonly lifetime?: number
  /** Milliseconds that an entry may be in the future. A later time shows that the clock has been set back. */
  readonly maxAhead?: number
  /** The default is 1 MB. */
  readonly maxBytes?: number
  /** The file is in /var/tmp, even if the store is switched off. */
  readonly isOutsideStore?: true
  /** Without the file, a run misses this lasting fault. So it always shows the gap, even if the store is switched off. */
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
  lines: [{ text: 'string', time: 'number' }],
}
const stretch: Shape = {
  age: 'amount',
  seconds: 'amount',
  requests: 'amount',
  failed: 'amount',
  'ms?': 'amount',
}
const traffic: Shape = {
  time: 'number',
  subjects: [
    [
      'string',
      { stretches: [stretch], 'past?': [stretch], 'usual?': { 'share?': 'amount', 'ms?': 'amount' } },
    ],
  ],
}

const visitors: Shape = {
  time: 'number',
  pages: [['amount', 'number', 'amount']],
  groups: [
    { keys: ['string'], outcome: 'string', rows: [['number', 'amount', 'amount', 'amount', 'amount']] },
  ],
}

export const storedFiles = {
  // Directors and real servers save these files.
  counters: { name: '*', schema: counters, readers: 'monitoring', lifetime: hour, maxAhead: 1_000 },
  /** The agent must not choose what root reads or pastes. */
  keepalived: { name: 'keepalived-of-*', schema: keepalived, readers: 'not root' },
  logLines: { name: 'states-of-keepalived-*', schema: logLines, readers: 'not root' },
  traffic: { name: 'traffic-*', schema: traffic, readers: 'owner', maxBytes: 8 * MB },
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
  /** Two builds may have the same version, so a description does not stay for ever. */
  ownDescription: { name: 'own-description', schema: 'text', readers: 'owner', lifetime: hour },
  ownSettings: {
    name: 'own-settings-*',
    schema: 'text',
    readers: 'owner',
    maxBytes: limits.unpackedSettings,
  },
  /** Rules may come from a directory server, which shows no change. Without this file, sudo may send a mail in each run. */
  sudo: {
    name: 'lvs-checks-sudo-*',
    schema: { rules: 'string', 'commands?': {} },
    readers: 'owner',
    lifetime: day,
    isOutsideStore: true,
  },

  // The monitoring host saves these files.
  description: { name: '*', schema: 'text', readers: 'monitoring' },
  descriptionCalls: { name: '*-calls', schema: 'text', readers: 'monitoring' },
  nrpeVersion: { name: 'nrpe-*', schema: 'text', readers: 'monitoring' },
  /** root pastes this command. */
  objectsCommand: { name: '*', schema: 'text', readers: 'not root' },
  usedPools: { name: 'pools-*', schema: 'wire', readers: 'monitoring' },
  settings: { name: 'settings-*', schema: 'wire', readers: 'monitoring', lifetime: limits.journalDays * day },
  /** An agent may be silent for a while, so an answer outlasts its request. */
  websites: { name: 'websites-*', schema: 'wire', readers: 'owner', lifetime: 3 * day, maxBytes: 16 * MB },
  certificates: { name: 'certificates-*', schema: 'wire', readers: 'owner', maxBytes: 16 * MB },
  /** Snapshots and outputs for the other services. Each reader limits their age with --shared. */
  shared: { name: '*', schema: 'text', readers: 'owner', maxBytes: 64 * MB },
  /** The history and the pager keep a limited number of files. */
  history: { name: 'history.*', schema: 'text', readers: 'owner', maxBytes: 8 * MB },
  pager: { name: 'pager.*', schema: 'text', readers: 'owner' },
  /** Two runs may end in the wrong order. Most kinds of sightings expire sooner. */
  sightings: {
    name: 'sightings-*',
    schema: 'wire',
    readers: 'monitoring',
    lifetime: 30 * day,
    maxAhead: 60_000,
    maxBytes: 8 * MB,
  },

  // Only 0.12.0 saves these files. A run without sightings loads them.
  spells: { name: 'spells-*', schema: 'wire', readers: 'monitoring' },
  onsets: { name: 'last-look-*', schema: 'wire', readers: 'monitoring' },
  outages: { name: 'outages-*', schema: 'wire', readers: 'monitoring' },
  replicas: { name: 'replicas-*', schema: 'wire', readers: 'monitoring' },
} as const satisfies Record<string, Declaration>

export type FileKind = keyof typeof storedFiles
