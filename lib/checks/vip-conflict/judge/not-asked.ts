import { quoteWord } from '../../../core/shell-word.ts'
import type { Failure, FailureKind } from '../../../probe/outcome.ts'
import type { ConflictFacts, VipFacts } from '../facts.ts'
import type { ConflictRule } from '../rules.ts'
import { directorsWithoutMac, findOwner, knowsDirectors } from './mac-owner.ts'
import type { VipProblem } from './report.ts'

/** Why the check could not ask for a VIP, and what the kernel knows about it instead. */
export function judgeNotAsked(vip: VipFacts, facts: ConflictFacts): VipProblem[] {
  const reason = findReason(vip)
  if (reason === undefined) return []
  const [rule, { text, hint }] = reason
  const known = describeEntry(vip, facts)
  return [
    ...judgeEntry(vip, facts),
    {
      rule,
      explain: (vips, each) => ({
        text: `the holder of ${vips} is unknown: ${text}${known}`,
        // A line for sudoers contains the VIP: that of the first one is enough.
        hint: each.length === 0 ? undefined : hint,
      }),
    },
  ]
}

export const rulesOfPrograms: Readonly<Partial<Record<FailureKind, ConflictRule>>> = {
  denied: 'not-permitted',
  missing: 'no-program',
}

function findReason({
  place,
  problem,
}: VipFacts): [ConflictRule, Pick<Failure, 'text' | 'hint'>] | undefined {
  if (!place.ok) return [place.kind === 'unreachable' ? 'off-link' : 'cannot-ask', place]
  const { interface: name, running } = place.value
  if (!running)
    return [
      'no-link-to-vip',
      {
        text: `${name} is down`,
        hint: `Run: ip -br link show dev ${quoteWord(name)}; ethtool ${quoteWord(name)}`,
      },
    ]
  return problem === undefined ? undefined : [rulesOfPrograms[problem.kind] ?? 'cannot-ask', problem]
}

function describeEntry({ byKernel }: VipFacts, facts: ConflictFacts): string {
  const { mac, state } = byKernel?.entry ?? {}
  if (mac !== undefined) return `, but the neighbour table shows ${findOwner(mac, facts).shown}`
  return state === 'FAILED' ? ', and the kernel found no host either' : ''
}

/** The neighbour table has one MAC for each VIP. If it is a wrong one, that is a problem whichever other hosts answer. */
function judgeEntry({ place, byKernel }: VipFacts, facts: ConflictFacts): VipProblem[] {
  const { answered = false, entry } = byKernel ?? {}
  if (entry?.mac === undefined || !place.ok) return []
  // A stale entry that no answer has confirmed may be a week old.
  if (!answered && entry.state !== 'REACHABLE') return []
  const { kind, mac, shown } = findOwner(entry.mac, facts)
  const isStranger =
    kind === 'unknown' &&
    knowsDirectors(facts, place.value.interface) &&
    directorsWithoutMac(facts).length === 0
  if (kind !== 'realserver' && !isStranger) return []
  return [
    {
      rule: isStranger ? 'address-conflict' : 'realserver-answers',
      explain: (vips, [first]) => ({
        text: `${shown} answers for ${vips}, according to the neighbour table of this host, expected a director`,
        hint: isStranger
          ? `Find the host by its MAC: tcpdump -nei ${quoteWord(place.value.interface)} ether host ${mac}`
          : `Run on the real server: check_lvs_realserver --vip ${first}`,
      }),
    },
  ]
}
