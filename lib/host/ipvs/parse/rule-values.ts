/** Parses the numbers and addresses in a rule as ipvsadm does. */

import { quote } from '@lvs/plugin/text'
import { parseAddress } from '#addresses/address.ts'
import { formatIpv4Number, numericAddress, parseIpv4Number } from '#addresses/ipv4-number.ts'
import type { Protocol } from '#addresses/service.ts'
import { explainAddress, type NumericEndpoint } from './field.ts'
import { TableError } from './table-error.ts'

/** What a rule depends on besides its text. */
export interface RuleContext {
  /** Returns the IPv4 address of a host name. Throws a TableError if it is unknown. */
  findHost(name: string): string
  /** The number of a port name, as in /etc/services. */
  findPort(name: string, protocol: Protocol): number | undefined
  /** Receives a mistake that ipvsadm refuses, although the meaning of the rule is clear. It may throw. */
  refuse(text: string): void
}

/** A number that is not negative, as strtol(3) reads it. */
const decimal: RegExp = /^(?:\+?\d+|-0+)$/

/**
 * Parses a whole number of 32 bits. ipvsadm only accepts one from `min` to `max`, but other programs may give the kernel
 * others.
 */
export function readNumber(
  word: string,
  name: string,
  min: number,
  max: number,
  context: RuleContext,
): number {
  const value: number = decimal.test(word) ? Math.abs(Number(word)) : Number.NaN
  if (value >= min && value <= max) return value
  const text = `invalid value ${quote(word)} of ${name}, expected a number from ${min} to ${max}`
  if (!(value < 2 ** 32)) throw new TableError(text)
  context.refuse(text)
  return value
}

/** Resolves a host name, or parses an IPv4 address as inet_aton(3) does: `10.1` is 10.0.0.1, and `010` is 8. */
export function readHost(word: string, context: RuleContext): string | undefined {
  const value: number | undefined = parseIpv4Number(word)
  if (value !== undefined) return formatIpv4Number(value)
  return !numericAddress.test(word) && /^(?=.*[a-z])\w[\w.-]{0,252}$/i.test(word)
    ? context.findHost(word)
    : undefined
}

/**
 * Parses the address of a virtual or real server: `192.0.2.1:80`, `web1:http`, `[2001:db8::1]:80`, or one without a port.
 * `protocol` is undefined before the option that names the virtual server. ipvsadm knows no port names then.
 */
export function readRuleEndpoint(
  word: string,
  protocol: Protocol | undefined,
  defaultPort: number,
  context: RuleContext,
): NumericEndpoint {
  const [, inside, afterBracket] = /^\[([^\]]*)\](?::(.*))?$/.exec(word) ?? []
  const ipv6 = parseAddress(inside ?? word)
  const isIpv6: boolean = ipv6?.family === 6 && !ipv6.text.includes('%')
  // ipvsadm forgets the port after an IPv4 address in brackets.
  const [, host = '', portName] = isIpv6
    ? [word, '', afterBracket]
    : (/^([^:]*)(?::(.*))?$/.exec(inside ?? word) ?? [])
  const address = isIpv6 ? ipv6?.text : /^\d*$/.test(word) ? undefined : readHost(host, context)
  if (address === undefined) throw new TableError(explainAddress(word))
  if (inside !== undefined && afterBracket === undefined) context.refuse(explainAddress(word))
  const port: number | undefined =
    portName === undefined
      ? defaultPort
      : decimal.test(portName)
        ? Math.abs(Number(portName))
        : protocol && context.findPort(portName, protocol)
  if (port === undefined || port > 65_535) throw new TableError(`unknown port in ${quote(word)}`)
  return { family: isIpv6 ? 6 : 4, address, port }
}
