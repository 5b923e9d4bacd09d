/** Compares what the directors report about the same back ends. */

import { isUsable, type Server } from '@lvs/checks/balancers'
import { type Action, inspect, isOfLoopback, parseEndpoint } from '@lvs/checks/core'
import { joinWords, plural, quoteWord, say, withVerb } from '@lvs/plugin/text'
import { namesOf } from '#core/lists.ts'
import type { Director, Parts } from '../parts.ts'
import type { Problem } from '../problem.ts'

export function comparePools(problem: Problem, all: readonly Problem[], parts: Parts): Problem {
  if (problem.hasOwnFix) return problem
  const identify = ({ servers = new Set(), values }: Problem): string => `${[...servers]} ${values.cause}`
  // Only the holder knows who serves the clients.
  const { text } =
    all.findLast(
      each => each.rule === problem.rule && each.values.isHeld && identify(each) === identify(problem),
    ) ?? problem
  return compareDirectors({ ...problem, text }, parts)
}

/** If another director has these back ends, they work, and the fault lies on the way to them. */
function compareDirectors(problem: Problem, { directors, trees, findDirector }: Parts): Problem {
  const { host, servers = new Set(), about, values, rule } = problem
  const select = (director: Director | undefined): Server[] =>
    trees
      .filter(each => each.director === director?.name)
      .flatMap(({ pools }) =>
        pools.filter(({ services }) => services.some(key => about.services?.includes(key))),
      )
      .filter(({ name }) => about.pools?.includes(name) ?? true)
      .flatMap(pool => pool.servers.filter(({ name }) => servers.has(name)))
  const here: Server | undefined = select(findDirector(host)).find(({ alive }) => alive === 'no')
  const witnesses: Director[] = directors.filter(each => {
    const seen: Server[] = each.name === host ? [] : select(each)
    return seen.length > 0 && seen[rule === 'no-back-end' ? 'some' : 'every'](isUsable)
  })
  if (witnesses.length === 0) return problem
  const names: string[] = namesOf(witnesses)
  const loss: string = values.isHeld
    ? ''
    : rule === 'no-back-end'
      ? `, but ${host} would not serve after a failover`
      : `, but a failover to ${host} would lose ${plural(servers.size, 'it', 'them')}`
  const there: Server | undefined = select(witnesses[0]).find(({ name }) => name === here?.name)
  const { host: target = '127.0.0.1', port } = parseEndpoint(here?.address ?? '') ?? {}
  // Each director has its own loopback.
  if (here === undefined || there === undefined || target === 'localhost' || isOfLoopback(target))
    return {
      ...problem,
      text: say`${problem.text}. ${withVerb(names, 'does', 'do', 3)} not have this fault${loss}`,
    }
  const isSame: boolean = there.address === here.address
  const evidence: string = isSame
    ? `${withVerb(names, 'still reaches', 'still reach', 3)} ${plural(servers.size, 'it', 'them')}`
    : `On ${joinWords(names, 3)}, ${there.name} is ${there.address}, and is up`
  const test: string = `lvs-checks check_vip_service --tcp -H ${quoteWord(target)} -p ${port}`
  const action: Action = isSame
    ? inspect(`Find out why only ${names[0]} reaches it. Test the way`, test)
    : { kind: 'fix', text: `Give ${there.name} the same address as on ${names[0]}` }
  return {
    ...problem,
    text: say`${problem.text}. ${evidence}${loss}`,
    values: { ...values, witnesses: names.join(' ') },
    actions: isSame && here.contrast ? problem.actions : [action],
  }
}
