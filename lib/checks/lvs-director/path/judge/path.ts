import type { Finding } from '#findings.ts'
import { judgeSlowLink } from '#shared/kernel/judge.ts'
import { type DirectorView, ifServing } from '../../director-view.ts'
import { judgeAnswers } from './answers.ts'
import { judgeArrival } from './arrival.ts'
import { judgePings } from './pings.ts'
import { judgeRejections } from './rejections.ts'
import { judgeOffLink, judgeServerPaths } from './server-paths.ts'
import { judgePathSettings } from './settings.ts'
import { judgeVmacs } from './vmacs.ts'

/** Reports where the packets of clients stop on this host: first the causes, then the symptoms that clients notice. */
export function judgePath(view: DirectorView): Finding[] {
  return [
    ...judgeOffLink(view),
    ...judgeArrival(view),
    ...judgeVmacs(view),
    ...judgePathSettings(view),
    ...judgeServerPaths(view),
    ...(view.facts.path?.slow ?? [])
      .flatMap(judgeSlowLink)
      .map(finding => ({ ...finding, clients: ifServing(view, 'slow') })),
    ...judgePings(view),
    ...judgeRejections(view),
    ...judgeAnswers(view),
  ]
}
