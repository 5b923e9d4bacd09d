import type { Diagnostic } from './diagnostic.ts'

/** Two diagnostics with the same key are copies: several processes of keepalived found the same problem. */
export function keyOf({ rule, mark, text }: Diagnostic): string {
  return `${rule} ${mark?.file}:${mark?.line}:${mark?.column} ${text}`
}

/** Keeps the first diagnostic for each problem. */
export function mergeDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const known = new Map<string, Diagnostic>()
  for (const diagnostic of diagnostics) {
    const key = keyOf(diagnostic)
    if (!known.has(key)) known.set(key, diagnostic)
  }
  return [...known.values()]
}
