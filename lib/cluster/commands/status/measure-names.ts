import { findMax } from '@lvs/host/data'

/** Returns the length of the longest name, or 0 without an item. */
export function measureNames(items: readonly { readonly name: string }[]): number {
  return findMax(items, ({ name }) => name.length)
}
