/** Parses use_vmac and use_ipvlan, which give an instance a separate interface. See vrrp_parser.c of keepalived. */

import { countBytes } from '#data/bytes.ts'
import type { LineMark } from '#data/mark.ts'
import type { Value } from '../keyword.ts'
import type { GlobalModel } from '../model.ts'
import { quoted } from '../report.ts'
import type { ParserRule } from '../rules.ts'
import type { Word } from '../tree.ts'
import { oneWord, refuseWord, reportIgnored } from '../value.ts'
import { parseAddressWithoutZone } from '../values/address.ts'
import type { InstanceDraft } from './draft.ts'
import { isInterfaceName } from './instance.ts'

const maxNameLength: number = 15
const types = ['bridge', 'private', 'vepa']

export const vmac: Value<InstanceDraft> = {
  words: 2,
  take: (draft, { words: [{ mark }, ...words] }) => {
    draft.vmac ??= { value: true, mark }
    for (const word of words.slice(0, 2)) {
      if (word.text.includes(':')) takeMac(word, draft)
      else takeName(word, draft, isInterfaceName(word.text))
    }
  },
}

export const ipvlan: Value<InstanceDraft> = {
  take: (draft, { words: [{ mark }, ...words] }) => {
    draft.ipvlan = { value: true, mark }
    let type: Word | undefined
    for (const word of words) {
      const address = parseAddressWithoutZone(word.text.replace(/\/\d+$/, ''))
      if (types.includes(word.text)) {
        if (type !== undefined) ignore(draft, 'given-twice', word, 'is a second type')
        type = word
      } else if (address === undefined) takeName(word, draft, true)
      else if (draft.ipvlanAddress !== undefined) ignore(draft, 'given-twice', word, 'is a second address')
      else if ((draft.family ?? address.family) !== address.family)
        ignore(draft, 'vrrp-address', word, `is not an IPv${draft.family} address`)
      else {
        draft.family = address.family
        draft.ipvlanAddress = { value: address.text, mark: word.mark }
        draft.source ??= { family: address.family, value: address.text, mark: word.mark }
      }
    }
  },
}

export const vrf = oneWord<InstanceDraft>((draft, word, keyword) => {
  const problem =
    countBytes(word.text) > maxNameLength
      ? 'has more than 15 characters'
      : draft.interface !== undefined
        ? 'contradicts interface'
        : draft.vrf !== undefined
          ? 'is set again'
          : undefined
  if (problem !== undefined) return refuseWord(draft, keyword, word, problem)
  draft.vrf = { value: word.text, mark: word.mark }
  return true
})

/** Reports a word after use_vmac or use_ipvlan that keepalived ignores. */
function ignore(draft: InstanceDraft, rule: ParserRule, word: Word, problem: string, hint?: string): void {
  reportIgnored(draft, rule, word.mark, `${quoted(word)} ${problem}`, hint)
}

function takeMac(word: Word, draft: InstanceDraft): void {
  const problem = judgeMac(word.text)
  if (draft.vmacAddress !== undefined) ignore(draft, 'given-twice', word, 'is a second MAC address')
  else if (problem !== undefined) ignore(draft, 'vrrp-value', word, problem)
  else draft.vmacAddress = word.mark
}

/** Finds a problem in a MAC address. It may have five octets: keepalived then adds the virtual_router_id. */
function judgeMac(text: string): string | undefined {
  const octets = text.replace(/:$/, '').split(':')
  const plausible = octets.every(octet => /^[0-9A-Fa-f]{1,2}$/.test(octet))
  if (!plausible || octets.length < 5 || octets.length > 6 || (text.endsWith(':') && octets.length === 6))
    return 'is not a valid MAC address'
  const values = octets.map(octet => Number.parseInt(octet, 16))
  if (((values[0] ?? 0) & 1) === 1) return 'is a multicast MAC address'
  // 00:00:5e:00:01:xx and 00:00:5e:00:02:xx are the virtual MAC addresses of VRRP for IPv4 and IPv6.
  const own = values.slice(0, 4).join() === '0,0,94,0' && (values[4] === 1 || values[4] === 2)
  return own ? 'is a MAC address that VRRP reserves' : undefined
}

function takeName(word: Word, draft: InstanceDraft, isValid: boolean): void {
  const { vmacNames } = draft.world
  const other = vmacNames.get(word.text)
  if (draft.vmacName !== undefined) ignore(draft, 'given-twice', word, 'is a second name for the interface')
  else if (countBytes(word.text) > 15 || !isValid)
    ignore(
      draft,
      'interface-name',
      word,
      'cannot be the name of an interface',
      'Use at most 15 characters, no / and no :',
    )
  else if (other !== undefined) ignore(draft, 'vmac-conflict', word, `is the interface of ${other} already`)
  else {
    vmacNames.set(word.text, draft.owner)
    draft.vmacName = word.text
  }
}

/**
 * Checks use_vmac and use_ipvlan after the whole instance is read, like vrrp_complete_instance() of keepalived's
 * vrrp.c.
 */
export function checkVmac(draft: InstanceDraft, family: 4 | 6): void {
  const { owner, report, vmac, ipvlan, promoteSecondaries, transmitBase } = draft
  const conflict = (mark: LineMark, text: string, hint = 'Remove the line') =>
    report('vmac-conflict', mark, `${text} (${owner})`, hint)
  if ((vmac ?? ipvlan) !== undefined && promoteSecondaries !== undefined)
    conflict(promoteSecondaries.mark, 'promote_secondaries is always on with a vmac: keepalived ignores it')
  if (ipvlan !== undefined && family === 4 && draft.ipvlanAddress === undefined) {
    const text = `use_ipvlan has no source address: the instance stays in FAULT (${owner})`
    report('ipvlan-without-source', ipvlan.mark, text, 'Write the address after use_ipvlan')
  }
  if (transmitBase !== undefined && vmac === undefined)
    conflict(transmitBase.mark, 'vmac_xmit_base needs use_vmac: keepalived ignores it')
  // Reports use_vmac on an address that the instance puts on a vmac anyway.
  for (const { vmac: hasOwn, device, mark, address, family: own } of [...draft.vips, ...draft.excluded]) {
    if (!hasOwn) continue
    const isOnInterface = device === undefined || device.value === draft.interface?.value
    const what = isOnInterface && own === family ? vmac && 'use_vmac' : draft.vmacForAll && 'use_vmac_addr'
    if (what)
      conflict(
        mark,
        `use_vmac of ${address} is not needed beside ${what} of the instance`,
        'Remove it from the address',
      )
  }
}

/**
 * Returns and reserves the first free name for a vmac interface, like create_vmac_name() of keepalived's vrrp.c:
 * `vrrp.51`, then `vrrp1.51`. IPv6 tries `vrrp6.51` second.
 */
export function nameVmac(
  { owner, routerId, world: { vmacNames } }: InstanceDraft,
  family: 4 | 6,
  { vmacPrefix = 'vrrp' }: GlobalModel,
): string {
  const format = (number: number | ''): string => {
    const end: string = `${number}.${routerId?.value ?? 0}`
    return vmacPrefix.slice(0, maxNameLength - end.length) + end
  }
  let name: string = format('')
  if (family === 6 && vmacNames.has(name)) name = format(6)
  for (let number = 1; vmacNames.has(name) && number <= maxNames; number++) name = format(number)
  vmacNames.set(name, owner)
  return name
}

/** Maximum number of names to try. Only a forged file has more instances with one virtual_router_id. */
const maxNames: number = 1_000
