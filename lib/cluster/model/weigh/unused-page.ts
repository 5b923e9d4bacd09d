/** The checks ask for the start page, but an API may have none. */

import { ownRequests } from '../../../balancers/traffic/traffic.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import { isCurrent } from '../../wire/sighting-times.ts'
import type { Entry } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import type { Service } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { identifyPage } from '../sightings/troubles.ts'

/** Many real clients outweigh our failed request, but only if their log would show the same error. Returns their entry. */
export function findServedClients(problem: Problem, facts: Facts): Entry | undefined {
  const { rule, values, servers } = problem
  if (!hasTrait(values.reason ?? rule, 'error answer') || servers !== undefined) return undefined
  const records: Entry[][] = listRecordsOfPage(problem, facts).map(all =>
    all.filter(({ source, covers }) => source === 'real clients' && covers.layer === 'answer'),
  )
  const entries: Entry[] = records.flat()
  const hasFailures = ({ result, reason, counts }: Entry): boolean =>
    result === 'fails' || reason === 'some fail' || Number(counts?.failed) > ownRequests
  if (entries.some(hasFailures)) return undefined
  const served = records.map(own => own.find(({ result }) => result === 'works'))
  // Our request may have met a server whose log nobody reads.
  const isComplete: boolean = entries.every(
    ({ result, reason }) => result === 'works' || reason === 'no visitors',
  )
  return isComplete && !served.includes(undefined) ? served[0] : findEarlier(problem, facts)
}

/** The same failure does not become an outage because the visitors sleep. */
function findEarlier(problem: Problem, { snapshot }: Facts): Entry | undefined {
  const subject: string = identifyPage(problem)
  const earlier = snapshot.sightings?.list.find(
    each => each.kind === 'unused page' && each.subject === subject && isCurrent(each, snapshot.ended),
  )
  return (
    earlier && {
      source: 'real clients',
      result: 'works',
      time: earlier.first,
      covers: { path: 'VIP', layer: 'answer' },
    }
  )
}

/** The user has chosen a page of the site file because it matters. So the clients of other pages do not cover it. */
function listRecordsOfPage(
  { about, services = new Set() }: Problem,
  { evidence, snapshot }: Facts,
): (readonly Entry[])[] {
  const isListed = (name: string): boolean =>
    snapshot.websites?.visits.some(each => each.name === name && each.kind === 'listed') === true
  const isStartPage = ({ request, pools }: Service): boolean => request?.path === '/' && pools.length <= 1
  return (
    about.websites?.map(name => (isListed(name) ? [] : evidence.ofWebsite(name))) ??
    [...services].map(each =>
      isStartPage(each) && each.websites.length <= 1 ? evidence.ofService(each.key) : [],
    )
  )
}
