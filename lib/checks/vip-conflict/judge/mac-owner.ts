import { clean, joinWords } from '../../../core/text.ts'
import { describeOrigin, linkLocalOf, readVirtualMac } from '../../../parsers/arp/mac.ts'
import type { ConflictFacts } from '../facts.ts'

/** The host or the virtual router that a MAC belongs to. */
export interface MacOwner {
  readonly mac: string
  readonly kind: 'director' | 'realserver' | 'virtual' | 'this-host' | 'unknown'
  /** `lvs1`, `virtual router 51 of VI_1`; the MAC itself for an unknown host. */
  readonly name: string
  /** `lvs1 (00:00:5e:00:53:01)` */
  readonly shown: string
  /** Of a virtual router. */
  readonly vrid?: number
}

export function findOwner(mac: string, facts: ConflictFacts): MacOwner {
  const known =
    facts.hosts.find(each => each.role === 'director' && each.macs.includes(mac)) ??
    facts.hosts.find(each => each.macs.includes(mac))
  if (known !== undefined) {
    const name = clean(known.name)
    const title = known.role === 'realserver' ? `real server ${name}` : name
    return { mac, kind: known.role, name, shown: `${title} (${mac})` }
  }
  if (facts.ownMacs.includes(mac))
    return { mac, kind: 'this-host', name: 'this host', shown: `this host (${mac})` }
  const virtual = readVirtualMac(mac)
  if (virtual !== undefined) {
    const { vrid, family } = virtual
    const instance = facts.instances.find(each => each.vrid === vrid && each.family === family)
    const name = `virtual router ${vrid}${instance === undefined ? '' : ` of ${clean(instance.name)}`}`
    return { mac, kind: 'virtual', name, shown: `${name} (${mac})`, vrid }
  }
  const other = facts.otherAddresses.find(each => each.mac === mac)
  const about = other === undefined ? describeOrigin(mac) : `also has ${other.address}`
  return { mac, kind: 'unknown', name: mac, shown: `unknown host ${mac} (${about})` }
}

export function isRealServer({ kind }: MacOwner): boolean {
  return kind === 'realserver'
}

/** `A and B`, `A, B, C, D and 3 more`. */
export function listOwners(owners: readonly MacOwner[]): string {
  return joinWords(
    owners.map(({ shown }) => shown),
    4,
  )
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
