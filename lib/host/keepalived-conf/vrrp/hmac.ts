/** Parses and validates the auth_hmac block of a vrrp_instance, with which keepalived signs its adverts. */

import { count } from '@lvs/plugin/text'
import { encodeBytes } from '#data/bytes.ts'
import { fix } from '#findings/action.ts'
import type { Value } from '../keyword.ts'
import type { Hmac, HmacKey } from '../model.ts'
import type { Statement } from '../tree.ts'
import { changedBy, oneOf } from '../value.ts'
import { readUnsigned } from '../values/numbers.ts'
import type { HmacDraft, InstanceDraft, KeyLine } from './draft.ts'

/** Returns the draft for an auth_hmac block. Several such blocks of an instance share one draft. */
export function openHmac(draft: InstanceDraft, { words: [{ mark }] }: Statement): HmacDraft {
  const { owner, report } = draft
  draft.hmac ??= { owner, report, taken: new Map(), mark, keys: [] }
  return draft.hmac
}

/** The lengths of a key in bytes that keepalived accepts. */
const [shortest, longest] = [32, 64]

/** Parses a `key` line. No message may contain a word of this line: somebody may write the key where its id should be. */
export const hmacKey: Value<HmacDraft> = {
  take: ({ keys }, { words: [{ mark }, ...words] }) => {
    const [id, key] = words
    const line = { mark, secrets: words.map(({ text }) => text) }
    if (id === undefined || key === undefined) {
      keys.push({ ...line, id: undefined, problem: 'a key needs an id and a value' })
      return
    }
    const { value } = readUnsigned(id, 1, 255)
    const problem = value === undefined ? 'the id of a key is not a number from 1 to 255' : undefined
    keys.push({ ...line, id: value, ...(problem === undefined ? readKey(key.text) : { problem }) })
  },
}

function readKey(text: string): Pick<KeyLine, 'bytes' | 'file' | 'problem'> {
  if (text.startsWith('file:')) return { file: text.slice(5) }
  const bytes = text.startsWith('hex:') ? decodeHex(text.slice(4)) : encodeBytes(text)
  if (bytes === undefined) return { problem: 'has characters that are not hexadecimal' }
  const { length } = bytes
  return length >= shortest && length <= longest
    ? { bytes }
    : { problem: `has ${count(length, 'byte')}, expected ${shortest} to ${longest}` }
}

/** Reads hexadecimal digits like read_hex_str() of keepalived's lib/parser.c: a digit before a blank is a byte too. */
function decodeHex(text: string): string | undefined {
  if (/[^0-9a-f \t]/i.test(text)) return undefined
  const bytes = text.match(/[0-9a-f]{1,2}/gi) ?? []
  return String.fromCharCode(...bytes.map(each => Number.parseInt(each, 16)))
}

const modes = ['enforce', 'permissive', 'receive-only'] as const
export const hmacMode = changedBy<HmacDraft>(
  'completesHmac',
  oneOf(modes.slice(0, 2), 'mode'),
  oneOf(modes, 'mode'),
)

/**
 * Checks the keys after everything is read, and returns the settings that keepalived uses.
 * Without a key for active_key, keepalived drops the whole block: it neither signs its adverts nor verifies those of others.
 */
export function completeHmac(instance: InstanceDraft, family: 4 | 6, strict: boolean): Hmac | undefined {
  const { hmac: draft, owner, report } = instance
  if (draft === undefined) return undefined
  const { mark, activeKey } = draft
  const { keys, refused } = sortKeys(draft)
  const active = keys.find(({ id }) => id === activeKey?.value)
  const cause = active === undefined ? findCause(refused, activeKey?.value) : undefined
  for (const key of refused) {
    if (key === cause) continue
    const text = `${key.problem}: keepalived ignores this key (${owner})`
    report('vrrp-value', key.mark, text, 'Write each key once, with an id and 32 to 64 bytes')
  }
  if (active === undefined) {
    reportOff(draft, cause, keys[0]?.id)
    return undefined
  }
  if (family === 6 && !report.changes.has('completesHmac')) {
    const text = `auth_hmac does not work with IPv6 before keepalived 2.4.2: no director accepts an advert (${owner})`
    const hint = 'Install keepalived 2.4.2 or later on every director, or remove auth_hmac'
    report('hmac-ipv6', mark, text, hint)
  }
  return {
    mark,
    keys,
    activeKey: active.id,
    mode: completeMode(draft, strict),
    antiReplay: draft.antiReplay?.value === 'monotonic' ? 'monotonic' : 'time',
  }
}

/** A key that keepalived does not use. */
type RefusedHmacKey = Required<Pick<KeyLine, 'id' | 'mark' | 'problem'>>

/** Splits the key lines into used and refused keys. The first valid line of each id counts. */
function sortKeys({ keys: lines }: HmacDraft) {
  const keys = new Map<number, HmacKey>()
  const refused: RefusedHmacKey[] = []
  for (const { id, mark, problem, bytes, file } of lines) {
    if (id === undefined) refused.push({ id, mark, problem: `${problem}` })
    else if (problem !== undefined) refused.push({ id, mark, problem: `key ${id} ${problem}` })
    else if (keys.has(id)) refused.push({ id, mark, problem: `key ${id} is defined already` })
    else keys.set(id, { id, mark, bytes, file })
  }
  return { keys: [...keys.values()], refused }
}

/** Returns the refused key that was meant to sign the adverts. */
function findCause(
  refused: readonly RefusedHmacKey[],
  active: number | undefined,
): RefusedHmacKey | undefined {
  return active === undefined ? undefined : refused.find(({ id }) => id === undefined || id === active)
}

function reportOff(
  { mark, activeKey, owner, report }: HmacDraft,
  cause: RefusedHmacKey | undefined,
  other: number | undefined,
): void {
  const id = activeKey?.value
  const problem = id === undefined ? 'auth_hmac has no valid active_key' : `active_key ${id} has no key`
  const text = `${cause?.problem ?? problem}: keepalived ignores auth_hmac and does not sign its adverts (${owner})`
  const hint =
    cause !== undefined || other === undefined
      ? [fix('Write a key of 32 to 64 bytes, the same on every director', 'openssl rand -hex 32')]
      : `Write: active_key ${other}${id === undefined ? '' : `, or add key ${id}`}`
  report('hmac-off', (cause ?? activeKey)?.mark ?? mark, text, hint)
}

function completeMode({ mode: given, owner, report }: HmacDraft, strict: boolean): Hmac['mode'] {
  const mode = modes.find(mode => mode === given?.value) ?? 'enforce'
  if (!strict || mode === 'enforce') return mode
  const text = `strict mode does not allow mode ${mode}: keepalived uses enforce (${owner})`
  report('strict-conflict', given?.mark, text, 'Remove strict mode, at least until every director signs')
  return 'enforce'
}
