import { parseAddress } from '../../../core/address.ts'
import { networkFolders } from '../../../core/systems.ts'
import type { Line } from './script.ts'

/** The settings of one interface. */
export interface Profile {
  readonly name: string
  readonly lines: readonly Line[]
  /** The host activates it at boot. */
  readonly isAutomatic: boolean
}

/** The stanzas of ifupdown, in the lines of all its files (interfaces(5)). */
export function listStanzas(lines: readonly Line[]): Profile[] {
  const stanzas: { readonly name: string; readonly lines: Line[] }[] = []
  const automatic = new Set<string>()
  let current: Line[] | undefined
  for (const line of lines) {
    const [keyword = '', ...names] = line.text.split(' ')
    if (keyword === 'iface') {
      current = []
      stanzas.push({ name: names[0] ?? '', lines: current })
    } else if (/^(?:auto|allow-.*|source.*|mapping)$/.test(keyword)) current = undefined
    // A bridge or a bond brings its ports up, and `ifup` in a stanza another stanza.
    if (/^(?:auto|allow-.*|(?:bridge|bond)[-_](?:ports|slaves))$/.test(keyword) || names.includes('ifup'))
      for (const name of names) automatic.add(name.split('=').at(-1) ?? '')
    current?.push(line)
  }
  return stanzas.map(each => ({ ...each, isAutomatic: automatic.has(each.name) }))
}

/** The fields of `nmcli -t connection show` that parseConnections() needs. */
export const connectionFields = 'UUID,AUTOCONNECT,FILENAME'

export interface Connection {
  readonly uuid: string
  readonly isAutomatic: boolean
  readonly file: string
}

/** The profiles of NetworkManager that outlast a reboot. netplan writes its own into /run at each boot. */
export function parseConnections(text: string): Connection[] {
  return text.split('\n').flatMap(line => {
    const [, uuid, automatic, file = ''] = /^([\da-f-]{36}):(yes|no):(\/.{1,500})$/.exec(line) ?? []
    const isLasting: boolean = !/^(?:\/var)?\/run\//.test(file) || file.includes('/netplan-')
    return uuid !== undefined && isLasting ? { uuid, isAutomatic: automatic === 'yes', file } : []
  })
}

/** What systemd-networkd has taken from its files, according to `networkctl --json=short list`. undefined for any other text. */
export function parseNetworkd(text: string): Line[] | undefined {
  interface Entry {
    readonly ConfigSource?: string
    readonly Address?: number[]
    readonly Gateway?: number[]
  }
  try {
    const links: { Name: string; NetworkFile?: string; Addresses?: Entry[]; Routes?: Entry[] }[] =
      JSON.parse(text).Interfaces
    return links.flatMap(({ Name, NetworkFile, Addresses = [], Routes = [] }) => {
      if (typeof NetworkFile !== 'string' || !NetworkFile.includes('-netplan-')) return []
      const own = [...Addresses, ...Routes].filter(({ ConfigSource }) => ConfigSource === 'static')
      const words: string[] = own.map(({ Address, Gateway }) => formatBytes(Address ?? Gateway ?? []))
      return [`${Name}`, ...words].map(word => ({ text: word, place: networkFolders.netplan }))
    })
  } catch {
    return undefined
  }
}

function formatBytes(bytes: readonly number[]): string {
  const groups: string[] = Buffer.from(bytes).toString('hex').match(/.{4}/g) ?? []
  return parseAddress(bytes.length === 4 ? bytes.join('.') : groups.join(':'))?.text ?? ''
}
