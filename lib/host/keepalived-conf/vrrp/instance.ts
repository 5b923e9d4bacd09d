/** Parses a vrrp_instance, and those of its lines that have special rules. See vrrp_parser.c of keepalived. */

import { countBytes, cutBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import { fix, rollOut } from '#findings/action.ts'
import type { Value } from '../keyword.ts'
import { endOf, quoted, valueMark } from '../report.ts'
import type { Statement } from '../tree.ts'
import { inBlock, oneWord, reportIgnored, takeNumber, whole } from '../value.ts'
import { readInt } from '../values/numbers.ts'
import { type InstanceDraft, newStateDraft, type VrrpProcessDraft } from './draft.ts'

export function openInstance(world: VrrpProcessDraft, statement: Statement): InstanceDraft | undefined {
  const draft = newStateDraft(world, statement)
  if (draft === undefined) return undefined
  const instance = { ...draft, statement, peers: [], strictly: new Map(), vips: [], excluded: [] }
  world.instances.push(instance)
  return instance
}

/** Checks what keepalived checks at the end of the block. */
export function closeInstance(draft: InstanceDraft, _world: VrrpProcessDraft, statement: Statement): void {
  const { owner, report, unicastTtl, peers } = draft
  const end = endOf(statement)
  const written = draft.vmac ?? draft.ipvlan
  if (draft.unicast !== undefined && written !== undefined) {
    const keyword = draft.vmac === undefined ? 'use_ipvlan' : 'use_vmac'
    if (draft.interface === undefined) {
      const problem = `${keyword} with unicast needs an interface`
      reportIgnored(draft, 'vmac-conflict', written.mark, problem, 'Write the interface', ...end)
      draft.vmac = undefined
      draft.ipvlan = undefined
      draft.vmacName = undefined
    } else if (draft.transmitBase === undefined) {
      const text = `${keyword} with unicast needs vmac_xmit_base: keepalived sets it (${owner})`
      report('vmac-conflict', written.mark, text, 'Add vmac_xmit_base', ...end)
      draft.transmitBase = written
    }
  }
  if (unicastTtl !== undefined && peers.length === 0) {
    const problem = 'unicast_ttl needs unicast peers'
    reportIgnored(draft, 'no-effect', unicastTtl.mark, problem, 'Remove it, or add unicast peers', ...end)
  }
}

/** Whether the kernel accepts the name for an interface. `eth0:1` is a label, not an interface. */
export function isInterfaceName(name: string): boolean {
  return name !== '' && name !== '.' && name !== '..' && !/[/:\s]/.test(name)
}

export const state = oneWord<InstanceDraft>((draft, word) => {
  const { text: value, mark } = word
  const { owner, report } = draft
  if (value === 'BACKUP' && draft.state?.value === 'MASTER') {
    const text = `state BACKUP follows state MASTER: keepalived ignores this line (${owner})`
    report('vrrp-state', mark, text, 'Write state once')
  } else if (value === 'MASTER' || value === 'BACKUP') draft.state = { value, mark }
  else {
    draft.state = { value: 'BACKUP', mark }
    const text = `state ${quoted(word)} is neither MASTER nor BACKUP: keepalived uses BACKUP (${owner})`
    report('vrrp-state', mark, text, 'Write MASTER or BACKUP in capitals')
  }
})

export const device = oneWord<InstanceDraft>((draft, word) => {
  const { text: value, mark } = word
  const isLong = countBytes(value) > 15
  const problem = isLong
    ? 'has more than 15 characters'
    : !isInterfaceName(value)
      ? 'cannot be the name of an interface'
      : value === 'lo'
        ? 'is the loopback interface'
        : undefined
  if (!isLong) draft.interface = problem === undefined ? { value, mark } : undefined
  if (problem === undefined) return
  const text = `interface ${quoted(word)} ${problem}: keepalived ignores this line (${draft.owner})`
  draft.report('interface-name', mark, text, 'Write the name of an interface, without a label')
})

export const version = oneWord<InstanceDraft>((draft, word, keyword) => {
  const value = takeNumber(draft, keyword, word, readInt(word, 2, 3), { strict: true }, 'Write 2 or 3')
  if (value !== 2 && value !== 3) return
  const { version: before, family, owner } = draft
  if ((before === undefined || before.value === value) && !(value === 2 && family === 6)) {
    draft.version = { value, mark: word.mark }
    return
  }
  const other = before === undefined ? 'the IPv6 addresses above' : `version ${before.value}`
  const text = `version ${value} contradicts ${other}: keepalived ignores this line (${owner})`
  draft.report('version-conflict', word.mark, text)
})

export const nativeIpv6: Value<InstanceDraft> = {
  words: 0,
  take: (draft, { words: [{ mark }] }) => {
    if (draft.family === 4) {
      const text = `native_ipv6 contradicts the IPv4 addresses above: keepalived ignores this line (${draft.owner})`
      draft.report('version-conflict', mark, text)
      return
    }
    draft.family = 6
    draft.version = { value: 3, mark }
  },
}

/** Parses auth_pass, of which keepalived uses the first 8 bytes. No message may show the password. */
export const authPass = oneWord<InstanceDraft>((draft, word) => {
  const { text: value, mark } = word
  draft.authPass = { value: cutBytes(value, 8), mark }
  const length = countBytes(value)
  if (length <= 8) return
  const unit = length === value.length ? 'characters' : 'bytes'
  const text = `auth_pass has ${length} ${unit}: keepalived uses only the first 8 (${draft.owner})`
  // The 8 bytes may end inside a character, so that nobody can type them.
  const hint = /^[ -~]{8}/.test(value)
    ? 'Write only the first 8 characters, on every director'
    : [fix('Choose a password of at most 8 ASCII characters'), rollOut]
  draft.report('auth-pass-cut', mark, text, hint)
})

/** Stores a value that only strict mode checks. */
export function storeForStrictMode(
  draft: InstanceDraft,
  value: number | boolean,
  mark: LineMark,
  keyword: string,
): void {
  draft.strictly.set(keyword, { value: Number(value), mark })
}

export const syncDaemon: Value<InstanceDraft> = {
  take: (draft, statement) => {
    const { world, report } = draft
    if (world.syncDaemon === undefined) world.syncDaemon = statement.words[1]?.text
    else {
      const text = `the sync daemon has the interface ${world.syncDaemon} already: keepalived ignores this line${inBlock(draft)}`
      report('given-twice', valueMark(statement), text)
    }
  },
}

const otherPriority = whole<InstanceDraft>(1, 254)

/** Parses timer_expired_backup, which may have the highest priority of the other directors as its value. */
export const expiredTimer: Value<InstanceDraft> = {
  ...otherPriority,
  take: (draft, statement, rules) => {
    if (statement.words.length > 1 && otherPriority.take(draft, statement, rules) === false) return false
    draft.expiredTimer = statement
    return true
  },
}
