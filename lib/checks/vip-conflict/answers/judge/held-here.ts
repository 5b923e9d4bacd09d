import { fix, look } from '../../../../core/action.ts'
import { type Phrase, placeholder, say, thisHost } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { clean, plural } from '../../../../core/text.ts'
import { adviseSplitBrain, checkRealServer, findByMac, showAdverts } from '../../actions.ts'
import type { AskedVip } from '../../asked-vip.ts'
import type { ConflictFacts } from '../../facts.ts'
import { aboutRealServers, isRealServer, listMacs, listOwners, type MacOwner } from '../../mac-owner.ts'
import type { VipProblem } from '../../vip-problem.ts'
import { explainUnexpected } from './directors.ts'

/** This host holds the VIP itself, so no other host should answer. */
export function judgeHeldHere({ place, owners, facts, options }: AskedVip): VipProblem[] {
  const others = owners.filter(({ kind }) => kind !== 'this-host')
  const { owner } = options
  const name = nameOfThisHost(facts)
  const isUnexpected = owner !== undefined && name !== undefined && name !== owner
  return [
    ...(others.length > 0 ? [explainDuplicate(others, place.interface, facts)] : []),
    ...(others.length === 0 && place.dadFailed ? [explainDadFailed(place.interface, facts)] : []),
    ...(isUnexpected ? [explainUnexpected(name, owner, showThisHost(facts))] : []),
  ]
}

/** `this host (lvs1)` */
export function showThisHost(facts: ConflictFacts): Phrase {
  const name = nameOfThisHost(facts)
  return name === undefined ? thisHost : placeholder('host', `this host (${clean(name)})`)
}

function nameOfThisHost({ hosts }: ConflictFacts): string | undefined {
  return hosts.find(({ role, isThisHost }) => role === 'director' && isThisHost)?.name
}

function explainDuplicate(others: readonly MacOwner[], device: string, facts: ConflictFacts): VipProblem {
  const verb = plural(others.length, 'answers', 'answer')
  const isDirector = others.some(({ kind }) => kind === 'director' || kind === 'virtual')
  const isServer = others.some(isRealServer)
  const [other] = others
  return {
    rule: 'duplicate-on-holder',
    about: aboutRealServers(others),
    values: {
      macs: listMacs(others),
      address: other?.address,
      interface: device,
      isRealServer: isServer,
    },
    explain: (vips, [first]) => ({
      text: say`${showThisHost(facts)} holds ${vips}, but ${listOwners(others)} ${verb} too, expected only ${thisHost}`,
      // `lvs-checks status` keeps only the first action if it knows that the other director does not have the VIP.
      actions: isServer
        ? [checkRealServer(first)]
        : isDirector
          ? adviseSplitBrain(device)
          : [findByMac(device, other?.mac), look('If it is the other director', showAdverts(device))],
    }),
  }
}

/** Duplicate address detection of IPv6: the kernel keeps the address, but does not use it. */
function explainDadFailed(device: string, facts: ConflictFacts): VipProblem {
  return {
    rule: 'duplicate-on-holder',
    values: { interface: device, dadFailed: true },
    explain: (vips, each) => ({
      text: say`${showThisHost(facts)} does not use ${vips} on ${device}: the kernel found a duplicate on another host`,
      actions: [
        look('Find the MAC of the other host with dmesg'),
        fix(
          'Then run',
          `${each.map(vip => `ip -6 address del ${vip} dev ${quoteWord(device)}`).join('; ')}; systemctl reload keepalived`,
        ),
      ],
    }),
  }
}
