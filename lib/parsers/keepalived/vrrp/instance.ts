import { endOf } from '../report.ts'
import type { Statement } from '../tree.ts'
import { type InstanceDraft, newStateDraft, type World } from './draft.ts'

export function openInstance(world: World, statement: Statement): InstanceDraft | undefined {
  const draft = newStateDraft(world, statement)
  if (draft === undefined) return undefined
  const instance = { ...draft, statement, peers: [], strictly: new Map(), vips: [], excluded: [] }
  world.instances.push(instance)
  return instance
}

/** Checks what keepalived checks at the end of the block. */
export function closeInstance(draft: InstanceDraft, _world: World, statement: Statement): void {
  const { owner, report, unicastTtl, peers } = draft
  const end = endOf(statement)
  const own = draft.vmac ?? draft.ipvlan
  if (draft.unicast !== undefined && own !== undefined) {
    const keyword = draft.vmac === undefined ? 'use_ipvlan' : 'use_vmac'
    if (draft.interface === undefined) {
      const text = `${keyword} with unicast needs an interface: keepalived ignores it (${owner})`
      report('vmac-conflict', own.mark, text, 'Write the interface', ...end)
      draft.vmac = undefined
      draft.ipvlan = undefined
      draft.vmacName = undefined
    } else if (draft.transmitBase === undefined) {
      const text = `${keyword} with unicast needs vmac_xmit_base: keepalived sets it (${owner})`
      report('vmac-conflict', own.mark, text, 'Add vmac_xmit_base', ...end)
      draft.transmitBase = own
    }
  }
  if (unicastTtl !== undefined && peers.length === 0) {
    const text = `unicast_ttl needs unicast peers: keepalived ignores it (${owner})`
    report('no-effect', unicastTtl.mark, text, 'Remove it, or add unicast peers', ...end)
  }
}
