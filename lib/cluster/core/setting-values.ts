/** Writes and reads the special forms in the value of a setting. */

export function withoutChecksum(value: string): string {
  return value.replace(/\xa7\d+/g, '')
}

/** A time as a value. Its reader may live in another zone. */
export function markTime(time: number): string {
  return `@${Math.floor(time / 1000)}`
}

/** Milliseconds since the epoch. undefined for any other value. */
export function readMarkedTime(value: string): number | undefined {
  return /^@\d{9,11}$/.test(value) ? Number(value.slice(1)) * 1000 : undefined
}

/** Finds each address of IPv6, and each other word without its port or prefix. */
export const wordOfSetting: RegExp = /(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}|[\w.-]+/g
