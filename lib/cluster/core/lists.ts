export function namesOf<Name>(items: readonly { readonly name: Name }[]): Name[] {
  return items.map(({ name }) => name)
}

/** For an optional key of a result: JSON omits undefined. */
export function undefinedIfEmpty<List extends readonly unknown[]>(items: List): List | undefined {
  return items.length === 0 ? undefined : items
}
