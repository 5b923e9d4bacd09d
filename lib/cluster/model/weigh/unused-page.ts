/** The checks ask for the start page, but an API may never have had one. */

import { hasTrait } from '#rules/rule-index.ts'
import { isCurrent } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { Visit } from '#wire/websites.ts'
import type { Entry } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import { identifyPage, identifyProblem } from '../occurrences/troubles.ts'
import type { Service } from '../parts.ts'
import { isOfWebsite, type Problem } from '../problem.ts'

/** Many real clients outweigh our failed request, but only if their log would show the same error. Returns their entry. */
export function findServedClients(problem: Problem, facts: Facts): Entry | undefined {
  const {
    rule,
    servers,
    values: { reason = rule, status = 0 },
  } = problem
  // With 502 to 504, the application has not answered.
  const isOfApplication: boolean = hasTrait(reason, 'error answer') && status >= 400 && status < 502
  if (!isOfApplication || servers !== undefined) return undefined
  const records: Entry[][] = listRecords(problem, facts).map(all =>
    all.filter(({ source, covers }) => source === 'real clients' && covers.layer === 'answer'),
  )
  const entries: Entry[] = records.flat()
  if (entries.some(({ result, reason }) => result === 'fails' || reason === 'some fail')) return undefined
  const served = records.map(own => own.find(({ result }) => result === 'works'))
  // Our request may have met a server whose log nobody reads.
  const isComplete: boolean = entries.every(
    ({ result, reason }) => result === 'works' || reason === 'no visitors',
  )
  const earlier: Occurrence | undefined = findOccurrence('unused page', identifyPage(problem), facts)
  if (records.length === 0 || (earlier === undefined && hasWorkedBefore(problem, facts))) return undefined
  if (isComplete && !served.includes(undefined)) return served[0]
  // The same failure does not become an outage because the visitors sleep.
  return (
    earlier && {
      source: 'real clients',
      result: 'works',
      time: earlier.first,
      covers: { path: 'VIP', layer: 'answer' },
    }
  )
}

function findOccurrence(
  kind: Occurrence['kind'],
  subject: string,
  { snapshot }: Facts,
): Occurrence | undefined {
  return snapshot.sightings?.list.find(
    each => each.kind === kind && each.subject === subject && isCurrent(each, snapshot.ended),
  )
}

/** A service stores no answers. But if an earlier run lacked this problem, its page has worked. */
function hasWorkedBefore(problem: Problem, facts: Facts): boolean {
  if (isOfWebsite(problem) || facts.snapshot.sightings?.run === undefined) return false
  const own: Occurrence | undefined = findOccurrence('problem', identifyProblem(problem), facts)
  return own === undefined || own.before !== undefined
}

/** Empty for a page that matters, because the site file lists it, or because it has worked. */
function listRecords(
  { about, services = new Set() }: Problem,
  { evidence, snapshot }: Facts,
): (readonly Entry[])[] {
  if (about.websites === undefined) {
    const isStartPage = ({ request, pools, websites }: Service): boolean =>
      request?.path === '/' && pools.length <= 1 && websites.length <= 1
    return services.values().every(isStartPage) ? [...services].map(({ key }) => evidence.ofService(key)) : []
  }
  const names = new Set(about.websites)
  const matters = ({ name, kind, answer }: Visit): boolean =>
    names.has(name) && (kind === 'listed' || (answer?.hasWorked === true && Number(answer.status) >= 500))
  return snapshot.websites?.visits.some(matters) ? [] : about.websites.map(evidence.ofWebsite)
}
