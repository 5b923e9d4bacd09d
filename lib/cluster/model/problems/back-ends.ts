/** Compares what the directors report about the same back ends. */

import { isUsable, type Server } from '../../../balancers/tree.ts'
import { type Action, fix, look } from '../../../core/action.ts'
import { parseEndpoint } from '../../../core/endpoint.ts'
import { say } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords, plural, withVerb } from '../../../core/text.ts'
import { namesAddress } from '../../../parsers/exchange/standing.ts'
import { isLoopbackAddress } from '../../../parsers/host/socket.ts'
import { findLinks, hasTrait } from '../../rules/rule-index.ts'
import { nameService } from '../names.ts'
import type { Director, Parts } from '../parts.ts'
import type { Statement } from '../problem.ts'

export function compareBackEnds(statements: readonly Statement[], parts: Parts): Statement[] {
  const own: Statement[] = statements.filter(({ rule }) => hasTrait(rule, 'of back end'))
  if (own.length === 0) return [...statements]
  const dead = new Set<string | undefined>(
    parts.directors.flatMap(({ isUp, name }) => (isUp.or(true) ? [] : name)),
  )
  const isOnDeadHost = (name: string): boolean =>
    parts.trees.some(({ pools }) =>
      pools.some(({ servers }) => servers.some(each => each.name === name && dead.has(each.host))),
    )
  const isInEmptyPool = (name: string, host: string): boolean =>
    own.some(each => each.rule === 'no-back-end' && each.host === host && each.servers?.has(name))
  const keyOf = ({ rule, servers = new Set(), values }: Statement): string =>
    `${rule} ${[...servers]} ${values.cause}`
  const ofHolder = new Map(own.flatMap(each => (each.values.isHeld ? [[keyOf(each), each.text]] : [])))
  return statements.flatMap(statement => {
    if (!own.includes(statement)) return statement
    const { rule, variant, host, servers } = statement
    // The death of a director is one fault, with the back ends that run there. So is that of a back end in several pools.
    const isTold = (name: string): boolean => isOnDeadHost(name) || (!variant && isInEmptyPool(name, host))
    if (rule === 'back-end-down' && servers?.values().every(isTold)) return []
    // Only the holder knows who serves the clients.
    return addWitnesses({ ...statement, text: ofHolder.get(keyOf(statement)) ?? statement.text }, parts)
  })
}

/** If another director has these back ends, they work, and the fault lies on the way to them. */
function addWitnesses(statement: Statement, { directors, trees, findDirector }: Parts): Statement {
  const { host, servers = new Set(), about, values, rule } = statement
  const select = (director: Director | undefined): Server[] =>
    trees
      .filter(each => each.director === director?.name)
      .flatMap(({ pools }) =>
        pools.filter(({ services }) => services.some(key => about.services?.includes(key))),
      )
      .flatMap(pool => pool.servers.filter(({ name }) => servers.has(name)))
  const here: Server | undefined = select(findDirector(host)).find(({ alive }) => alive === 'no')
  const witnesses: Director[] = directors.filter(each => {
    const seen: Server[] = each.name === host ? [] : select(each)
    return seen.length > 0 && seen[rule === 'no-back-end' ? 'some' : 'every'](isUsable)
  })
  if (witnesses.length === 0) return statement
  const names: string[] = witnesses.map(({ name }) => name)
  const loss: string = values.isHeld
    ? ''
    : rule === 'no-back-end'
      ? `, but ${host} would not serve after a failover`
      : `, but a failover to ${host} would lose ${plural(servers.size, 'it', 'them')}`
  const there: Server | undefined = select(witnesses[0]).find(({ name }) => name === here?.name)
  const { host: target = '127.0.0.1', port } = parseEndpoint(here?.address ?? '') ?? {}
  // Each director has its own loopback.
  if (here === undefined || there === undefined || target === 'localhost' || isLoopbackAddress(target))
    return {
      ...statement,
      text: say`${statement.text}. ${withVerb(names, 'does', 'do', 3)} not have this fault${loss}`,
    }
  const isSame: boolean = there.address === here.address
  const evidence: string = isSame
    ? `${withVerb(names, 'still reaches', 'still reach', 3)} ${plural(servers.size, 'it', 'them')}`
    : `On ${joinWords(names, 3)}, ${there.name} is ${there.address}, and is up`
  const test: string = `lvs-checks check_vip_service --tcp -H ${quoteWord(target)} -p ${port}`
  const action: Action = isSame
    ? look(
        `Compare the routes, the packet filter and the health check with those of ${names[0]}. Test the way`,
        test,
      )
    : { kind: 'fix', text: `Give ${there.name} the same address as on ${names[0]}` }
  return {
    ...statement,
    text: say`${statement.text}. ${evidence}${loss}`,
    values: { ...values, witnesses: names.join(' ') },
    actions: [action],
  }
}

/** A server that refuses the address of a director refuses all clients of its proxy, not only the check. */
export function blameRefusedProxy(statement: Statement, { directors }: Parts): Statement {
  const { rule, place, check, values, services: [service] = [] } = statement
  if (rule !== 'login-refused' || place !== 'service' || service === undefined) return statement
  const proxy = directors.find(({ addresses }) =>
    addresses.some(each => namesAddress(`${values.error}`, each)),
  )
  if (proxy === undefined) return statement
  const rejected = { rule: 'clients-rejected', state: 'CRITICAL', clients: 'all fail' } as const
  const symptom: string = `the server refuses ${proxy.name}, and so all its clients: ${values.error}`
  return {
    ...{ ...statement, ...rejected, ...findLinks(check, rejected) },
    text: `${nameService(service)}: ${symptom}`,
    values: { reason: rejected.rule, symptom, namesCause: true },
    actions: [
      fix(
        `Let the server accept connections from ${joinWords(
          directors.map(({ name }) => name),
          3,
        )}`,
      ),
    ],
  }
}
