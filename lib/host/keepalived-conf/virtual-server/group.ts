import { quote } from '@lvs/plugin/text'
import type { Value } from '../keyword.ts'
import { endOf, noteFirst } from '../report.ts'
import { textOf, type Word } from '../tree.ts'
import { inBlock, type Owner, takeNumber } from '../value.ts'
import { fromBits, parseAddressWithoutZone, readSocketAddress, toBits } from '../values/address.ts'
import { readUnsigned, unsignedMax } from '../values/numbers.ts'
import { noteSince } from '../version.ts'
import type { CheckerProcessDraft, GroupEntry } from './draft.ts'

/** Parses a virtual_server_group. keepalived removes an unusable one at the end of its block: vsg_handler() of check_parser.c. */
export const groupEntries: Value<CheckerProcessDraft> = {
  take: ({ groups, removed, report }, statement) => {
    const [{ mark }, name, ...first] = statement.words
    if (name === undefined) return
    const owner = `virtual_server_group ${name.text}`
    const lines = [first, ...(statement.block?.statements.map(statement => statement.words) ?? [])]
    const read = lines.flatMap(words => readEntry(words, { owner, report }) ?? [])
    const entries = report.changes.has('mixesFamilies') ? read : keepFirstFamily(read, { owner, report })
    const [has4 = false, has6 = false] = [4, 6].map(family => entries.some(entry => entry.family === family))
    const withoutFamily = entries.find(entry => entry.family === undefined)
    const end = endOf(statement)
    if (entries.length === 0) {
      const text = `${owner} has no usable entry: keepalived removes it`
      report('empty-group', mark, text, 'Write ADDRESS PORT', ...end)
      removed.set(name.text, mark)
    } else if (has4 && has6 && withoutFamily !== undefined) {
      const text = `${owner} has IPv4, IPv6 and ${withoutFamily.name} without a family: keepalived removes it`
      report(
        'mixed-group',
        mark,
        text,
        `Write ${withoutFamily.name} inet or ${withoutFamily.name} inet6`,
        ...end,
      )
      removed.set(name.text, mark)
    } else if (groups.has(name.text)) {
      const text = `${owner} is defined twice: keepalived only uses the first one`
      const hint = 'Put the entries of both into one block, or rename one'
      const known = groups.get(name.text)?.mark ?? mark
      report('duplicate-group', name.mark, text, hint, noteFirst(known))
    } else {
      const ordered = entries.toSorted((a, b) => Number(a.kind === 'fwmark') - Number(b.kind === 'fwmark'))
      groups.set(name.text, { name: name.text, mark: name.mark, entries: ordered, has4, has6 })
    }
  },
}

/** For versions that cannot mix IPv4 and IPv6 in a group: drops the addresses whose family differs from that of the first one. */
function keepFirstFamily(entries: readonly GroupEntry[], owner: Owner): GroupEntry[] {
  const family = entries.find(({ kind }) => kind === 'address')?.family
  return entries.filter(entry => {
    if (entry.kind === 'fwmark' || entry.family === family) return true
    const text = `keepalived ignores the entry ${quote(entry.name)}: a group cannot mix IPv4 and IPv6 ${noteSince('mixesFamilies')}${inBlock(owner)}`
    const hint = 'Write one group and one virtual_server for each family'
    owner.report('invalid-group-entry', entry.mark, text, hint)
    return false
  })
}

/** Reads an entry like alloc_vsg_entry() of keepalived's check_data.c. */
function readEntry([word, value, ...extra]: readonly Word[], owner: Owner): GroupEntry | undefined {
  if (word === undefined) return undefined
  const name = textOf(value === undefined ? [word] : [word, value])
  if (word.text === 'fwmark') return value && readMark(word, value, extra, name, owner)
  const place = readSocketAddress(word, value)
  if ('refused' in place) return refuseEntry(owner, word, name, place.refused)
  if (place.problem !== undefined) {
    const text = `port ${place.problem}: keepalived uses ${place.port} for ${quote(name)}${inBlock(owner)}`
    owner.report('misread-number', value?.mark, text, 'Write a number from 1 to 65535')
  }
  reportIgnoredWords(owner, extra)
  const written = owner.report.changes.has('readsWholeRanges') ? word.text : cutRange(word.text, place.family)
  const range = readRange(written, toBits(place.address), place.family)
  const isCut = written !== word.text
  const misread = `${noteSince('readsWholeRanges')} it reads ${quote(written)}`
  if ('problem' in range) return refuseEntry(owner, word, name, isCut ? misread : range.problem)
  if (isCut) {
    const text = `keepalived misreads the entry ${quote(name)}: ${misread}${inBlock(owner)}`
    const hint = 'Write a range such as 192.0.2.10-20, or each address'
    owner.report('invalid-group-entry', word.mark, text, hint)
  }
  return { kind: 'address', family: place.family, ...range, port: place.port, name, mark: word.mark }
}

function refuseEntry(owner: Owner, { mark }: Word, name: string, problem: string): undefined {
  const text = `keepalived ignores the entry ${quote(name)}: ${problem}${inBlock(owner)}`
  const hint = 'Write ADDRESS PORT, ADDRESS-LAST PORT, ADDRESS/PREFIX PORT, or fwmark NUMBER'
  owner.report('invalid-group-entry', mark, text, hint)
}

function reportIgnoredWords(owner: Owner, extra: readonly Word[]): void {
  const [first] = extra
  if (first === undefined) return
  const text = `keepalived ignores ${quote(textOf(extra))} after an entry${inBlock(owner)}`
  owner.report('ignored-words', first.mark, text, 'Put each entry on a line of its own')
}

function readMark(
  { mark }: Word,
  value: Word,
  [family, ...extra]: readonly Word[],
  name: string,
  owner: Owner,
): GroupEntry | undefined {
  const fwmark = takeNumber(owner, 'fwmark', value, readUnsigned(value, 0, unsignedMax))
  if (fwmark === undefined) return undefined
  if (family !== undefined && !owner.report.changes.has('mixesFamilies')) {
    reportIgnoredWords(owner, [family, ...extra])
    return { kind: 'fwmark', family: undefined, fwmark, name, mark }
  }
  if (family !== undefined && !['inet', 'inet6'].includes(family.text))
    return refuseEntry(
      owner,
      family,
      `${name} ${family.text}`,
      `${quote(family.text)} is neither inet nor inet6`,
    )
  reportIgnoredWords(owner, extra)
  if (fwmark === 0) {
    const text = `the entry fwmark 0 has no effect: no packet carries the mark 0${inBlock(owner)}`
    owner.report('zero-mark', value.mark, text, 'Use a mark from 1 on')
  }
  const number = family === undefined ? undefined : family.text === 'inet' ? 4 : 6
  return { kind: 'fwmark', family: number, fwmark, name, mark }
}

type AddressRange = { readonly first: bigint; readonly last: bigint } | { readonly problem: string }

/**
 * Returns the range as old versions read it: they ignore a prefix length, and read only the first number of an address after
 * the dash.
 */
function cutRange(text: string, family: 4 | 6): string {
  return text.replace(/\/.*/s, '').replace(family === 4 ? /(-\d+)\..*/s : /(-[\dA-Fa-f]+):.*/s, '$1')
}

function readRange(text: string, first: bigint, family: 4 | 6): AddressRange {
  const slash = text.indexOf('/')
  if (slash >= 0) return readPrefix(text.slice(slash + 1), first, family)
  const dash = text.indexOf('-')
  if (dash < 0) return { first, last: first }
  const end = text.slice(dash + 1)
  return end.includes(family === 4 ? '.' : ':')
    ? readEnd(end, first, family)
    : readLastPart(end, first, family)
}

function readPrefix(text: string, first: bigint, family: 4 | 6): AddressRange {
  const size = family === 4 ? 32 : 128
  const length = /^\s*\+?\d+$/.test(text) ? Number(text) : 0
  if (length < 1 || length > size)
    return { problem: `${quote(text)} is not a prefix length from 1 to ${size}` }
  const rest = (1n << BigInt(size - length)) - 1n
  if ((first & rest) === 0n) return { first, last: first | rest }
  return { problem: `its network begins at ${fromBits(first & ~rest, family)}` }
}

function readEnd(text: string, first: bigint, family: 4 | 6): AddressRange {
  const cut = /^[^-/]*/.exec(text)?.[0] ?? text
  const end = parseAddressWithoutZone(cut)
  if (end === undefined) return { problem: `the end of the range ${quote(text)} is not an IP address` }
  if (end.family !== family) return { problem: 'the ends of the range are of different families' }
  const last = toBits(end.text)
  return last < first ? { problem: 'the range ends before it begins' } : { first, last }
}

/**
 * Reads the end of a range: the last byte in decimal (IPv4) or the last group in hexadecimal (IPv6). See inet_stor() of
 * keepalived's lib/utils.c.
 */
function readLastPart(text: string, first: bigint, family: 4 | 6): AddressRange {
  const digits = (family === 4 ? /^\d+/ : /^[0-9A-Fa-f]+/).exec(text)?.[0] ?? ''
  const max = family === 4 ? 255n : 65_535n
  // If other characters follow the number, keepalived itself accepts it, but keepalived -t does not.
  if (digits !== text) return { problem: `the end of the range ${quote(text)} is not a number` }
  const part = digits === '' ? 0n : BigInt(family === 4 ? digits : `0x${digits}`)
  if (part > max)
    return { problem: `the end of the range ${quote(text)} is above ${family === 4 ? '255' : 'ffff'}` }
  const last = (first & ~max) | part
  return part > (first & max)
    ? { first, last }
    : { problem: 'the range ends before it begins, or where it begins' }
}
