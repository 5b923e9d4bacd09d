/**
 * Parses the lines of a virtual_server that control how it balances. See check_parser.c of keepalived.
 * Each parser stores its value in the draft, and returns false if keepalived ignores the line.
 */

import { advise, quote } from '@lvs/plugin/text'
import { countBits, formatIpv4Number, parseIpv4Number } from '#addresses/ipv4-number.ts'
import { schedulers as known } from '#ipvs/parse/schedulers.ts'
import type { BlockDraft, Value } from '../keyword.ts'
import type { Method } from '../model.ts'
import { changedBy, inBlock, oneWord, refuseWord, takeNumber, whole } from '../value.ts'
import { readUnsigned, signedMax } from '../values/numbers.ts'
import { noteSince } from '../version.ts'
import { type RealServerDraft, setFamily, type VirtualServerDraft } from './draft.ts'
import { takeMethod } from './forwarding.ts'

const schedulers = [...known.keys()]

export const scheduler = oneWord<VirtualServerDraft>((draft, word, keyword) => {
  const { text: value, mark } = word
  const refuse = (problem: string, hint: string): false => {
    const text = `${keyword} ${problem}: keepalived uses ${draft.scheduler?.value ?? 'wlc'}${inBlock(draft)}`
    draft.report('unknown-scheduler', mark, text, hint)
    return false
  }
  if (value === 'twos' && !draft.report.changes.has('readsTwos'))
    return refuse(`twos is unknown ${noteSince('readsTwos')}`, 'Upgrade, or use another scheduler')
  if (schedulers.includes(value)) {
    draft.scheduler = { value, mark }
    return true
  }
  const lower = value.toLowerCase()
  const hint = schedulers.includes(lower)
    ? `Write ${lower} in small letters`
    : `Unknown scheduler: ${advise(value, schedulers)}`
  return refuse(`${quote(value)} is unknown`, hint)
})

export const forwarding: Value<BlockDraft & { method?: Method | undefined }> = {
  take: takeMethod,
}

/**
 * Returns the parser for a flag of the sh or mh scheduler.
 * The scheduler must be set in a line above: see lbflags_handler() of check_parser.c.
 * `of` is the scheduler that has the flag, undefined for both. `bit` is the IPVS flag to set: 1 for fallback, 2 for port.
 */
export function hashFlag(of: 'sh' | 'mh' | undefined, bit?: 1 | 2): Value<VirtualServerDraft> {
  return {
    words: 0,
    take: (draft, { keyword, words: [{ mark }] }) => {
      const set = draft.scheduler?.value
      const isHash = set === 'sh' || set === 'mh'
      if (of === undefined ? isHash : set === of) {
        if (bit !== undefined) draft.flags.add(bit)
        return true
      }
      const why = set === undefined ? 'no scheduler is set above' : `the scheduler is ${set}`
      const text = `keepalived ignores ${keyword}: ${why}${inBlock(draft)}`
      const hint = of === undefined ? 'Remove it' : `Put it below lb_algo ${of}, or remove it`
      // Other schedulers have no such flag.
      const rule = set === undefined ? 'misplaced-flag' : isHash ? 'foreign-flag' : 'no-effect'
      draft.report(rule, mark, text, hint)
      return false
    },
  }
}

export const protocol: Value<VirtualServerDraft> = {
  words: 1,
  take: (draft, { words: [{ mark }, word] }) => {
    if (word === undefined) return false
    const value = word.text.toUpperCase()
    if (value === 'TCP' || value === 'UDP' || value === 'SCTP') {
      draft.protocol = { value, mark }
      return true
    }
    const text = `protocol ${quote(word.text)} is unknown: keepalived uses ${draft.protocol?.value ?? 'UDP'}${inBlock(draft)}`
    draft.report('unknown-protocol', word.mark, text, 'Write TCP, UDP or SCTP')
    return false
  },
}

const timeout: Value<VirtualServerDraft> = whole(1, 86_400 * 31, 'persistence')

/** Parses persistence_timeout. Without a number, keepalived uses 360 seconds. */
export const persistence: Value<VirtualServerDraft> = {
  ...timeout,
  take: (draft, statement, rules) => {
    const [{ mark }, word] = statement.words
    if (word !== undefined) return timeout.take(draft, statement, rules) !== false
    draft.persistence = { value: 360, mark }
    return true
  },
}

/** Returns the parser for the weight of a real server, or for the default weight in a virtual server. */
export function weight(min: number): Value<RealServerDraft | VirtualServerDraft> {
  return changedBy('readsLargeWeights', whole(min, 65_535, 'weight'), whole(min, signedMax, 'weight'))
}

const exampleMask = 'Write a mask such as 255.255.255.0'

/**
 * Parses persistence_granularity: a mask for IPv4, a prefix length for IPv6. keepalived decides by the family known so far.
 * Like ipvsadm and the kernel, it accepts any IPv4 address in any form as a mask: pgr_handler() of check_parser.c.
 */
export const granularity = oneWord<VirtualServerDraft>((draft, word, keyword) => {
  const family = draft.family ?? (word.text.includes('.') ? 4 : 6)
  if (family === 6) {
    const reading = readUnsigned(word, 1, 128)
    const value = takeNumber(draft, keyword, word, reading, { strict: true }, 'Write a number from 1 to 128')
    if (value === undefined) return false
    draft.granularity = value
  } else {
    const mask = parseIpv4Number(word.text)
    if (mask === undefined) return refuseWord(draft, keyword, word, 'is not a mask', exampleMask)
    const bits = mask.toString(2).padStart(32, '0')
    draft.granularity = countBits(mask)
    // A proper mask begins with ones, and has only zeros after them.
    if (/01|^0/.test(bits)) {
      const text = `keepalived reads ${keyword} ${quote(word.text)} as the mask ${formatIpv4Number(mask)}: unrelated clients share a real server${inBlock(draft)}`
      const isLength = /^\d+$/.test(word.text) && mask >= 1 && mask <= 32
      const hint = isLength ? `Write ${formatIpv4Number(2 ** 32 - 2 ** (32 - mask))}` : exampleMask
      draft.report('odd-granularity', word.mark, text, hint)
    }
  }
  setFamily(draft, family, word.mark)
  draft.persistence ??= { value: 360, mark: word.mark }
  return true
})
