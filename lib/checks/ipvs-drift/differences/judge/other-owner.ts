import { daemon, fix, runAfter } from '../../../../core/action.ts'
import type { Finding } from '../../../../core/finding.ts'
import { say } from '../../../../core/phrase.ts'
import { formatService, type Service } from '../../../../core/service.ts'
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

const mostNamed = 20

/** These options keep a program from deleting the virtual servers that it does not know. */
const excluding: Readonly<Record<string, string>> = {
  'kube-proxy': '--ipvs-exclude-cidrs',
  'kube-router': '--excluded-cidrs',
}

/** A restart of keepalived alone would restore a missing virtual server only until the other program deletes it again. */
export function blameOwner(
  finding: Finding,
  owner: OtherOwner | undefined,
  all: readonly Service[],
): Finding {
  const option = excluding[owner?.program ?? '']
  if (finding.rule !== 'virtual-server-missing' || owner === undefined || option === undefined) return finding
  const { program } = owner
  const networks = new Set(
    all.flatMap(each => (each.kind === 'address' ? `${each.address}/${each.family === 4 ? 32 : 128}` : [])),
  )
  const vips: string =
    networks.size > 0 && networks.size <= mostNamed ? [...networks].join() : 'the networks of all VIPs'
  return {
    ...finding,
    text: say`${finding.text}. ${program} deletes virtual servers that it does not know`,
    values: { ...finding.values, otherOwner: program },
    actions: [
      fix(`Add ${vips} to ${option} of ${program}, and restart ${program}`),
      runAfter('Then', daemon.restart),
    ],
  }
}
