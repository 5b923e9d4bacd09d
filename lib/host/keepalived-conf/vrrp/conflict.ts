/** Reports conflicts between VRRP settings: duplicate VRIDs, and trackers or weights that keepalived ignores. */

import type { VrrpInstance } from '../model.ts'
import { nameOf, type ReportDiagnostic } from '../report.ts'
import { reportIgnored } from '../value.ts'
import type { InstanceDraft, StateDraft, TrackKind } from './draft.ts'
import { mayDropScripts } from './dropped-scripts.ts'
import type { LinkedGroup } from './group.ts'

/**
 * Reports instances with the same VRID that would mistake each other for a peer, like check_vrid_conflicts() of
 * keepalived's vrrp.c.
 */
export function checkRouterIds(
  instances: readonly VrrpInstance[],
  drafts: readonly InstanceDraft[],
  report: ReportDiagnostic,
): void {
  const owners = new Map<string, VrrpInstance>()
  for (const [at, instance] of instances.entries()) {
    const keys = keysOf(instance, drafts[at]?.family ?? 4)
    const other = keys.map(key => owners.get(key)).find(owner => owner !== undefined)
    if (other !== undefined) reportConflict(instance, other, report)
    for (const key of keys) owners.getOrInsert(key, instance)
  }
}

/**
 * Returns keys such that two instances conflict if they share one.
 * Unicast does not conflict with multicast, nor with other unicast peers.
 */
function keysOf({ routerId, interface: device, ...instance }: VrrpInstance, family: 4 | 6): string[] {
  if (routerId === undefined) return []
  const key = `${family} ${routerId.value} ${device?.value} `
  if (instance.unicastPeers.length === 0) return [`${key}${instance.multicastGroup}`]
  const own = `${key}${instance.unicastSource?.value} `
  return instance.unicastPeers.map(({ value }) => own + value)
}

function reportConflict(
  { name, mark, routerId, interface: device }: VrrpInstance,
  other: VrrpInstance,
  report: ReportDiagnostic,
) {
  const where = device === undefined ? '' : ` on ${nameOf(device.value)}`
  const names = `${nameOf(name)} and ${nameOf(other.name)}`
  const text = `${names} both have virtual_router_id ${routerId?.value}${where}: the VRRP process ends, keepalived binds no VIP`
  const first = {
    mark: other.routerId?.mark ?? other.mark,
    text: `virtual_router_id of ${nameOf(other.name)}`,
  }
  const hint = 'Give each instance in a network its own number, the same on every director'
  report('duplicate-vrid', routerId?.mark ?? mark, text, hint, first)
}

const kinds: readonly TrackKind[] = ['interface', 'script', 'file', 'bfd']

/** Reports weights without an effect: in a sync group without sync_group_tracking_weight, or with priority 255. */
export function checkWeights(draft: InstanceDraft, priority: number, linked: LinkedGroup | undefined): void {
  // `group` is only set for a sync group that lacks sync_group_tracking_weight.
  const group = linked?.group.weighted === undefined ? linked?.group : undefined
  if (group === undefined && priority !== 255) return
  const why = group === undefined ? 'priority 255' : `vrrp_sync_group ${group.owner}`
  const otherWay = group === undefined ? 'a priority below 255' : 'move it to the vrrp_sync_group'
  const { owner, report, tracks } = draft
  if (mayDropScripts(report.changes)) {
    for (const { name, mark } of tracks.script.filter(({ weight }) => weight === 0)) {
      const text = `because of ${why} keepalived 2.1 may not run the script ${nameOf(name)} (${owner})`
      const path = group === undefined ? 'Use a priority below 255' : 'Move track_script into the sync group'
      report('script-may-not-run', mark, text, path)
    }
  }
  for (const kind of kinds) {
    reportWeights(draft, kind, otherWay, weight => {
      if (kind === 'interface' && group !== undefined && priority !== 255)
        return `keepalived logs that it ignores the weight in ${why}, but a failure only lowers this priority`
      // keepalived still tracks a file with the default weight 1, and an interface in a sync group, but without the weight.
      const isTracked = kind === 'file' ? weight === 1 : kind === 'interface' && group !== undefined
      return `because of ${why} keepalived ${isTracked ? 'ignores the weight' : 'does not track it'}`
    })
  }
}

export function checkGroupProcesses({ group: { owner, tracks, report } }: LinkedGroup): void {
  if (report.changes.has('tracksGroupProcesses')) return
  for (const { name, mark } of tracks.process) {
    const text = `keepalived before 2.2.0 may not track the process ${nameOf(name)} of vrrp_sync_group ${owner}`
    report('script-may-not-run', mark, text, 'Move track_process into each instance of the group')
  }
}

export function checkGroupWeights(
  { group, members }: LinkedGroup,
  priorities: ReadonlyMap<string, number>,
): void {
  if (!members.some(({ instance }) => priorities.get(instance.name) === 255)) return
  const effect = 'keepalived ignores the weight, as a member has priority 255'
  for (const kind of ['script', 'interface', 'file', 'process', 'bfd'] as const)
    reportWeights(group, kind, 'a priority below 255', () => effect)
}

function reportWeights(
  { owner, tracks, report }: StateDraft,
  kind: TrackKind,
  otherWay: string,
  effectOf: (weight: number) => string,
): void {
  for (const { name, weight, mark } of tracks[kind]) {
    if (weight === 0) continue
    const text = `${kind} ${nameOf(name)} is tracked with weight ${weight}: ${effectOf(weight)} (${owner})`
    const hint = `Use weight 0 for ${nameOf(name)} on all directors, or ${otherWay}`
    report('track-weight-ignored', mark, text, hint)
  }
}

export function checkDoubleTracks({ owner, tracks, report }: InstanceDraft, { group }: LinkedGroup): void {
  for (const { name, mark } of tracks.interface) {
    if (!group.listed.has(`interface ${name}`)) continue
    const text = `${owner} and its sync group ${group.owner} both track interface ${nameOf(name)}`
    report('track-option', mark, text, 'Remove it from one of the two')
  }
}

/**
 * Reports a track_interface line for the instance's own interface.
 * keepalived always tracks that interface, so it ignores the line.
 */
export function checkOwnInterface(draft: InstanceDraft): void {
  const { tracks, interface: own } = draft
  for (const { name, mark } of tracks.interface) {
    if (name !== own?.value) continue
    const problem = `track_interface ${name} is the instance's own interface`
    reportIgnored(draft, 'no-effect', mark, problem, 'Remove it: keepalived tracks it anyway')
  }
}
