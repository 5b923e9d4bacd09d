/** `@lvs/checks/shared` has the commands that make a fix survive a reboot. */

export { fitToDirectors } from '../shared/fit-hints.ts'
export { quietArp, showSnat } from '../shared/kernel/commands.ts'
export { readSetting } from '../shared/kernel/gather.ts'
export {
  commandToSet,
  type File,
  keepSysctls,
  keepVips,
  raiseFileLimit,
  type Setting,
  setSysctls,
  toFileName,
  writeFiles,
  writeModules,
  writeSettings,
} from '../shared/lasting.ts'
export {
  type DirectorSetup,
  findOtherServers,
  kernelTable,
  lacksKeepalived,
  listOtherServers,
  noKeepalived,
} from '../shared/other-servers/find.ts'
export { followEntries, type KnownEntry } from '../shared/other-servers/history.ts'
export { explainUnread, notAsked } from '../shared/packet-filter/facts.ts'
export type { Journey } from '../shared/packet-filter/packet-to-follow.ts'
export { findScript, type NotifyScript } from '../shared/standby-script.ts'
