/** Groups items that are one problem, because they have the same key. No group is empty. */
export function groupAlike<T>(
  items: Iterable<T>,
  keyOf: (item: T) => string,
): readonly (readonly [T, ...T[]])[] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][]
}
