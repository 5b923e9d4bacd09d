/** The minimum length of a cached list. A shorter list is quicker to count than to compare. */
const minLength: number = 100

/** Returns a function that computes the result for equal arguments only once. A program, its website and its pool often have the same requests. */
export function memoizeByItems<Item, Rest extends readonly unknown[], Result>(
  compute: (items: readonly Item[], ...rest: Rest) => Result,
): (items: readonly Item[], ...rest: Rest) => Result {
  const known: { readonly items: readonly Item[]; readonly rest: Rest; readonly result: Result }[] = []
  return (items, ...rest) => {
    const same = known.find(each => isSame(each.items, items) && isSame(each.rest, rest))
    if (same !== undefined) return same.result
    const result: Result = compute(items, ...rest)
    if (items.length >= minLength) known.push({ items, rest, result })
    return result
  }
}

function isSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, at) => item === other[at])
}
