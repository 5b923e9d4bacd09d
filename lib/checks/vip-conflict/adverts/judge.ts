/** Judges the VRRP adverts that --listen has captured, and the VRIDs of --neighbour: two MASTERs, shared VRIDs, and silence. */

import {
  type Action,
  elsewhere,
  fix,
  hostAt,
  inspect,
  joinAbout,
  type ProblemSubjects,
  rollOut,
} from '@lvs/host/findings'
import { compareFiles } from '@lvs/host/log'
import type { AdvertSender } from '@lvs/host/network'
import { state } from '@lvs/plugin'
import { clean, formatPhrase, type Phrase, quote, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { showAdverts } from '../actions.ts'
import {
  type AdvertFacts,
  allVipsOf,
  type ConflictFacts,
  type InstanceFacts,
  instanceOf,
  instancesOf,
  type VipFacts,
} from '../facts.ts'
import { directorAt, findOwner } from '../mac-owner.ts'
import { nameVips } from '../probed-vip.ts'
import { rulesOfPrograms } from '../requests/judge.ts'
import { report, reportFailure } from '../rules.ts'

/** Reports what is wrong with the adverts that --listen received on one interface. */
export function judgeAdverts(heard: AdvertFacts, facts: ConflictFacts): Finding[] {
  const { interface: device } = heard
  if (!heard.senders.ok) {
    const rule = rulesOfPrograms[heard.senders.kind] ?? 'cannot-ask'
    const subject = `the VRRP adverts on ${device} were not checked: `
    return [reportFailure(rule, subject, heard.senders, { interface: device })]
  }
  const senders = heard.senders.value
  const ours = senders.filter(sender => isOurs(sender, facts))
  const pairs = listConflicts(senders).filter(([one, other]) => ours.includes(one) || ours.includes(other))
  const reported = new Set(pairs.flat())
  const problems = [
    ...pairs.map(([one, other]) => explainPair(one, other, device, facts)),
    ...ours.flatMap(sender => (reported.has(sender) ? [] : judgeForeign(sender, device, facts))),
    ...judgeSilence(heard, senders, facts),
  ]
  if (problems.length > 0 || ours.length === 0) return problems
  const details = ours.map(
    sender => `virtual router ${sender.vrid}: ${formatPhrase(describeSender(sender, facts))}`,
  )
  return [state('OK', `one director sends the VRRP adverts on ${device}`, { details })]
}

/** True if an advert has one of the VIPs, or the VRID of an instance of --config. */
function isOurs(sender: AdvertSender, facts: ConflictFacts): boolean {
  return hasOurVip(sender, facts) || instancesOf(sender, facts).length > 0
}

function hasOurVip({ addresses }: AdvertSender, { vips }: ConflictFacts): boolean {
  return vips.some(({ vip }) => addresses.includes(vip))
}

/**
 * Returns the pairs of senders that conflict over a VRID.
 * In one cluster it is only a failover if one began after the other had stopped.
 * Two clusters are never allowed to share a VRID.
 */
function listConflicts(senders: readonly AdvertSender[]): [AdvertSender, AdvertSender][] {
  return senders.flatMap((one, at) =>
    senders
      .slice(at + 1)
      .filter(other => other.vrid === one.vrid && other.family === one.family && other.source !== one.source)
      .filter(other => !isCluster(one, other) || sendAtOnce(one, other))
      .map((other): [AdvertSender, AdvertSender] => [one, other]),
  )
}

/** True if two senders belong to one cluster: they have a common VIP, or the adverts of one contain none. */
function isCluster(one: AdvertSender, other: AdvertSender): boolean {
  const common = one.addresses.some(address => other.addresses.includes(address))
  return common || one.addresses.length === 0 || other.addresses.length === 0
}

function explainPair(one: AdvertSender, other: AdvertSender, device: string, facts: ConflictFacts): Finding {
  const show = (sender: AdvertSender) => describeSender(sender, facts)
  const values = { vrid: one.vrid, interface: device, senders: `${one.source},${other.source}` }
  if (isCluster(one, other)) {
    const text = say`two directors send VRRP adverts for virtual router ${one.vrid} on ${device}: ${show(one)} and ${show(other)}, expected one MASTER`
    const actions = [
      compareFiles('Compare both configurations'),
      inspect('Check VRRP (protocol 112) between the directors', 'nft list ruleset'),
    ]
    const about = aboutRouter(one, [...one.addresses, ...other.addresses], facts)
    return report('split-brain', text, { about, values, actions })
  }
  const withVips = (sender: AdvertSender) => say`${show(sender)} for ${sender.addresses.join(', ')}`
  const text = say`two clusters use VRID ${one.vrid} on ${device}: ${withVips(one)}, and ${withVips(other)}, expected one`
  const ours = [one, other].flatMap(sender => (hasOurVip(sender, facts) ? sender.addresses : []))
  return report('vrid-twice', text, {
    about: aboutRouter(one, ours, facts),
    values,
    actions: adviseVrid(device),
  })
}

/**
 * Builds the subject of a finding: the advertised VIPs, and the instances of --config that have the sender's VRID.
 * Adverts do not contain their excluded VIPs.
 */
function aboutRouter(
  sender: AdvertSender,
  advertised: readonly string[],
  facts: ConflictFacts,
): ProblemSubjects {
  const same = instancesOf(sender, facts)
  const heard = same.filter(({ vips }) => vips.some(vip => advertised.includes(vip)))
  const instances = heard.length > 0 ? heard : same
  return joinAbout([
    { vips: advertised },
    ...instances.map(instance => ({ instances: [instance.name], vips: allVipsOf(instance) })),
  ])
}

/**
 * Reports another cluster that uses the VRID of an instance.
 * It can silence this cluster: each drops the adverts of the other, and the lower priority gives up.
 */
function judgeForeign(sender: AdvertSender, device: string, facts: ConflictFacts): Finding[] {
  const { vrid, addresses } = sender
  const instances = instancesOf(sender, facts)
  const [first] = instances
  const isKnown = instances.some(({ vips }) => vips.some(vip => addresses.includes(vip)))
  if (first === undefined || isKnown || addresses.length === 0) return []
  const text = say`another cluster uses VRID ${vrid} of ${clean(first.name)} on ${device}: ${describeSender(sender, facts)} for ${addresses.join(', ')}, expected a different VRID`
  const values = { vrid, interface: device, senders: sender.source }
  const about = aboutRouter(sender, [], facts)
  return [report('vrid-twice', text, { about, values, actions: adviseVrid(device) })]
}

/** Names the sender of adverts: `lvs1 (192.0.2.1, priority 150)`. */
function describeSender({ mac, source, priority }: AdvertSender, facts: ConflictFacts): Phrase {
  const owner = findOwner(mac, facts)
  const name = directorAt(source, facts) ?? (owner.kind === 'director' ? owner.name : source)
  return name === source
    ? say`${hostAt(source)} (priority ${priority})`
    : `${clean(name)} (${source}, priority ${priority})`
}

/** Reports VIPs that a host holds, but for which it sends no adverts. */
function judgeSilence(
  { interface: device, seconds }: AdvertFacts,
  senders: readonly AdvertSender[],
  facts: ConflictFacts,
): Finding[] {
  const silent = facts.vips.filter(vip => {
    const { place, rounds } = vip
    if (!place.ok || place.value.interface !== device) return false
    const isHeld = place.value.held || rounds?.at(-1)?.replies !== 0
    return isHeld && !isAdvertised(vip, senders, facts)
  })
  if (silent.length === 0) return []
  const about = { vips: silent.map(({ vip }) => vip) }
  const names = nameVips(about.vips)
  const interval = Math.max(...silent.map(({ vip }) => instanceOf(vip, facts.instances)?.interval ?? 1))
  // Silence only counts after three advert intervals and one second.
  const needed = Math.ceil(3 * interval + 1)
  const values = { interface: device, listened: seconds, interval }
  if (seconds < needed) {
    const text = `${seconds} s is too short to hear adverts for ${names} on ${device}, expected one every ${interval} s`
    return [report('cannot-ask', text, { about, values, actions: [fix(`Use --listen ${needed}`)] })]
  }
  const text = `no VRRP adverts for ${names} on ${device} within ${seconds} s, expected one every ${interval} s`
  const actions = [
    inspect('Check whether the switch drops multicast (IGMP snooping)'),
    fix('If the directors use unicast_peer, only they receive adverts: remove --listen'),
  ]
  return [report('no-adverts', text, { about, values, actions })]
}

/**
 * True if a MASTER advertises the VIP.
 * Also true for unicast: only the directors receive those adverts, so silence proves nothing.
 */
function isAdvertised(
  { vip, rounds }: VipFacts,
  senders: readonly AdvertSender[],
  { instances }: ConflictFacts,
): boolean {
  const instance = instanceOf(vip, instances)
  const isUnicast = instance?.unicast ?? (instances.length > 0 && instances.every(({ unicast }) => unicast))
  if (isUnicast) return true
  // Priority 0 is the last advert of a MASTER that resigns.
  const masters = senders.filter(({ priority }) => priority > 0)
  if (instance !== undefined && instance.vips.length > 0)
    return masters.some(({ addresses }) => instance.vips.some(vip => addresses.includes(vip)))
  // The VIP may be in virtual_ipaddress_excluded: then other adverts of its host are enough.
  const macs = rounds?.at(-1)?.answers.map(({ mac }) => mac) ?? []
  return masters.some(({ addresses, mac }) => addresses.includes(vip) || macs.includes(mac))
}

/** Reports VRIDs that this cluster and one of --neighbour both use. */
export function judgeOtherClusters({ instances, otherClusters }: ConflictFacts): Finding[] {
  return otherClusters.flatMap(({ file, instances: read }) => {
    if (!read.ok) return reportFailure('file-unreadable', '--neighbour: ', read, { file })
    return instances.flatMap(own =>
      read.value.filter(other => conflicts(own, other)).map(other => explainConflict(own, other, file)),
    )
  })
}

/**
 * True if instances of two clusters use the same VRID in one network.
 * Two files with a common VIP belong to one cluster, which must share its VRID.
 */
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

function adviseVrid(device: string): Action[] {
  return [
    elsewhere(fix('Change virtual_router_id on both directors of one cluster')),
    rollOut,
    inspect('VRIDs in use', showAdverts(device)),
  ]
}

/**
 * True if both hosts send at the same time: each sent two adverts after the other had begun. A single one may have crossed the
 * first advert of a new MASTER. `places` are the positions of a sender's adverts among all that were captured.
 */
export function sendAtOnce(one: AdvertSender, other: AdvertSender): boolean {
  const after = (sender: AdvertSender, begin: number) => sender.places.filter(place => place > begin).length
  return after(one, other.places[0] ?? 0) >= 2 && after(other, one.places[0] ?? 0) >= 2
}
