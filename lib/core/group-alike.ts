export type NonEmpty<T> = readonly [T, ...T[]]

/** Groups items that are one problem, because they have the same key. */
export function groupAlike<T>(items: Iterable<T>, keyOf: (item: T) => unknown): NonEmpty<T>[] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][]
}
