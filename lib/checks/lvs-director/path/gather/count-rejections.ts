import { sumOf } from '#core/lists.ts'
import type { Bottleneck, Rejections } from '../facts.ts'

/** The counters of the kernel at one moment. */
export interface Reading {
  /** Milliseconds. */
  readonly time: number
  readonly errors: number
  /** For requests: all that IPVS has got, also the packets that it rejects. For answers: all that has left the link. */
  readonly bytes: number
  readonly packets: number
}

/** Milliseconds in which a sender at the other end of the world gets an error, and sends smaller packets. */
const roundTrip = 500
/** Bytes in the smallest packet of TCP. */
const smallest = 40

/** The errors of the last steps do not count. On a busy host, one such step may be most of the time. */
export function coversTime(readings: readonly Reading[], milliseconds: number): boolean {
  const end: number = readings.at(-1)?.time ?? 0
  const counted: number = readings.findLast(({ time }) => time <= end - roundTrip)?.time ?? 0
  return counted >= milliseconds - roundTrip && end - counted <= counted / 2
}

export function countRejections(bottleneck: Bottleneck, readings: readonly Reading[]): Rejections {
  const { of, mtu } = bottleneck
  const end: number = readings.at(-1)?.time ?? 0
  const steps = readings.slice(1).map((now, at) => {
    const before: Reading = readings[at] ?? now
    const errors: number = Math.max(0, now.errors - before.errors)
    const bytes: number = now.bytes - before.bytes
    const isEarly: boolean = now.time <= end - roundTrip
    if (of === 'answers') return { isEarly, errors, rejected: errors, passed: bytes }
    // An error is only about a large packet if IPVS has got one in the same step.
    const large: number = Math.floor((bytes - smallest * (now.packets - before.packets)) / (mtu - smallest))
    const rejected: number = Math.max(0, Math.min(errors, large))
    return { isEarly, errors, rejected, passed: bytes - rejected * mtu }
  })
  const early = steps.filter(({ isEarly }) => isEarly)
  return {
    ...bottleneck,
    seconds: Math.round(end / 1000),
    errors: sumOf(early, step => step.errors),
    rejected: sumOf(early, step => step.rejected),
    passed: sumOf(steps, step => step.passed),
  }
}
