/** Matches the firewall marks that stand for the same virtual server on different directors. */

import { formatService } from '#addresses/service.ts'
import type { DescribedModel } from '#keepalived-conf/configuration.ts'
import { findTwinMarks } from '#keepalived-conf/twin-marks.ts'
import type { SimulatedDirector } from '../cluster-state.ts'

const known = new WeakMap<DescribedModel, WeakMap<DescribedModel, ReadonlyMap<string, string>>>()

/**
 * Returns the key of a virtual server on this director.
 * It may use another firewall mark than the director from which the key comes.
 */
export function translateKey(
  key: string,
  { model }: Pick<SimulatedDirector, 'model'>,
  { directors }: { readonly directors: readonly Pick<SimulatedDirector, 'model'>[] },
): string {
  if (!key.startsWith('FWM')) return key
  return directors.map(other => mapTwins(other.model, model).get(key)).find(each => each !== undefined) ?? key
}

function mapTwins(from: DescribedModel, to: DescribedModel): ReadonlyMap<string, string> {
  return known
    .getOrInsertComputed(from, () => new WeakMap())
    .getOrInsertComputed(to, () => {
      const format = (family: 4 | 6, mark: number): string => formatService({ kind: 'fwmark', family, mark })
      return new Map(
        findTwinMarks(from, to).map(({ family, own, peer }) => [format(family, own), format(family, peer)]),
      )
    })
}
