import { type Action, fix, look } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { hostAt, type Phrase, placeholder, say, thisHost } from '../../../../core/phrase.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import type { DirectorView } from '../../director-view.ts'
import { report } from '../rules.ts'

/** Why answers of real servers behind NAT do not reach clients. */
export function judgeWayBack({ facts }: DirectorView): Finding[] {
  const way = facts.path?.wayBack
  if (way === undefined) return []
  const { client, server, link, end, via } = way
  // The check follows one answer, so it does not know which other services and real servers have this problem.
  const reportLoss = (text: Phrase, action: Action) => [
    report('nat-answers-lost', text, { values: { client, realServer: server, end, via }, actions: [action] }),
  ]
  if (end === 'same network') {
    const text = say`IPVS forwards ${client} to ${hostAt(server)} with NAT, but both are in one network: answers bypass ${placeholder('host', 'this director')}`
    return reportLoss(text, fix(`Use lb_kind DR, or route the answers of ${server} through the director`))
  }
  const answers = say`the answers of ${hostAt(server)} to client ${client} (NAT)`
  const text =
    end === 'dropped'
      ? say`a route or routing rule of ${thisHost} drops ${answers}, or the route is missing`
      : say`${thisHost} routes ${answers} through ${via ?? 'a router'}, where nobody receives them`
  return reportLoss(
    text,
    look('Find the rule or route', `ip rule; ip route get ${client} from ${server} iif ${quoteWord(link)}`),
  )
}
