import { daemon, fix, runAfter } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { formatService } from '../../../../core/service.ts'
import { count } from '../../../../core/text.ts'
import type { TableService } from '../../../../parsers/ipvs/table.ts'
import type { OtherOwner } from '../../../../probe/host/ipvs-owners.ts'

/** Removes the virtual servers of another program from those that are not configured. `details` counts them for -v. */
export function setAside(
  all: readonly TableService[],
  owner: OtherOwner | undefined,
): { readonly strays: readonly TableService[]; readonly details: readonly string[] } {
  const owned = new Set(owner?.services)
  const strays = all.filter(({ service }) => !owned.has(formatService(service)))
  const skipped = all.length - strays.length
  const text = `the check skips ${count(skipped, 'virtual server')} of ${owner?.program}`
  return { strays, details: skipped === 0 ? [] : [text] }
}

/** These options keep a program from deleting the virtual servers that it does not know. */
const excluding: Readonly<Record<string, string>> = {
  'kube-proxy': '--ipvs-exclude-cidrs',
  'kube-router': '--excluded-cidrs',
}

/** A restart of keepalived alone would restore a missing virtual server only until the other program deletes it again. */
export function suspectOwner(finding: Finding, owner: OtherOwner | undefined): Finding {
  const option = excluding[owner?.program ?? '']
  if (finding.rule !== 'virtual-server-missing' || owner === undefined || option === undefined) return finding
  const actions = [
    fix(
      `Add the VIPs to ${option} of ${owner.program}, which may delete virtual servers that it does not know`,
    ),
    runAfter('Then', daemon.restart),
  ]
  return { ...finding, values: { ...finding.values, otherOwner: owner.program }, actions }
}
