/** A list that is not empty. */
export type Group<T> = readonly [T, ...T[]]

/** Groups items that are one problem, because they have the same key. */
export function groupAlike<T>(items: Iterable<T>, keyOf: (item: T) => unknown): Group<T>[] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][]
}
