import { type Action, elsewhere, fix, look } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { clean, quote } from '../../../../core/text.ts'
import { showAdverts } from '../../actions.ts'
import { allVipsOf, type ConflictFacts, type InstanceFacts } from '../../facts.ts'
import { report, reportFailure } from '../../rules.ts'

/** VRIDs that this cluster and one of --neighbour both use. */
export function judgeOtherClusters({ instances, otherClusters }: ConflictFacts): Finding[] {
  return otherClusters.flatMap(({ file, instances: read }) => {
    if (!read.ok) return reportFailure('file-unreadable', '--neighbour: ', read, { file })
    return instances.flatMap(own =>
      read.value.filter(other => conflicts(own, other)).map(other => explainConflict(own, other, file)),
    )
  })
}

/** Two files with a common VIP belong to one cluster, which must share its VRID. */
function conflicts(own: InstanceFacts, other: InstanceFacts): boolean {
  const isSame = (field: 'vrid' | 'family' | 'interface' | 'group') => own[field] === other[field]
  if (!isSame('vrid') || !isSame('family') || !isSame('interface') || !isSame('group')) return false
  if (own.unicast || other.unicast) return false
  return !allVipsOf(own).some(vip => allVipsOf(other).includes(vip))
}

function explainConflict(own: InstanceFacts, other: InstanceFacts, file: string): Finding {
  const show = (each: InstanceFacts) => `${clean(each.name)} (${allVipsOf(each)[0] ?? 'no VIP'})`
  const network = own.interface === undefined ? 'in one network' : `on ${clean(own.interface)}`
  const text = `${show(own)} and ${show(other)} of ${quote(file)} both use VRID ${own.vrid} ${network}, expected different VRIDs`
  return report('vrid-twice', text, {
    about: { instances: [own.name], vips: allVipsOf(own) },
    values: { vrid: own.vrid, file, otherInstance: other.name },
    actions: adviseVrid(own.interface ?? 'eth0'),
  })
}

export function adviseVrid(device: string): Action[] {
  return [
    elsewhere(fix('Change virtual_router_id on both directors of one cluster')),
    look('VRIDs in use', showAdverts(device)),
  ]
}
