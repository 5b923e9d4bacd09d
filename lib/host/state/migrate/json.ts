/** Migrates saved JSON, such as state files and snapshots, from format 1 to format 2. */

/**
 * A value of an earlier format, before a schema has checked it.
 * Migrations change it in place, and leave its invalid parts to that schema.
 */
// biome-ignore lint/suspicious/noExplicitAny: the types of old formats are not kept
export type Json = any

/** Renames a key of an object, if it has that key. */
export function moveKey(owner: Json, from: string, to: string): void {
  if (owner[from] === undefined) return
  owner[to] = owner[from]
  delete owner[from]
}

/** The keys of format 1, and their standard terms in format 2. */
const terms: ReadonlyMap<string, string> = new Map([
  ['look', 'snapshot'],
  ['sightings', 'occurrences'],
  ['lapses', 'collectionErrors'],
  ['stretches', 'buckets'],
  ['lastHarm', 'lastImpact'],
  ['terminalCommand', 'command'],
])

function renameTerms(value: Json): void {
  if (typeof value !== 'object' || value === null) return
  for (const key of Object.keys(value)) {
    renameTerms(value[key])
    const term: string | undefined = terms.get(key)
    if (term !== undefined) moveKey(value, key, term)
  }
  // The subject of an occurrence begins with this word if clients notice its problem.
  if ('first' in value && typeof value.subject === 'string')
    value.subject = value.subject.replace(/^harm /, 'impact ')
}

/**
 * Converts a document of format 1 to format 2. One without a number has format 1. Any other stays as it is.
 * @param convert makes the changes beside the new keys
 */
export function toFormat2(document: Json, convert?: (document: Json) => void): unknown {
  try {
    if ((document.format ?? 1) !== 1) return document
    document.format = 2
    renameTerms(document)
    convert?.(document)
  } catch {
    // The schema names the part that is invalid.
  }
  return document
}
