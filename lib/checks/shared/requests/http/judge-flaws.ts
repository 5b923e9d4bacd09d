import { fix, type ProblemSubjects } from '@lvs/host/findings'
import { httpViolations } from '@lvs/host/requests'
import { group } from '@lvs/plugin'
import { joinWords, plural } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { HttpAttempt, ServiceFacts } from '../facts.ts'
import { report } from '../rules.ts'

const maxNamed = 3

/** Adds one piece of advice for all responses that break a rule of HTTP. Clients accept them, so no connection has failed. */
export function adviseOnFlaws(
  verdict: Finding,
  facts: ServiceFacts<HttpAttempt>,
  about: ProblemSubjects,
): Finding {
  const sloppy = [...facts.vip, ...facts.realServers].filter(attempt => attempt.flaws !== undefined)
  if (sloppy.length === 0) return verdict
  const servers = [...new Set(sloppy.map(({ endpoint }) => endpoint))]
  const others = servers.length - maxNamed
  const names = joinWords(others > 0 ? [...servers.slice(0, maxNamed), `${others} more`] : servers)
  const found = [...new Set(sloppy.flatMap(attempt => attempt.flaws ?? []))]
  const reasons = found.map(flaw => httpViolations[flaw]).join('; ')
  const text = `${names} ${plural(servers.length, 'sends', 'send')} HTTP that strict clients and proxies may refuse: ${reasons}`
  const advice = report('sloppy-http', text, {
    about,
    values: { flaws: found.join(',') },
    actions: [fix('Fix the program that writes this answer')],
  })
  return { ...group(verdict.text, [verdict, advice]), notes: verdict.notes }
}
