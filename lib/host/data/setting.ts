/** The settings of a host, as named values. */
import { checksumOfSecret } from './checksum.ts'

/** All kinds of settings. */
export const settingKinds = [
  'keepalived',
  'proxy',
  'name',
  'ipvs',
  'filter',
  'link',
  'address',
  'route',
  'sysctl',
  'listener',
  'certificate',
  'program',
] as const

/** What a setting is about, such as a route. */
export type SettingKind = (typeof settingKinds)[number]

/** A line of a file, a rule, an address, a value of the kernel. It contains no secret. */
export interface Setting {
  /** `lb_kind`, `MTU`. Several settings of a block may share it. */
  readonly name: string
  /** Comparisons and the checksums of recorded failovers use this, so it must stay the same in later versions. */
  readonly value: string
  /** The value in the output, if that may show more. */
  readonly shown?: string | undefined
  /** Distinguishes the setting from others with its name, also after a change of its value. The output names a block by it. */
  readonly label?: string | undefined
  readonly block?: readonly Setting[] | undefined
  readonly file?: string | undefined
  readonly line?: number | undefined
  /** True if each host has its own value, such as a priority. */
  readonly isOwn?: boolean | undefined
  /** True for an item of a list: another setting with its name does not replace it. */
  readonly isItem?: boolean | undefined
  /** True if its position among the settings with its name matters. */
  readonly isOrdered?: boolean | undefined
  /** True if its absence proves nothing, because a kernel or a user may not see it. */
  readonly isOptional?: boolean | undefined
}

/** Stands for words that must not leave their host. */
export const omission: string = '…'

/** Appends a checksum of the whole value to its visible part, so that a difference in the hidden part still shows. */
export function withChecksum(shown: string, whole: string): string {
  return `${shown}§${checksumOfSecret(whole)}`
}
