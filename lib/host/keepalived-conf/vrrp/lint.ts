import type { ConfiguredVip, GlobalModel, VrrpInstance } from '../model.ts'
import { nameOf, type ReportDiagnostic } from '../report.ts'
import { isLinkLocal } from '../values/address.ts'
import { noteSince } from '../version.ts'
import type { AddressLine, InstanceDraft, VrrpProcessDraft } from './draft.ts'
import type { LinkedGroup } from './group.ts'

/**
 * The hint for removing strict mode.
 * Without strict mode, an authentication block takes effect, and the other director rejects the adverts.
 */
export const removeStrict =
  'Remove vrrp_strict or strict_mode. Also remove each authentication block that it disables, or both directors become MASTER'

/** Reports problems of one instance that keepalived does not report. */
export function lintInstance(draft: InstanceDraft, isStrict: boolean): void {
  const { owner, report, state, peers, faultWithoutPeers } = draft
  const [peer] = peers
  if (draft.priority === undefined && state?.value === 'MASTER') {
    const text = `${owner} has state MASTER but no priority: keepalived uses 255`
    report('priority-missing', state.mark, text, 'Write: priority 150, and a lower one on the other director')
  }
  for (const vip of [...draft.vips, ...draft.excluded]) lintPrefix(vip, report)
  if (peer !== undefined && draft.source === undefined) {
    const text = `${owner} has unicast peers but no unicast_src_ip: keepalived uses the first address of the interface`
    report('unicast-source-missing', peer.mark, text, "Write unicast_src_ip with this director's own address")
  }
  if (faultWithoutPeers !== undefined && peer === undefined) {
    const text = `${owner} has unicast_fault_no_peer but no unicast peer: it stays in FAULT`
    const mark = draft.unicast?.mark ?? faultWithoutPeers.mark
    report('unicast-fault', mark, text, 'Write the other directors in a unicast_peer block')
  }
  const [first] = draft.vips
  const isGlobalFirst = first?.family === 6 && peer === undefined && !isLinkLocal(first.address)
  if (isGlobalFirst && !isStrict && !report.changes.has('acceptsGlobalFirstVip')) {
    const text = `the first VIP of ${owner} is not link-local: keepalived ${noteSince('acceptsGlobalFirstVip')} logs an error, but uses it`
    report('first-vip-global', first.mark, text, 'Put an address from fe80::/10 before it')
  }
  if (isStrict && peer !== undefined) {
    const stops = report.changes.has('refusesStrictUnicast') || !report.changes.has('allowsStrictUnicast')
    const text = stops
      ? `${owner} has strict mode and unicast peers: the VRRP process ends, keepalived binds no VIP of any instance`
      : `strict mode does not work with unicast peers: keepalived 2.4.0 and later do not start VRRP (${owner})`
    report(stops ? 'vrrp-stops' : 'strict-unicast', peer.mark, text, removeStrict)
  }
}

/** Reports an IPv6 VIP that the kernel may choose as a source address. `deprecated` (as with preferred_lft 0) prevents that. */
function lintPrefix(
  { family, address, prefix, deprecated, mark }: AddressLine,
  report: ReportDiagnostic,
): void {
  if (family === 4 || prefix === 128 || deprecated || isLinkLocal(address)) return
  const text = `the director may use VIP ${address}/${prefix} as source address for its own connections, health checks included`
  report('vip-prefix', mark, text, `Write: ${address}/128, or preferred_lft 0 after it`)
}

/** Reports once that, with auth_hmac, a keepalived before 2.4.2 cannot be upgraded on one director after the other. */
export function lintSignature(
  instances: readonly VrrpInstance[],
  { version }: GlobalModel,
  report: ReportDiagnostic,
): void {
  const signing = instances.filter(({ hmac }) => hmac !== undefined)
  const [first] = signing
  // With IPv6, another rule asks for the upgrade.
  const isUrgent = signing.some(({ vips: [vip] }) => vip?.family === 6)
  if (first === undefined || isUrgent || report.changes.has('completesHmac')) return
  const text = `keepalived ${version} does not understand the signatures of 2.4.2 and later (${nameOf(first.name)})`
  const hint =
    'The directors must agree on this, or both become MASTER. Stop keepalived on the standby, upgrade and restart the active director, then upgrade and start the standby'
  report('hmac-upgrade', first.hmac?.mark, text, hint)
}

/** Reports VIPs that are configured twice: only one instance can bind the address. */
export function lintDoubleVips(instances: readonly VrrpInstance[], report: ReportDiagnostic): void {
  const known = new Map<string, { vip: ConfiguredVip; instance: string }>()
  for (const { name, vips } of instances) {
    const instance = nameOf(name)
    for (const vip of vips) {
      const key = isLinkLocal(vip.address) ? `${vip.address} ${vip.device}` : vip.address
      const first = known.getOrInsert(key, { vip, instance })
      if (first.vip === vip) continue
      const isSame = first.instance === instance
      const where = isSame ? `${instance} twice` : `${instance} and in ${first.instance}`
      const note = { mark: first.vip.mark, text: `${vip.address} of ${first.instance}` }
      report(
        isSame ? 'unused-words' : 'vip-twice',
        vip.mark,
        `VIP ${vip.address} is in ${where}`,
        'Remove it from one place',
        note,
      )
    }
  }
}

/** Reports scripts that nothing tracks. keepalived logs them when it starts, and drops them. */
export function lintUnusedScripts(
  { instances, scripts, report }: VrrpProcessDraft,
  linked: readonly LinkedGroup[],
): void {
  if (instances.length === 0) return
  const places = [...instances, ...linked.map(({ group }) => group)]
  const used = new Set(places.flatMap(({ tracks }) => tracks.script.map(({ name }) => name)))
  for (const { name, mark } of scripts) {
    if (used.has(name)) continue
    const text = `nothing tracks vrrp_script ${nameOf(name)}: keepalived never runs it`
    report('script-unused', mark, text, 'Name it in a track_script block, or remove it')
  }
}

export function lintSyncDaemon({ syncDaemon }: GlobalModel, { instances, report }: VrrpProcessDraft): void {
  const name = syncDaemon?.value.instance
  if (name === undefined || instances.some(instance => instance.name === name)) return
  const text = `lvs_sync_daemon names ${nameOf(name)}, but this vrrp_instance does not exist: no sync daemon runs`
  report('sync-daemon-instance', syncDaemon?.mark, text, 'Write the name of a vrrp_instance')
}
