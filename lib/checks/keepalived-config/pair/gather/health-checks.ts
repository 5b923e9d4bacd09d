import { formatEndpoint } from '@lvs/host/addresses'
import type { Checker, Model, RealServer } from '@lvs/host/keepalived-conf'
import { hidePath } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { contrast, difference, type PeerDifference, pairUp, useSame } from './difference.ts'

/**
 * Compares the health checks of the real servers that both directors have, and reports the first difference of each virtual
 * server. Directors that test different things use different real servers, so a failover changes what clients get.
 */
export function compareHealthChecks(own: Model, peer: Model): PeerDifference[] {
  const blocks = pairUp(
    own.virtualServers,
    peer.virtualServers,
    ({ protocol, name }) => `${protocol} ${name}`,
  )
  return blocks.both.flatMap(([ours, theirs]) => {
    const { both } = pairUp(ours.realServers, theirs.realServers, nameOf)
    const [here, there] = both.find(([one, other]) => describeChecks(one) !== describeChecks(other)) ?? []
    if (here === undefined || there === undefined) return []
    const values = { setting: 'health check', own: describeChecks(here), peer: describeChecks(there) }
    const text = contrast(`real server ${nameOf(here)} of ${ours.name} has`, values.own, values.peer)
    return difference('pair-setting', text, useSame(values.setting), [here.mark, there.mark], values)
  })
}

function nameOf({ address, port }: RealServer): string {
  return formatEndpoint(address, port)
}

function describeChecks({ checkers }: RealServer): string {
  return uniq(checkers.flatMap(describeCheck)).toSorted().join(' and ') || 'no health check'
}

/** `HTTP_GET /health on port 80`. It omits what may differ on purpose: the query, a token, and the arguments of a script. */
function describeCheck({ type, port, question }: Checker): string[] {
  const place: string = port ? ` on port ${port}` : ''
  if (question?.kind !== 'http') return [type + place]
  return question.pages.map(({ path }) => `${type} ${hidePath(path.replace(/\?.*/s, ''))}${place}`)
}
