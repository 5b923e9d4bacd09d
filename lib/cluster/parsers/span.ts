import type { AddressRange } from '@lvs/checks/parsers'

export function overlaps(one: AddressRange, other: AddressRange): boolean {
  return one.family === other.family && one.first <= other.last && other.first <= one.last
}
