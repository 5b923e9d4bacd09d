import type { Value } from '../keyword.ts'
import { changedBy, whole } from '../value.ts'
import { signedMax } from '../values/numbers.ts'
import type { RealServerDraft, VirtualServerDraft } from './draft.ts'

/** The weight of a real server, or the default for those of a virtual server. */
export function weight(min: number): Value<RealServerDraft | VirtualServerDraft> {
  return changedBy('readsLargeWeights', whole(min, 65_535, 'weight'), whole(min, signedMax, 'weight'))
}
