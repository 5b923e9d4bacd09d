/** Parses a line of virtual_ipaddress, virtual_ipaddress_excluded or static_ipaddress: an address with its options. */

import { familyOf } from '#addresses/address.ts'
import { countBytes } from '#data/bytes.ts'
import { getOwn } from '#data/own-property.ts'
import type { Value, Written } from '../keyword.ts'
import { quoted, type ReportDiagnostic } from '../report.ts'
import { beginsComment, reportForeignComment } from '../syntax/foreign-comment.ts'
import type { Statement, Word } from '../tree.ts'
import { parseAddressWithoutZone } from '../values/address.ts'
import { readUnsigned, unsignedMax } from '../values/numbers.ts'
import { type ChangeName, noteSince } from '../version.ts'
import type { AddressLine, InstanceDraft } from './draft.ts'

interface LineDraft {
  readonly report: ReportDiagnostic
  /** The address as written, in quotes. */
  readonly title: string
  readonly family: 4 | 6
  prefix: number
  device?: Written<string>
  label?: string
  peer?: true
  broadcast?: true
  /** True if the broadcast address is `+` or `-`: keepalived computes it from the prefix. */
  isComputed?: boolean
  scope?: boolean
  group?: Word
  vmac?: true
  preferred?: string
}

/** Reads the value of an option. `drop`: keepalived ignores the address. `again`: it reads the value as an option. */
type Option = (draft: LineDraft, value: Word) => 'drop' | 'again' | undefined

const scopes = ['global', 'nowhere', 'host', 'link', 'site']
const flags = ['home', '-nodad', 'mngtmpaddr', 'noprefixroute', 'autojoin', 'no_track']

const laterWords: ReadonlyMap<string, ChangeName> = new Map([
  ['preferred_lft', 'readsLifetimes'],
  ['use_vmac', 'readsAddressVmac'],
])

function drop(
  { report, title }: Pick<LineDraft, 'report' | 'title'>,
  word: Word,
  problem: string,
  hint?: string,
) {
  report('vip-refused', word.mark, `address ${title} ${problem}: keepalived ignores it`, hint)
  return 'drop' as const
}

/** Reports a problem with an address that keepalived still uses. */
function reportOptionProblem(
  { report, title }: LineDraft,
  word: Word,
  problem: string,
  hint?: string,
): undefined {
  report('vip-option', word.mark, `${problem} (address ${title})`, hint)
}

/** Reports an option that has no meaning for this address. */
function reportIneffectiveOption({ report, title }: LineDraft, word: Word, problem: string): void {
  report('no-effect', word.mark, `${problem} (address ${title})`, 'Remove it')
}

function readBroadcast(draft: LineDraft, value: Word): 'drop' | undefined {
  if (draft.family === 6)
    return drop(draft, value, 'is IPv6 and has a broadcast address', 'Remove the broadcast address')
  draft.broadcast = true
  draft.isComputed = value.text === '+' || value.text === '-'
  if (draft.isComputed || parseAddressWithoutZone(value.text)?.family === 4) return undefined
  return drop(draft, value, `has the invalid broadcast address ${quoted(value)}`, 'Write: brd +')
}

const options: Readonly<Record<string, Option>> = {
  dev(draft, value) {
    if (draft.device !== undefined) return drop(draft, value, 'has two interfaces', 'Write dev once')
    draft.device = { value: value.text, mark: value.mark }
    return undefined
  },
  scope(draft, value) {
    if (!scopes.includes(value.text) && readUnsigned(value, 0, 255).value === undefined)
      return reportOptionProblem(
        draft,
        value,
        `unknown scope ${quoted(value)}`,
        `Write one of ${scopes.join(', ')}`,
      )
    draft.scope = value.text !== 'global' && value.text !== '0'
    return undefined
  },
  brd: readBroadcast,
  broadcast: readBroadcast,
  label(draft, value) {
    if (countBytes(value.text) > 15)
      return drop(draft, value, `has a label of ${value.text.length} characters`, 'Use at most 15 characters')
    draft.label = value.text
    return undefined
  },
  peer(draft, value) {
    if (draft.peer) {
      reportOptionProblem(draft, value, `second peer address ${quoted(value)}`, 'Write peer once')
      return 'again'
    }
    const peer = parseAddressWithoutZone(value.text)
    if (peer?.family !== draft.family)
      return reportOptionProblem(draft, value, `peer ${quoted(value)} is not an IPv${draft.family} address`)
    if (draft.prefix !== fullPrefixLength(draft.family))
      reportIneffectiveOption(draft, value, 'the prefix length has no effect beside a peer address')
    draft.peer = true
    draft.prefix = fullPrefixLength(draft.family)
    return undefined
  },
  preferred_lft(draft, value) {
    const { problem } = readUnsigned(value, 0, unsignedMax)
    draft.preferred = value.text
    if (value.text === 'forever' || problem === undefined) return undefined
    return reportOptionProblem(draft, value, `preferred_lft ${problem}`, 'Write seconds or forever')
  },
}

function fullPrefixLength(family: 4 | 6): number {
  return family === 4 ? 32 : 128
}

/**
 * Reads a line of virtual_ipaddress, virtual_ipaddress_excluded or static_ipaddress, like alloc_ipaddress() of
 * keepalived's vrrp_ipaddress.c. If keepalived ignores the address, reports it and returns undefined.
 * @param groups names for track_group, which only static addresses may have
 */
export function readAddressLine(
  { words: [word, ...rest] }: Statement,
  report: ReportDiagnostic,
  groups?: ReadonlySet<string>,
): AddressLine | undefined {
  const family = familyOf(word.text)
  const draft: LineDraft = { report, title: quoted(word), family, prefix: readPrefix(word, family, report) }
  const address = parseAddressWithoutZone(word.text.split('/', 1)[0] ?? '')
  if (address?.family !== family) {
    const text = `${quoted(word)} is not an IP address: keepalived ignores it`
    report('vip-refused', word.mark, text, 'Write an address, such as 192.0.2.10/32, not the name of a host')
    return undefined
  }
  if (!readOptions(draft, rest, groups)) return undefined
  finish(draft, word)
  const { prefix, device, preferred } = draft
  return {
    family,
    address: address.text,
    prefix,
    device,
    label: family === 6 ? undefined : draft.label,
    vmac: draft.vmac === true,
    deprecated: preferred === undefined ? family === 6 && prefix === 128 : Number(preferred) === 0,
    mark: word.mark,
  }
}

function readPrefix(word: Word, family: 4 | 6, report: ReportDiagnostic): number {
  const slash = word.text.indexOf('/')
  if (slash < 0) return fullPrefixLength(family)
  const reading = readUnsigned({ ...word, text: word.text.slice(slash + 1) }, 0, fullPrefixLength(family))
  const value = reading.value ?? reading.lenient ?? fullPrefixLength(family)
  if (reading.problem !== undefined) {
    const text = `prefix length ${reading.problem}: keepalived uses /${value} (address ${quoted(word)})`
    report('vip-option', word.mark, text, `Write: ${word.text.slice(0, slash)}/${fullPrefixLength(family)}`)
  }
  return value
}

/** Reads the options after an address. Returns false if keepalived ignores the address. */
function readOptions(draft: LineDraft, words: readonly Word[], groups?: ReadonlySet<string>): boolean {
  const comment: number = words.findIndex(({ text }) => beginsComment(text))
  for (let at = 0; at < words.length; at++) {
    const word = words[at]
    if (word === undefined || flags.includes(word.text)) continue
    const change = laterWords.get(word.text)
    if (change !== undefined && !draft.report.changes.has(change)) {
      reportOptionProblem(
        draft,
        word,
        `keepalived ignores ${word.text} ${noteSince(change)}`,
        'Upgrade, or remove it',
      )
      if (Object.hasOwn(options, word.text)) at++
      continue
    }
    const isGroup = groups !== undefined && word.text === 'track_group'
    const option = getOwn(options, word.text)
    if (option === undefined && !isGroup) {
      if (groups === undefined && word.text === 'use_vmac') draft.vmac = true
      else if (at === comment) reportForeignComment(draft.report, word)
      else if (comment < 0 || at < comment) {
        const isAddress: boolean = parseAddressWithoutZone(word.text.split('/', 1)[0] ?? '') !== undefined
        reportOptionProblem(
          draft,
          word,
          `unknown word ${quoted(word)}`,
          isAddress ? 'Write each address on its own line' : undefined,
        )
      }
      continue
    }
    const value = words[at + 1]
    if (value === undefined) {
      drop(draft, word, `has ${word.text} without a value`, 'Add the value')
      return false
    }
    if (isGroup && draft.group !== undefined) {
      reportOptionProblem(draft, value, `second track_group ${quoted(value)}`)
      return true
    }
    if (isGroup && groups.has(value.text)) draft.group = value
    else if (isGroup) {
      const text = `track_group ${quoted(value)} is not defined above (address ${draft.title})`
      draft.report('track-unknown', value.mark, text, 'Put the track_group block above')
    }
    const outcome = option?.(draft, value)
    if (outcome === 'drop') return false
    if (outcome !== 'again') at++
  }
  return true
}

function finish(draft: LineDraft, word: Word): void {
  if (draft.broadcast && draft.peer)
    reportIneffectiveOption(draft, word, 'the broadcast address has no effect beside a peer address')
  else if (draft.isComputed && draft.prefix > 30)
    reportIneffectiveOption(draft, word, `prefix length ${draft.prefix} is too long for a broadcast address`)
  if (draft.family === 4) return
  if (draft.scope) reportIneffectiveOption(draft, word, 'an IPv6 address takes no scope')
  if (draft.label !== undefined) reportIneffectiveOption(draft, word, 'an IPv6 address takes no label')
}

/** Parses virtual_ipaddress: the VIPs in the adverts. All must have the same family. */
export const virtualAddresses: Value<InstanceDraft> = {
  take: (draft, { block }) => {
    for (const line of block?.statements ?? []) {
      const read = readAddressLine(line, draft.report)
      if (read === undefined) continue
      draft.family ??= read.family
      if (read.family === draft.family) draft.vips.push(read)
      else {
        const text = `${read.address} is IPv${read.family} and ${draft.owner} is IPv${draft.family}: keepalived ignores it`
        const hint = 'Put it into virtual_ipaddress_excluded, or into an instance of its own'
        draft.report('vip-refused', read.mark, text, hint)
      }
    }
  },
}

/** Parses virtual_ipaddress_excluded: VIPs that are bound, but are not in the adverts. */
export const excludedAddresses: Value<InstanceDraft> = {
  ...virtualAddresses,
  take: (draft, { block }) => {
    for (const line of block?.statements ?? []) {
      const read = readAddressLine(line, draft.report)
      if (read !== undefined) draft.excluded.push(read)
    }
  },
}
