/** Removes repeated items, and keeps the order. */
export function unique<Item>(items: Iterable<Item> | undefined): Item[] {
  return [...new Set(items)]
}

/** Keeps one item for each key: the last one, at the position of the first. */
export function uniqueBy<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[] {
  return [...new Map(items.map(item => [keyOf(item), item])).values()]
}

export function sumOf<Item>(items: readonly Item[], read: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + read(item), 0)
}

/** Makes a comparator for `sort`. Lower keys come first, and false before true. A later key only decides a tie. */
export function orderBy<Item>(
  ...keys: readonly ((item: Item) => number | boolean)[]
): (one: Item, other: Item) => number {
  return (one, other) => {
    for (const keyOf of keys) {
      const difference: number = Number(keyOf(one)) - Number(keyOf(other))
      if (difference) return difference
    }
    return 0
  }
}
