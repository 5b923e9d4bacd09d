import type { Mark } from '../../../core/mark.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import type { Outcome } from '../../../probe/outcome.ts'
import { version } from '../../../runtime/version.ts'
import { packBalancing } from './balancing.ts'
import { packCandidates } from './candidates.ts'
import { descriptionFormat as format, nrpeBytes, type OwnDescription } from './description.ts'
import { packOutline } from './outline.ts'
import { pack } from './pack.ts'

/** Only these keys of the model leave the director. So a key that the model gains later cannot reveal a secret. */
const sent: ReadonlySet<string> = new Set(
  `global instances syncGroups virtualServers value mark name version routerId syncDaemon interface instance id group port
  nftablesIpvsStart netNamespace ipvsNamespace state priority advertInterval authentication type password hmac keys bytes
  activeKey mode antiReplay hmacSecrets nopreempt unicastSource unicastPeers multicastGroup useVmac ownInterface vips family
  address prefix device excluded trackScripts isReversed trackInterfaces causesFault members targets kind first last fwmark
  protocol scheduler flags method onePacket persistence timeout granularity engine quorum hysteresis haSuspend sorryServer
  realServers weight checkers subject virtualHost pageCount comparesPage publicQuestion payload reply min max`.split(
    /\s+/,
  ),
)

/** A health check or a real server often has these values of its enclosing block. */
const repeated: ReadonlySet<string> = new Set(['address', 'port', 'subject', 'virtualHost'])

/** The answer of `--describe`: one line of JSON. read.ts reads it. */
export function writeDescription(described: Outcome<OwnDescription>): string {
  const content = described.ok
    ? packDescription(described.value)
    : { problem: { text: described.text, actions: described.hint } }
  return `${JSON.stringify({ format, version, ...content })}\n`
}

/** Bytes for the format, the version and the names of further keys. */
const frame = 200

/** Only predictions need the additions. So they are dropped, the least useful first, if NRPE would cut the answer. */
function packDescription({ model, lines, interfaces, mistakes, ...rest }: OwnDescription): object {
  const needed = { ...rest, model: packModel(model) }
  const outlines = lines === undefined ? [] : packOutline(lines)
  const additions = [
    { candidates: packCandidates(model) },
    { balancing: packBalancing(model) },
    { mistakes },
    { interfaces },
    ...outlines.map(each => ({ outline: each })).toReversed(),
  ]
  const measure = (content: object) => Buffer.byteLength(JSON.stringify(content))
  const needsSsh = measure(needed) > 2 ** 16
  let sent: object = needed
  for (const addition of additions) {
    const more = { ...sent, ...addition }
    if (needsSsh || measure(more) + frame < nrpeBytes) sent = more
  }
  return sent
}

/**
 * NRPE carries 64 KiB, so blocks must look alike to the compression. A mark is `[file, line, column]`, and its line counts
 * from the mark before. `null` repeats the last value of its key.
 */
function packModel(model: Model): string {
  const files = new Map<string, number>()
  const last = new Map<string, unknown>()
  let before = 0
  const packMark = ({ file, line, column }: Mark): number[] => {
    const step = line - before
    before = line
    return [files.getOrInsert(file, files.size), step, column]
  }
  const json = JSON.stringify(model, function (this: unknown, key, value) {
    if (key === '' || Array.isArray(this)) return value
    if (value === undefined || !sent.has(key)) return undefined
    if (key === 'mark' || key === 'nopreempt') return packMark(value)
    if (!repeated.has(key)) return value
    if (last.get(key) === value) return null
    last.set(key, value)
    return value
  })
  return pack(`${JSON.stringify([...files.keys()])}\n${json}`)
}
