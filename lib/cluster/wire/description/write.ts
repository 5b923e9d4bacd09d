import { version } from '@lvs/checks/runtime'
import type { Outcome } from '@lvs/host/probes'
import { descriptionFormat as format, nrpeBytes, type OwnDescription, sentSchema } from './description.ts'
import { keepDeclared } from './keep-declared.ts'
import { packOutline } from './outline.ts'
import { packParts } from './parts.ts'

/** Writes the response of `--describe`: one line of JSON. read.ts reads it. */
export function writeDescription(described: Outcome<OwnDescription>): string {
  const content = described.ok
    ? packDescription(described.value)
    : { problem: { text: described.text, actions: described.hint } }
  return `${JSON.stringify({ format, version, ...content })}\n`
}

/** Bytes for the format, the version and the names of further keys. */
const reservedBytes = 200

/**
 * Packs a description. Only predictions need the `additions`, so each is only added if the response still fits into NRPE.
 * The most useful comes first. The whole outline replaces the short one if it fits.
 */
function packDescription({ lines, ...own }: OwnDescription): object {
  const { model: configuration, interfaces, mistakes, ...rest } = keepDeclared(sentSchema, own)
  const { model, candidates, balancing } = packParts(configuration)
  const needed = { ...rest, model }
  const outlines = lines === undefined ? [] : packOutline(lines)
  const additions = [
    { candidates },
    { balancing },
    { mistakes },
    { interfaces },
    ...outlines.map(outline => ({ outline })).toReversed(),
  ]
  const measure = (content: object) => Buffer.byteLength(JSON.stringify(content))
  // If even the needed part exceeds NRPE, only ssh can carry the response, so nothing is dropped.
  const needsSsh = measure(needed) > 2 ** 16
  let sent: object = needed
  for (const addition of additions) {
    const more = { ...sent, ...addition }
    if (needsSsh || measure(more) + reservedBytes < nrpeBytes) sent = more
  }
  return sent
}
