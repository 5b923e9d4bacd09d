import { parseAddress } from '@lvs/host/addresses'
import { integer, type OptionValueType } from '@lvs/plugin'
import { parseDecimal } from '@lvs/plugin/text'

/** The thresholds of one state, WARNING or CRITICAL. */
export interface PingLimits {
  /** Milliseconds. */
  readonly rta: number
  /** Percent. */
  readonly loss: number
}

const millisecondsOf: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000 }
const maxRta = 3_600_000

/** The defaults of check_icmp. */
export const usualLimits = { warning: { rta: 200, loss: 40 }, critical: { rta: 500, loss: 80 } } as const

/**
 * Returns the option type for `RTA,PL%` or `RTA:PL%`, as in check_ping. The time is in ms unless it ends in `us` or `s`.
 * As in check_icmp, `100` and `20%` keep the other default, or the part of an earlier value.
 * A loss above 100 % is never reached.
 */
export function limits(usual: PingLimits): OptionValueType<PingLimits> {
  return {
    placeholder: 'RTA,PL%',
    expected: 'a round trip time and a packet loss, both above 0, such as 200,40% or 100ms,20% or 0.1s,20%',
    example: '100,20%',
    update: (text, earlier) => limits(earlier).parse(text),
    parse: written => {
      const text: string = written.replace(':', ',')
      const pair = text.includes(',')
        ? text
        : text.endsWith('%')
          ? `${usual.rta},${text}`
          : `${text},${usual.loss}`
      const [, time = '', unit = 'ms', percent = ''] =
        /^([\d.]{1,12})(us|ms|s)?,([\d.]{1,12})%?$/.exec(pair) ?? []
      const rta = (parseDecimal(time) ?? 0) * (millisecondsOf[unit] ?? 1)
      const loss = parseDecimal(percent) ?? 0
      return rta > 0 && rta <= maxRta && loss > 0 && loss < 1000 ? { rta, loss } : undefined
    },
    whyNeverTriggers: ({ loss }) =>
      loss > 100 ? 'the packet loss is at most 100 %, so only the time counts' : undefined,
  }
}

/** Parses the oldest syntax of check_ping: `HOST 20 60 100 500 [PACKETS]` means `-w 100,20% -c 500,60%`. */
export function readPlainThresholds(numbers: readonly string[]): Record<string, string> | undefined {
  const [warningLoss, criticalLoss, warningRta, criticalRta, packets, surplus] = numbers
  if (criticalRta === undefined || surplus !== undefined) return undefined
  return {
    warning: `${warningRta},${warningLoss}%`,
    critical: `${criticalRta},${criticalLoss}%`,
    ...(packets && { packets }),
  }
}

const minInterval = 0.002
const maxInterval = 60

/** The time between two packets: `0.2` in seconds, as in ping, or `80ms` and `80`, as in check_icmp. */
export const interval: OptionValueType<number> = {
  placeholder: 'SECONDS',
  expected: `a time between two packets from ${minInterval} to ${maxInterval} s such as 0.2 or 80ms`,
  example: '0.2',
  parse: text => {
    const [, time = '', written] = /^([\d.]{1,12})(us|ms|s)?$/.exec(text) ?? []
    const unit = written ?? (Number(time) > maxInterval ? 'ms' : 's')
    const seconds = ((parseDecimal(time) ?? 0) * (millisecondsOf[unit] ?? 1)) / 1000
    return seconds >= minInterval && seconds <= maxInterval ? seconds : undefined
  },
}

/** The source of packets: an address or an interface. */
export const source: OptionValueType<string> = {
  placeholder: 'ADDRESS',
  expected: 'an address or an interface of this host such as 192.0.2.5 or eth0',
  example: '192.0.2.5',
  parse: text => parseAddress(text)?.text ?? (/^[A-Za-z][\w.@-]{0,14}$/.test(text) ? text : undefined),
}

export const dataBytes: OptionValueType<number> = integer(16, 65_507, 'BYTES', 'a number of data bytes')

/** The value of -s, which is the size in ping, but the source in check_icmp. */
export const sizeOrSource: OptionValueType<number | string> = {
  ...dataBytes,
  expected: `${dataBytes.expected}, or ${source.expected}`,
  parse: text => dataBytes.parse(text) ?? source.parse(text),
}

/** The value of -I of check_icmp. */
export const maxPause: OptionValueType<string> = {
  placeholder: 'TIME',
  expected: 'a time such as 10ms',
  example: '10ms',
  parse: text => (/^[\d.]{1,12}(?:us|ms|s)?$/.test(text) ? text : undefined),
}
