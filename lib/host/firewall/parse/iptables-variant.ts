/** iptables exists in two variants, which see different tables. A host may use both. */
export type IptablesVariant = 'nft' | 'legacy'

/**
 * Parses the variant from the first comment of iptables-save, or from its version: `iptables-save v1.8.9 (nf_tables)`.
 * Versions before 1.8 have only one. Undefined if the line does not show it.
 */
export function parseVariant(line: string): IptablesVariant | undefined {
  if (line.includes('(nf_tables)')) return 'nft'
  return /\(legacy\)|\bv1\.[0-7]\./.test(line) ? 'legacy' : undefined
}
