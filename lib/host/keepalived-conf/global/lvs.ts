/** Parses the LVS settings of global_defs: lvs_sync_daemon and lvs_timeouts. */

import { parseAddress } from '#addresses/address.ts'
import { countBytes } from '#data/bytes.ts'
import { getOwn } from '#data/own-property.ts'
import type { Value } from '../keyword.ts'
import type { SyncDaemon } from '../model.ts'
import { quoted, type ReportDiagnostic, valueMark } from '../report.ts'
import type { Word } from '../tree.ts'
import { refuseLine } from '../value.ts'
import { readUnsigned } from '../values/numbers.ts'
import { noteSince } from '../version.ts'
import type { GlobalDraft } from './draft.ts'
import { multicastFamily } from './values.ts'

/** Problems of lvs_sync_daemon and lvs_timeouts share this rule. */
const rule = 'sync-daemon-option'

/** 31 days */
const timeoutMax = 2_678_400

/** Options of lvs_sync_daemon that have a number, with its minimum and maximum. */
const numbers: Readonly<Record<string, readonly [number, number]>> = {
  id: [0, 255],
  maxlen: [1, 65_507],
  port: [1, 65_535],
  ttl: [1, 255],
}

/** Parses `lvs_sync_daemon INTERFACE [[inst] INSTANCE] [id N] …`, as lvs_syncd_handler() in keepalived's global_parser.c does. */
export const syncDaemon: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [head, device, ...options] }) => {
    const { report } = draft
    const example = `Write: ${keyword} eth0 VI_1`
    if (device === undefined)
      return refuseLine(draft, head.mark, `${keyword} has no interface`, example, rule)
    if (options.length === 0 && !report.changes.has('readsSyncInstance')) {
      const problem = `${keyword} needs an instance ${noteSince('readsSyncInstance')}`
      return refuseLine(draft, head.mark, problem, example, rule)
    }
    if (countBytes(device.text) > 15) {
      const problem = `interface name ${quoted(device)} is too long (${keyword})`
      return refuseLine(draft, device.mark, problem, 'Use at most 15 characters', rule)
    }
    const value = { interface: device.text, ...readOptions(options, report) }
    draft.syncDaemon = { value, mark: device.mark }
    return true
  },
}

type Options = { -readonly [Name in keyof Omit<SyncDaemon, 'interface'>]: SyncDaemon[Name] }

function readOptions(words: readonly Word[], report: ReportDiagnostic): Options {
  const read: Options = { instance: undefined, id: undefined }
  for (let at = 0; at < words.length; at++) {
    const [word, value] = [words[at], words[at + 1]]
    if (word === undefined) break
    const range = getOwn(numbers, word.text)
    if ((range !== undefined ? at === 0 : word.text === 'inst') && !report.changes.has('readsSyncInstance')) {
      const text = `keepalived ${noteSince('readsSyncInstance')} expects the name of the instance, not ${quoted(word)} (lvs_sync_daemon)`
      report(rule, word.mark, text, 'Write: lvs_sync_daemon eth0 VI_1')
      if (at++ === 0) read.instance = word.text
      continue
    }
    if (range === undefined && word.text !== 'inst' && word.text !== 'group') {
      readOldForm(at, word, read, report)
      continue
    }
    at++
    if (word.text === 'inst') {
      if (read.instance === undefined) read.instance = value?.text
      else
        report(
          rule,
          word.mark,
          'lvs_sync_daemon has a second instance: keepalived ignores it',
          'Write one instance',
        )
    } else if (value === undefined) report(rule, word.mark, `${word.text} has no value (lvs_sync_daemon)`)
    else if (range !== undefined) readNumber(word, value, range, read, report)
    else readGroup(value, read, report)
  }
  return read
}

function readNumber(
  { text: name }: Word,
  word: Word,
  [min, max]: readonly [number, number],
  read: Options,
  report: ReportDiagnostic,
): void {
  const { value, problem } = readUnsigned(word, min, max)
  if (value !== undefined) Object.assign(read, { [name]: value })
  if (problem === undefined) return
  const text = `${name} ${problem}: keepalived ignores it (lvs_sync_daemon)`
  report(rule, word.mark, text, `Write ${name} with a number from ${min} to ${max}`)
}

function readGroup(word: Word, read: Options, report: ReportDiagnostic): void {
  const address = parseAddress(word.text)
  if (address !== undefined && multicastFamily(address.text) !== undefined) read.group = address.text
  if (multicastFamily(word.text) !== undefined) return
  const text = `group ${quoted(word)} is not a multicast address: keepalived ignores it (lvs_sync_daemon)`
  report(rule, word.mark, text, 'Write a multicast address, such as 224.0.0.81')
}

/** Reads the older forms without `inst` and `id`: `IF INSTANCE` and `IF INSTANCE ID`. */
function readOldForm(at: number, word: Word, read: Options, report: ReportDiagnostic): void {
  if (at === 0) {
    read.instance = word.text
    return
  }
  if (at > 1) {
    const text = `unknown word ${quoted(word)} (lvs_sync_daemon)`
    report(rule, word.mark, text, 'Use inst, id, maxlen, port, ttl and group')
    return
  }
  const { value, problem } = readUnsigned(word, 0, 255)
  if (value !== undefined) read.id = value
  const text =
    problem === undefined
      ? `id is missing before ${value} (lvs_sync_daemon)`
      : `id ${problem}: keepalived uses the virtual_router_id (lvs_sync_daemon)`
  report(rule, word.mark, text, 'Write id before the number')
}

/** Parses `lvs_timeouts tcp N tcpfin N udp N`. */
export const timeouts: Value<GlobalDraft> = {
  take: (draft, statement) => {
    const { report } = draft
    const words = statement.words.slice(1)
    if (words.length < 2) {
      const hint = 'Write: lvs_timeouts tcp 900 tcpfin 120 udp 300'
      refuseLine(draft, valueMark(statement), 'lvs_timeouts has no value', hint, rule)
      return
    }
    for (let at = 0; at < words.length; at++) {
      const [word, value] = [words[at], words[at + 1]]
      if (word === undefined) break
      if (!['tcp', 'tcpfin', 'udp'].includes(word.text)) {
        const text = `unknown word ${quoted(word)} (lvs_timeouts)`
        report(rule, word.mark, text, 'Use tcp, tcpfin and udp')
        continue
      }
      at++
      const reading = value && readUnsigned(value, 0, timeoutMax)
      // For the kernel, 0 means no change.
      if (reading?.value !== undefined)
        draft.timeouts = { ...draft.timeouts, [word.text]: reading.value || undefined }
      const problem = reading === undefined ? 'has no value' : reading.problem
      if (problem === undefined) continue
      const text = `${word.text} ${problem}: keepalived ignores it (lvs_timeouts)`
      report(rule, (value ?? word).mark, text, `Write seconds, from 0 to ${timeoutMax}`)
    }
  },
}
