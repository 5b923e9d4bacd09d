export function namesOf<Name>(items: readonly { readonly name: Name }[]): Name[] {
  return items.map(({ name }) => name)
}

/** Returns undefined for an empty list, so that JSON omits the optional key. */
export function undefinedIfEmpty<List extends readonly unknown[]>(items: List): List | undefined {
  return items.length === 0 ? undefined : items
}
