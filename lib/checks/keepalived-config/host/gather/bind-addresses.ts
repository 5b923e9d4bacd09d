import { fix } from '../../../../core/action.ts'
import { groupAlike } from '../../../../core/group-alike.ts'
import { say, thisHost } from '../../../../core/phrase.ts'
import { count } from '../../../../core/text.ts'
import { holdingsOf, type Interface } from '../../../../parsers/host/interface.ts'
import type { Checker, Model } from '../../../../parsers/keepalived/model.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import type { HostDiagnostic } from '../rules.ts'
import { useCopy } from './interfaces.ts'

/**
 * Health checks that connect from an address (bindto) which only the other director has, as after copying its file. A VIP may be
 * there too: it moves.
 */
export function listForeignSources({ instances, virtualServers, global }: Model): readonly Checker[] {
  if (global.netNamespace !== undefined || global.ipvsNamespace !== undefined) return []
  const vips = new Set(instances.flatMap(each => each.vips.map(({ address }) => address)))
  const checkers = virtualServers.flatMap(({ realServers }) => realServers.flatMap(each => each.checkers))
  return checkers.filter(({ source }) => source?.address !== undefined && !vips.has(source.address))
}

export function lintSources(
  checkers: readonly Checker[],
  here: Outcome<readonly Interface[]>,
): HostDiagnostic[] {
  if (!here.ok) return []
  const strange = checkers.filter(({ source }) => holdingsOf(source?.address ?? '', here.value).length === 0)
  return groupAlike(strange, ({ source }) => source?.address).map(same => {
    const address = same[0].source?.address ?? ''
    return {
      rule: 'bind-address-missing',
      text: say`bindto ${address} is not an address of ${thisHost}: ${count(same.length, 'health check')} cannot connect`,
      mark: same[0].mark,
      hint: [fix('Write an address of this host, or remove bindto'), useCopy],
      affected: same.map(each => each.mark),
      values: { address, healthChecks: same.length },
    }
  })
}
