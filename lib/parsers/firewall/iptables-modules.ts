import { always, type Condition, never, unknown } from './ruleset.ts'

type Words = readonly string[]

/** Modules of iptables whose options together are one condition. */
export const moduleReaders = new Map<string, (options: Words, rule: Words) => Condition>([
  ['connlimit', readConnlimit],
  ['hashlimit', readHashlimit],
  ['recent', readRecent],
  ['rpfilter', readReversePath],
  // An ordinary packet has no routing header, and is not a fragment.
  ['rt', () => never],
  ['frag', () => never],
  ['set', options => (options.length === 3 && options[2] === 'src' ? { on: 'listed' } : unknown)],
  ['statistic', () => ({ on: 'chance' })],
])

function findValue(name: string, options: Words): string | undefined {
  return options.includes(name) ? options[options.indexOf(name) + 1] : undefined
}

function readReversePath(options: Words): Condition {
  // Other rules of the checks report a missing route to the clients.
  const missing: Condition = options.includes('--loose') ? never : { on: 'reverse path' }
  return options.includes('--invert') ? missing : { ...missing, not: true }
}

function readConnlimit(options: Words): Condition {
  const most = findValue('--connlimit-upto', options)
  const isShared = findValue('--connlimit-mask', options) === '0' || options.includes('--connlimit-daddr')
  return {
    on: 'connections',
    above: Number(most ?? findValue('--connlimit-above', options)),
    ...(isShared && { isShared }),
    ...(most !== undefined && { not: true }),
  }
}

function readHashlimit(options: Words): Condition {
  const most = findValue('--hashlimit-upto', options)
  const perSecond = readRate(most ?? findValue('--hashlimit-above', options) ?? '')
  const mode = findValue('--hashlimit-mode', options) ?? ''
  // A limit of bytes, or one for each connection.
  if (Number.isNaN(perSecond) || mode.includes('srcport')) return unknown
  if (!mode.includes('srcip')) return { on: 'limit', perSecond, ...(most === undefined && { not: true }) }
  const above = Math.max(perSecond, Number(findValue('--hashlimit-burst', options) ?? 5))
  return { on: 'connections', above, ...(most !== undefined && { not: true }) }
}

/** Without a port or a number of hits, it is a list of banned clients. */
function readRecent(options: Words, rule: Words): Condition {
  if (options.includes('--set')) return always
  if (options.includes('--rdest')) return unknown
  const hits = findValue('--hitcount', options)
  const hasPort = rule.some(word => word.startsWith('--dport'))
  return hits === undefined || !hasPort ? { on: 'listed' } : { on: 'connections', above: Number(hits) - 1 }
}

const seconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 }

/** `1/min` */
export function readRate(text: string): number {
  const [number = '', unit = 's'] = text.split('/')
  return Number(number) / (seconds[unit.slice(0, 1)] ?? 1)
}
