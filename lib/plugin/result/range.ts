/**
 * A threshold range as the Monitoring Plugins Development Guidelines define it: alert when the value is
 * outside `start..end`, or inside when `inside` is set (`@`). `atEnd` makes a value equal to `end` alert
 * too, as `-w RTA,PL%` does in check_ping and check_icmp.
 */
export interface Range {
  readonly start: number
  readonly end: number
  readonly inside: boolean
  readonly atEnd?: boolean
}

const numberPattern = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)$/

/** Reads a finite decimal number. Not `0x10`, `1e3`, `1,5` or blanks: other plugins disagree about them. */
export function parseDecimal(text: string): number | undefined {
  const value = numberPattern.test(text) ? Number(text) : Number.NaN
  return Number.isFinite(value) ? value : undefined
}

/** Reads a range: `10`, `10:`, `~:10`, `10:20` or `@10:20`. */
export function parseRange(text: string): Range | undefined {
  const inside = text.startsWith('@')
  const body = inside ? text.slice(1) : text
  const parts = body.split(':')
  if (body === '' || parts.length > 2) return undefined
  const [first = '', second] = parts
  if (second === undefined) return fromBounds(0, parseDecimal(first), inside)
  const start = first === '~' ? -Infinity : parseDecimal(first)
  const end = second === '' ? Infinity : parseDecimal(second)
  return fromBounds(start, end, inside)
}

function fromBounds(start: number | undefined, end: number | undefined, inside: boolean): Range | undefined {
  if (start === undefined || end === undefined || start > end) return undefined
  return { start, end, inside }
}

/** A range that alerts at `end` and above, and below 0. */
export function atLeast(end: number): Range {
  return { start: 0, end, inside: false, atEnd: true }
}

/** Writes a range as in perfdata and on command lines. `parseRange` reads it back. */
export function formatRange(range: Range): string {
  const at = range.inside ? '@' : ''
  const end = range.end === Infinity ? '' : formatNumber(range.end)
  if (range.start === 0 && end !== '') return at + end
  const start = range.start === -Infinity ? '~' : formatNumber(range.start)
  return `${at}${start}:${end}`
}

/** Writes a number so that every monitoring system can read it: no exponent, at most six decimals. */
export function formatNumber(value: number): string {
  // Unlike a number, a BigInt is never printed with an exponent.
  if (Number.isInteger(value)) return String(BigInt(value))
  const fixed = value.toFixed(6).replace(/\.?0+$/, '')
  return fixed === '-0' ? '0' : fixed
}

/** True if a value triggers the range: it is outside, or inside a range with `@`. */
export function alerts(range: Range, value: number): boolean {
  const below = value < range.start
  const above = range.atEnd === true ? value >= range.end : value > range.end
  return range.inside ? !below && !above : below || above
}

/** True if any value from 0 to `max` triggers the range. */
export function canAlert(range: Range, max: number = Infinity): boolean {
  return range.inside ? range.start <= max && range.end >= 0 : alerts(range, 0) || alerts(range, max)
}

/** Describes good values, to follow "expected": `at most 10 s`, `between 10 and 20 %`. */
export function describeRange(range: Range, unit = ''): string {
  const shown = (value: number) => formatNumber(value) + (unit === '' ? '' : ` ${unit}`)
  const openStart = range.start === -Infinity || range.start === 0
  const openEnd = range.end === Infinity
  if (range.inside) {
    if (range.start === -Infinity) return openEnd ? 'no value' : `above ${shown(range.end)}`
    if (openEnd) return `below ${shown(range.start)}`
    return `not between ${formatNumber(range.start)} and ${shown(range.end)}`
  }
  if (openStart && openEnd) return range.start === 0 ? `at least ${shown(0)}` : 'any value'
  if (openEnd) return `at least ${shown(range.start)}`
  if (range.atEnd === true) return `below ${shown(range.end)}`
  if (openStart) return range.end === 0 ? shown(0) : `at most ${shown(range.end)}`
  return `between ${formatNumber(range.start)} and ${shown(range.end)}`
}

/**
 * Whether the warning range is not looser than the critical one. Two ranges of different kinds (`10` and `@5:6`)
 * cannot be compared: they pass.
 */
export function warnsFirst(warning: Range, critical: Range): boolean {
  if (warning.inside !== critical.inside) return true
  const [outer, inner] = warning.inside ? [warning, critical] : [critical, warning]
  return outer.start <= inner.start && inner.end <= outer.end
}
