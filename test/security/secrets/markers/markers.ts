/** Makes a different secret for each place where users write one, and finds these markers in what the product emits. */
import { createHash } from 'node:crypto'
import { unpackAll } from '../unpack.ts'

/** The forms of generated tokens. Each has a digit before a letter, as nearly all have. */
const forms: readonly ((bytes: Buffer) => string)[] = [
  bytes => bytes.toString('hex', 0, 16),
  bytes => bytes.toString('hex', 0, 16).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  bytes => `k7${bytes.toString('hex', 0, 7)}`,
  bytes => `Q2${bytes.toString('base64url').replace(/[_-]/g, '').slice(0, 18)}`,
]

const partLength: number = 8
const placesByPart = new Map<string, string>()

/** Returns the marker of a place. TEST_SEED chooses it. */
export function mark(place: string): string {
  const bytes: Buffer = createHash('sha256')
    .update(`${process.env.TEST_SEED ?? 1} ${place}`)
    .digest()
  const marker: string = forms[bytes.readUInt8(31) % forms.length]?.(bytes) ?? ''
  // Base64 has three spellings, by the length of the text before the marker.
  const encoded: string[] = [0, 1, 2].map(skip =>
    Buffer.from(marker.slice(skip, skip + 9)).toString('base64'),
  )
  for (const part of [...listParts(marker), ...encoded.map(text => text.slice(0, partLength))])
    placesByPart.set(part.toLowerCase(), place)
  hexParts.set(Buffer.from(marker.slice(0, partLength)).toString('hex'), place)
  return marker
}

const hexParts = new Map<string, string>()

function listParts(text: string): string[] {
  return Array.from({ length: text.length - partLength + 1 }, (_, at) => text.slice(at, at + partLength))
}

/** Replaces each `@place@` of a text with its marker. */
export function plant(template: string): string {
  return template.replace(/@([a-z]+:[a-z-]+)@/g, (_, place: string) => mark(place))
}

/** Maps the place of each marker in a text to its first surroundings. It also finds parts, another case, Base64 and hex. */
export function findMarkers(whole: string): Map<string, string> {
  const text: string = `${whole}\n${unpackAll(whole)}`
  const lower: string = text.replace(/[A-Z]+/g, letters => letters.toLowerCase())
  const found = new Map<string, string>()
  for (const [part, place] of [...placesByPart, ...hexParts]) {
    const at: number = found.has(place) ? -1 : lower.indexOf(part)
    if (at >= 0) found.set(place, text.slice(Math.max(0, at - 90), at + 40).replace(/[^!-~]+/g, ' '))
  }
  return found
}

/** Lists the leaks of some texts, each with its source. */
export function listLeaks(texts: Iterable<readonly [source: string, text: string]>): string[] {
  return [...texts].flatMap(([source, text]) =>
    [...findMarkers(text)].map(([place, around]) => `${place} in ${source}: ${around}`),
  )
}
