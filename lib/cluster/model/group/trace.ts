import { unique } from '@lvs/checks/core'
import { findRule, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { Parts } from '../parts.ts'
import { type Problem, places } from '../problem.ts'
import { type CauseLink, linkCauses, type Need } from './link-causes.ts'

interface Origin {
  /** The problems that nothing else explains. Such a problem is its own cause. */
  readonly causes: ReadonlySet<Problem>
  /** Otherwise they are only possible causes. */
  readonly isCertain: boolean
  /** Problems on its way that do not explain it. */
  readonly hasOthersOnItsWay?: boolean
}

/** Follows each problem back to its causes. */
export function traceOrigins(problems: readonly Problem[], parts: Parts): Map<Problem, Origin> {
  const needs = linkCauses(problems, parts)
  const gapsOf = (problem: Problem) => needs.get(problem) ?? []
  // A guess or a possible cause only counts if no cause is proven. A small flaw only explains an outage if nothing grave does.
  const certainties = new Map(
    problems.map(each => [
      each,
      [
        ...(each.state === 'CRITICAL' && each.clients !== 'slow' ? [isGrave] : []),
        isProven,
        isCertain,
        isPossible,
      ].find(counts => fill(gapsOf(each), counts) !== undefined),
    ]),
  )
  const origins = new Map<Problem, Origin>()
  const begin = (problem: Problem) => {
    const hasOthersOnItsWay = gapsOf(problem).some(({ links }) => links.length > 0)
    origins.set(problem, { causes: new Set([problem]), isCertain: true, hasOthersOnItsWay })
  }
  const settle = (problem: Problem): Origin | undefined => {
    const links = fill(
      gapsOf(problem),
      link => origins.has(link.cause) && certainties.get(problem)?.(link) === true,
    )
    const before = links?.flatMap(({ cause }) => origins.get(cause) ?? []) ?? []
    const causes = new Set(unique(before).flatMap(each => [...each.causes]))
    return links && { causes, isCertain: links.every(isCertain) && before.every(each => each.isCertain) }
  }
  for (const each of problems) if (certainties.get(each) === undefined) begin(each)
  while (origins.size < problems.length) {
    const open = problems.filter(each => !origins.has(each))
    const settled = open.map(each => [each, settle(each)] as const)
    for (const [problem, origin] of settled) if (origin !== undefined) origins.set(problem, origin)
    if (settled.some(([, origin]) => origin !== undefined)) continue
    // These explain each other, as two services with the same broken real server do. One of them stands for all.
    const causesOf = (each: Problem) =>
      gapsOf(each).flatMap(({ links }) => links.filter(isPossible).map(({ cause }) => cause))
    const ranked = open.toSorted(
      (one, other) =>
        places.indexOf(other.place) - places.indexOf(one.place) ||
        Number(one.host > other.host) - Number(one.host < other.host),
    )
    const mutual = ranked.find(each => causesOf(each).some(cause => causesOf(cause).includes(each)))
    for (const each of [mutual ?? open.slice(0, 1)].flat()) begin(each)
  }
  return origins
}

const isCertain = ({ certainty }: CauseLink): boolean => certainty === 'certain'
const isProven = (link: CauseLink): boolean => isCertain(link) && !hasTrait(link.cause.rule, 'guess')
const isPossible = ({ certainty }: CauseLink): boolean => certainty !== 'none'

function isGrave(link: CauseLink): boolean {
  const { check, rule, state, clients, place } = link.cause
  const isSmallMistake: boolean =
    state === 'WARNING' && clients === 'nothing yet' && isMistakeInFile(check, rule)
  return isProven(link) && place !== 'service' && !isSmallMistake && findRule(check, rule)?.clients !== 'slow'
}

/** The links that fill all needs; undefined if one stays open. */
function fill(needs: readonly Need[], counts: (link: CauseLink) => boolean): CauseLink[] | undefined {
  const used: CauseLink[][] = []
  for (const need of needs) {
    const links = need.links.filter(counts)
    // If no packet gets as far as the real servers, their faults are not the cause.
    const whole = links.filter(({ servers }) => servers === undefined)
    const covered = () => new Set(links.flatMap(({ servers = [] }) => [...servers]))
    if (links.length === 0 || (whole.length === 0 && !need.servers.isSubsetOf(covered()))) return undefined
    used.push(whole.length > 0 ? whole : links)
  }
  return needs.length === 0 ? undefined : used.flat()
}
