/** A list with at least one item. */
export type NonEmpty<T> = readonly [T, ...T[]]

/** Groups the items that have the same key, in the order of their first occurrence. */
export function groupAlike<T>(items: Iterable<T>, keyOf: (item: T) => unknown): [T, ...T[]][] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][]
}
