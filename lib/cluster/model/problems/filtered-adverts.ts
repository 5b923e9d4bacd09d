import { contains, type Span, spanOf } from '../../../parsers/firewall/span.ts'
import type { Instance, Report, View } from '../../wire/answer.ts'
import type { Look } from '../../wire/look.ts'
import { arePartners } from '../vips.ts'
import { toReport } from './statements.ts'

/** The problems of packet filters that drop multicast adverts only from some senders, if another director is one of them. */
export function findFilteredAdverts({ views }: Look): Report[] {
  return views.flatMap(view => findDrops(view, views))
}

function findDrops({ host, instances = [], advertFilter }: View, views: readonly View[]): Report[] {
  if (advertFilter === undefined) return []
  const known = advertFilter.senders
    .map(text => ({ text, span: spanOf(text) }))
    .toSorted((one, other) => sizeOf(one.span) - sizeOf(other.span))
  const classify = (source: string) => known.find(({ span }) => contains(span, spanOf(source)))?.text ?? ''
  const others = views.flatMap(view => (view.host === host ? [] : (view.instances ?? [])))
  return advertFilter.drops.flatMap(({ instance, senders, problem }) => {
    const own = instances.find(({ name }) => name === instance)
    const isDropped = ({ sources = [] }: Instance) =>
      sources.length > 0 && sources.every(source => senders.includes(classify(source)))
    if (own === undefined || !others.some(other => arePartners(own, other) && isDropped(other))) return []
    return toReport(host, 'check_lvs_director', problem)
  })
}

function sizeOf({ first, last }: Span): number {
  return typeof first === 'bigint' && typeof last === 'bigint'
    ? Number(last - first)
    : Number(last) - Number(first)
}
