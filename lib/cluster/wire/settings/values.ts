/** Writes and reads the special forms in the value of a setting: checksums and times. */

/** Removes the checksums from the value of a setting. Each is a `§` and a number, and stands for hidden words. */
export function withoutChecksum(value: string): string {
  return value.replace(/\xa7\d+/g, '')
}

/** Encodes a time as `@SECONDS`, because its reader may be in another time zone. */
export function markTime(time: number): string {
  return `@${Math.floor(time / 1000)}`
}

/** Decodes a time of `markTime` to milliseconds since the epoch. Returns undefined for any other value. */
export function readMarkedTime(value: string): number | undefined {
  return /^@\d{9,11}$/.test(value) ? Number(value.slice(1)) * 1000 : undefined
}

/** Matches each IPv6 address in a value, and each other word without its port or prefix. */
export const wordOfSetting: RegExp = /(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}|[\w.-]+/g
