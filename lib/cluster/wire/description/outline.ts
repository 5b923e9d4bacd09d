import { list } from '@lvs/host/data'
import { word } from '@lvs/host/keepalived-conf'
import * as z from 'zod'
import { optionalBoolean } from '../fields.ts'
import type { DescribedOutline, Outline } from './outline-entries.ts'
import { pack, unpack } from './pack.ts'

/** Packs an outline twice: complete, and without the virtual servers, which need most of the space. */
export function packOutline(entries: Outline): readonly [whole: string, short: string] {
  const short = entries.filter(([keyword]) => keyword !== 'virtual_server')
  return [pack(JSON.stringify({ entries })), pack(JSON.stringify({ entries: short, lacksServers: true }))]
}

/** The maximum nesting of an outline, as in virtual_server, real_server, HTTP_GET, url, path. */
const maxDepth = 6

function makeSchema(depth: number): z.ZodType<Outline> {
  const block = depth === 0 ? z.never() : makeSchema(depth - 1)
  return list(z.tuple([word, word, z.string().max(3), block.optional()]), 200_000)
}

/** Unpacks an outline, which only the prediction of a reload needs. Returns undefined if it is damaged. */
export function unpackOutline(packed: string): DescribedOutline | undefined {
  const schema = z.object({ entries: makeSchema(maxDepth), lacksServers: optionalBoolean })
  try {
    return schema.parse(JSON.parse(unpack(packed)))
  } catch {
    return undefined
  }
}
