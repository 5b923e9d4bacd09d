import { fix } from '../../../../core/action.ts'
import { say, thisHost } from '../../../../core/phrase.ts'
import { count } from '../../../../core/text.ts'
import { holdingsOf, type Interface } from '../../../../parsers/host/interface.ts'
import type { Checker, Model } from '../../../../parsers/keepalived/model.ts'
import type { Outcome } from '../../../../probe/outcome.ts'
import type { HostDiagnostic } from '../rules.ts'
import { useCopy } from './other-host.ts'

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
  return [...Map.groupBy(strange, ({ source }) => source?.address).entries()].flatMap(
    ([address = '', same]) =>
      same.slice(0, 1).map(({ mark }) => ({
        rule: 'bind-address-missing',
        text: say`bindto ${address} is not an address of ${thisHost}: ${count(same.length, 'health check')} cannot connect`,
        mark,
        hint: [fix('Write an address of this host, or remove bindto'), useCopy],
        affected: same.map(each => each.mark),
        values: { address, healthChecks: same.length },
      })),
  )
}
