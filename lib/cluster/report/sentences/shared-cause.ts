/** Writes the sentence and the next step for several pools that fail for one cause. */

import { describeDefect, splitAddress } from '@lvs/balancers/pools'
import { parseAddress } from '@lvs/host/addresses'
import { type NonEmpty, namesOf } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import { count, joinWords, plural, quoteWord, withVerb } from '@lvs/plugin/text'
import type { Fault, SharedCause } from '#model/fault.ts'
import { blamesDirector } from '#model/group/shared/losses.ts'
import { findServedBy } from '#model/problem.ts'
import { makeStep, type NextStep } from './steps.ts'

/**
 * Describes a shared cause in a long and a short form. Returns undefined if the fault has none, or if a rule has found the
 * setting of the director that blocks the servers, because the sentence of that rule is more exact.
 */
export function describeShared({ shared, cause }: Fault): NonEmpty<string> | undefined {
  if (shared === undefined) return undefined
  const { servers, kind } = shared
  const [whole, brief] = describeLoss(
    shared,
    findServedBy(cause) === 'real server' ? 'real server' : 'backend',
  )
  if (blamesDirector(cause)) return undefined
  const defect = servers.find(server => server.defect?.kind === cause.values.defect)?.defect
  const reason: string = defect && kind !== 'resolver' ? `: ${describeDefect(defect)}` : ''
  // The directors that still reach these servers.
  const witnesses: string[] = cause.values.witnesses?.split(' ') ?? []
  const contrast: string =
    witnesses.length === 0 ? '' : `. ${withVerb(witnesses, 'does', 'do', 3)} not have this fault`
  return [whole + reason + contrast, brief + reason]
}

/** `kind` is what the lost servers have in common. `location` is where the connections fail: `way` is the network path. */
function describeLoss(
  { kind, name, location, directors, servers }: SharedCause,
  noun: string,
): [whole: string, brief: string] {
  const reach: string = withVerb(directors, 'reaches', 'reach', 3)
  const cannot: string = `${joinWords(directors, 3)} cannot ${location === 'way' ? 'reach' : location === 'name' ? 'resolve' : 'use'}`
  const brief: string = `${cannot} ${count(servers.length, noun)}`
  switch (kind) {
    case 'all':
      return [`${reach} none of ${plural(directors.length, 'its', 'their')} ${noun}s`, `${reach} no ${noun}`]
    case 'subnet':
      return [`${reach} no ${noun} in ${name}`, brief]
    case 'port':
      return [`${reach} no ${noun} on port ${name}`, brief]
    case 'resolver':
      return [`${cannot} the names of ${count(servers.length, noun)}`, brief]
    default: {
      const names: string[] = namesOf(servers)
      const [host = '', other] = new Set(servers.map(server => server.host))
      const place: string = other !== undefined || names[0]?.startsWith(host) ? '' : ` on ${host}`
      return [`${cannot} ${plural(names.length, noun, `${noun}s`)} ${joinWords(names, 3)}${place}`, brief]
    }
  }
}

/** Returns the steps for a shared cause, which replace those for single servers. Returns undefined if those are the right ones. */
export function adviseOnShared({ shared, cause }: Fault): NextStep[] | undefined {
  if (shared === undefined) return undefined
  if (shared.kind === 'servers' || blamesDirector(cause)) return undefined
  return [makeStep(`next step on ${joinWords(shared.directors, 3)}`, chooseAction(shared), true)]
}

function chooseAction({ kind, name, servers }: SharedCause): Action {
  if (kind === 'port') return inspect(`Look for a firewall that blocks port ${name}`)
  const hosts: string[] = servers.flatMap(({ address }) => splitAddress(address).host || [])
  if (kind === 'resolver')
    return inspect('Check the name servers of the proxy', hosts[0] && `getent hosts ${quoteWord(hosts[0])}`)
  const address: string | undefined = hosts.find(host => parseAddress(host))
  return inspect(
    'If the servers are running, check the firewall, the link and the route',
    address && `ip route get ${quoteWord(address)}`,
  )
}
