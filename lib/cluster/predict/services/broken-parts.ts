/** Virtual servers that would rely on a broken health check, or on a broken server. */

import { groupAlike, type NonEmpty } from '@lvs/checks/core'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import type { Concern, Problem } from '#model/problem.ts'
import type { ServiceCourse } from '#simulation/ipvs/course.ts'
import { blame, findBrokenCheck, findBrokenServer, isCertain } from '../broken.ts'
import { aboutServices, listWrong, nameServices, serviceFails, unpredictable } from '../words.ts'
import { findPool, nameServers } from './places.ts'

/** Finds the problem that keeps a dead real server in the table, although it has a health check. */
export function findBlindness(
  { outcome, cause, director, key, wrong = [] }: ServiceCourse,
  cluster: Cluster,
): Problem | undefined {
  if (outcome !== 'some fail' || cause !== 'no health check') return undefined
  return findPool(cluster, director, key)
    ?.members.filter(({ address }) => wrong.includes(address))
    .flatMap(member => findBrokenCheck(cluster, director, key, member) ?? [])[0]
}

export function reportBlindness(group: NonEmpty<ServiceCourse>, problem: Problem, cluster: Cluster): Concern {
  const [{ director }] = group
  const wrong: string[] = listWrong(group)
  const harm: string = `sending clients of ${nameServices(group)} to ${joinWords(nameServers(cluster, wrong), 3)}, where they get no answer`
  const common = { ...blame(problem, cluster), about: aboutServices(group, director, wrong) }
  return isCertain(problem)
    ? { ...common, rule: 'failure-would-go-unnoticed', state: 'CRITICAL', text: `${director} keeps ${harm}` }
    : { ...common, ...unpredictable, text: `${director} may keep ${harm}` }
}

/** Reports a broken server that gets its first clients, or that must stand in without a healthy one beside it. */
export function judgeRemaining(courses: readonly ServiceCourse[], cluster: Cluster): Concern[] {
  if (cluster.problems.length === 0) return []
  const found = courses.flatMap(course => {
    const { key, pool, before, after } = course
    if (pool !== undefined) return []
    const findProblem = (address: string): Problem | undefined => findBrokenServer(cluster, address, key)
    const isLast: boolean = after.length < before.length && after.every(findProblem)
    const server = after.find(each => findProblem(each) && (isLast || !before.includes(each)))
    const problem = server && findProblem(server)
    return problem ? { ...course, server, problem } : []
  })
  return groupAlike(found, ({ director, server }) => `${director} ${server}`).map(group => {
    const [{ director, server, problem }] = group
    const start: string = `${director} sends clients of ${nameServices(group)} to ${problem.host}`
    const common = { ...blame(problem, cluster), about: aboutServices(group, director, [server]) }
    if (problem.state !== 'CRITICAL')
      return { ...common, ...unpredictable, text: `${start}, which may not answer them` }
    // A director may reach a server that the monitoring host does not.
    return problem.shows === 'reach'
      ? { ...common, ...unpredictable, text: `${start}, which may be down` }
      : { ...common, ...serviceFails, text: `${start}, which cannot serve them` }
  })
}
