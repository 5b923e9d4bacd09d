/**
 * Parsers for the settings of global_defs that are more than one plain value. See keepalived's global_parser.c.
 * Each `take` stores the value of one line in the draft, or only validates it. It returns false if the line has no effect.
 */

import { quote } from '@lvs/plugin/text'
import { countBytes } from '#data/bytes.ts'
import type { Value } from '../keyword.ts'
import { endOf, quoted, valueMark } from '../report.ts'
import { oneWord, onOff, refuseLine, refuseWord, takeNumber } from '../value.ts'
import { parseSocketAddress } from '../values/address.ts'
import { readBoolean, readInt, readUnsigned, signedMax, unsignedMax } from '../values/numbers.ts'
import { accountBehind, accountIn, readScript, refuseScript, runAs } from '../values/scripts.ts'
import type { GlobalDraft } from './draft.ts'

export const startScript: Value<GlobalDraft> = {
  take: (draft, statement) => {
    const script = readScript(statement)
    if (!('problem' in script)) draft.scripts.push({ ...script, ...runAs(accountBehind(statement)) })
    else refuseScript(draft, statement, 'global-script', script.problem)
  },
}

export const scriptUser: Value<GlobalDraft> = {
  take: (draft, statement) => {
    draft.scriptUser = accountIn(statement)
  },
}

/** The family of a multicast address; undefined for any other text. */
export function multicastFamily(text: string): 4 | 6 | undefined {
  const address = parseSocketAddress(text)
  if (address === undefined) return undefined
  const first = Number(address.text.split('.', 1)[0])
  const isMulticast = address.family === 6 ? address.text.startsWith('ff') : first >= 224 && first < 240
  return isMulticast ? address.family : undefined
}

export function multicastGroup(family: 4 | 6): Value<GlobalDraft> {
  const example = family === 4 ? '224.0.0.18' : 'ff02::12'
  return oneWord<GlobalDraft>((draft, word, keyword) => {
    const address = parseSocketAddress(word.text)
    if (multicastFamily(word.text) !== family || address === undefined) {
      const problem = `${keyword} ${quoted(word)} is not an IPv${family} multicast address`
      refuseLine(draft, word.mark, problem, `Write: ${keyword} ${example}`, 'multicast-group')
      return
    }
    if (family === 6 && !/^ff[0-9a-f]2:/.test(address.text)) {
      const text = `${keyword} ${quoted(word)} is not link-local`
      draft.report('multicast-group', word.mark, text, 'Write an address from ff02::/16')
    }
    draft.multicastGroups = { ...draft.multicastGroups, [family]: address.text }
  })
}

export const nftablesTable: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [, word] }) => {
    if (word === undefined || countBytes(word.text) <= 255) return true
    return refuseWord(
      draft,
      keyword,
      word,
      `has ${word.text.length} characters`,
      'Use at most 255 characters',
    )
  },
}

export const nftablesForIpvs: Value<GlobalDraft> = {
  ...nftablesTable,
  take: (draft, statement, rules) => {
    if (nftablesTable.take(draft, statement, rules) === false) return false
    // The default of nftables_ipvs_start_fwmark.
    draft.nftablesStart = { value: 1000, mark: statement.words[0].mark }
    draft.nftablesIpvs = true
    return true
  },
}

export const ipvsNamespace: Value<GlobalDraft> = {
  take: (draft, { words: [head, word] }) => {
    draft.ipvsNamespace = { value: word?.text ?? '', mark: (word ?? head).mark }
  },
}

export const dynamicInterfaces: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [, word] }) => {
    draft.dynamicInterfaces = true
    if (word === undefined || word.text === 'allow_if_changes') return
    const text = `${keyword} ${quoted(word)} is not allow_if_changes: keepalived ignores the word`
    draft.report('global-value', word.mark, text, `Write ${keyword} alone or with allow_if_changes`)
  },
}

export const smtpServer: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [, , port] }) => {
    const problem = port === undefined ? undefined : readUnsigned(port, 1, 65_535).problem
    if (problem === undefined) return
    const text = `port ${problem} (${keyword}): keepalived sends no mail`
    draft.report('global-value', port?.mark, text, 'Write a number from 1 to 65535')
  },
}

export const emailAddresses: Value<GlobalDraft> = {
  take: (draft, statement) => {
    if (statement.block?.kind !== 'values' || statement.block.statements.length > 0) return
    const text = 'notification_email is empty: keepalived sends no mail'
    draft.report('no-effect', valueMark(statement), text, 'Write addresses into it', ...endOf(statement))
  },
}

/** Parses a list of CPU numbers. It cannot check whether a CPU exists, as that depends on the host. */
export const processors: Value<GlobalDraft> = {
  take: (draft, { keyword, words }) => {
    const bad = words.slice(1).find(word => readInt(word, 0, signedMax).problem !== undefined)
    if (bad !== undefined)
      takeNumber(
        draft,
        keyword,
        bad,
        readInt(bad, 0, signedMax),
        { strict: true },
        'Write numbers of processors',
      )
  },
}

/** Returns the parser of an on/off setting that keepalived before 2.3.0 turns on, whatever word follows it. */
export function versionDependentSwitch(into?: 'strict'): Value<GlobalDraft> {
  const later = onOff<GlobalDraft>(into)
  return {
    ...later,
    take: (draft, statement, rules) => {
      if (draft.report.changes.has('readsSwitches')) return later.take(draft, statement, rules) !== false
      const { keyword, words } = statement
      const [head, word] = words
      if (into !== undefined) draft[into] = { value: true, mark: head.mark }
      if (word === undefined || readBoolean(word) !== false) return true
      const text = `keepalived before 2.3.0 ignores ${quoted(word)} after ${keyword}, and switches it on`
      draft.report('global-value', word.mark, text, 'Remove the line to switch it off')
      return true
    },
  }
}

const includeChecks = ['read', 'match', 'wildcard_match', 'brace_match']

/**
 * Parses include_check. keepalived expects `read`, although its manual names it `readable`.
 * It uses one word, and reads the others as repetitions of it.
 */
export const includeCheck: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [, word, ...others] }) => {
    if (word !== undefined && !includeChecks.includes(word.text.replace(/^[+-]/, ''))) {
      const text = `keepalived does not know ${quoted(word)} and ignores it (${keyword})`
      const hint = `Write one of ${includeChecks.join(', ')}, or nothing for all`
      draft.report('global-value', word.mark, text, hint)
    }
    for (const other of others) {
      const text = `keepalived takes one word and ignores ${quoted(other)} (${keyword})`
      draft.report('global-value', other.mark, text, 'Write a separate line for each')
    }
  },
}

export const receiveBuffers: Value<GlobalDraft> = {
  take: (draft, statement) => {
    const [head, ...words] = statement.words
    const names = words.map(({ text }) => text.toUpperCase())
    for (const [at, word] of words.entries()) {
      const { problem } =
        names[at] === 'MTU' || names[at] === 'ADVERT' ? {} : readUnsigned(word, 0, unsignedMax)
      if (problem !== undefined)
        draft.report('global-value', word.mark, `${head.text} ${problem}`, 'Write MTU, ADVERT or a size')
    }
    if (new Set(names).size < 2) return
    const text = `${head.text} has more than one of MTU, ADVERT and a size: keepalived uses one`
    draft.report('global-value', valueMark(statement), text, 'Write one')
  },
}

const bits = /^(?:I[RWX](?:USR|GRP|OTH)(?:\|(?=I)|$))+$/

export const umask: Value<GlobalDraft> = {
  take: (draft, { keyword, words: [, word, ...others] }) => {
    if (word === undefined) return
    const text = [word, ...others].map(word => word.text).join('')
    if ((others.length === 0 && isMask(text)) || (!/^\d/.test(text) && bits.test(text))) return
    const problem = `${keyword} ${quote(text, 20)} is not a file mode mask`
    refuseLine(draft, word.mark, problem, 'Write a number such as 0177, or bits such as IWGRP|IWOTH')
  },
}

function isMask(text: string): boolean {
  if (/^0[0-7]*$/.test(text)) return Number.parseInt(text, 8) <= 0o777
  return /^(?:0[xX][0-9A-Fa-f]+|[1-9]\d*)$/.test(text) && Number(text) <= 0o777
}
