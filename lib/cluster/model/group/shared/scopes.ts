/** Finds what some lost servers have in common, but no working server has. */

import { isPaused, locateDefect, type Server, splitAddress } from '@lvs/checks/balancers'
import { type NonEmpty, networkOf, parseAddress } from '@lvs/checks/core'
import type { SharedPart } from '../../fault.ts'
import type { Context } from '../context.ts'
import type { Loss } from './losses.ts'

/** A Scope returns the part of its kind that a loss lies in. */
type Scope = (loss: Loss) => SharedPart | undefined

const maxNamed: number = 10

const findHost = ({ address }: Server): string => splitAddress(address).host ?? address
const findPort = ({ address }: Server): string => `${splitAddress(address).port}`

/**
 * Returns the search for the widest part that a loss may share with the others.
 * @param losses they have the same directors and the same manner, and have begun together
 * @param minHosts fewer lost hosts do not show that a network or a port is at fault
 */
export function indexParts(
  losses: NonEmpty<Loss>,
  minHosts: number,
  context: Context,
): (loss: Loss) => SharedPart {
  const [{ manner, directors }] = losses
  if (manner === 'name') return () => ({ kind: 'resolver' })
  if (manner !== 'way') return indexServers(losses, each => `${each.address} ${each.defect?.kind}`)
  const lost = new Set(losses.flatMap(({ servers }) => servers))
  const others: Server[] = listReachable(directors, context).filter(each => !lost.has(each))
  const makeScope = (kind: SharedPart['kind'], findName: (server: Server) => string | undefined): Scope => {
    const working = new Set(others.map(findName))
    const failing = Map.groupBy(lost, findName)
    return ({ servers }) => {
      const [name, ...more] = new Set(servers.map(findName))
      if (name === undefined || more.length > 0 || working.has(name)) return undefined
      return new Set(failing.get(name)?.map(findHost)).size < minHosts ? undefined : { kind, name }
    }
  }
  const inAll: Scope = makeScope('all', () => '')
  const inSubnet: Scope = makeScope('subnet', indexSubnets(directors, context))
  const onPort: Scope = makeScope('port', findPort)
  const onHosts = indexServers(losses, findHost)
  return loss => inAll(loss) ?? inSubnet(loss) ?? onPort(loss) ?? onDirector(loss) ?? onHosts(loss)
}

/** Another director still reaches the servers. */
function onDirector({ fault }: Loss): SharedPart | undefined {
  const { witnesses, reachedByOtherDirector } = fault.cause.values
  return (witnesses ?? reachedByOtherDirector) ? { kind: 'director' } : undefined
}

/** The largest loss stands for those that have no further server. */
function indexServers(
  losses: readonly Loss[],
  identify: (server: Server) => string,
): (loss: Loss) => SharedPart {
  const sets: Set<string>[] = losses
    .map(({ servers }) => new Set(servers.map(identify)))
    .sort((one, other) => other.size - one.size)
  return ({ servers }) => {
    const own = new Set(servers.map(identify))
    return {
      kind: 'servers',
      name: [...(sets.find(each => own.isSubsetOf(each)) ?? own)].sort().slice(0, maxNamed).join(),
    }
  }
}

/** The servers on other hosts that these directors reach, or may. A refusal is an answer too. */
function listReachable(directors: readonly string[], { trees }: Context): Server[] {
  return trees
    .filter(({ director }) => directors.includes(director))
    .flatMap(({ director, balancer, pools }) =>
      pools
        .flatMap(({ servers }) => servers)
        .filter(each => each.host !== director && !isPaused(each))
        // keepalived does not check a sorry server.
        .filter(({ defect, isBackup }) =>
          balancer.proxy ? !defect || locateDefect(defect.kind) !== 'way' : !isBackup,
        ),
    )
}

/** Behind a router, the usual size of a subnet must do. */
function indexSubnets(
  [director = '']: readonly string[],
  { settings }: Context,
): (server: Server) => string | undefined {
  const known = new Map<string, string | undefined>()
  return server =>
    known.getOrInsertComputed(findHost(server), host =>
      networkOf(
        host,
        settings.findOwnSubnet(director, host)?.prefix ?? (parseAddress(host)?.family === 6 ? 64 : 24),
      ),
    )
}
