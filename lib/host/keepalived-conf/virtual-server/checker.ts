/** Parses what all health check blocks of a real_server (TCP_CHECK, HTTP_GET and others) have in common. */

import { quote } from '@lvs/plugin/text'
import { countBytes } from '#data/bytes.ts'
import type { Keyword, Keywords } from '../keyword.ts'
import { block } from '../reader.ts'
import { endOf } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { inBlock, oneWord, refuseLine, refuseWord } from '../value.ts'
import { readSocketAddress } from '../values/address.ts'
import type { CheckerDraft, CheckerKind, RealServerDraft } from './draft.ts'

type Close = (draft: CheckerDraft, statement: Statement) => void

/** Defaults for a kind of health check. Most kinds connect to the real server, and keepalived runs them at intervals. */
const defaultKind: CheckerKind = { connects: true, timed: true, retry: 1, delayBeforeRetry: 1 }

/** Returns the entry of the keyword table for one kind of health check. `special` says how this kind differs from `defaultKind`. */
export function check(
  keywords: Keywords<CheckerDraft>,
  close: Close,
  special: Partial<CheckerKind> = {},
): Keyword<RealServerDraft> {
  const kind = { ...defaultKind, ...special }
  const openChecker = (server: RealServerDraft, statement: Statement) => {
    server.checkBlocks++
    return newChecker(server, kind, `${statement.keyword} of ${server.owner}`, statement)
  }
  const closeChecker = (draft: CheckerDraft, server: RealServerDraft, statement: Statement) => {
    close(draft, statement)
    if (draft.dropped) return
    const { type, script, hosts } = draft
    // `queue` records whether each queued check connects. That decides whether an HTTP_GET without a url crashes keepalived.
    if (type !== 'FILE_CHECK') server.world.queue.push(kind.connects)
    if (script !== undefined) server.scripts.push(script)
    server.checkers.push(draft, ...hosts.map(host => ({ ...host, type })))
  }
  return block(keywords, openChecker, closeChecker)
}

export function newChecker(
  server: RealServerDraft,
  kind: CheckerKind,
  owner: string,
  { keyword, words: [{ mark }] }: Statement,
): CheckerDraft {
  const { report, family, address, port } = server
  // An SMTP_CHECK gets its address at the end of its block, so a bindto before connect_ip may have another family.
  const connects = kind.connects && keyword !== 'SMTP_CHECK'
  return {
    owner,
    taken: new Map(),
    report,
    type: keyword,
    kind,
    mark,
    server,
    ...(connects ? { family, address } : {}),
    port: { value: connects ? port : 0, mark },
    pages: [],
    hosts: [],
  }
}

/** Drops the check, as keepalived does at the end of its block. */
export function dropChecker(draft: CheckerDraft, statement: Statement, why: string, hint: string): void {
  if (draft.dropped) return
  draft.dropped = true
  const text = `${draft.owner} ${why}: keepalived removes the whole check`
  draft.report('dropped-checker', draft.mark, text, hint, ...endOf(statement))
}

/**
 * Drops a check that connects to an IPv6 link-local address without an interface, like check_conn_opts() of
 * keepalived's check_api.c.
 */
export function checkLinkLocal(draft: CheckerDraft, statement: Statement): void {
  if (draft.bindInterface || !/^fe[89ab]/.test(draft.address ?? '')) return
  dropChecker(
    draft,
    statement,
    `connects to the link-local address ${draft.address} without bind_if`,
    'Add bind_if',
  )
}

// Lines about the connection of a check: check_api.c of keepalived.

/** Reads an address that must have the family of the other one. If keepalived refuses it, returns the reason. */
function readAddress(word: Word, other: 4 | 6 | undefined) {
  const place = readSocketAddress(word)
  if ('refused' in place || other === undefined || other === place.family) return place
  return { refused: `${quote(word.text)} is IPv${place.family}, but the other address is IPv${other}` }
}

export const connectIp = oneWord<CheckerDraft>((draft, word, keyword) => {
  const place = readAddress(word, draft.bindFamily)
  draft.family = 'refused' in place ? undefined : place.family
  draft.address = 'refused' in place ? undefined : place.address
  if (!('refused' in place)) return true
  const text = `${keyword} ${place.refused}: the check has no address to connect to${inBlock(draft)}`
  draft.report('invalid-setting', word.mark, text, 'Write an IP address')
  return false
})

export const bindTo = oneWord<CheckerDraft>((draft, word, keyword) => {
  const place = readAddress(word, draft.family)
  draft.bindFamily = 'refused' in place ? undefined : place.family
  draft.bindAddress = 'refused' in place ? undefined : place.address
  return 'refused' in place ? refuseLine(draft, word.mark, `${keyword} ${place.refused}`) : true
})

export const bindInterface = oneWord<CheckerDraft>((draft, word, keyword) => {
  if (countBytes(word.text) > 15) return refuseWord(draft, keyword, word, 'has more than 15 characters')
  draft.bindInterface = word.text
  return true
})
