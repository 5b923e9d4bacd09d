import type { Span } from '@lvs/checks/parsers'

export function overlaps(one: Span, other: Span): boolean {
  return one.family === other.family && one.first <= other.last && other.first <= one.last
}
