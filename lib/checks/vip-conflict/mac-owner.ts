/** Identifies the director, real server or virtual router behind a MAC that responded for a VIP. */

import { parseAddress } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { hostAt, type ProblemSubjects, thisHost } from '@lvs/host/findings'
import { readVirtualMac } from '@lvs/host/network'
import { clean, listSome, type Phrase, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { listPhrases } from '#core/phrase.ts'
import { type ConflictFacts, type HostFacts, instanceOf, instancesOf } from './facts.ts'

/** The host or the virtual router that a MAC belongs to. */
export interface MacOwner {
  readonly mac: string
  readonly kind: 'director' | 'realserver' | 'virtual' | 'this-host' | 'unknown'
  /** Such as `lvs1` or `virtual router 51 of VI_1`; the MAC itself for an unknown host. */
  readonly name: string
  /** The name with the MAC, for output: `lvs1 (00:00:5e:00:53:01)` */
  readonly shown: Phrase
  /** Its own address, if the check knows one. */
  readonly address?: string
  /** The VRID, for a virtual router. With use_vmac, a VIP has the MAC of its VRRP instance, whichever director is MASTER. */
  readonly vrid?: number
}

export function findOwner(mac: string, facts: ConflictFacts): MacOwner {
  const known =
    facts.hosts.find(host => host.role === 'director' && host.macs.includes(mac)) ??
    facts.hosts.find(host => host.macs.includes(mac))
  if (known !== undefined) {
    const { role, address } = known
    const name = clean(known.name)
    const title = role === 'realserver' ? 'real server ' : ''
    const shown = say`${title}${name === address ? hostAt(name) : name} (${mac})`
    return { mac, kind: role, name, address, shown }
  }
  if (facts.ownMacs.includes(mac))
    return { mac, kind: 'this-host', name: 'this host', shown: say`${thisHost} (${mac})` }
  const virtual = readVirtualMac(mac)
  if (virtual !== undefined) {
    const { vrid } = virtual
    const instance = instancesOf(virtual, facts)[0]
    const name = `virtual router ${vrid}${instance === undefined ? '' : ` of ${clean(instance.name)}`}`
    return { mac, kind: 'virtual', name, shown: `${name} (${mac})`, vrid }
  }
  const other = facts.otherAddresses.find(address => address.mac === mac)
  const about = other === undefined ? '' : say` (also has ${hostAt(other.address)})`
  const shown = say`unknown host ${mac}${about}`
  return { mac, kind: 'unknown', name: mac, address: other?.address, shown }
}

export function isDirector({ kind }: MacOwner): boolean {
  return kind === 'director' || kind === 'virtual'
}

export function isRealServer({ kind }: MacOwner): boolean {
  return kind === 'realserver'
}

/** Joins the names of hosts: `A and B`, `A, B, C, D and 3 more`. */
export function listOwners(owners: readonly MacOwner[]): Phrase {
  const shown = owners.map(owner => owner.shown)
  return listPhrases(shown, 4)
}

/** Lists up to 10 MACs, as a value of a finding. A host with proxy ARP can have any number of them. */
export function listMacs(owners: readonly MacOwner[]): string {
  const macs = owners.map(({ mac }) => mac)
  return listSome(macs, 10)
}

/**
 * Returns the real servers among these hosts, as the subject of a finding.
 * One from `--realserver NAME=MAC` has no address, and is left out.
 */
export function aboutRealServers(owners: readonly MacOwner[]): ProblemSubjects {
  const realServers = owners.filter(isRealServer).flatMap(({ address }) => address ?? [])
  return realServers.length === 0 ? {} : { realServers }
}

/** The director that has an address, or a MAC from which this link-local address is derived. */
export function directorAt(address: string, { hosts }: ConflictFacts): string | undefined {
  return hosts.find(
    host =>
      host.role === 'director' &&
      (host.address === address || host.macs.some(mac => linkLocalOf(mac) === address)),
  )?.name
}

const listOtherDirectors = ({ hosts }: ConflictFacts): HostFacts[] =>
  hosts.filter(({ role, isThisHost }) => role === 'director' && !isThisHost)

/**
 * True if the check knows directors besides this host on this interface, among them all those of --director (`isGiven`).
 * A director has another MAC in each network. Without `seenOn`, it counts as known on every interface.
 */
export function knowsDirectors(facts: ConflictFacts, device: string): boolean {
  const others = listOtherDirectors(facts)
  const known = others.filter(({ seenOn }) => seenOn?.includes(device) !== false).map(({ name }) => name)
  return known.length > 0 && others.every(({ name, isGiven }) => !isGiven || known.includes(name))
}

/** Directors whose MAC the check could not find out: `lvs1 (192.0.2.1)`. */
export function directorsWithoutMac(facts: ConflictFacts): string[] {
  return groupAlike(listOtherDirectors(facts), ({ name }) => name)
    .filter(same => same.every(({ macs }) => macs.length === 0))
    .map(([{ name, address }]) =>
      clean(address === undefined || address === name ? name : `${name} (${address})`),
    )
}

/**
 * Names the other directors that may be behind a MAC which does not identify its host.
 * Each of them may use a virtual MAC. An unknown MAC may belong to one whose MAC on this interface is unknown.
 */
export function guessDirectors({ kind }: MacOwner, facts: ConflictFacts, device: string): string[] {
  const others = listOtherDirectors(facts)
  const given = others.filter(({ isGiven }) => isGiven)
  const isKnown = (name: string): boolean =>
    others.some(host => host.name === name && host.macs.length > 0 && host.seenOn?.includes(device) !== false)
  const names = uniq((given.length > 0 ? given : others).map(({ name }) => name))
  return names.filter(name => kind === 'virtual' || (kind === 'unknown' && !isKnown(name))).map(clean)
}

/**
 * Returns the virtual routers that should not respond for the VIP.
 * If its own responds too, the others of the same keepalived.conf may respond:
 * keepalived sets arp_ignore only for IPv4, so the vmac interfaces of a host respond for each other.
 */
export function listForeign(vip: string, owners: readonly MacOwner[], facts: ConflictFacts): MacOwner[] {
  const own = instanceOf(vip, facts.instances)?.vrid
  if (own === undefined) return []
  const routers = owners.filter(({ kind }) => kind === 'virtual')
  const allowed = routers.some(({ vrid }) => vrid === own) ? facts.instances.map(({ vrid }) => vrid) : []
  return routers.filter(({ vrid }) => vrid !== undefined && !allowed.includes(vrid))
}

/** Keeps one owner for each host. The virtual routers of one keepalived.conf count as one, and so do those with the same VRID. */
export function mergeRouters(owners: readonly MacOwner[], { instances }: ConflictFacts): MacOwner[] {
  const ours = new Set(instances.map(({ vrid }) => vrid))
  const keyOf = ({ vrid, mac }: MacOwner) => (vrid !== undefined && ours.has(vrid) ? 'ours' : (vrid ?? mac))
  return groupAlike(owners, keyOf).map(([first]) => first)
}

/** The link-local address that an interface derives from its MAC (RFC 4291, appendix A): `fe80::200:5eff:fe00:5301`. */
export function linkLocalOf(mac: string): string | undefined {
  const [a = '', b, c, d, e, f] = mac.split(':')
  const first = (Number.parseInt(a, 16) ^ 2).toString(16)
  return parseAddress(`fe80::${first}${b}:${c}ff:fe${d}:${e}${f}`)?.text
}
