import { type Hint, inspect, thisHost } from '@lvs/host/findings'
import { type Failure, type FailureKind, failure } from '@lvs/host/probes'
import { type Phrase, quoteWord, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { checkRealServer, findByMac } from '../actions.ts'
import type { ConflictFacts, VipFacts } from '../facts.ts'
import { aboutRealServers, directorsWithoutMac, findOwner, knowsDirectors } from '../mac-owner.ts'
import { type ConflictRule, report } from '../rules.ts'
import { ifPackageUnavailable } from './rules.ts'

/** Reports why the check could not probe a VIP, and what the kernel knows about it instead. */
export function judgeUnprobedVip(vip: VipFacts, facts: ConflictFacts, names: string): Finding[] {
  const reason = findReason(vip)
  if (reason === undefined) return []
  const [rule, { kind, text, hint }] = reason
  const { mac, state } = vip.byKernel?.entry ?? {}
  const isDown = rule === 'no-link-to-vip' && vip.place.ok
  const phrase: Phrase = say`the owner of ${names} is unknown: ${text}${describeEntry(vip, facts)}`
  const more = {
    about: isDown ? { interfaces: [vip.place.value.interface] } : undefined,
    values: { failure: kind, entry: mac ?? (state === 'FAILED' ? state : undefined) },
    // The hint may contain this VIP, as in a line for sudoers. VIPs that share a finding only show the hint of the first one.
    actions: hint,
  }
  return [
    ...judgeEntry(vip, facts, names),
    // `isExcused`: the setup of this host could not get the program, and has already said so.
    rule === 'no-program' && vip.isExcused
      ? report(rule, phrase, {
          ...more,
          case: ifPackageUnavailable,
        })
      : report(rule, phrase, more),
  ]
}

export const rulesOfPrograms: Readonly<Partial<Record<FailureKind, ConflictRule>>> = {
  denied: 'not-permitted',
  missing: 'no-program',
}

/** Returns the rule and the failure that explain why a VIP was not probed; undefined if it was. */
export function findReason({ place, problem }: VipFacts): [ConflictRule, Failure] | undefined {
  if (!place.ok) return [place.kind === 'unreachable' ? 'off-link' : 'cannot-ask', place]
  const { interface: name, running } = place.value
  if (!running) {
    const command = `ip -br link show dev ${quoteWord(name)}; ethtool ${quoteWord(name)}`
    const hint: Hint = [{ ...inspect('Run', command), isSelfEvident: true }]
    return ['no-link-to-vip', failure('unreachable', `${name} is down`, hint)]
  }
  return problem === undefined ? undefined : [rulesOfPrograms[problem.kind] ?? 'cannot-ask', problem]
}

function describeEntry({ byKernel }: VipFacts, facts: ConflictFacts): Phrase {
  const { mac, state } = byKernel?.entry ?? {}
  if (mac !== undefined) return say`, but the neighbour table shows ${findOwner(mac, facts).shown}`
  return state === 'FAILED' ? ', and the kernel found no host either' : ''
}

/**
 * Reports a wrong host in the neighbour entry of a VIP. The table has one MAC for each VIP.
 * A wrong one is a problem, whichever other hosts respond.
 */
function judgeEntry({ vip, place, byKernel }: VipFacts, facts: ConflictFacts, names: string): Finding[] {
  const { answered = false, entry } = byKernel ?? {}
  if (entry?.mac === undefined || !place.ok) return []
  // A stale entry that no reply has confirmed may be a week old.
  if (!answered && entry.state !== 'REACHABLE') return []
  const owner = findOwner(entry.mac, facts)
  const { kind, mac, shown } = owner
  const isStranger =
    kind === 'unknown' &&
    knowsDirectors(facts, place.value.interface) &&
    directorsWithoutMac(facts).length === 0
  if (kind !== 'realserver' && !isStranger) return []
  const text = say`${shown} answers for ${names}, according to the neighbour table of ${thisHost}, expected a director`
  return [
    report(isStranger ? 'address-conflict' : 'realserver-answers', text, {
      about: aboutRealServers([owner]),
      values: { macs: mac, interface: place.value.interface, source: 'neighbour table' },
      actions: [isStranger ? findByMac(place.value.interface, mac) : checkRealServer(vip)],
    }),
  ]
}
