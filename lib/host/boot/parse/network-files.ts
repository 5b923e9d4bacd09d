/** Parses the persistent network configuration of ifupdown, NetworkManager and systemd-networkd. */

import { parseAddress } from '#addresses/address.ts'
import { addAddress, addGateway, type BootChange } from './commands.ts'
import type { BootFileLine } from './lines.ts'

/** The settings of one interface for ifupdown. */
export interface Stanza {
  readonly name: string
  /** The method, such as `static`, `dhcp`, `loopback` or `manual`. */
  readonly method: string
  readonly place: string
  readonly options: BootFileLine[]
  /** The keyword that activates the interface. */
  readonly start: 'auto' | 'allow-hotplug' | undefined
}

/**
 * Parses the stanzas in the lines of all files (interfaces(5)).
 * Returns undefined if ifup rejects one of the lines, and with it all of them.
 */
export function listStanzas(lines: readonly BootFileLine[]): Stanza[] | undefined {
  const stanzas: Omit<Stanza, 'start'>[] = []
  const starts = new Map<string, Stanza['start']>()
  let options: BootFileLine[] | undefined
  for (const line of lines) {
    const [keyword = '', ...words] = line.text.split(' ')
    if (keyword === 'iface') {
      const [name = '', family = '', method = ''] = words
      if (!/^inet6? (?:static|dhcp|loopback|manual|auto|tunnel|v4tunnel|ppp)$/.test(`${family} ${method}`))
        return undefined
      options = []
      stanzas.push({ name, method, place: line.place, options })
    } else if (/^(?:auto|allow-.*|source|source-directory|no-auto-down|no-scripts|rename)$/.test(keyword))
      options = undefined
    else if (options === undefined || words.length === 0) return undefined
    else options.push(line)
    if (keyword === 'auto' || keyword === 'allow-auto') for (const name of words) starts.set(name, 'auto')
    if (keyword === 'allow-hotplug') for (const name of words) starts.getOrInsert(name, keyword)
  }
  return stanzas.map(stanza => ({ ...stanza, start: starts.get(stanza.name) }))
}

/** The fields of `nmcli -t connection show` that parseConnections() needs. */
export const connectionFields = 'UUID,AUTOCONNECT,DEVICE,FILENAME'

export interface NetworkManagerProfile {
  readonly uuid: string
  readonly isAutomatic: boolean
  /** Empty if the profile is not active. */
  readonly device: string
  readonly file: string
}

/** Parses the profiles of NetworkManager that outlast a reboot. netplan writes its own into /run at each boot. */
export function parseConnections(text: string): NetworkManagerProfile[] {
  return text.split('\n').flatMap(line => {
    const [, uuid, automatic, device = '', file = ''] =
      /^([\da-f-]{36}):(yes|no):([^:]*):(\/.{1,500})$/.exec(line) ?? []
    const isLasting: boolean = !/^(?:\/var)?\/run\//.test(file) || file.includes('/netplan-')
    return uuid !== undefined && isLasting ? { uuid, isAutomatic: automatic === 'yes', device, file } : []
  })
}

/**
 * Parses `networkctl --json=short list` into the interfaces, addresses and gateways that come from the files of netplan.
 * Returns undefined for any other text.
 */
export function parseNetworkd(text: string): BootChange[] | undefined {
  interface NetworkdEntry {
    readonly ConfigSource?: string
    readonly Address?: number[]
    readonly Gateway?: number[]
    readonly DestinationPrefixLength?: number
  }
  try {
    const links: {
      Name: string
      NetworkFile?: string
      Addresses?: NetworkdEntry[]
      Routes?: NetworkdEntry[]
    }[] = JSON.parse(text).Interfaces
    return links.flatMap(({ Name, NetworkFile, Addresses = [], Routes = [] }): BootChange[] => {
      if (typeof NetworkFile !== 'string' || !NetworkFile.includes('-netplan-')) return []
      const isStatic = ({ ConfigSource }: NetworkdEntry): boolean => ConfigSource === 'static'
      const defaults: NetworkdEntry[] = Routes.filter(
        route => isStatic(route) && route.DestinationPrefixLength === 0,
      )
      const isLeased: boolean = Addresses.some(({ ConfigSource }) => ConfigSource === 'DHCPv4')
      return [
        { kind: 'interface', name: `${Name}` },
        ...Addresses.filter(isStatic).flatMap(address =>
          addAddress(formatBytes(address.Address ?? []), `${Name}`),
        ),
        ...defaults.flatMap(entry => addGateway(formatBytes(entry.Gateway ?? []))),
        ...(isLeased ? [{ kind: 'lease' as const, name: `${Name}` }] : []),
      ]
    })
  } catch {
    return undefined
  }
}

function formatBytes(bytes: readonly number[]): string {
  const groups: string[] = Buffer.from(bytes).toString('hex').match(/.{4}/g) ?? []
  return parseAddress(bytes.length === 4 ? bytes.join('.') : groups.join(':'))?.text ?? ''
}
