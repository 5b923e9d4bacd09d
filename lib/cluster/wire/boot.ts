import type { Gap } from '../../core/gap.ts'
import type { Obstacle } from '../../probe/host/boot/source.ts'

/** A later agent may add keys and kinds. Any other change needs a new number. */
export const bootFormat = 1

export const mostFacts = 2_000

export const kinds = [
  'keepalived',
  'service',
  'setting',
  'module',
  'vip',
  'address',
  'interface',
  'gateway',
  'mark',
] as const

/** Something that the cluster needs from a host, and that a reboot removes. */
export interface Need {
  readonly kind: (typeof kinds)[number]
  /** `keepalived`, `TCP 80`, `net.ipv4.ip_forward`, `ip_vs_ftp`, an address, an interface, the number of a mark. */
  readonly name: string
  /** Of a setting. */
  readonly value?: string
  /** The interface of an address. */
  readonly device?: string
  /** Of an interface: `bond`, `vlan`. */
  readonly type?: string
}

/** `not found`: the host may restore it in a way that the agent has not seen. */
export interface Fate {
  readonly effect: 'restored' | 'lost' | 'not found'
  /** What restores it, or would without the obstacle. Usually a file with its line. */
  readonly place?: string | undefined
  readonly obstacle?: Obstacle | undefined
  /** The position of a gap that may hide what restores it. */
  readonly hiddenBy?: number | undefined
}

export type BootFact = Need & Fate

/** What an agent tells about its next boot. It contains names and places, but no content of a file. */
export interface BootAnswer {
  readonly facts: readonly BootFact[]
  readonly gaps: readonly Gap[]
  readonly hasSystemd: boolean
  /** With reload_check_config, every mistake in keepalived.conf prevents the start. `insecure`: it has scripts, but no enable_script_security. */
  readonly strict?: 'yes' | 'insecure' | undefined
  /** The addresses and marks that the boot gives to ipvsadm, each with its place. */
  readonly entries: readonly (readonly [name: string, place: string])[]
}
