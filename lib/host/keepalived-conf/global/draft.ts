import type { BlockDraft, Written } from '../keyword.ts'
import type { Account, GlobalModel, Script, SyncDaemon } from '../model.ts'

/** The global settings, as collected while global_defs and the top-level keywords are read. */
export interface GlobalDraft extends BlockDraft {
  routerId?: Written<string>
  strict?: Written<boolean>
  version?: Written<number>
  security?: Written<boolean>
  scriptUser?: Account | undefined
  syncDaemon?: Written<SyncDaemon>
  timeouts?: GlobalModel['timeouts']
  nftablesIpvs?: true
  nftablesStart?: Written<number>
  netNamespace?: Written<string>
  instance?: Written<string>
  ipvsNamespace?: Written<string>
  startupDelay?: Written<number>
  delayAfterBoot?: Written<number>
  dynamicInterfaces?: true
  multicastGroups?: GlobalModel['multicastGroups']
  vmacPrefix?: Written<string>
  readonly scripts: Script[]
}
