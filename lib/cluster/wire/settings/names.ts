/**
 * Returns the present name of a settings section.
 * Agents of 0.12.0 hide more words of a proxy, so its two sections cannot be compared.
 */
export function updateName(section: string): string {
  return section.replace(/^configuration of /, 'config of ')
}
