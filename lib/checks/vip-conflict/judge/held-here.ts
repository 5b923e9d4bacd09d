import { quoteWord } from '../../../core/shell-word.ts'
import { clean } from '../../../core/text.ts'
import type { ConflictFacts } from '../facts.ts'
import type { AskedVip } from './asked-vip.ts'
import { explainUnexpected, hintForSplitBrain } from './directors.ts'
import { isRealServer, listOwners, type MacOwner } from './mac-owner.ts'
import type { VipProblem } from './report.ts'

/** This host holds the VIP itself, so no other host should answer. */
export function judgeHeldHere({ place, owners, facts, options }: AskedVip): VipProblem[] {
  const others = owners.filter(({ kind }) => kind !== 'this-host')
  const { owner } = options
  const name = nameOfThisHost(facts)
  const isUnexpected = owner !== undefined && name !== undefined && name !== owner
  return [
    ...(others.length > 0 ? [explainDuplicate(others, place.interface, facts)] : []),
    ...(others.length === 0 && place.dadFailed ? [explainDadFailed(place.interface, facts)] : []),
    ...(isUnexpected ? [explainUnexpected(showThisHost(facts), owner)] : []),
  ]
}

/** `this host (lvs1)` */
export function showThisHost(facts: ConflictFacts): string {
  const name = nameOfThisHost(facts)
  return name === undefined ? 'this host' : `this host (${clean(name)})`
}

function nameOfThisHost({ hosts }: ConflictFacts): string | undefined {
  return hosts.find(({ role, isThisHost }) => role === 'director' && isThisHost)?.name
}

function explainDuplicate(others: readonly MacOwner[], device: string, facts: ConflictFacts): VipProblem {
  const verb = others.length === 1 ? 'answers' : 'answer'
  const isDirector = others.some(({ kind }) => kind === 'director' || kind === 'virtual')
  const byMac = `tcpdump -nei ${quoteWord(device)} ether host ${others[0]?.mac}`
  return {
    rule: 'duplicate-on-holder',
    explain: (vips, [first]) => ({
      text: `${showThisHost(facts)} holds ${vips}, but ${listOwners(others)} ${verb} too, expected only this host`,
      hint: others.some(isRealServer)
        ? `Run on the real server: check_lvs_realserver --vip ${first}`
        : isDirector
          ? hintForSplitBrain(device)
          : `Find the host by its MAC: ${byMac}. If it is the other director: tcpdump -ni ${quoteWord(device)} vrrp`,
    }),
  }
}

/** Duplicate address detection of IPv6: the kernel keeps the address, but does not use it. */
function explainDadFailed(device: string, facts: ConflictFacts): VipProblem {
  return {
    rule: 'duplicate-on-holder',
    explain: (vips, each) => ({
      text: `${showThisHost(facts)} does not use ${vips} on ${device}: the kernel found a duplicate on another host`,
      hint: `Find the MAC of the other host with dmesg. Then run: ${each.map(vip => `ip -6 address del ${vip} dev ${quoteWord(device)}`).join('; ')}; systemctl reload keepalived`,
    }),
  }
}
