/** Lines of a virtual_server that control how it balances, from check_parser.c of keepalived. */

import { advise } from '../../../core/nearest.ts'
import { quote } from '../../../core/text.ts'
import { schedulers as known } from '../../ipvs/schedulers.ts'
import type { BlockDraft, Value } from '../keyword.ts'
import type { Method } from '../model.ts'
import { inBlock, oneWord, whole } from '../value.ts'
import { noteSince } from '../version.ts'
import type { VirtualServerDraft } from './draft.ts'
import { takeMethod } from './forwarding.ts'

const schedulers = [...known.keys()]

export const scheduler = oneWord<VirtualServerDraft>(schedulers.join(', '), (draft, word, keyword) => {
  const { text: value, mark } = word
  if (value === 'twos' && !draft.report.changes.has('readsTwos')) {
    const text = `${keyword} twos is unknown ${noteSince('readsTwos')}: keepalived uses ${draft.scheduler?.value ?? 'wlc'}${inBlock(draft)}`
    draft.report('unknown-scheduler', mark, text, 'Upgrade, or use another scheduler')
    return false
  }
  if (schedulers.includes(value)) {
    draft.scheduler = { value, mark }
    return true
  }
  const lower = value.toLowerCase()
  const hint = schedulers.includes(lower)
    ? `Write ${lower} in small letters`
    : `Unknown scheduler: ${advise(value, schedulers)}`
  const text = `${keyword} ${quote(value)} is unknown: keepalived uses ${draft.scheduler?.value ?? 'wlc'}${inBlock(draft)}`
  draft.report('unknown-scheduler', mark, text, hint)
  return false
})

export const forwarding: Value<BlockDraft & { method?: Method | undefined }> = {
  expected: 'NAT, DR or TUN; after TUN its type, port and checksum',
  take: takeMethod,
}

/**
 * A flag of the sh or mh scheduler. It needs the scheduler in a line above, see lbflags_handler() of check_parser.c.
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
  expected: 'TCP, UDP or SCTP',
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

export const persistence: Value<VirtualServerDraft> = {
  ...timeout,
  take: (draft, statement, rules) => {
    const [{ mark }, word] = statement.words
    if (word !== undefined) return timeout.take(draft, statement, rules) !== false
    draft.persistence = { value: 360, mark }
    return true
  },
}
