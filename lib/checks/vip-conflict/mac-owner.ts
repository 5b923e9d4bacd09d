import type { About } from '../../core/finding.ts'
import { hostAt, listPhrases, type Phrase, say, thisHost } from '../../core/phrase.ts'
import { clean, listSome } from '../../core/text.ts'
import { describeOrigin, linkLocalOf, readVirtualMac } from '../../parsers/arp/mac.ts'
import type { ConflictFacts } from './facts.ts'

/** The host or the virtual router that a MAC belongs to. */
export interface MacOwner {
  readonly mac: string
  readonly kind: 'director' | 'realserver' | 'virtual' | 'this-host' | 'unknown'
  /** `lvs1`, `virtual router 51 of VI_1`; the MAC itself for an unknown host. */
  readonly name: string
  /** `lvs1 (00:00:5e:00:53:01)` */
  readonly shown: Phrase
  /** Its own address, if the check knows one. */
  readonly address?: string
  /** Of a virtual router. */
  readonly vrid?: number
}

export function findOwner(mac: string, facts: ConflictFacts): MacOwner {
  const known =
    facts.hosts.find(each => each.role === 'director' && each.macs.includes(mac)) ??
    facts.hosts.find(each => each.macs.includes(mac))
  if (known !== undefined) {
    const { role, address } = known
    const name = clean(known.name)
    const title = role === 'realserver' ? 'real server ' : ''
    return {
      mac,
      kind: role,
      name,
      address,
      shown: say`${title}${name === address ? hostAt(name) : name} (${mac})`,
    }
  }
  if (facts.ownMacs.includes(mac))
    return { mac, kind: 'this-host', name: 'this host', shown: say`${thisHost} (${mac})` }
  const virtual = readVirtualMac(mac)
  if (virtual !== undefined) {
    const { vrid, family } = virtual
    const instance = facts.instances.find(each => each.vrid === vrid && each.family === family)
    const name = `virtual router ${vrid}${instance === undefined ? '' : ` of ${clean(instance.name)}`}`
    return { mac, kind: 'virtual', name, shown: `${name} (${mac})`, vrid }
  }
  const other = facts.otherAddresses.find(each => each.mac === mac)
  const about = other === undefined ? describeOrigin(mac) : say`also has ${hostAt(other.address)}`
  return {
    mac,
    kind: 'unknown',
    name: mac,
    address: other?.address,
    shown: say`unknown host ${mac} (${about})`,
  }
}

export function isRealServer({ kind }: MacOwner): boolean {
  return kind === 'realserver'
}

/** `A and B`, `A, B, C, D and 3 more`. */
export function listOwners(owners: readonly MacOwner[]): Phrase {
  return listPhrases(
    owners.map(({ shown }) => shown),
    4,
  )
}

/** The MACs, as a value of a finding. A host with proxy ARP can have any number of them. */
export function listMacs(owners: readonly MacOwner[]): string {
  return listSome(
    owners.map(({ mac }) => mac),
    10,
  )
}

/** The real servers among these hosts. `--realserver NAME=MAC` gives one no address. */
export function aboutRealServers(owners: readonly MacOwner[]): About {
  const realServers = owners.filter(isRealServer).flatMap(({ address }) => address ?? [])
  return realServers.length === 0 ? {} : { realServers }
}

/** The director that has an address, or a MAC from which this link-local address is derived. */
export function directorAt(address: string, { hosts }: ConflictFacts): string | undefined {
  return hosts.find(
    each =>
      each.role === 'director' &&
      (each.address === address || each.macs.some(mac => linkLocalOf(mac) === address)),
  )?.name
}

/** True if the check knows directors besides this host. A director has another MAC in each network. */
export function knowsDirectors({ hosts }: ConflictFacts, device: string): boolean {
  return hosts.some(
    ({ role, isThisHost, seenOn }) =>
      role === 'director' && !isThisHost && seenOn?.includes(device) !== false,
  )
}

/** Directors whose MAC the check could not find out: `lvs1 (192.0.2.1)`. */
export function directorsWithoutMac({ hosts }: ConflictFacts): string[] {
  return hosts
    .filter(each => each.role === 'director' && !each.isThisHost && each.macs.length === 0)
    .map(({ name, address }) =>
      clean(address === undefined || address === name ? name : `${name} (${address})`),
    )
}
