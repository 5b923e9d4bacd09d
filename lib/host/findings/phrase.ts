/** A phrase is a text with placeholders for hosts and addresses. The cluster tool fills in names that one check does not know. */

import type { Phrase, Placeholder } from '@lvs/plugin/text'

/** Makes a phrase that a check prints as `text`, and that the cluster replaces with a name. */
export function placeholder(of: Exclude<Placeholder['of'], 'address'>, text: string): Phrase {
  return { parts: [{ of, text }] }
}

/** The words `this host`, which the cluster replaces with the name of that host. */
export const thisHost = placeholder('host', 'this host')

/**
 * Returns a placeholder for an address, which `lvs-checks status` replaces if it knows the name.
 * @param text the address with a port
 */
export function hostAt(address: string, text = address): Phrase {
  return { parts: [{ of: 'address', text, address }] }
}

/** Splits a phrase into its texts and its placeholders. */
export function partsOf(phrase: Phrase | number): readonly (string | Placeholder)[] {
  return typeof phrase === 'object' ? phrase.parts : [String(phrase)]
}
