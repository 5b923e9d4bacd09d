/** Explains why the access logs do not show the requests of the last seconds. */

import { fix, type Hint, inspect } from '@lvs/host/findings'
import { type Failure, failure } from '@lvs/host/probes'
import { joinWords, quoteWord } from '@lvs/plugin/text'
import { reportSource, type SourceReport } from '#pools/source.ts'
import { listPoolNames } from '#pools/tree.ts'
import type { LogFormat } from './layout.ts'
import { type AccessLogObstacle, explainFormat, explainObstacle } from './obstacles.ts'
import type { AccessLog, NginxSite } from './sites.ts'

type LogProblem = Failure | 'open to all' | 'disk full' | 'other format' | 'delayed' | 'closed'

const reopen: Hint = [fix('Reload nginx, so that it opens its logs again')]

/** Reports whether one access log is readable. `hidesRequests` makes an OK result mention the problem. */
export function reportLog({ path }: AccessLog, problem: LogProblem | undefined): SourceReport {
  const report: SourceReport = reportSource(
    `the access log ${path}`,
    problem && explain(problem, quoteWord(path)),
  )
  return problem === undefined
    ? report
    : { ...report, isReadable: problem === 'delayed', hidesRequests: true }
}

function explain(problem: LogProblem, path: string): Failure {
  switch (problem) {
    case 'open to all':
      return failure('untrusted', 'every user may write to it', [fix('Protect it', `chmod o-w ${path}`)])
    case 'disk full':
      return failure('missing', 'its disk is full', [inspect('Free some space', `df -h ${path}`)])
    case 'other format':
      return failure('malformed', 'its lines differ from its log_format', [fix('Reload nginx')])
    case 'closed':
      return failure('closed', 'nginx writes to another file', reopen)
    case 'delayed':
      return failure('timeout', 'nginx keeps new lines in a buffer', [
        fix('Use flush=5s in its access_log line'),
      ])
    default:
      return problem.kind === 'missing' ? { ...problem, hint: reopen } : problem
  }
}

/** Reports the websites without a usable log. A block that only redirects needs none. */
export function reportUnlogged(
  sites: readonly NginxSite[],
  logs: readonly { readonly sites: readonly NginxSite[] }[],
): SourceReport[] {
  if (sites.length === 0) return []
  const name: string = 'the access log of nginx'
  const logged = new Set<NginxSite>(logs.flatMap(log => log.sites))
  const unlogged: NginxSite[] = sites.filter(
    site => !logged.has(site) && listPoolNames([site.website]).length > 0,
  )
  if (logs.length > 0 && unlogged.length === 0) return [reportSource(name)]
  const causes = (unlogged.length > 0 ? unlogged : sites).map(findCause)
  const [cause = 'off'] = causes
  const { text, hint } =
    typeof cause === 'string' ? explainObstacle(cause) : (explainFormat(cause) ?? explainObstacle('overlap'))
  const names: string = joinWords([...new Set(unlogged.flatMap(({ website }) => website.names[0] ?? []))], 3)
  const scope: string = new Set(causes).size > 1 ? 'for the first one, ' : ''
  const reason: string = `nginx writes no usable log${names && ` for ${names}`}: ${scope}${text}`
  return [
    {
      name,
      isReadable: logs.length > 0,
      isPartial: logs.length > 0 || undefined,
      reason,
      actions: hint,
      hidesRequests: true,
    },
  ]
}

/** Returns why a website has no usable log. A location for images often has no log on purpose, so any other cause comes first. */
function findCause({ places }: NginxSite): LogFormat | AccessLogObstacle {
  const causes = places.map(({ logs, obstacle }) => logs[0]?.format ?? obstacle)
  return causes.find(cause => cause !== 'off') ?? 'off'
}
