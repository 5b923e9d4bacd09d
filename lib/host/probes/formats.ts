/** Validates that a kernel file or the output of a program has the expected format, so that an unknown one is reported as a gap. */

import { firewallGap } from '#findings/firewall-gap.ts'

/**
 * The expected form of a whole text of the kernel or of a program.
 * Parsers skip lines that they do not need, so they cannot detect another form.
 */
export interface OutputFormat {
  /** What the result lists as "not checked" (a gap) if this source is unreadable or has another format. */
  readonly subject: string
  /** The kind of that gap. */
  readonly kind?: string
  /** The beginning of the text. */
  readonly title?: RegExp
  /** The beginning of each line after the title. */
  readonly line: RegExp
  readonly mayBeEmpty?: true
  /** A long text may be cut, because its first lines are enough. */
  readonly isSample?: true
}

/** Returns why a text does not have this format, as the predicate of a sentence: `is empty`. undefined if the format fits. */
export function findMismatch(text: string, { title, line, mayBeEmpty }: OutputFormat): string | undefined {
  if (text === '') return mayBeEmpty ? undefined : 'is empty'
  const head = title === undefined ? '' : title.exec(text)?.[0]
  if (head === undefined) return 'has an unknown format'
  if (!text.endsWith('\n')) return 'ends in the middle of a line'
  const unexpectedLine = new RegExp(`^(?!${line.source})[^]`, 'm')
  return unexpectedLine.test(text.slice(head.length)) ? 'has an unknown format' : undefined
}

const counters = 'the counters of lost packets'
const clients = 'the return path to clients'
const traffic = firewallGap('traffic control')

/**
 * The formats of all sources.
 * Each pattern covers the columns that the parser needs, and no more: later versions may add others.
 */
export const formats = {
  routes4: {
    subject: 'the routes',
    title: /^Iface\tDestination\tGateway.*\n/,
    line: /\S+\t[\dA-F]{8}\t[\dA-F]{8}\t[\dA-F]{4}\t\d+\t\d+\t-?\d+\t[\dA-F]{8}\t/,
  },
  routes6: {
    subject: 'the routes',
    line: /(?:[\da-f]{32} [\da-f]{2} ){2}[\da-f]{32}(?: [\da-f]{8}){4} /,
    mayBeEmpty: true,
  },
  // With CONFIG_IP_FIB_TRIE_STATS, as in Debian's kernel, each table ends with a line of dashes and counters.
  routingTables: { subject: 'the routes', title: /^Basic info: .*\n/, line: /\s|\w[\w -]*[:=]|-+$/ },
  // The id of a table is printed as a negative number from 2^31 on.
  addresses4: {
    subject: 'the local addresses',
    line: /(?:Main|Local|Id -?\d+):$| +[+|]-- \d| +\/\d+ \S+ [A-Z]/,
  },
  addresses6: { subject: 'the local addresses', line: /[\da-f]{32} /, mayBeEmpty: true },
  devices: { subject: 'the interfaces', title: /^Inter-\|.*\n face \|.*\n/, line: / *[^\s:]+:/ },
  link: { subject: 'the links', line: /(?:half|full|unknown|-?\d+)$/ },
  ports: { subject: 'the local ports', line: /[\d\t,-]*$/ },
  counters: { subject: counters, line: /[A-Z]\w*:(?: [\w-]+)* ?$/ },
  counters6: { subject: counters, line: /\w+\s+\d+$/ },
  conntrack: { subject: counters, title: /^entries .* drop .*\n/, line: /[\da-f]{8} / },
  sockets: {
    subject: 'the sockets',
    title: /^ *sl +local_address .*\n/,
    line: / *\d+: (?:[\dA-F]{8,32}:[\dA-F]{4} ){2}[\dA-F]{2} [\dA-F]+:[\dA-F]+ /,
  },
  limits: {
    subject: 'the open files',
    title: /^Limit +Soft Limit .*\n/,
    line: /Max [a-z ]+(?:\d|unlimited)/,
  },
  connections: {
    subject: 'the connections of IPVS',
    title: /^Pro FromIP +FPrt .*\n/,
    line: /\S+ +(?:[\dA-Fa-f:]+ [\dA-F]{4} ){3}\S+ +(?:LOCAL|SYNC) +\d/,
    isSample: true,
  },
  ipsecDrops: { subject: 'IPsec', line: /Xfrm\w+\s+\d+$/ },
  ipsecPolicies: {
    subject: 'IPsec',
    title: /^(?=src \S+ dst .*\n\t(?:dir|socket) )/,
    line: /src \S+ dst |\s/,
    mayBeEmpty: true,
  },
  ipsecKeys: { subject: 'IPsec', line: /\s*SAD count \d/ },
  queues: { ...traffic, title: /^(?=qdisc )/, line: /qdisc \S+ \S+ dev \S+ (?:root|parent )|\s/ },
  classes: { ...traffic, line: /class \S+ |\s/, mayBeEmpty: true },
  filters: { ...traffic, title: /^filter .*\bpref \d.*\n/, line: /.*/, mayBeEmpty: true },
  halfOpen: { subject: clients, line: /\d+ +\d+ +\S+:\d+ +\S+:\d/, mayBeEmpty: true, isSample: true },
  earlierClients: { subject: clients, line: /[\da-f.:]+ age \d/, mayBeEmpty: true, isSample: true },
  listeners: { subject: 'the programs of the service', line: /LISTEN +\d+ +\d+ +\S+:\d/, mayBeEmpty: true },
  openSockets: {
    subject: 'the sockets',
    line: /\S+ +(?:LISTEN|UNCONN) +\d+ +\d+ +\S+:\d+ +\S/,
    mayBeEmpty: true,
  },
  established: { subject: 'the connections', line: /\d+ +\d+ +\S+:\d+ +\S+:\d/, mayBeEmpty: true },
  connectionSample: {
    subject: 'the connections',
    line: /[A-Z\d-]+ +\d+ +\d+ +\S+:\d|\s/,
    mayBeEmpty: true,
    isSample: true,
  },
  listenQueues: { subject: 'the sockets', line: /LISTEN +\d+ +\d+ +\S+:\d|\s/, mayBeEmpty: true },
  socketCounts: { subject: 'the sockets', line: /\w+: \w+ -?\d/ },
  mounts: { subject: 'the file systems', line: /\d+ \d+ \d+:\d+ / },
  controlGroup: { subject: 'the limits of the unit', line: /\d|max$|\w+ \d/ },
  thresholds: {
    subject: 'the limits of IPVS',
    title: /^IP Virtual Server .*\nProt .* Uthreshold .*\n {2}-> RemoteAddress.*\n/,
    line: /(?:TCP|UDP|SCTP|FWM) | +-> \S+(?: +\d+){4}/,
  },
  timeouts: { subject: 'the limits of IPVS', line: /Timeout \(tcp tcpfin udp\): \d+ / },
  syncDaemons: {
    subject: 'the settings of the sync daemon',
    line: /(?:master|backup) sync daemon \(mcast=[^,]+, syncid=\d/,
    mayBeEmpty: true,
  },
} as const satisfies Record<string, OutputFormat>
