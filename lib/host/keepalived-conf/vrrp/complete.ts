import type { ConfiguredVip, GlobalModel, Hmac, VrrpInstance } from '../model.ts'
import { reportIgnored } from '../value.ts'
import {
  addressOwnerPriority,
  checkPrerequisites,
  checkStrict,
  clearAhMaster,
  completeAuthentication,
  completeDrops,
  completeInterval,
  completePreemption,
  completeState,
  completeVersion,
  type InstanceContext,
} from './complete-setting.ts'
import type { AddressLine, InstanceDraft } from './draft.ts'
import { completeHmac } from './hmac.ts'
import { toTrackedInterface, toTrackedScript } from './track.ts'
import { checkVmac, nameVmac } from './vmac.ts'

/**
 * Completes an instance after everything is read, in the order of vrrp_complete_instance() in keepalived's vrrp.c.
 * keepalived reports these problems without a line. The marks here point to the words that cause them.
 */
export function completeInstance(draft: InstanceDraft, global: GlobalModel): VrrpInstance {
  const strict = draft.strict?.value ?? global.vrrpStrict
  const family = draft.family ?? 4
  const version = completeVersion(draft, family, strict, global.vrrpVersion)
  const priority = draft.priority ?? { value: draft.state?.value === 'MASTER' ? addressOwnerPriority : 100 }
  const completing = { draft, family, strict, version: version.value, priority: priority.value }
  const hmac = completeHmac(draft, family, strict)
  checkVips(completing, hmac)
  const state = completeState(completing)
  const authentication = completeAuthentication(completing)
  const isUnicast = draft.peers.length > 0
  checkUnicast(draft, isUnicast)
  if (strict) checkStrict(completing)
  const master = clearAhMaster(completing, authentication?.type, state)
  const nopreempt = completePreemption(completing, master.value)
  checkPrerequisites(completing, nopreempt)
  const drops = completeDrops(completing)
  checkVmac(draft, family)
  const ownInterface = draft.vmacName ?? (draft.vmac && nameVmac(draft, family, global))
  return {
    name: draft.name,
    mark: draft.mark,
    interface: draft.interface,
    state: master,
    routerId: draft.routerId,
    priority,
    advertInterval: completeInterval(completing),
    version,
    authentication,
    hmac,
    hmacSecrets: draft.hmac?.keys.flatMap(({ secrets }) => secrets),
    nopreempt,
    strict,
    drops,
    unicastSource: draft.source,
    unicastPeers: draft.peers,
    multicastGroup: isUnicast ? undefined : (draft.multicastGroup?.value ?? groupOf(global, family)),
    useVmac: draft.vmac !== undefined,
    ...(draft.vmac && !draft.transmitBase && !draft.vmacAddress && !isUnicast ? { sendsFromVmac: true } : {}),
    ...(ownInterface === undefined ? {} : { ownInterface }),
    vips: [
      ...draft.vips.map(line => toVip(line, draft, ownInterface, false)),
      ...draft.excluded.map(line => toVip(line, draft, ownInterface, true)),
    ],
    trackScripts: draft.tracks.script.map(toTrackedScript),
    trackInterfaces: draft.tracks.interface.map(toTrackedInterface),
  }
}

function groupOf({ multicastGroups }: GlobalModel, family: 4 | 6): string {
  return multicastGroups?.[family] ?? (family === 4 ? '224.0.0.18' : 'ff02::12')
}

/** Checks the settings that every instance needs, and whether all VIPs fit into an advert in one Ethernet frame. */
function checkVips({ draft, version, family, strict }: InstanceContext, hmac: Hmac | undefined): void {
  const { owner: name, report, mark, vips } = draft
  const allowsNone = draft.withoutVips !== undefined && !strict
  const needsVip = !allowsNone && (version === 3 || family === 6 || strict)
  const { changes } = report
  // A unicast instance with a source address needs no interface from 2.1.0 to 2.2.4 (if it has peers), and since 2.2.8.
  const mayBeRouted = changes.has('needsInterface')
    ? changes.has('allowsNoInterface')
    : changes.has('allowsPeersAlone') && draft.peers.length > 0
  const isRouted = draft.unicast !== undefined && draft.source !== undefined && mayBeRouted
  // keepalived ends the VRRP process at the first missing setting. This message lists all of them.
  const missing = [
    ...(draft.routerId === undefined ? ['virtual_router_id'] : []),
    ...(draft.interface === undefined && !isRouted ? ['interface'] : []),
    ...(needsVip && vips.length === 0 ? ['VIP'] : []),
  ]
  if (missing.length > 0) {
    const text = `${name} has no ${missing.join(' and no ')}: the VRRP process ends, keepalived binds no VIP of any instance`
    report('vrrp-stops', mark, text, `Add it to ${name}, or remove the instance`)
  }
  if (draft.interface === undefined && isRouted) {
    for (const { address, device, mark: place } of vips) {
      if (device !== undefined) continue
      const text = `${name} has no interface for VIP ${address}: keepalived ignores it`
      report('vip-refused', place, text, 'Write dev and its interface after the address')
    }
  }
  if (vips.length === 0 && !needsVip && !allowsNone) {
    const text = `${name} has no VIP: it has nothing to take over`
    report('no-vip', mark, text, 'Write the VIPs in a virtual_ipaddress block')
  }
  const signature = hmac === undefined || hmac.mode === 'receive-only' ? 0 : 28
  // Counts like keepalived: an MTU of 1500 less the headers of Ethernet, IPv6 and VRRP, and the 28 bytes of a signature.
  const max = family === 4 ? 255 : Math.floor((1500 - 14 - 40 - 8 - signature) / 16)
  const extra = vips[max]
  if (extra === undefined) return
  const text = `${name} has ${vips.length} VIPs, but an advert has room for ${max}: keepalived binds the others without announcing them`
  const hint = 'Put the others into virtual_ipaddress_excluded, on every director'
  report('too-many-vips', extra.mark, text, hint)
}

function checkUnicast(draft: InstanceDraft, isUnicast: boolean): void {
  const { owner: name, report, unicast, multicastGroup, vrf } = draft
  if (unicast !== undefined && !isUnicast && draft.faultWithoutPeers === undefined) {
    const text = `${unicast.value} needs a unicast peer: keepalived sends multicast (${name})`
    report('unicast-conflict', unicast.mark, text, 'Write the other directors in a unicast_peer block')
  }
  if (isUnicast && multicastGroup !== undefined) {
    const problem = 'mcast_dst_ip does not work with unicast peers'
    reportIgnored(draft, 'no-effect', multicastGroup.mark, problem, 'Remove the line')
  }
  if (vrf !== undefined && (draft.interface !== undefined || !isUnicast)) {
    const problem = 'vrf needs unicast peers and no interface'
    reportIgnored(draft, 'vrrp-value', vrf.mark, problem, 'Remove the line')
  }
}

/** Converts an address line. A VIP without `dev`, or with the instance's interface, goes to the vmac if that has its family. */
function toVip(
  line: AddressLine,
  draft: InstanceDraft,
  vmac: string | undefined,
  excluded: boolean,
): ConfiguredVip {
  const { family, address, prefix, label, mark } = line
  const main = draft.interface?.value
  const isOnVmac = draft.vmac !== undefined && (draft.family ?? 4) === family
  const own = isOnVmac ? vmac : main
  const named = line.device?.value
  const device = named === undefined || named === main ? own : named
  return { family, address, prefix, device, label, excluded, mark }
}
