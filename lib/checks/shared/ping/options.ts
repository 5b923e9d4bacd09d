import { groupAlike } from '@lvs/host/data'
import {
  flag,
  type Given,
  type IneffectiveOptions,
  inSection,
  integer,
  many,
  single,
  withDefault,
} from '@lvs/plugin'
import { count } from '@lvs/plugin/text'
import { host } from '#runtime/address-kinds.ts'
import { checkConfigId, checkFamily, configOptionsFor } from '../config-options.ts'
import {
  dataBytes,
  interval,
  limits,
  maxPause,
  readPlainThresholds,
  sizeOrSource,
  source,
  usualLimits,
} from './option-types.ts'
import { packetsOf, planPing, usualPackets } from './plan.ts'

const usualBytes = 56
const packetCount = integer(1, 1000, 'N', 'a number of packets')

/** The option table of check_vip_ping. */
export const pingOptions = {
  hostname: many(host, {
    short: 'H',
    help: 'Name or address of a VIP. -H can be omitted.',
    readNumbers: readPlainThresholds,
    section: 'Target',
    main: true,
  }),
  ...configOptionsFor(
    'Target',
    "Ping all VIPs of this keepalived.conf, or of a copy of the director's file.",
  ),
  ...inSection('Thresholds', {
    warning: withDefault(limits(usualLimits.warning), '200,40%', {
      short: 'w',
      help: 'WARNING if the round trip time or the packet loss is at least this high. The time is in ms unless it ends in us or s.',
      lastWins: true,
      main: true,
    }),
    critical: withDefault(limits(usualLimits.critical), '500,80%', {
      short: 'c',
      help: 'CRITICAL if the round trip time or the packet loss is at least this high.',
      lastWins: true,
      main: true,
    }),
    'min-alive': single(integer(1, 100_000, 'N', 'a number of targets'), {
      short: 'm',
      help: 'The state is OK if this many targets are OK. Default: all of them.',
      lastWins: true,
    }),
  }),
  ...inSection('Packets', {
    packets: single(packetCount, {
      short: 'p',
      help: `Packets to send to each target. Default: ${usualPackets}.`,
      lastWins: true,
      main: true,
    }),
    number: single(packetCount, {
      short: 'n',
      help: 'The same as -p, with the letter of check_icmp.',
      lastWins: true,
    }),
    interval: withDefault(interval, '0.2', {
      short: 'i',
      help: 'Time between two packets, in seconds unless it ends in us or ms. A number above 60 means ms. Older versions of ping allow less than 0.2 s only to root.',
      lastWins: true,
      main: true,
    }),
    size: single(sizeOrSource, {
      short: 's',
      help: `Data bytes in a packet. With fewer than 16, ping cannot measure the time. An address or an interface means --source, as in check_icmp. Default: ${usualBytes}.`,
    }),
    bytes: single(dataBytes, {
      short: 'b',
      help: 'The same as -s BYTES, with the letter of check_icmp.',
      lastWins: true,
    }),
    ttl: single(integer(1, 255, 'HOPS', 'a number of hops'), {
      short: 'l',
      help: 'Time to live: how many routers a packet may pass.',
      lastWins: true,
    }),
    source: single(source, {
      help: 'Source address or interface of this host.',
      main: true,
    }),
    'target-interval': single(maxPause, {
      short: 'I',
      help: 'For compatibility with check_icmp: the longest pause between two targets. The check makes none.',
    }),
  }),
  ...inSection('Output', {
    link: flag({
      short: 'L',
      help: 'For compatibility with check_ping. The output contains no HTML: use notes_url for a link.',
    }),
    nohtml: flag({
      help: 'For compatibility with check_ping, as is -n without a number.',
    }),
  }),
} as const

export type PingOptions = Given<typeof pingOptions>

/** Returns the size and the source of the packets. -s sets the size if it is a number, and otherwise the source. */
export function describePackets({ size, bytes, source }: PingOptions): { size: number; source?: string } {
  return typeof size === 'string'
    ? { size: bytes ?? usualBytes, source: size }
    : { size: size ?? bytes ?? usualBytes, source }
}

/** Each target once, as it was written first. */
export function withoutRepeats(targets: readonly string[]): string[] {
  const byName = groupAlike(targets, target => target.toLowerCase().replace(/\.$/, ''))
  return byName.map(([first]) => first)
}

export const pingIdle: readonly IneffectiveOptions<PingOptions>[] = [
  { options: ['link'], when: 'here: the output contains no HTML', applies: () => true },
  {
    options: ['min-alive'],
    when: 'without further targets',
    applies: options =>
      options.config === undefined && options['min-alive'] === withoutRepeats(options.hostname).length,
  },
]

export function validatePing(options: PingOptions): string | undefined {
  return (
    validateTargets(options) ??
    validatePackets(options) ??
    validateThresholds(options) ??
    validateTime(options)
  )
}

function validateTargets(options: PingOptions): string | undefined {
  const targets = withoutRepeats(options.hostname)
  if (targets.length === 0 && options.config === undefined)
    return 'a target is missing: use -H ADDRESS or --config FILE'
  const stray = checkConfigId(options)
  if (stray !== undefined) return stray
  const { 'min-alive': needed = 0 } = options
  if (options.config === undefined && needed > targets.length)
    return `-m ${needed} requires at least ${needed} targets`
  return checkFamily('-H', targets, options)
}

function validatePackets({ packets, number, size, bytes, source }: PingOptions): string | undefined {
  if (packets !== undefined && number !== undefined) return 'use only one of -p and -n'
  if (typeof size === 'number' && bytes !== undefined) return 'use only one of -s BYTES and -b'
  return typeof size === 'string' && source !== undefined
    ? 'use only one of -s ADDRESS and --source'
    : undefined
}

/** Returns a usage error if -w is looser than -c. -c may be stricter than the default of -w. */
function validateThresholds({ warning, critical }: PingOptions): string | undefined {
  const isLooser = (part: 'rta' | 'loss') =>
    warning[part] > critical[part] && warning[part] !== usualLimits.warning[part]
  const looser = '-w must not be looser than -c'
  if (isLooser('rta')) return `${looser}: ${warning.rta} ms is more than ${critical.rta} ms`
  if (isLooser('loss')) return `${looser}: ${warning.loss} % is more than ${critical.loss} %`
  return undefined
}

/** Returns a usage error if -t is too short for the packets. The check would otherwise always be UNKNOWN. */
function validateTime(options: PingOptions): string | undefined {
  const targets = withoutRepeats(options.hostname).length
  const { interval, critical, timeout } = options
  const { enough, needed } = planPing(options, targets)
  if (enough) return undefined
  const number = count(packetsOf(options), 'packet')
  const each = targets > 1 ? `${number} for each of ${targets} targets` : number
  return `-t: ${timeout} s is too short for ${each} (-i ${interval}, -c ${critical.rta} ms): use -t ${needed} or fewer packets`
}
