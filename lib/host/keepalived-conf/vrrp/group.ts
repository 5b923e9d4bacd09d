/** Parses vrrp_sync_group blocks and links them to their instances. */

import type { Value } from '../keyword.ts'
import { endOf, quoted, type ReportDiagnostic } from '../report.ts'
import type { Statement, Word } from '../tree.ts'
import { type GroupDraft, type InstanceDraft, newStateDraft, type VrrpProcessDraft } from './draft.ts'

/** Parses the `group` block. If it is empty, `end` keeps it for the message about a sync group without members. */
export const members: Value<GroupDraft> = {
  take: (draft, statement) => {
    const words = (statement.block?.statements ?? []).flatMap(line => line.words)
    if (words.length > 0) draft.members ??= words
    else draft.end = statement
  },
}

export function openGroup(world: VrrpProcessDraft, statement: Statement): GroupDraft | undefined {
  const draft = newStateDraft(world, statement)
  if (draft !== undefined) world.groups.push(draft)
  return draft
}

/** A sync group, with the instances that keepalived adds to it. */
export interface LinkedGroup {
  readonly group: GroupDraft
  readonly members: readonly { readonly word: Word; readonly instance: InstanceDraft }[]
}

/**
 * Adds instances to groups, like vrrp_sync_set_group() of keepalived's vrrp_sync.c: each joins the first group that
 * names it. keepalived removes a group without members.
 */
export function linkGroups({ groups, instances, report }: VrrpProcessDraft): LinkedGroup[] {
  const byName = new Map(instances.map(instance => [instance.name, instance]))
  const taken = new Map<string, GroupDraft>()
  return groups.flatMap(group => {
    const { owner, mark, end } = group
    const found = (group.members ?? []).flatMap(word => {
      const instance = byName.get(word.text)
      const other = taken.get(word.text)
      if (instance !== undefined && other === undefined) {
        taken.set(word.text, group)
        return [{ word, instance }]
      }
      const problem = other === undefined ? 'is not a vrrp_instance' : `is in ${other.owner} already`
      const text = `${quoted(word)} ${problem}: keepalived ignores it (vrrp_sync_group ${owner})`
      report('sync-member-unknown', word.mark, text, 'Name a vrrp_instance, each in one group')
      return []
    })
    const [only, second] = found
    if (only === undefined) {
      const text = `vrrp_sync_group ${owner} has no members: keepalived removes it`
      const hint = 'Name at least two instances in its group block'
      report('sync-group-empty', mark, text, hint, ...(end === undefined ? [] : endOf(end)))
      return []
    }
    if (second === undefined) {
      const text = `vrrp_sync_group ${owner} has one member, ${quoted(only.word)}: nothing is synchronised`
      report('sync-group-single', only.word.mark, text, 'Add the other instance, or remove the group')
    }
    return [{ group, members: found }]
  })
}

/** Reports a group in which only some members have priority 255. It finds the same cases as keepalived's vrrp_sync.c. */
export function checkOwners({ group, members }: LinkedGroup, report: ReportDiagnostic): void {
  // `state` is MASTER while all members so far have state MASTER and priority 255. A later state BACKUP is then reported.
  let state: 'MASTER' | 'BACKUP' | undefined
  for (const { word, instance } of members) {
    const given = instance.state?.value
    if (state === 'MASTER' && given === 'BACKUP') {
      const text = `vrrp_sync_group ${group.owner} has members with priority 255 and others: that cannot work`
      report('sync-group-mixed', word.mark, text, 'Give all members a priority below 255')
    }
    if (state !== 'BACKUP')
      state = given === 'MASTER' && instance.priority?.value === 255 ? 'MASTER' : 'BACKUP'
  }
}
