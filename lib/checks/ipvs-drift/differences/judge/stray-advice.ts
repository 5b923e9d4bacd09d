import { plural } from '@lvs/plugin/text'
import { fix, type Hint, splitWarning } from '#core/action.ts'
import type { TableService } from '#parsers/ipvs/table.ts'
import { removeService } from '#shared/ipvs-commands.ts'
import type { ServiceDrift } from '../../compare/compare.ts'
import { adviseReload, adviseReloadOrUndo, commandLimit } from '../../undo.ts'

/** Offers to delete virtual servers that are not configured, but only if nothing suggests that somebody needs them. */
export function adviseOnStrays(
  strays: readonly TableService[],
  configured: readonly ServiceDrift[],
  config: string,
): Hint {
  const removals = strays.map(removeService)
  const isUsed: boolean = strays.some(hasConnections)
  // So many entries, or a whole table, are the work of a program. A restart would not remove them.
  const isOfProgram: boolean = strays.length > commandLimit || configured.length === 0
  if (!isUsed && !isOfProgram && !strays.some(each => mayFollowScript(each, configured)))
    return adviseReloadOrUndo(removals)
  const it: string = plural(strays.length, 'it', 'them')
  const keep: string = `add ${it} to ${config}, or use --ignore if a script or another program manages ${it}`
  return [
    fix(
      isUsed
        ? `Clients use ${plural(strays.length, 'it', 'at least one of them')}: ${keep}`
        : `If clients need ${it}, ${keep}`,
    ),
    adviseReload(removals, `${splitWarning} Otherwise, if you have removed ${it} from this file,`),
  ]
}

function hasConnections({ servers }: TableService): boolean {
  return servers.some(({ active = 0, inactive = 0 }) => active + inactive > 0)
}

/** The notify scripts of a health check can keep a second virtual server in step, such as UDP beside TCP for DNS. */
function mayFollowScript({ service, servers }: TableService, configured: readonly ServiceDrift[]): boolean {
  return configured.some(({ expected }) => {
    const own = expected.service
    const hasSameVip = own.kind === 'address' && service.kind === 'address' && own.address === service.address
    return expected.servers.some(
      ({ real }) =>
        real.notifiesDown && (hasSameVip || servers.some(({ address }) => address === real.address)),
    )
  })
}
