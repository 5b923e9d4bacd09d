/** Compares what the directors report about the same backends. */

import { isUsable, type Server } from '@lvs/balancers/pools'
import { isLoopbackAddress, parseEndpoint } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import { joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import type { RuleHandlers } from '../handlers.ts'
import type { ClusterParts } from '../parts.ts'
import { isEmptyPool, type Problem } from '../problem.ts'

export const backendHandlers: RuleHandlers = {
  'back-end-down': { isDuplicate: isLossKnown, advise: compareWithOtherDirectors },
  'no-back-end': { advise: compareWithOtherDirectors },
}

/**
 * True if the problems of empty pools already name all these dead servers. One server may be in several pools.
 * A problem with a variant stays: its servers still get clients.
 */
function isLossKnown({ variant, host, servers }: Problem, all: readonly Problem[]): boolean {
  const isInEmptyPool = (name: string): boolean =>
    all.some(problem => isEmptyPool(problem) && problem.host === host && problem.servers?.has(name))
  return !variant && servers?.values().every(isInEmptyPool) === true
}

/**
 * Adds to the text of a problem that other directors can still use the same backends, and may replace its action with a
 * connection test. `values.isHeld` means that the director of the problem has the VIP.
 */
function compareWithOtherDirectors(
  problem: Problem,
  _: unknown,
  { directors, trees }: ClusterParts,
): Problem {
  const { host, servers = new Set(), about, values } = problem
  const select = (director: string | undefined): Server[] =>
    trees
      .filter(tree => tree.director === director)
      .flatMap(({ pools }) =>
        pools.filter(({ services }) => services.some(key => about.services?.includes(key))),
      )
      .filter(({ name }) => about.pools?.includes(name) ?? true)
      .flatMap(pool => pool.servers.filter(({ name }) => servers.has(name)))
  const names: string[] = namesOf(directors).filter(name => {
    const seen: Server[] = name === host ? [] : select(name)
    return seen.length > 0 && seen[isEmptyPool(problem) ? 'some' : 'every'](isUsable)
  })
  if (names.length === 0 || problem.hasOwnFix) return problem
  const them: string = plural(servers.size, 'it', 'them')
  const risk: string = isEmptyPool(problem)
    ? `${host} would not serve after a failover`
    : `a failover to ${host} would lose ${them}`
  const add = (evidence: string): Problem => ({
    ...problem,
    text: say`${problem.text}. ${evidence}${values.isHeld ? '' : `, but ${risk}`}`,
  })
  const here: Server | undefined = select(host).find(({ alive }) => alive === 'no')
  const there: Server | undefined = select(names[0]).find(({ name }) => name === here?.name)
  const { host: target = '127.0.0.1', port } = parseEndpoint(here?.address ?? '') ?? {}
  // A loopback address is another server on each director, so the addresses cannot be compared.
  if (here === undefined || there === undefined || target === 'localhost' || isLoopbackAddress(target))
    return add(`${withVerb(names, 'does', 'do', 3)} not have this fault`)
  // Either address may be intended, so the difference proves no mistake.
  const isSame: boolean = there.address === here.address
  const evidence: string = isSame
    ? `${withVerb(names, 'still reaches', 'still reach', 3)} ${them}`
    : `On ${joinWords(names, 3)}, ${there.name} is ${there.address}, and is up`
  const test: Action = inspect(
    `${isSame ? `Find out why only ${names[0]} reaches it` : `Check which address of ${there.name} is intended`}. Test the connection`,
    `lvs-checks check_vip_service --tcp -H ${quoteWord(target)} -p ${port}`,
  )
  return {
    ...add(evidence),
    values: { ...values, witnesses: names.join(' ') },
    // With `contrast`, the agent has found why the health check fails, so its own actions are better.
    actions: isSame && here.contrast ? problem.actions : [test],
  }
}
