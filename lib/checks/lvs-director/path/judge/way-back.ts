import { type Finding, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import type { DirectorView } from '../../director-view.ts'

/** Why answers of real servers behind NAT do not reach clients. */
export function judgeWayBack({ facts }: DirectorView): Finding[] {
  const way = facts.path?.wayBack
  if (way === undefined) return []
  const { client, server, link, end, via } = way
  const report = (text: string, hint: string) => [state('CRITICAL', text, { rule: 'nat-answers-lost', hint })]
  if (end === 'same network') {
    const text = `IPVS forwards ${client} to ${server} with NAT, but both are in one network: answers bypass this director`
    return report(text, `Use lb_kind DR, or route the answers of ${server} through the director`)
  }
  const answers = `the answers of ${server} to client ${client} (NAT)`
  const text =
    end === 'dropped'
      ? `a route or routing rule of this host drops ${answers}, or the route is missing`
      : `this host routes ${answers} through ${via}, where nobody receives them`
  return report(
    text,
    `Find the rule or route: ip rule; ip route get ${client} from ${server} iif ${quoteWord(link)}`,
  )
}
