import type { Diagnostic } from './diagnostic.ts'

/** Keeps the first item with each key. `onRepeat` is called with each later one, together with the first. */
export function keepFirst<T extends object>(
  items: Iterable<T>,
  keyOf: (item: T) => unknown,
  onRepeat?: (item: T, first: T) => void,
): T[] {
  const known = new Map<unknown, T>()
  for (const item of items) {
    const key = keyOf(item)
    const first = known.get(key)
    if (first === undefined) known.set(key, item)
    else onRepeat?.(item, first)
  }
  return [...known.values()]
}

/** Removes duplicate diagnostics: several processes of keepalived may find the same problem. */
export function mergeDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return keepFirst(diagnostics, identifyDiagnostic)
}

export function identifyDiagnostic({ rule, mark, text }: Diagnostic): string {
  return `${rule} ${mark?.file}:${mark?.line}:${mark?.column} ${text}`
}
