/** Parses the lines that belong to one kind of health check, and validates each kind at the end of its block. */

import { count } from '@lvs/plugin/text'
import type { LineMark } from '#data/mark.ts'
import type { BlockDraft, Value, Written } from '../keyword.ts'
import { endOf, quoted } from '../report.ts'
import { type Statement, textOf } from '../tree.ts'
import { inBlock, oneWord, refuseLine, refuseWord, takeNumber } from '../value.ts'
import { readInt, signedMax } from '../values/numbers.ts'
import { accountIn, readScript, refuseScript, reportLostArguments, runAs } from '../values/scripts.ts'
import { checkLinkLocal, dropChecker, newChecker } from './checker.ts'
import type { CheckerDraft } from './draft.ts'

// HTTP_GET and SSL_GET: check_http.c of keepalived.

export interface UrlDraft extends BlockDraft {
  path?: Written<string>
  virtualHost?: Written<string>
  readonly status: [first: number, last: number][]
  digest?: string
  hasRegex?: true
}

export function openUrl({ owner, report }: CheckerDraft): UrlDraft {
  return { owner: `a url of ${owner}`, taken: new Map(), report, status: [] }
}

export function closeUrl(
  { owner, path, virtualHost, report, status, digest, hasRegex }: UrlDraft,
  draft: CheckerDraft,
  statement: Statement,
): boolean {
  if (path === undefined) {
    const text = `${owner} has no path: keepalived removes it`
    report('dropped-url', statement.words[0].mark, text, 'Add path /', ...endOf(statement))
    return false
  }
  draft.pages.push({ path: path.value, host: virtualHost?.value, status, digest, hasRegex })
  draft.subject ??= path.value
  return true
}

export const digest = oneWord<UrlDraft>((draft, word, keyword) => {
  const problem = draft.taken.has(keyword)
    ? 'is a second one'
    : word.text.length !== 32
      ? `has ${count(word.text.length, 'character')}, not 32`
      : /^[0-9A-Fa-f]{32}$/.test(word.text)
        ? undefined
        : 'is not hexadecimal'
  if (problem !== undefined) return refuseWord(draft, keyword, word, problem, 'Write 32 hexadecimal digits')
  draft.digest = word.text.toLowerCase()
  return true
})

export const statusCodes: Value<UrlDraft> = {
  take: (draft, { keyword, words: [, ...words] }) => {
    for (const word of words) {
      const [, from = '', to = from] = /^(\d+)(?:-(\d+))?$/.exec(word.text) ?? []
      const [first, last] = [Number(from), Number(to)]
      if (from !== '' && first >= 100 && last <= 599 && first <= last) {
        draft.status.push([first, last])
        continue
      }
      const text = `${keyword} ${quoted(word)} is not between 100 and 599: keepalived ignores it${inBlock(draft)}`
      draft.report('invalid-setting', word.mark, text, 'Write numbers, or ranges such as 200-299')
    }
  },
}

export function closeHttp(draft: CheckerDraft, statement: Statement): void {
  if (draft.pages.length === 0) {
    // After keepalived 2.2.7 drops the check, it reads the connection of the previous one, and crashes if there is none.
    // `queue` has one entry for each earlier check: true if it has a connection.
    const survives = draft.report.changes.has('dropsEmptyChecks') || draft.server.world.queue.at(-1) === true
    const crash = survives ? '' : ', and keepalived crashes on it'
    dropChecker(
      draft,
      statement,
      `has no url${crash}`,
      'Add a url block with path / and status_code 200, on a line each',
    )
  }
  checkLinkLocal(draft, statement)
}

// SMTP_CHECK: check_smtp.c.

export function openHost({ server, kind, owner }: CheckerDraft, statement: Statement): CheckerDraft {
  return newChecker(server, kind, `a host of ${owner}`, statement)
}

export function closeHost(host: CheckerDraft, draft: CheckerDraft, statement: Statement): void {
  checkLinkLocal(host, statement)
  if (!host.dropped) draft.hosts.push(host)
}

export function closeSmtp(draft: CheckerDraft, statement: Statement): void {
  const { server, hosts, port, report } = draft
  const hasConnection =
    [draft.address, draft.bindFamily, draft.timeout].some(each => each !== undefined) || port.value !== 0
  const loops = report.changes.has('loopsAtSmtpHosts') && !report.changes.has('readsSmtpHosts')
  if (loops && hosts.length > 0 && (hasConnection || hosts.length > 1 || hosts.some(hasConnectionSettings))) {
    const text = `keepalived reads the host block of ${draft.owner} for ever: it balances no service`
    const hint = 'Write an SMTP_CHECK with connect_ip for each host, or install keepalived 2.3.4'
    report('endless-host', draft.mark, text, hint)
  }
  // If the block only has hosts, keepalived uses the first host for the check itself.
  const first = hosts.length === 0 || hasConnection ? undefined : hosts.shift()
  const own = (first?.port ?? port).value || server.port
  draft.family = first?.family ?? draft.family ?? server.family
  draft.address = first?.address ?? draft.address ?? server.address
  draft.port = { value: own, mark: port.mark }
  if (first !== undefined) draft.timeout = first.timeout
  checkLinkLocal(draft, statement)
}

const connectionKeywords = ['connect_ip', 'connect_port', 'connect_timeout', 'bindto', 'bind_port', 'bind_if']

/** True if the block has its own connection settings. */
function hasConnectionSettings({ taken }: CheckerDraft): boolean {
  return connectionKeywords.some(keyword => taken.has(keyword))
}

// DNS_CHECK: check_dns.c.

const dnsTypes = ['A', 'NS', 'CNAME', 'SOA', 'MX', 'TXT', 'AAAA', 'RRSIG', 'DNSKEY']

export const dnsType = oneWord<CheckerDraft>((draft, word, keyword) => {
  const type = word.text.toUpperCase()
  if (!dnsTypes.includes(type))
    return refuseWord(draft, keyword, word, 'is unknown', `Write one of ${dnsTypes.join(', ')}`)
  draft.dnsType = type
  return true
})

export const dnsName = oneWord<CheckerDraft>((draft, word, keyword) => {
  // keepalived also treats a first label with one letter as empty.
  const problem = /^\..|^.\.|\.\./.test(word.text)
    ? 'has an empty label, or a first one of one letter'
    : draft.subject !== undefined
      ? 'is a second one'
      : undefined
  if (problem !== undefined) return refuseWord(draft, keyword, word, problem)
  draft.subject = word.text
  return true
})

// UDP_CHECK: check_udp.c.

/**
 * Returns the parser for bytes in hexadecimal, like read_hex_str() of keepalived's lib/parser.c.
 * `digits` matches the valid text.
 */
export function hexadecimal(digits: RegExp, into: 'payload' | 'reply'): Value<CheckerDraft> {
  return {
    take: (draft, { keyword, words: [, ...words] }) => {
      const [first] = words
      const text = textOf(words)
      const isValid = first === undefined || digits.test(text)
      // keepalived requires a reply even if it cannot parse the expected bytes.
      draft[into] = isValid ? joinBytes(text) : into === 'reply' ? '' : undefined
      if (isValid) return true
      return refuseLine(draft, first.mark, `${keyword} is not hexadecimal`, 'Write hexadecimal digits')
    },
  }
}

/** Normalizes hexadecimal bytes: `7 0a 0b0c` becomes `070a0b0c`. A single digit is a byte, too. */
function joinBytes(text: string): string {
  const bytes = text.split(/\s+/).flatMap(word => word.match(/..?/g) ?? [])
  return bytes.map(byte => byte.padStart(2, '0').toLowerCase()).join('')
}

export function closeUdp(draft: CheckerDraft, statement: Statement): void {
  checkLinkLocal(draft, statement)
  const { owner, mark, report, minimum, maximum } = draft
  const [min, max] = [minimum?.value ?? 0, maximum?.value ?? 255]
  if (draft.dropped || min <= max) return
  const text = `${owner} expects a reply of at least ${min} and at most ${max} bytes: it always fails`
  const hint = 'Raise max_reply_length, which is 255 by default, or lower min_reply_length'
  report('check-always-fails', mark, text, hint, ...endOf(statement))
}

// MISC_CHECK: check_misc.c.

export const miscPath: Value<CheckerDraft> = {
  take: (draft, statement) => {
    const script = readScript(statement)
    if ('problem' in script) {
      draft.script = undefined
      // The end of the block reports a check without a program.
      if (!script.isEmpty)
        refuseScript(draft, statement, 'unreadable-script', script.problem, 'keepalived crashes on it')
      return false
    }
    draft.script = script
    draft.subject = script.words.join(' ')
    reportLostArguments(draft, statement)
    return true
  },
}

/** Stores misc_timeout. 0 means the time of delay_loop. */
export function takeMiscTimeout(draft: CheckerDraft, value: number, mark: LineMark): void {
  draft.timeout = value === 0 ? undefined : { value, mark }
}

export function closeMisc(draft: CheckerDraft, statement: Statement): void {
  if (draft.subject === undefined)
    dropChecker(draft, statement, 'has no misc_path', 'Add misc_path "PROGRAM ARGUMENTS"')
  const user = draft.taken.get('user')
  if (draft.script !== undefined && user !== undefined)
    draft.script = { ...draft.script, ...runAs(accountIn(user)) }
}

// FILE_CHECK and BFD_CHECK: check_file.c and check_bfd.c.

export const trackedFile = oneWord<CheckerDraft>((draft, word, keyword) => {
  const hint = 'Put the track_file block above the virtual servers'
  if (!draft.server.world.files.has(word.text))
    return refuseWord(draft, keyword, word, 'is not a complete track_file block above', hint)
  draft.subject = word.text
  return true
})

export const fileWeight: Value<CheckerDraft> = {
  words: 2,
  take: (draft, { keyword, words: [, word, option] }) => {
    if (word === undefined) return false
    const value = takeNumber(draft, keyword, word, readInt(word, -signedMax, signedMax))
    // With weight 0, the file only decides whether the real server is up.
    if (value !== undefined) draft.dynamic = { value: value !== 0, mark: word.mark }
    if (option === undefined || ['reverse', 'noreverse'].includes(option.text)) return value !== undefined
    return refuseWord(draft, keyword, option, 'is neither reverse nor noreverse', 'Write reverse or nothing')
  },
}

export function closeFile(draft: CheckerDraft, statement: Statement): void {
  draft.dynamic ??= { value: true, mark: draft.mark }
  if (draft.subject === undefined) dropChecker(draft, statement, 'has no track_file', 'Add track_file NAME')
}

export const bfdName: Value<CheckerDraft> = {
  take: (draft, { words: [head, word, ...more] }) => {
    const { world, bound } = draft.server
    const problem =
      word === undefined || more.length > 0
        ? 'needs one name'
        : !world.bfds.has(word.text)
          ? `names ${quoted(word)}, but no bfd_instance for checkers above has this name`
          : draft.subject !== undefined
            ? `has a second name ${quoted(word)}`
            : bound.has(word.text)
              ? `names ${quoted(word)}, but the real server follows it already`
              : undefined
    if (problem === undefined && word !== undefined) draft.subject = word.text
    if (problem === undefined) return true
    draft.dropped = true
    const text = `${draft.owner} ${problem}: keepalived removes the whole check`
    draft.report('dropped-checker', (word ?? head).mark, text, 'Write the name of one bfd_instance above')
    return false
  },
}

export function closeBfd(draft: CheckerDraft, statement: Statement): void {
  if (draft.subject === undefined)
    dropChecker(draft, statement, 'has no name', 'Add name NAME of a bfd_instance')
  else if (!draft.dropped) draft.server.bound.add(draft.subject)
}
