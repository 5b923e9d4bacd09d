/** Decides which errors from the logs of the proxies stay in a snapshot. */

import { minFailures, sumPresent } from '@lvs/balancers/traffic'
import type { UntimedSnapshot } from '#agent/run-check.ts'
import type { SentProgram } from '#wire/program.ts'
import { ratePage } from '#wire/website-answers.ts'

/**
 * Removes the logged error of each program, unless test requests or client requests to it fail.
 * An agent cannot decide that, because it does not know the results of the test requests.
 */
export function dropNeedlessErrors(gathered: UntimedSnapshot): UntimedSnapshot {
  const { reports, views, direct = [], websites } = gathered
  const failing = new Set([
    ...(websites?.visits ?? []).flatMap(visit => (ratePage(visit) === 'bad' ? visit.service : [])),
    ...reports.flatMap(({ check, problems }) =>
      check === 'check_vip_service' ? problems.flatMap(({ about }) => about?.services ?? []) : [],
    ),
    ...direct.flatMap(({ key, problem }) => (problem === undefined ? [] : key)),
  ])
  const dropError = ({ error, ...program }: SentProgram): SentProgram =>
    program.services.some(key => failing.has(key)) || hasFailures(program) ? { ...program, error } : program
  return {
    ...gathered,
    views: views.map(view => (view.programs ? { ...view, programs: view.programs.map(dropError) } : view)),
  }
}

/** True if enough client requests to the program, or to one of its pools or servers, have failed in about the last minute. */
function hasFailures({ traffic = [], pools }: SentProgram): boolean {
  const ofPools = pools.flatMap(pool => [pool, ...pool.servers]).flatMap(each => each.traffic ?? [])
  return [...traffic, ...ofPools].some(each => sumPresent(each).failed >= minFailures)
}
