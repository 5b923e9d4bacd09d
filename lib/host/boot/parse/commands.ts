/** Recognises what the commands of boot scripts (ip, ifconfig, route, modprobe) do to a host. */

import { uniq } from 'es-toolkit/array'
import { parseAddress } from '#addresses/address.ts'

/** Something that a command or a setting does to a host. */
export interface BootChange {
  /** `lease`: an interface uses DHCP. `mention`: a word in a text that the agent cannot interpret. */
  readonly kind:
    | 'address'
    | 'interface'
    | 'gateway'
    | 'lease'
    | 'setting'
    | 'module'
    | 'service'
    | 'program'
    | 'rules'
    | 'mention'
  /** The address, interface, setting or other subject. `*` stands for all addresses of the interface in `value`. */
  readonly name: string
  /** The interface that an address or `up` needs, the value of a setting, the words of a program, or the text of rules. */
  readonly value?: string | undefined
  /** Set if the command removes the subject instead of adding it. */
  readonly isUndone?: true
  /** True if the change may be missing after a boot, even if the boot certainly runs the command. */
  readonly isUnsure?: true
}

/**
 * The known commands: a pattern, and a function that turns its groups into changes. The first match counts.
 * Patterns that add something are strict, and were tested with a real boot. Those that remove something are loose.
 */
const forms: readonly (readonly [RegExp, (...parts: string[]) => BootChange[]])[] = [
  [
    /^ip (?:-[46] )?a(?:dd?r?|ddress)? (?:a|add|replace) (?:dev (\S+) )?(\S+)((?: (?:dev \S+|label \S+|(?:brd|broadcast) [\d.+]+|scope (?:host|global)|nodad|noprefixroute|preferred_lft \d+))*)$/,
    (first, address, rest) => {
      const device: string = first || (/ dev (\S+)/.exec(rest)?.[1] ?? '')
      const label: string = /label (\S+)/.exec(rest)?.[1] ?? device
      // A label such as eth0:1 must belong to its device, and has at most 15 characters.
      return label.split(':')[0] === device.split(':')[0] && label.length < 16
        ? addAddress(address, label)
        : []
    },
  ],
  [/^ip (?:-[46] )?r(?:o|oute)? (?:add|replace) local (\S+) dev (lo)(?: table local)?$/, addAddress],
  [
    /^ifconfig (\S+) (?:inet )?([\d./]+)(?: (?:netmask [\d.]+|broadcast [\d.]+|-arp|up))*$/,
    (label, address) => [removeAddress('*', label), ...addAddress(address, label), raiseInterface(label)],
  ],
  [/^ip (?:-\w+ )*[ar]\w* d\w* (?:dev \S+ |local )?([^\s/]+)/, address => [removeAddress(address)]],
  [/^ip (?:-\w+ )*a\w* f\w* (?:dev |label )?(\S+)/, device => [removeAddress('*', device)]],
  [/^ifconfig (\S+) (?:.* )?down$|^ifdown (\S+)$/, (one, other) => [removeAddress('*', one || other)]],
  [
    /^ip l(?:ink)? add (?:link \S+ )?(?:name |dev )?(\S+) (?:link \S+ )?(up )?type \w/,
    (name, up) => [up ? { kind: 'interface', name } : makeInterface(name)],
  ],
  [
    /^ip l(?:ink)? set (?:dev )?(\S+) up$|^ifconfig (\S+) up$/,
    (one, other) => [raiseInterface(one || other)],
  ],
  [/^ip l\w* d\w* (?:dev )?(\S+)/, name => [{ kind: 'interface', name, isUndone: true }]],
  [/^ip (?:-[46] )?r(?:o|oute)? (?:add|replace) default via (\S+)(?: dev \S+| onlink)*$/, tryGateway],
  [/^route add default gw (\S+)$/, tryGateway],
  [/^modprobe (?:-[aq-] )*([\w -]+)$/, names => names.split(' ').map(loadModule)],
]

/** Returns what a command changes. Empty for a form that the agent does not know. */
export function listBootChanges(command: string): BootChange[] {
  for (const [pattern, read] of command.length > 500 ? [] : forms) {
    const parts = pattern.exec(command)
    if (parts !== null) return read(...parts.slice(1).map(part => part ?? ''))
  }
  return []
}

/** Returns the change that adds an address to a device, or none if it is invalid. `text` may have a prefix length. */
export function addAddress(text: string, device: string): BootChange[] {
  const [, bare = '', length = '0'] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? []
  const address = parseAddress(bare)
  const isValid: boolean = device !== '' && Number(length) <= (address?.family === 4 ? 32 : 128)
  return address !== undefined && isValid ? [{ kind: 'address', name: address.text, value: device }] : []
}

function removeAddress(text: string, device?: string): BootChange {
  const kind = text === 'default' ? 'gateway' : 'address'
  return { kind, name: parseAddress(text)?.text ?? '*', value: device, isUndone: true }
}

export function addGateway(text: string): BootChange[] {
  const address = parseAddress(text)
  return address === undefined ? [] : [{ kind: 'gateway', name: address.text }]
}

/** Adds a gateway as uncertain, because the command fails if it runs before the interface has its address. */
function tryGateway(text: string): BootChange[] {
  return addGateway(text).map(change => ({ ...change, isUnsure: true }))
}

export function loadModule(name: string): BootChange {
  return { kind: 'module', name: name.replaceAll('-', '_') }
}

/** The tunnel devices that the kernel creates when a program names them. */
export const automaticTunnels: readonly string[] = ['tunl0', 'ip6tnl0']

/**
 * Returns the change that creates an interface.
 * It is uncertain, because the interface is of no use until something brings it up.
 */
export function makeInterface(name: string): BootChange {
  return { kind: 'interface', name, isUnsure: true }
}

/** Returns the change that brings an existing interface up. `label` may be an alias such as `eth0:1`. */
export function raiseInterface(label: string): BootChange {
  const [name = ''] = label.split(':')
  return { kind: 'interface', name, value: name }
}

/** Returns the names and addresses in any text. */
export function listWords(text: string): string[] {
  return uniq(text.split(/[^\w.:@-]+/)).flatMap(word =>
    word === ''
      ? []
      : (parseAddress(word.replace(/^([\d.]{7,15}):\d+$/, '$1'))?.text ?? word.replace(/:$/, '')),
  )
}
