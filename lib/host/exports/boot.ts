/** `@lvs/host/boot` finds out what a host sets up when it boots. */

export { addAddress, listWords } from '../boot/parse/commands.ts'
export { unknown } from '../boot/parse/expand-word.ts'
export { type BootFileLine, listLines } from '../boot/parse/lines.ts'
export { parseSavedNft } from '../boot/parse/saved-nft.ts'
export { joinSavedIptables } from '../boot/parse/saved-rules.ts'
export {
  findAssignment,
  readNumbers,
  type SysctlAssignment,
  swapSeparators,
} from '../boot/parse/sysctl-files.ts'
export {
  type Boot,
  isPreexistingInterface,
  type KnownBootInputs,
  ofKeepalived,
  readBoot,
} from '../boot/probe/boot.ts'
export { type BootEffect, type Obstacle, reasons } from '../boot/probe/effect.ts'
export type { Topic, Unread } from '../boot/probe/files.ts'
export { sysctlConf } from '../boot/probe/sysctl.ts'
