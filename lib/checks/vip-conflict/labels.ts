import { familyOf } from '#core/address.ts'
import { allVipsOf, type ConflictFacts } from './facts.ts'
import { type ConflictOptions, listVips } from './options.ts'

/** The perfdata labels of check_vip_conflict. */
export function listConflictLabels(options: ConflictOptions, facts?: ConflictFacts): readonly string[] {
  const vips = listLabelledVips(options, facts)
  return vips.flatMap(vip => {
    // ndisc6 does not show the time of an answer.
    const labels = familyOf(vip) === 4 ? ['holders', 'replies', 'time'] : ['holders', 'replies']
    return vips.length === 1 ? labels : labels.map(label => `${vip}_${label}`)
  })
}

function listLabelledVips(options: ConflictOptions, facts: ConflictFacts | undefined): readonly string[] {
  if (options.config === undefined && !options['no-keepalived']) return listVips(options, [])
  const { vips = [], instances = [] } = facts ?? {}
  // Without VRRP, the check only asks for the VIPs that are on an interface.
  return instances.length === 0 ? vips.map(({ vip }) => vip) : listVips(options, instances.flatMap(allVipsOf))
}
