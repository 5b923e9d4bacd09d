/** Keeps one item for each key: the last one, at the position of the first. */
export function uniqueBy<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[] {
  return [...new Map(items.map(item => [keyOf(item), item])).values()]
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

interface Named {
  readonly name?: string | undefined
}

/** Returns the `name` of each item. */
export function namesOf<Name>(items: readonly { readonly name: Name }[]): Name[] {
  return items.map(({ name }) => name)
}

/** Returns the `key` of each item. */
export function keysOf<Key>(items: readonly { readonly key: Key }[]): Key[] {
  return items.map(({ key }) => key)
}

/** Returns the first item with this name. */
export function findNamed<Item extends Named>(
  items: readonly Item[],
  name: string | undefined,
): Item | undefined {
  return items.find(item => item.name === name)
}

/** True if one of the items has this name. */
export function hasNamed(items: readonly Named[], name: string | undefined): boolean {
  return items.some(item => item.name === name)
}

/** Returns the largest of the values, but at least 0. */
export function findMax<Item>(items: readonly Item[], numberOf: (item: Item) => number | undefined): number {
  return items.reduce((max, item) => Math.max(max, numberOf(item) ?? 0), 0)
}

/** Returns undefined for an empty list, so that JSON omits the optional key. */
export function undefinedIfEmpty<List extends readonly unknown[]>(items: List): List | undefined {
  return items.length === 0 ? undefined : items
}
