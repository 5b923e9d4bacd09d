import { fix, look } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { hostAt, listPhrases, placeholder, say } from '../../../../core/phrase.ts'
import { clean } from '../../../../core/text.ts'
import { allowForChange, type DirectorView, ifServing } from '../../director-view.ts'
import { report } from '../rules.ts'

/** Real servers with DR behind a router. Health checks are routed there, but what clients send is not. */
export function judgeOffLink(view: DirectorView): Finding[] {
  const all = view.network?.offLink ?? []
  const [first, ...others] = all
  if (first === undefined) return []
  const more =
    others.length === 0 ? '' : say` (also ${listPhrases(others.map(({ address }) => hostAt(address)))})`
  const [verb, effect] = first.seen ? ['is', 'get'] : ['seems to be', 'may get']
  const forecast = placeholder('forecast', `: clients ${effect} no answer, although health checks succeed`)
  const text = say`real server ${hostAt(first.address)} of ${clean(first.of)}${more} uses DR but ${verb} behind the router ${first.gateway}${forecast}`
  const facts = {
    about: { realServers: all.flatMap(({ address, alike = [] }) => [address, ...alike]) },
    case: first.seen ? undefined : 'if the router has not answered',
    clients: first.seen ? ifServing(view, 'some fail') : 'nothing yet',
    values: { gateway: first.gateway, isRouter: first.seen },
    actions: [
      look('Check the route', `ip route get ${first.address}`),
      fix('Move the real server to a network of both directors, or use lb_kind TUN for it'),
    ],
  } as const
  return [report('real-server-off-link', ...allowForChange(view, text, facts))]
}
