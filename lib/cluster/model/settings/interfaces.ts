/** Matches the network interfaces of two hosts, so that their settings can be compared although the names differ. */

import { networkOf } from '@lvs/host/addresses'
import type { Setting } from '@lvs/host/data'
import { withoutChecksum } from '#wire/settings/values.ts'

/** The interfaces of a host. Two equivalent hosts may name theirs differently, such as eth0 and ens192. */
export interface Interfaces {
  readonly links: readonly Setting[]
  readonly addresses: readonly Setting[]
}

/**
 * Maps the interface names of the first host to those of the second: by their networks, and the rest by their order.
 * Omits equal names.
 */
export function pairInterfaces(first: Interfaces, second: Interfaces): Map<string, string> {
  const own = new Set(listNames(first))
  const others = new Set(listNames(second))
  const pairs = new Map<string, string>()
  const join = (name: string, other: string = ''): void => {
    if (!own.has(name) || !others.has(other)) return
    own.delete(name)
    others.delete(other)
    if (name !== other) pairs.set(name, other)
  }
  const byNetwork: Map<string, string> = mapNetworks(second)
  for (const [network, name] of mapNetworks(first)) join(name, byNetwork.get(network))
  for (const name of own) join(name, name)
  if (own.size === others.size) for (const name of own) join(name, others.values().next().value)
  // Map the other way too, because a file that both hosts share may have a rule for each of the two names.
  for (const [name, other] of [...pairs]) if (!pairs.has(other)) pairs.set(other, name)
  return pairs
}

function listNames({ links }: Interfaces): string[] {
  return links.map(({ value }) => value).filter(name => name !== 'lo' && !name.startsWith('docker'))
}

/** Maps each network to its first interface. A later one may only have a VIP. */
function mapNetworks({ addresses }: Interfaces): Map<string, string> {
  const names = new Map<string, string>()
  for (const { value } of addresses) {
    const [, address = '', prefix, name] = /^([\da-f.:]+)\/(\d{1,3}) on (\S+)$/.exec(value) ?? []
    const network: string | undefined = name && networkOf(address, Number(prefix))
    if (name && network) names.getOrInsert(network, name)
  }
  return names
}

/** Renames the interfaces in settings. A value with one of these names loses its checksum, which covers the old name. */
export function renameInterfaces(all: readonly Setting[], names: ReadonlyMap<string, string>): Setting[] {
  const rename = (field: string): string => {
    let isNamed: boolean = false
    // The name of a sysctl has eth0/5 for the VLAN eth0.5.
    const renamed: string = field.replace(
      /([\w-]+)([./]\d+)?/g,
      (word, parent: string, vlan: string = '') => {
        const whole: string | undefined = names.get(word.replace('/', '.'))
        isNamed ||= whole !== undefined || names.has(parent)
        if (whole === undefined) return (names.get(parent) ?? parent) + vlan
        return field.startsWith('net.') ? whole.replace('.', '/') : whole
      },
    )
    return isNamed ? withoutChecksum(renamed) : field
  }
  return all.map(each => ({
    ...each,
    name: rename(each.name),
    value: rename(each.value),
    label: each.label && rename(each.label),
    block: each.block && renameInterfaces(each.block, names),
  }))
}
