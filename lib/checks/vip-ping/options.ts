import { parseAddress } from '../../core/address.ts'
import { count } from '../../core/text.ts'
import { chosenFamily, type Given } from '../../runtime/cli/common.ts'
import { many, single, withDefault } from '../../runtime/cli/option.ts'
import { host, integer } from '../../runtime/cli/option-types.ts'
import { checkConfigId, configOptionsFor } from '../config-options.ts'
import { interval, limits, source } from './option-types.ts'
import { packetsOf, planFor, usualPackets } from './plan.ts'

const bytes = integer(16, 65_507, 'BYTES', 'a number of data bytes')
/** In check_icmp, -s is the source address. */
const dataBytes = { ...bytes, expected: `${bytes.expected} (use --source for a source address)` }
const packetCount = integer(1, 1000, 'N', 'a number of packets')

export const pingOptions = {
  hostname: many(host, {
    short: 'H',
    help: 'Name or address of a VIP. -H can be omitted. Repeatable.',
    section: 'Target',
    main: true,
  }),
  ...configOptionsFor(
    'Target',
    "Ping all VIPs of this keepalived.conf, or of a copy of the director's file.",
  ),
  warning: withDefault(limits, '200,40%', {
    short: 'w',
    help: 'WARNING if the round trip time or the packet loss is at least this high. The time is in ms unless it ends in us or s.',
    section: 'Thresholds',
    main: true,
  }),
  critical: withDefault(limits, '500,80%', {
    short: 'c',
    help: 'CRITICAL if the round trip time or the packet loss is at least this high.',
    section: 'Thresholds',
    main: true,
  }),
  packets: single(packetCount, {
    short: 'p',
    help: `Packets to send to each target. Default: ${usualPackets}.`,
    section: 'Packets',
    main: true,
  }),
  number: single(packetCount, {
    short: 'n',
    help: 'The same as -p, with the letter of check_icmp.',
    section: 'Packets',
  }),
  interval: withDefault(interval, '0.2', {
    short: 'i',
    help: 'Time between two packets, in seconds unless it ends in us or ms. Older versions of ping allow less than 0.2 s only to root.',
    section: 'Packets',
    main: true,
  }),
  size: withDefault(dataBytes, '56', {
    short: 's',
    help: 'Data bytes in a packet. With fewer than 16, ping cannot measure the time.',
    section: 'Packets',
  }),
  ttl: single(integer(1, 255, 'HOPS', 'a number of hops'), {
    short: 'l',
    help: 'Time to live: how many routers a packet may pass.',
    section: 'Packets',
  }),
  source: single(source, {
    help: 'Source address or interface of this host.',
    section: 'Packets',
    main: true,
  }),
} as const

export type PingOptions = Given<typeof pingOptions>

/** Reports options that contradict each other, in one sentence. */
export function validatePing(options: PingOptions): string | undefined {
  return validateTargets(options) ?? validateThresholds(options) ?? validateTime(options)
}

function validateTargets(options: PingOptions): string | undefined {
  const targets = options.hostname
  if (targets.length === 0 && options.config === undefined)
    return 'a target is missing: use -H ADDRESS or --config FILE'
  const stray = checkConfigId(options)
  if (stray !== undefined) return stray
  const names = targets.map(target => target.toLowerCase().replace(/\.$/, ''))
  const twice = targets.find((_, at) => names.indexOf(names[at] ?? '') !== at)
  if (twice !== undefined) return `-H: ${twice} is given twice`
  const family = chosenFamily(options)
  const other = targets.find(
    target => family !== undefined && (parseAddress(target)?.family ?? family) !== family,
  )
  return other && `-H: ${other} is not an IPv${family} address, but -${family} is given`
}

function validateThresholds({ warning, critical, packets, number }: PingOptions): string | undefined {
  if (packets !== undefined && number !== undefined) return 'use only one of -p and -n'
  const looser = '-w must not be looser than -c'
  if (warning.rta > critical.rta) return `${looser}: ${warning.rta} ms is more than ${critical.rta} ms`
  if (warning.loss > critical.loss) return `${looser}: ${warning.loss} % is more than ${critical.loss} %`
  return undefined
}

/** If the deadline is too short for the packets, the check would always be UNKNOWN. */
function validateTime(options: PingOptions): string | undefined {
  const targets = options.hostname.length
  const { interval, critical, timeout } = options
  const { enough, needed } = planFor(options, targets)
  if (enough) return undefined
  const number = count(packetsOf(options), 'packet')
  const each = targets > 1 ? `${number} for each of ${targets} targets` : number
  return `-t: ${timeout} s is too short for ${each} (-i ${interval}, -c ${critical.rta} ms): use -t ${needed} or fewer packets`
}
